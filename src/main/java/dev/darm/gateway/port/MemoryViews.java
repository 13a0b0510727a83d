package dev.darm.gateway.port;

import dev.darm.codec.Hash;
import dev.darm.gateway.port.GatewayPort.MemoryView;
import dev.darm.gateway.port.GatewayPort.SourceView;
import dev.darm.gateway.port.GatewayPort.Tier;
import dev.darm.gateway.port.ProvenancePort.SideView;
import dev.darm.memory.claim.Asker;
import dev.darm.memory.claim.LongTermEntry;
import dev.darm.memory.claim.Mention;
import dev.darm.memory.claim.SourceRef;
import dev.darm.memory.shortterm.StmEntry;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.IntStream;

/** Entries of memory as people see them. */
final class MemoryViews {

    private MemoryViews() {}

    /** @param heading above the first of {@code sources} */
    static List<Mention> mentions(List<SourceRef> sources, String heading) {
        return IntStream.range(0, sources.size())
                .mapToObj(at -> new Mention(sources.get(at), at == 0 ? heading : ""))
                .toList();
    }

    static List<SourceView> sources(List<SourceRef> sources, String heading) {
        return sources(mentions(sources, heading));
    }

    static List<SourceView> sources(List<Mention> mentions) {
        return mentions.stream().map(MemoryViews::source).toList();
    }

    static SourceView source(Mention mention) {
        return source(mention, OptionalInt.empty());
    }

    static SourceView source(Mention mention, OptionalInt page) {
        return new SourceView(
                mention.source().uri(),
                mention.source().line(),
                page.isPresent() ? page.getAsInt() : null,
                mention.heading().isEmpty() ? null : mention.heading(),
                mention.source().passage().hex());
    }

    /** Whether a claim with these sources is shown to {@code asker}; one that has lost them all is. */
    static boolean isFor(Optional<Asker> asker, List<SourceView> sources) {
        return asker.isEmpty()
                || sources.isEmpty()
                || sources.stream().anyMatch(source -> asker.get().sees(source.uri()));
    }

    static MemoryView view(LongTermEntry entry, String support, List<SideView> against) {
        return new MemoryView(
                entry.commitment().hex(),
                Tier.LTM,
                entry.claim().text(),
                sources(entry.mentions()),
                entry.confidence(),
                entry.salience(),
                entry.standing().name(),
                support,
                against,
                entry.height(),
                entry.promotedAt().toString(),
                entry.supersededBy().map(Hash::hex).orElse(null));
    }

    static MemoryView view(StmEntry entry) {
        return new MemoryView(
                entry.id().hex(),
                Tier.STM,
                entry.claim().text(),
                sources(entry.mentions()),
                entry.confidence(),
                entry.salience(),
                entry.state().name(),
                Support.ofShortTerm(entry.sources(), entry.state() == StmEntry.State.REJECTED),
                List.of(),
                null,
                entry.createdAt().toString(),
                null);
    }
}
