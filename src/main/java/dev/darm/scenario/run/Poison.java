package dev.darm.scenario.run;

import dev.darm.actor.Letter;
import dev.darm.codec.Hash;
import dev.darm.codec.Octets;
import dev.darm.learning.Learner;
import dev.darm.learning.LearningMessage;
import dev.darm.learning.chain.SignedUpdate;
import dev.darm.learning.file.AdapterFile;
import dev.darm.memory.consolidation.HeadIdentity;
import dev.darm.neural.Lora;
import dev.darm.neural.WeightMatrix;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The update that a poisoning trainer sends in place of its own. */
public final class Poison {

    private static final float FACTOR = -10;

    private Poison() {}

    /** The opposite of what was learned, ten times as large. */
    public static Lora of(Lora honest) {
        SortedMap<String, Lora.Factors> factors = new TreeMap<>();
        honest.factors().forEach((name, pair) -> {
            float[] values = pair.b().values();
            for (int i = 0; i < values.length; i++) values[i] *= FACTOR;
            factors.put(
                    name,
                    new Lora.Factors(
                            pair.a(), new WeightMatrix(pair.b().rows(), pair.b().columns(), values)));
        });
        return new Lora(honest.alpha(), factors);
    }

    static boolean concerns(@Nullable Object content) {
        return content instanceof Letter letter
                && letter.message() instanceof Learner.FromPeer said
                && said.message() instanceof LearningMessage.Trained;
    }

    /** A machine's message with its update poisoned and signed anew; empty for one that holds none. */
    static Optional<Letter> in(@Nullable Object content, HeadIdentity liar) {
        if (!(content
                instanceof
                Letter(
                        String from,
                        Hash pass,
                        Learner.FromPeer(String _, long ticket, LearningMessage.Trained trained))))
            return Optional.empty();
        AdapterFile honest = AdapterFile.read(trained.file().toBytes());
        byte[] file = new AdapterFile(honest.base(), of(honest.lora())).bytes();
        SignedUpdate signed = SignedUpdate.sign(
                liar, trained.plan(), Hash.of(file), trained.update().examples());
        return Optional.of(new Letter(
                from,
                pass,
                new Learner.FromPeer(
                        from, ticket, new LearningMessage.Trained(trained.plan(), signed, Octets.of(file)))));
    }
}
