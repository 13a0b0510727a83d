package dev.darm.memory.recall;

import dev.darm.memory.claim.Headings;
import dev.darm.memory.claim.LongTermEntry.Standing;
import dev.darm.memory.encoding.Language;
import dev.darm.memory.encoding.Terms;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A question for the release with the highest version in a changelog: "What is the latest version of Quillbase?", "What changed in the last release?". In English.
 *
 * @param program the words for whose release it is; empty where the question names none
 */
public record LatestRelease(String program) implements Survey {

    private static final String PLAIN = "What is the latest release: ";

    private static final String LATEST = "(?:latest|last|newest|current|most recent)";

    private static final Pattern ASKS = Pattern.compile(
            "(?:(?:(?:what|which|when) (?:is|was)|what (?:(?:has )?changed|(?:is|was) (?:new|added|changed|fixed)|are the changes) in) the )?"
                    + LATEST
                    + " (?:(?<first>\\S+) )??(?:version|release)(?: of (?<of>\\S+(?: \\S+){0,2}?))?(?: released| published)?"
                    + "|which (?:version|release)(?: of (?<which>\\S+))? is the " + LATEST);

    private static final Pattern SAYS_IT =
            Pattern.compile("(?i)\\b" + LATEST + " (?:\\S++ )?(?:version|release)\\b.{0,60}\\d");

    /** All that a changelog's names have beside that of its program. */
    private static final Pattern OF_RELEASES = Pattern.compile(
            "(?i)(?<!\\p{L})(?:change.?log|changes|release.?notes|releases?|news|history|version|debian|v(?=\\d))(?!\\p{L})|\\.\\p{L}{2,4}$|(?<![\\p{L}\\d])\\d.*");

    /** Folders that say nothing of whose changelog lies in them. */
    private static final Set<String> OF_ANY = Set.of("doc", "docs", "debian", "src");

    /**
     * The claims of the latest release.
     *
     * @param claims one at least, as their document has them
     */
    public record Notes(String version, List<Candidate> claims) {}

    /** That of which {@code asked} is the {@linkplain Question#wording wording}. */
    static Optional<LatestRelease> worded(String asked) {
        Matcher asks = ASKS.matcher(asked);
        if (!asks.matches()) return Optional.empty();
        List<String> words = new ArrayList<>();
        for (String group : List.of("first", "of", "which"))
            if (asks.group(group) != null) words.add(asks.group(group));
        return Optional.of(new LatestRelease(String.join(" ", words)));
    }

    /** That of which {@code text} is the {@link #question}. */
    static Optional<LatestRelease> ofQuestion(String text) {
        return text.startsWith(PLAIN) && text.endsWith("?")
                ? Optional.of(new LatestRelease(text.substring(PLAIN.length(), text.length() - 1)))
                : Optional.empty();
    }

    @Override
    public String question() {
        return PLAIN + program + "?";
    }

    /** The release of a claim, where its folder, its file or a heading has the name of the program. */
    Optional<Release> release(String heading, String uri) {
        List<String> path = List.of(uri.split("/", -1)).reversed();
        String folder = path.stream()
                .skip(1)
                .filter(name -> !OF_ANY.contains(name))
                .findFirst()
                .orElse("");
        return Release.of(heading, uri)
                .filter(release -> terms().isEmpty()
                        || Stream.of(folder, path.getFirst(), Headings.outermost(heading), release.title())
                                .anyMatch(this::isNamedBy));
    }

    /** "Grafana changelog" is that of Grafana, and "Grafana clock plugin" is not. */
    private boolean isNamedBy(String name) {
        List<String> words = Terms.informative(OF_RELEASES.matcher(name).replaceAll(" "), Language.ENGLISH);
        return words.containsAll(terms()) && terms().containsAll(words);
    }

    List<String> terms() {
        return Terms.informative(program, Language.ENGLISH);
    }

    /** Those among {@code found}; empty where there are none, several changelogs may be meant, or a sentence has the answer in so many words. */
    public Optional<Notes> among(List<Candidate> found) {
        record Note(Candidate claim, Release release) {}
        List<Note> all = found.stream()
                .filter(one -> one.standing() != Standing.QUARANTINED)
                .flatMap(one -> release(one.heading(), one.sources().getFirst().uri()).stream()
                        .map(release -> new Note(one, release)))
                .toList();
        if (all.stream().map(note -> note.release.document()).distinct().count() != 1
                || found.stream().anyMatch(this::saysIt)) return Optional.empty();
        return all.stream()
                .map(Note::release)
                .max(Comparator.comparing(Release::order))
                .map(latest -> new Notes(
                        latest.version(),
                        all.stream()
                                .filter(note -> note.release.equals(latest))
                                .map(Note::claim)
                                .sorted(Comparator.comparingInt(
                                        one -> one.sources().getFirst().line()))
                                .toList()));
    }

    private boolean saysIt(Candidate one) {
        return SAYS_IT.matcher(one.claim().text()).find()
                && one.terms().containsAll(terms())
                && Release.of(one.heading(), one.sources().getFirst().uri()).isEmpty();
    }
}
