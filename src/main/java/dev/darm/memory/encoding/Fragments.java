package dev.darm.memory.encoding;

import dev.darm.memory.claim.Headings;
import dev.darm.memory.claim.Passage;
import dev.darm.memory.claim.SaidAt;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/**
 * Sentences of two words that open a paragraph or item, and are too short for a claim: "Nut allergy. Carries a pen." Each gets a passage of its own with the innermost heading
 * before it, "Ivo: Nut allergy." Joined to the next sentence, it would change what that speaks of; and one further down may speak of what stands before it.
 */
final class Fragments {

    private static final Pattern FRAGMENT = Pattern.compile(
            "(?:^|\\n\\n|(?:^|\\n)(?:[-*+]|\\d{1,3}[.)]) )(?<words>(?:A(?= \\p{Ll})|\\p{Lu}\\p{L}{1,30}+) [\\p{L}\\p{N}'\u2019-]{1,30}+)\\.(?=\\s|$)");

    /** They only lead in what follows, or give a password. */
    private static final Pattern NO_FACT = Pattern.compile(
            "(?i)(?:good|bad) news|(?:step|part|chapter|section|figure|table|example|note|proof|definition|theorem|lemma|remark|tip|hint|warning|caution|important|update"
                    + "|ok|okay|sure|right|great|very|so|too|quite|passwor[dt]|pin)\\b.*");

    /** So many are taken of one passage; more are a poem. */
    private static final int MOST = 8;

    private Fragments() {}

    /** {@code passage}, and one for each fragment that none of its claims has. */
    static List<Passage> beside(Passage passage) {
        String text = passage.text();
        if (text.contains("```") || ChatPassages.isMessage(passage.heading())) return List.of(passage);
        List<MatchResult> found = FRAGMENT.matcher(text)
                .results()
                .filter(one -> tells(one.group("words")))
                .limit(MOST)
                .toList();
        Optional<String> place = found.isEmpty() ? Optional.empty() : place(passage.heading());
        if (place.isEmpty()) return List.of(passage);
        List<String> claims = ClaimExtractor.extract(passage).stream()
                .map(one -> one.claim().text())
                .toList();
        List<Passage> all = new ArrayList<>(List.of(passage));
        for (MatchResult one : found) {
            String words = one.group("words");
            if (claims.stream().anyMatch(claim -> claim.contains(words)) || !isASentence(text, one)) continue;
            int line = passage.firstLine()
                    + (int) text.substring(0, one.start("words"))
                            .chars()
                            .filter(c -> c == '\n')
                            .count();
            // by the break within its line, whoever shows a document knows that this is read a second time
            all.add(new Passage(
                    passage.uri(), line, passage.heading(), place.get() + ": " + words + ".\u2028", Optional.empty()));
        }
        return all;
    }

    private static boolean tells(String words) {
        return !NO_FACT.matcher(words).matches()
                && !Afterthoughts.isIdle(words)
                && !Terms.informative(words).isEmpty();
    }

    /** And does not end with an abbreviation. */
    private static boolean isASentence(String text, MatchResult found) {
        String onwards = Texts.folded(text.substring(found.start("words"))).strip();
        return Sentences.of(onwards).getFirst().to() == found.group("words").length() + 1;
    }

    /** The innermost heading that is no date, where it can stand before a colon. */
    private static Optional<String> place(String heading) {
        return Headings.split(heading).reversed().stream()
                .filter(name -> SaidAt.of(name).isEmpty())
                .findFirst()
                .filter(name -> BlockMarks.keyValue(name + ": x") && !name.contains(": "))
                .or(() -> Optional.of("Note").filter(_ -> !heading.isEmpty()));
    }
}
