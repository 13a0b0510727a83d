package dev.darm.cli.chain;

import com.fasterxml.jackson.databind.JsonNode;
import dev.darm.cli.deployment.Failure;
import dev.darm.cli.deployment.NodeApi;
import dev.darm.ledger.LedgerStatus;
import dev.darm.ledger.block.ValidatorSet;
import dev.darm.node.ExitCode;
import dev.darm.node.NodeSettings.Role;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The voters of a chain as an operator sees them before a change of seats: a chain that stands cannot decide to take a change back.
 *
 * @param inReach the heads that run and are reached, with a seat or without
 * @param idle those that say they cast no vote: they have no seat or another key than their seat's, or their ledger has stopped
 */
record Voters(Set<String> inReach, Set<String> idle) {

    private static final Duration PATIENCE = Duration.ofSeconds(10);
    private static final Duration ENOUGH = Duration.ofSeconds(3);
    private static final Set<String> WITHOUT_A_VOTE =
            Set.of(LedgerStatus.FOLLOWS, LedgerStatus.STOPPED, LedgerStatus.FORKED);

    /** Asks the cluster; a head that it reaches and this machine does not is taken to vote. */
    static Voters of(NodeApi api) {
        Set<String> inReach = new HashSet<>();
        List<String> addresses = new ArrayList<>();
        for (JsonNode member : api.get("/darm/status", PATIENCE).path("members"))
            if (isHead(member) && member.path("reachable").asBoolean()) {
                inReach.add(member.path("name").asText());
                if (member.hasNonNull("http")) addresses.add(member.path("http").asText());
            }
        Set<String> idle = new HashSet<>();
        for (Optional<JsonNode> status : api.getFromAll(addresses, "/darm/status", ENOUGH, PATIENCE))
            status.filter(own -> WITHOUT_A_VOTE.contains(own.path("step").asText()))
                    .ifPresent(own -> idle.add(own.path("node").asText()));
        return new Voters(inReach, idle);
    }

    private static boolean isHead(JsonNode member) {
        for (JsonNode role : member.path("roles")) if (role.asText().equalsIgnoreCase(Role.HEAD.name())) return true;
        return false;
    }

    /**
     * Refuses a change after which too little power would vote.
     *
     * @param words the change, for the message
     * @throws Failure with {@link ExitCode#USAGE}, naming those who would not vote
     */
    void requireQuorum(String words, ValidatorSet before, ValidatorSet after) {
        long power = after.powerOf(seat -> votes(seat, before));
        if (power >= after.quorumPower()) return;
        List<String> silent = after.members().stream()
                .filter(seat -> !votes(seat, before))
                .map(seat -> seat.name()
                        + (inReach.contains(seat.name())
                                ? " runs and does not vote (was it started anew after a change of its key?)"
                                : " is out of reach or no head"))
                .toList();
        throw new Failure(
                ExitCode.USAGE,
                "%s: the chain would stand, for a block would need power %d, and %d would vote: %s. Mend that first, or take the seat of one that is gone for good; --force does it all the same"
                        .formatted(words, after.quorumPower(), power, String.join("; ", silent)));
    }

    /** Whether no block is decided until {@code name}, which votes with a key that it loses, is started anew. */
    boolean waitFor(String name, ValidatorSet before, ValidatorSet after) {
        boolean losesItsKey = !idle.contains(name)
                && before.find(name).isPresent()
                && after.find(name).filter(seat -> isNew(seat, before)).isPresent();
        return losesItsKey
                && after.powerOf(seat -> !seat.name().equals(name) && votes(seat, before)) < after.quorumPower();
    }

    /** A head is trusted to have the key of its new seat, or to get it. */
    private boolean votes(ValidatorSet.Member seat, ValidatorSet before) {
        return inReach.contains(seat.name()) && (isNew(seat, before) || !idle.contains(seat.name()));
    }

    private static boolean isNew(ValidatorSet.Member seat, ValidatorSet before) {
        return before.find(seat.key()).isEmpty();
    }
}
