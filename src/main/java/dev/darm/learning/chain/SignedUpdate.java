package dev.darm.learning.chain;

import dev.darm.codec.ByteReader;
import dev.darm.codec.ByteWriter;
import dev.darm.codec.Canonical;
import dev.darm.codec.Hash;
import dev.darm.crypto.Signature;
import dev.darm.ledger.block.ValidatorSet;
import dev.darm.memory.consolidation.HeadIdentity;

/**
 * A trainer's word that a file is what it made of a plan; by it a poisoned update can be blamed on who sent it.
 *
 * @param file the hash of the adapter that it trained
 * @param examples that it says it trained on
 */
public record SignedUpdate(String trainer, Hash file, int examples, Signature signature) implements Canonical {

    public static SignedUpdate sign(HeadIdentity trainer, Hash plan, Hash file, int examples) {
        return new SignedUpdate(
                trainer.name(),
                file,
                examples,
                Signature.of(trainer.key(), message(trainer.chainId(), plan, file, examples)));
    }

    /** Whether its trainer is one of {@code heads}, and signed it for this plan. */
    public boolean verifies(String chainId, Hash plan, ValidatorSet heads) {
        return heads.find(trainer)
                .filter(head -> signature.verifies(head.key(), message(chainId, plan, file, examples)))
                .isPresent();
    }

    private static byte[] message(String chainId, Hash plan, Hash file, int examples) {
        return new ByteWriter()
                .text("darm-update-1")
                .text(chainId)
                .hash(plan)
                .hash(file)
                .i32(examples)
                .toBytes();
    }

    public static SignedUpdate read(ByteReader from) {
        return new SignedUpdate(from.text(), from.hash(), from.i32(), Signature.read(from));
    }

    @Override
    public void write(ByteWriter to) {
        signature.write(to.text(trainer).hash(file).i32(examples));
    }
}
