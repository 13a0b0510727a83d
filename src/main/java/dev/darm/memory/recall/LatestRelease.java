package dev.darm.memory.recall;

import dev.darm.memory.claim.Document;
import dev.darm.memory.claim.Headings;
import dev.darm.memory.claim.LongTermEntry.Standing;
import dev.darm.memory.encoding.Language;
import dev.darm.memory.encoding.Literals;
import dev.darm.memory.encoding.ReleaseNotes;
import dev.darm.memory.encoding.Subject;
import dev.darm.memory.encoding.Terms;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A question for the release with the highest version in a changelog: "What is the latest version of Quillbase?", "What changed in the last release?". In English.
 *
 * @param program the words for whose release it is; empty where the question names none
 */
public record LatestRelease(String program) implements Survey {

    private static final String PLAIN = "What is the latest release";
    private static final int LONGEST_QUESTION = 120;

    private static final Pattern ASKS = Pattern.compile(
            "(?:(?:what|which) (?:is|was)|when (?:is|was)|what (?:has )?changed in|what (?:is|was) (?:new|added|changed|fixed) in)"
                    + " the (?:latest|last|newest|most recent) (?:(?<first>\\S+) )??(?:version|release)(?: of (?<of>\\S+(?: \\S+){0,2}?))?(?: released| published)?");

    /** A manual has sections on versions too. */
    private static final Literals OF_A_CHANGELOG = Literals.of("change", "release", "news", "history");

    private static final Pattern PART = Pattern.compile("(\\d{1,9})|\\p{L}++|~");

    /** A release, as a claim below it knows it. */
    record Release(String document, String version) {

        /** Empty unless {@code heading} is that of a release in a changelog. */
        static Optional<Release> of(String heading, String uri) {
            if (heading.indexOf('.') < 0) return Optional.empty();
            String name = uri.substring(uri.lastIndexOf('/') + 1);
            if (!OF_A_CHANGELOG.in(name) && !OF_A_CHANGELOG.in(Headings.outermost(heading))) return Optional.empty();
            return ReleaseNotes.version(heading).map(version -> new Release(Document.whole(uri), version));
        }

        /** A text by which higher versions sort behind lower ones: 2.10 behind 2.9, and 3.0 behind 3.0-rc1. */
        String order() {
            StringBuilder order = new StringBuilder();
            for (Matcher part = PART.matcher(version.contains(":") ? version : "0:" + version); part.find(); )
                order.append(
                        part.group(1) == null
                                ? "a" + part.group()
                                : String.format(Locale.ROOT, "n%09d", Integer.parseInt(part.group(1))));
            return order.append('e').toString();
        }
    }

    /**
     * The claims of the latest release.
     *
     * @param claims one at least, as their document has them
     */
    public record Notes(String version, List<Candidate> claims) {}

    static Optional<LatestRelease> askedBy(String question) {
        if (question.length() > LONGEST_QUESTION) return Optional.empty();
        Matcher asks = ASKS.matcher(Question.normalise(Question.spelt(question)).toLowerCase(Locale.ROOT));
        if (!asks.matches()) return Optional.empty();
        List<String> words = new ArrayList<>();
        for (String group : List.of("first", "of")) if (asks.group(group) != null) words.add(asks.group(group));
        return Optional.of(new LatestRelease(String.join(" ", words)));
    }

    /** That of which {@code text} is the {@link #question}. */
    static Optional<LatestRelease> named(String text) {
        return text.startsWith(PLAIN + ": ")
                ? Optional.of(new LatestRelease(text.substring(PLAIN.length() + 2, text.length() - 1)))
                : Optional.empty();
    }

    @Override
    public String question() {
        return PLAIN + ": " + program + "?";
    }

    /** The release of a claim, where its headings or the path of its file name the program. */
    Optional<Release> release(String heading, String uri) {
        return Release.of(heading, uri).filter(_ -> {
            Set<String> place = new HashSet<>(Terms.english(Headings.outermost(heading) + " " + uri.replace('/', ' ')));
            place.addAll(Subject.terms(uri));
            return place.containsAll(terms());
        });
    }

    List<String> terms() {
        return Terms.informative(program, Language.ENGLISH);
    }

    /** Those among {@code found}; empty where there are none, or several changelogs may be meant. */
    public Optional<Notes> among(List<Candidate> found) {
        record Note(Candidate claim, Release release) {}
        List<Note> all = found.stream()
                .filter(one -> one.standing() != Standing.QUARANTINED)
                .flatMap(one -> release(one.heading(), one.sources().getFirst().uri()).stream()
                        .map(release -> new Note(one, release)))
                .toList();
        if (all.stream().map(note -> note.release.document).distinct().count() != 1) return Optional.empty();
        return all.stream()
                .map(Note::release)
                .max(Comparator.comparing(Release::order))
                .map(latest -> new Notes(
                        latest.version,
                        all.stream()
                                .filter(note -> note.release.equals(latest))
                                .map(Note::claim)
                                .sorted(Comparator.comparingInt(
                                        one -> one.sources().getFirst().line()))
                                .toList()));
    }
}
