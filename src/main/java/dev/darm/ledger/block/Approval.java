package dev.darm.ledger.block;

import dev.darm.codec.ByteReader;
import dev.darm.codec.ByteWriter;
import dev.darm.codec.Canonical;
import dev.darm.crypto.PublicKey;
import dev.darm.crypto.Signature;
import dev.darm.crypto.SigningKey;
import java.util.ArrayList;
import java.util.List;

/** Somebody's signature under a change of the ledger itself. */
public record Approval(PublicKey key, Signature signature) implements Canonical {

    static Approval read(ByteReader from) {
        return new Approval(PublicKey.read(from), Signature.read(from));
    }

    @Override
    public void write(ByteWriter to) {
        key.write(to);
        signature.write(to);
    }

    /** {@code approvals}, which must stand in the order of their keys, one a key, and be no more than a set of validators has. */
    static List<Approval> inOrder(List<Approval> approvals) {
        if (approvals.size() > ValidatorSet.MAX_MEMBERS + 1)
            throw new IllegalArgumentException(
                    "a change has at most " + (ValidatorSet.MAX_MEMBERS + 1) + " approvals, not " + approvals.size());
        for (int i = 1; i < approvals.size(); i++) {
            if (approvals.get(i - 1).key.compareTo(approvals.get(i).key) >= 0)
                throw new IllegalArgumentException("the approvals of a change are not in the order of their keys");
        }
        return List.copyOf(approvals);
    }

    /** The power of those among {@code validators} that approve. */
    static long power(List<Approval> approvals, ValidatorSet validators) {
        return approvals.stream()
                .flatMap(one -> validators.find(one.key).stream())
                .mapToLong(ValidatorSet.Member::power)
                .sum();
    }

    /** {@code approvals} with that of {@code key}, which signs {@code message}. */
    static List<Approval> with(List<Approval> approvals, SigningKey key, byte[] message) {
        return with(approvals, new Approval(key.publicKey(), Signature.of(key, message)));
    }

    /** {@code approvals} with {@code further}, in place of any of its key. */
    static List<Approval> with(List<Approval> approvals, Approval further) {
        List<Approval> all = new ArrayList<>(approvals);
        all.removeIf(one -> one.key.equals(further.key));
        all.add(further);
        all.sort((one, other) -> one.key.compareTo(other.key));
        return all;
    }
}
