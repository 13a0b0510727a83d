package dev.darm.memory.encoding;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** The people and pets that an English sentence names by what they are to somebody: "the user's sister". */
public final class Relatives {

    /** By each word for one, the first of them. */
    private static final Map<String, String> BY_WORD = byWord("""
            mother mum mom, father dad, sister, brother, son, daughter, partner wife husband spouse girlfriend boyfriend, friend, boss, colleague coworker teammate,
            neighbour neighbor, uncle, aunt, cousin, niece, nephew, grandmother grandma, grandfather grandpa, roommate flatmate, dog puppy, cat kitten""");

    private Relatives() {}

    private static Map<String, String> byWord(String groups) {
        Map<String, String> all = new HashMap<>();
        for (String group : groups.split(",")) {
            List<String> words = Texts.words(group.strip());
            words.forEach(word -> all.put(word, words.getFirst()));
        }
        return Map.copyOf(all);
    }

    /** The one word for whom {@code word} names, in lower case: "mother" for "mum"; empty for any other word. */
    public static Optional<String> named(String word) {
        return Optional.ofNullable(BY_WORD.get(word));
    }

    /** Those among {@code words}, each by one word for it. */
    static Set<String> in(List<Clause.Word> words) {
        return words.stream()
                .map(Clause.Word::text)
                .filter(BY_WORD::containsKey)
                .map(BY_WORD::get)
                .collect(Collectors.toSet());
    }
}
