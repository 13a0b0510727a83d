package dev.darm.agent.team;

import dev.darm.codec.Hash;
import dev.darm.memory.encoding.CommonWords;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The claims of memory that the agents of a run have had before them.
 *
 * @param seen the ids of all, for the agents' words may quote any
 * @param cited those on which an agent has rested its answer
 * @param borneOut the names and numbers of their answers that stand in the task, in what they cited, or in what a tool gave that is not of memory
 */
public record RecalledClaims(List<Hash> seen, List<TeamTool.Excerpt> cited, List<String> borneOut) {

    static final RecalledClaims NONE = new RecalledClaims(List.of(), List.of(), List.of());

    /** A name counts as the same where it begins alike: other languages bend them. Chosen. */
    private static final int STEM = 5;

    private static final Pattern CAPITALISED = Pattern.compile("(?<![\\p{L}\\p{N}])\\p{Lu}\\p{L}+");

    /** That of an agent which was {@code shown} these results of tools, and gave this {@code answer} to {@code task}. */
    static RecalledClaims of(
            String task, Collection<TeamTool.Excerpt> shown, List<TeamTool.Excerpt> cited, String answer) {
        return new RecalledClaims(
                shown.stream()
                        .flatMap(one -> one.held().stream())
                        .flatMap(held -> Stream.concat(Stream.of(held.id()), held.rivals().stream()))
                        .distinct()
                        .toList(),
                cited,
                borneOut(answer, task, shown, cited));
    }

    private static List<String> borneOut(
            String answer, String task, Collection<TeamTool.Excerpt> shown, List<TeamTool.Excerpt> cited) {
        List<String> wanted =
                namesAndNumbers(answer).stream().map(RecalledClaims::stem).toList();
        // a task or a page may be long
        if (wanted.isEmpty()) return wanted;
        Stream<String> results =
                shown.stream().filter(one -> one.held().isEmpty()).map(TeamTool.Excerpt::text);
        // who stands behind a claim has numbers too
        Stream<String> claims =
                cited.stream().flatMap(one -> one.held().stream()).map(TeamTool.Held::text);
        Set<String> known = Stream.of(Stream.of(task), results, claims)
                .flatMap(some -> some)
                .flatMap(text -> AnswerQuality.words(text).stream())
                .map(RecalledClaims::stem)
                .collect(Collectors.toSet());
        return wanted.stream().filter(known::contains).toList();
    }

    private static String stem(String word) {
        return AnswerQuality.isNumber(word) || word.length() <= STEM ? word : word.substring(0, STEM);
    }

    /** In small letters. A common English word is no name, for each sentence begins with a capital. */
    private static List<String> namesAndNumbers(String text) {
        return Stream.concat(
                        CAPITALISED
                                .matcher(text)
                                .results()
                                .map(name -> name.group().toLowerCase(Locale.ROOT))
                                .filter(word -> !CommonWords.has(word)),
                        AnswerQuality.words(text).stream().filter(AnswerQuality::isNumber))
                .toList();
    }

    /** The first name or number of {@code answer} that no agent has found borne out. */
    Optional<String> lacking(String answer) {
        return namesAndNumbers(answer).stream()
                .filter(word -> !borneOut.contains(stem(word)))
                .findFirst();
    }

    RecalledClaims and(RecalledClaims other) {
        return new RecalledClaims(
                Stream.concat(seen.stream(), other.seen.stream()).distinct().toList(),
                Stream.concat(cited.stream(), other.cited.stream()).distinct().toList(),
                Stream.concat(borneOut.stream(), other.borneOut.stream())
                        .distinct()
                        .toList());
    }

    /** Those that were cited and stand at one of {@code sources}. */
    List<TeamTool.Excerpt> at(List<String> sources) {
        return cited.stream().filter(one -> sources.contains(one.source())).toList();
    }

    /** The claims of memory among these. */
    List<TeamTool.Held> claimsAt(List<String> sources) {
        return at(sources).stream().flatMap(one -> one.held().stream()).toList();
    }
}
