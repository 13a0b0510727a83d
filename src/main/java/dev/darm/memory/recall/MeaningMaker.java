package dev.darm.memory.recall;

import dev.darm.codec.Hash;
import dev.darm.memory.claim.Embedding;
import dev.darm.memory.recall.RecallMessage.Purpose;
import dev.darm.world.Effects;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/** The part of {@link RecallCore} that has sentence vectors made: by the encoder of this machine, and by other machines. */
final class MeaningMaker {

    /** Claims that the sentence encoder reads for one request. */
    private static final int TOGETHER = 16;

    /** Between two questions to a machine that had no vectors yet. */
    private static final Duration ASK_AGAIN = Duration.ofSeconds(2);

    private final String self;
    private final Holdings holdings;
    private final Duration retry;

    /** The sentence encoder did not answer; it is asked again after a while. */
    private boolean silent;

    /** Whether other machines will be asked again. */
    private boolean asking;

    /** @param retry after which an encoder that did not answer is asked again */
    MeaningMaker(String self, Holdings holdings, Duration retry) {
        this.self = self;
        this.holdings = holdings;
        this.retry = retry;
    }

    /** Has the next vectors made. */
    void goOn(Instant now, Effects<Void, RecallMessage, RecallMessage> effects) {
        List<Hash> gone = holdings.meanings().takeGone();
        if (!gone.isEmpty()) effects.publish(new RecallMessage.Gone(gone));
        for (MeaningShares.Question question : holdings.meanings().questions(now))
            effects.send(question.node(), new RecallMessage.WantMeanings(self, question.claims()));
        if (!asking && holdings.meanings().asks()) {
            asking = true;
            effects.schedule("ask-meanings", ASK_AGAIN, new RecallMessage.AskMeanings());
        }
        if (silent) return;
        for (Hash claimId : holdings.meanings().next(TOGETHER))
            holdings.meant(claimId)
                    .ifPresentOrElse(
                            text -> effects.publish(new RecallMessage.Encode(
                                    new Purpose.ForMeaning(claimId), text, Collections.emptySortedSet())),
                            () -> holdings.meanings().remove(claimId));
    }

    void encoderMayAnswer() {
        silent = false;
    }

    void askAgain(Instant now) {
        asking = false;
        holdings.meanings().tick(now);
    }

    /** Gives another node what this one has. */
    void wanted(RecallMessage.WantMeanings want, Effects<Void, RecallMessage, RecallMessage> effects) {
        List<RecallMessage.Meant> made = new ArrayList<>();
        for (Hash claimId : want.claims()
                .subList(0, Math.min(MeaningShares.PAGE, want.claims().size())))
            holdings.meanings()
                    .made(claimId)
                    .ifPresent(vector -> holdings.meant(claimId)
                            .ifPresent(text -> made.add(new RecallMessage.Meant(claimId, Hash.of(text), vector))));
        effects.send(want.from(), new RecallMessage.Meanings(self, made));
    }

    void came(RecallMessage.Meanings meanings, Instant now) {
        holdings.meanings()
                .came(
                        meanings.from(),
                        meanings.made().stream().filter(this::isOfSameWords).toList(),
                        now);
    }

    private boolean isOfSameWords(RecallMessage.Meant made) {
        return holdings.meant(made.claimId()).map(Hash::of).equals(Optional.of(made.text()));
    }

    /** The encoder of this machine has answered for a claim, or not. */
    void made(Hash claimId, Optional<Embedding> vector, Effects<Void, RecallMessage, RecallMessage> effects) {
        holdings.meanings().ended(claimId, vector).ifPresent(from -> effects.publish(new RecallMessage.Wrong(from)));
        silent = vector.isEmpty();
        if (silent) effects.schedule("mean-again", retry, new RecallMessage.MeanAgain());
    }
}
