package dev.darm.learning.chain;

import dev.darm.codec.ByteReader;
import dev.darm.codec.ByteWriter;
import dev.darm.codec.Canonical;
import dev.darm.codec.Hash;
import dev.darm.codec.MalformedBytes;
import dev.darm.ledger.block.Payload;
import dev.darm.ledger.block.PayloadRules;
import dev.darm.ledger.block.ValidatorSet;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;

/**
 * The payload of a block by which adapters change: a motion, and the heads that agreed.
 *
 * @param endorsements one at least, in the order of the heads' names, one a head
 */
public record AdapterRecord(Motion motion, List<Endorsement> endorsements) implements Canonical {

    private static final int KIND = 0xC0;
    private static final int VERSION = 1;

    public AdapterRecord {
        endorsements = List.copyOf(endorsements);
        List<String> heads = endorsements.stream().map(Endorsement::head).toList();
        if (heads.isEmpty() || !heads.equals(List.copyOf(new TreeSet<>(heads))))
            throw new IllegalArgumentException("expected endorsements in the order of their heads' names, one each");
    }

    /** @throws MalformedBytes if the payload is none */
    public static AdapterRecord of(Payload payload) {
        return ByteReader.readAll(payload.content(), AdapterRecord::read);
    }

    /** The rule of every validator on the chain {@code chainId}: heads with more than two thirds of the power have signed. */
    public static PayloadRules rules(String chainId) {
        return (payload, validators) -> {
            try {
                return of(payload).refusal(chainId, validators);
            } catch (MalformedBytes malformed) {
                return Optional.of("not a record of adapters: " + malformed.getMessage());
            }
        };
    }

    private Optional<String> refusal(String chainId, ValidatorSet heads) {
        Hash id = motion.hash();
        long power = 0;
        for (Endorsement one : endorsements) {
            if (!one.verifies(chainId, id, heads))
                return Optional.of("the endorsement of " + one.head() + " is of no head, or not for this motion");
            power += heads.find(one.head()).orElseThrow().power();
        }
        return power >= heads.quorumPower()
                ? Optional.empty()
                : Optional.of("heads with a power of %d agree, %d must".formatted(power, heads.quorumPower()));
    }

    public Payload payload() {
        return new Payload(Payload.ADAPTER, bytes());
    }

    /** As the heads measured them. */
    public Losses losses() {
        return Losses.median(endorsements.stream().map(Endorsement::losses).toList());
    }

    static AdapterRecord read(ByteReader from) {
        from.expect("record of adapters", KIND, VERSION);
        return from.valid(() -> new AdapterRecord(Motion.read(from), from.list(Endorsement::read)));
    }

    @Override
    public void write(ByteWriter to) {
        motion.write(to.u8(KIND).u8(VERSION));
        to.list(endorsements);
    }
}
