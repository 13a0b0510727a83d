package dev.darm.learning.chain;

import dev.darm.codec.ByteReader;
import dev.darm.codec.ByteWriter;
import dev.darm.codec.Canonical;
import dev.darm.codec.Hash;
import dev.darm.learning.file.BaseModel;
import dev.darm.ledger.block.ValidatorSet;
import java.util.Optional;

/**
 * A change of the adapters of one base, as it is put to the heads.
 *
 * @param runnable whether nodes can run the base, and so keep its file and test its adapters
 * @param adapter empty only to roll back to the base alone
 * @param follows the hash of the last motion on this base that took effect; {@link Hash#ZERO} before the first
 * @param height of the chain when it was made; what is forgotten after that, the heads could not look for
 * @param proposer the head that asks for it, and has the files
 */
public record Motion(
        Action action,
        BaseModel base,
        boolean runnable,
        Optional<AdapterCard> adapter,
        Hash follows,
        long height,
        String proposer)
        implements Canonical {

    /** The things that can be done with an adapter; their order is part of the format. */
    public enum Action {
        /** The fleet keeps it, and does not use it. */
        KEEP,
        /** The fleet keeps it, and uses it in place of the one before. */
        DEPLOY,
        /** It was deployed before, and is again; those after it are kept. */
        ROLL_BACK
    }

    public Motion {
        if (adapter.isEmpty() && action != Action.ROLL_BACK)
            throw new IllegalArgumentException("expected an adapter to keep or deploy, found none");
        ValidatorSet.requireName("the proposer", proposer);
    }

    /** The hash of the adapter's file; {@link Hash#ZERO} for the base alone. */
    public Hash file() {
        return adapter.map(AdapterCard::file).orElse(Hash.ZERO);
    }

    public static Motion read(ByteReader from) {
        int action = from.u8();
        if (action >= Action.values().length) throw from.malformed("action " + action + " on an adapter");
        return from.valid(() -> new Motion(
                Action.values()[action],
                BaseModel.read(from),
                from.bool(),
                from.bool() ? Optional.of(AdapterCard.read(from)) : Optional.empty(),
                from.hash(),
                from.i64(),
                from.text()));
    }

    @Override
    public void write(ByteWriter to) {
        base.write(to.u8(action.ordinal()));
        to.bool(runnable).bool(adapter.isPresent());
        adapter.ifPresent(card -> card.write(to));
        to.hash(follows).i64(height).text(proposer);
    }
}
