package dev.darm.agent.team;

import dev.darm.codec.Hash;
import java.util.Collection;
import java.util.List;
import java.util.stream.Stream;

/**
 * The claims of memory that the agents of a run have had before them.
 *
 * @param seen the ids of all, for the agents' words may quote any
 * @param cited those on which an agent has rested its answer
 */
public record RecalledClaims(List<Hash> seen, List<TeamTool.Excerpt> cited) {

    static final RecalledClaims NONE = new RecalledClaims(List.of(), List.of());

    /** That of an agent which was {@code shown} these results of tools. */
    static RecalledClaims of(Collection<TeamTool.Excerpt> shown, List<TeamTool.Excerpt> cited) {
        return new RecalledClaims(
                shown.stream()
                        .flatMap(one -> one.held().stream())
                        .flatMap(held -> Stream.concat(Stream.of(held.id()), held.rivals().stream()))
                        .distinct()
                        .toList(),
                cited);
    }

    RecalledClaims and(RecalledClaims other) {
        return new RecalledClaims(
                Stream.concat(seen.stream(), other.seen.stream()).distinct().toList(),
                Stream.concat(cited.stream(), other.cited.stream()).distinct().toList());
    }

    /** Those that were cited and stand at one of {@code sources}. */
    List<TeamTool.Excerpt> at(List<String> sources) {
        return cited.stream().filter(one -> sources.contains(one.source())).toList();
    }
}
