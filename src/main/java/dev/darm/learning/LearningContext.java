package dev.darm.learning;

import dev.darm.codec.Hash;
import dev.darm.learning.chain.AdapterRegistry;
import dev.darm.learning.file.AdapterFile;
import dev.darm.learning.file.BaseModel;
import dev.darm.ledger.block.ValidatorSet;
import dev.darm.memory.consolidation.HeadIdentity;
import dev.darm.world.Effort;
import dev.darm.world.World;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/**
 * The parts of a node's learning that all others work with.
 *
 * @param head empty on a node without a key to vote with
 */
record LearningContext(
        String self,
        Optional<HeadIdentity> head,
        LearningSettings settings,
        World world,
        LearnerHands hands,
        AdapterRegistry registry,
        AdapterShelf shelf,
        PeerCalls calls,
        AdapterFiles files,
        TrainingSet trainingSet) {

    /**
     * The adapter that a new one has to beat.
     *
     * @param file {@link Hash#ZERO} when none is deployed, or the deployed one has learned what is forgotten since
     * @param deployed whether that is so or not
     */
    record Incumbent(Hash file, Optional<AdapterFile> deployed) {

        Optional<AdapterFile> adapter() {
            return deployed.filter(_ -> !file.equals(Hash.ZERO));
        }
    }

    /** Whether this node has a seat now. */
    boolean isHead() {
        return head.filter(one -> hands.heads().enrols(self, one.key().publicKey()))
                .isPresent();
    }

    HeadIdentity identity() {
        Declined.unless(isHead(), "it is no head");
        return head.orElseThrow();
    }

    /** f, of 3f + 1 heads and more. */
    int liars() {
        return liars(hands.heads());
    }

    static int liars(ValidatorSet heads) {
        return (heads.size() - 1) / 3;
    }

    /** The least number of updates in a round. */
    int enoughTrainers() {
        return (int) ValidatorSet.quorumOf(hands.heads().size());
    }

    CompletionStage<Incumbent> incumbent(BaseModel base, String holder) {
        Hash file = registry.deployed(base.file());
        return files.adapter(file, base, holder)
                .thenCompose(deployed -> trainingSet
                        .forgotten(deployed.map(AdapterFile::examples).orElse(List.of()))
                        .thenApply(gone -> new Incumbent(gone.isEmpty() ? file : Hash.ZERO, deployed)));
    }

    /** Declares a pass of a model through texts, and back where it learns from them. */
    static void spend(List<String> texts, boolean learns) {
        // profiles of devices have no figure for it; that a byte costs the encoding of 128 is chosen, not measured
        Effort.spend(
                Effort.ENCODE,
                (learns ? 3L : 1L)
                        * 128
                        * texts.stream().mapToInt(String::length).sum());
    }
}
