package dev.darm.memory.claim;

import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * One place at which a claim is said. A sentence that several notes say is one claim, and each of them has its own headings and its own date.
 *
 * @param heading the headings above {@code source}; empty when there are none, or they are not known
 */
public record Mention(SourceRef source, String heading) {

    /** @param headings one for each of {@code sources} */
    public static List<Mention> all(List<SourceRef> sources, List<String> headings) {
        return IntStream.range(0, sources.size())
                .mapToObj(at -> new Mention(sources.get(at), headings.get(at)))
                .toList();
    }

    /**
     * {@code mentions} in the order in which they speak for their claim: documents before agents, so that no agent makes an old fact new by repeating it; then
     * the latest first; then those with a heading; then by source.
     */
    public static List<Mention> foremostFirst(Collection<Mention> mentions) {
        if (mentions.size() == 1) return List.copyOf(mentions);
        record Ranked(Mention mention, boolean told, String time) {}
        return mentions.stream()
                .map(one -> new Ranked(one, AgentSource.of(one.source.uri()).isPresent(), SaidAt.timeIn(one.heading)))
                .sorted(Comparator.comparing(Ranked::told)
                        .thenComparing(Ranked::time, Comparator.reverseOrder())
                        .thenComparing(one -> one.mention.heading.isEmpty())
                        .thenComparing(one -> one.mention.source))
                .map(Ranked::mention)
                .toList();
    }

    public static List<SourceRef> sources(List<Mention> mentions) {
        return mentions.stream().map(Mention::source).toList();
    }

    public static List<String> headings(List<Mention> mentions) {
        return mentions.stream().map(Mention::heading).toList();
    }

    /** The time that its headings name. */
    public Optional<SaidAt> said() {
        return SaidAt.of(heading);
    }
}
