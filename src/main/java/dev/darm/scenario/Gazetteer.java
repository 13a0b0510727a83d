package dev.darm.scenario;

import dev.darm.swarm.answer.Lesson;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.random.RandomGenerator;
import java.util.regex.Pattern;

/**
 * A text for a simulated swarm, and questions on it: four facts on each of some made-up places. A question in other words shares only the name with
 * its answer, so the DHT finds four sentences that fit equally, and which one users mean can be learned from their feedback alone.
 */
public final class Gazetteer {

    static final int MOST_PLACES = 5000;

    private record Kind(String topic, String fact, String plainly, String otherwise) {}

    private static final List<Kind> KINDS = List.of(
            new Kind("people", "@ counts # inhabitants.", "How many inhabitants has @?", "How crowded is @?"),
            new Kind("height", "@ rises # metres.", "How many metres does @ rise?", "How high is @?"),
            new Kind("age", "@ was founded in the year #.", "When was @ founded?", "How old is @?"),
            new Kind("fare", "@ charges # euros.", "What does @ charge?", "How expensive is @?"));

    /** Characters of the name of a place: two words of seven letters. */
    private static final int NAME = 15;

    private static final Pattern NUMBER = Pattern.compile("\\d+");

    private Gazetteer() {}

    /** @param places 1 to 5,000 */
    public static List<Lesson> lessons(int places, RandomGenerator random) {
        Set<String> names = new LinkedHashSet<>();
        while (names.size() < places) names.add(word(random) + " " + word(random));
        List<Lesson> lessons = new ArrayList<>();
        for (String name : names)
            for (Kind kind : KINDS)
                lessons.add(new Lesson(
                        kind.topic(),
                        kind.fact().replace("@", name).replace("#", String.valueOf(random.nextInt(100, 2000)))));
        return lessons;
    }

    private static String word(RandomGenerator random) {
        StringBuilder word = new StringBuilder();
        for (int i = 0; i < 7; i++) {
            String letters = i % 2 == 0 ? "bdfgklmnprtvz" : "aeiou";
            word.append(letters.charAt(random.nextInt(letters.length())));
        }
        return Character.toUpperCase(word.charAt(0)) + word.substring(1);
    }

    /** Questions on any of {@code lessons}, in other words with that probability; empty where these are another text. */
    public static Optional<Quiz> quiz(List<Lesson> lessons, double otherWords) {
        List<Kind> kinds =
                lessons.stream().flatMap(lesson -> kindOf(lesson).stream()).toList();
        if (kinds.isEmpty() || kinds.size() < lessons.size()) return Optional.empty();
        return Optional.of(random -> {
            int fact = random.nextInt(lessons.size());
            Kind kind = kinds.get(fact);
            String wording = random.nextDouble() < otherWords ? kind.otherwise() : kind.plainly();
            String text = lessons.get(fact).text();
            return new Quiz.Item(wording.replace("@", text.substring(0, NAME)), text, kind.topic());
        });
    }

    private static Optional<Kind> kindOf(Lesson lesson) {
        String text = lesson.text();
        String form = text.length() < NAME
                ? ""
                : "@" + NUMBER.matcher(text.substring(NAME)).replaceFirst("#");
        return KINDS.stream().filter(kind -> kind.fact().equals(form)).findFirst();
    }
}
