package dev.darm.learning.chain;

import dev.darm.codec.ByteReader;
import dev.darm.codec.ByteWriter;
import dev.darm.codec.Canonical;
import dev.darm.codec.Hash;
import dev.darm.crypto.Signature;
import dev.darm.ledger.block.ValidatorSet;
import dev.darm.memory.consolidation.HeadIdentity;

/** A head's agreement to a motion, with the losses that it measured itself, under its signature. */
public record Endorsement(String head, Losses losses, Signature signature) implements Canonical {

    public static Endorsement sign(HeadIdentity head, Motion motion, Losses losses) {
        return new Endorsement(
                head.name(), losses, Signature.of(head.key(), message(head.chainId(), motion.hash(), losses)));
    }

    /** Whether it is of one of {@code heads}, for the motion that has this hash. */
    public boolean verifies(String chainId, Hash motion, ValidatorSet heads) {
        return heads.find(head)
                .filter(member -> signature.verifies(member.key(), message(chainId, motion, losses)))
                .isPresent();
    }

    private static byte[] message(String chainId, Hash motion, Losses losses) {
        return new ByteWriter()
                .text("darm-endorsement-1")
                .text(chainId)
                .hash(motion)
                .raw(losses.bytes())
                .toBytes();
    }

    public static Endorsement read(ByteReader from) {
        return new Endorsement(from.text(), Losses.read(from), Signature.read(from));
    }

    @Override
    public void write(ByteWriter to) {
        losses.write(to.text(head));
        signature.write(to);
    }
}
