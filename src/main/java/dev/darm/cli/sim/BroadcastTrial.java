package dev.darm.cli.sim;

import dev.darm.broadcast.Acceptance;
import dev.darm.broadcast.BroadcastCore;
import dev.darm.broadcast.BroadcastCore.Said;
import dev.darm.broadcast.BroadcastMessage;
import dev.darm.broadcast.BroadcastSettings;
import dev.darm.broadcast.ItemKind;
import dev.darm.world.Effect;
import dev.darm.world.Party;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/** The cost of one small item's way from one {@link BroadcastCore} to all others, when each holder sends one copy a round. */
record BroadcastTrial(int rounds, int copies) {

    private static final ItemKind KIND = new ItemKind("trial", false);
    private static final Instant NOW = Instant.EPOCH;

    private record Copy(String to, BroadcastMessage message) {}

    private record Member(BroadcastCore core, Deque<Copy> unsent) {

        void take(List<Effect<Void, Void, Said>> effects) {
            for (Effect<Void, Void, Said> effect : effects) {
                if (effect instanceof Effect.Send<Void, Void, Said>(Party.Node to, Said.ToPeer said))
                    unsent.add(new Copy(to.name(), said.message()));
                else if (effect instanceof Effect.Publish<Void, Void, Said>(Said.Arrived item))
                    take(core.judged(item.id(), Acceptance.TAKE, NOW));
            }
        }
    }

    static BroadcastTrial among(int nodes, BroadcastSettings settings) {
        SortedSet<String> names = new TreeSet<>();
        for (int node = 1; node <= nodes; node++) names.add("node-" + node);
        Map<String, Member> members = new TreeMap<>();
        for (String name : names) {
            BroadcastCore core = new BroadcastCore(name, settings);
            core.accept(KIND);
            core.connected(names, NOW);
            members.put(name, new Member(core, new ArrayDeque<>()));
        }
        Member first = Objects.requireNonNull(members.get(names.first()));
        first.take(first.core.spread(KIND, new byte[] {1}, names, NOW));
        int copies = 0;
        for (int rounds = 0; ; rounds++) {
            List<Copy> sent = new ArrayList<>();
            for (Member member : members.values()) if (!member.unsent.isEmpty()) sent.add(member.unsent.remove());
            if (sent.isEmpty()) return new BroadcastTrial(rounds, copies);
            copies += sent.size();
            for (Copy copy : sent) {
                Member receiver = Objects.requireNonNull(members.get(copy.to));
                receiver.take(receiver.core.hear(copy.message, NOW));
            }
        }
    }
}
