package dev.darm.memory.recall;

import static org.assertj.core.api.Assertions.assertThat;

import dev.darm.codec.Hash;
import dev.darm.memory.claim.Claim;
import dev.darm.memory.claim.LongTermEntry.Standing;
import dev.darm.memory.claim.SourceRef;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import org.junit.jupiter.api.Test;

class UnwantedAnswersTest {

    private static final String QUESTION = "Whom do I call when a sail is torn?";

    private final UnwantedAnswers unwanted = new UnwantedAnswers();

    @Test
    void whatWasABadAnswerToAQuestionIsNoneAnyMoreAndAnswersOthers() {
        Found found = found("The sail is torn.", OptionalDouble.of(0.9));
        unwanted.refuse(QUESTION, List.of(Claim.of("The sail is torn.").id()));

        Found.Context left = (Found.Context) unwanted.of("whom do I call when a sail is torn", found, true, true);
        assertThat(left.candidates()).isEmpty();
        assertThat(left.unwanted()).hasSize(1);
        assertThat(unwanted.isRefused(QUESTION)).isTrue();
        assertThat(unwanted.mayBeLearned(QUESTION)).isFalse();
        assertThat(unwanted.of("What is torn?", found, true, true)).isEqualTo(found);
        assertThat(unwanted.mayBeLearned("What is torn?")).isTrue();
    }

    @Test
    void aThumbHoldsForOtherWordingsAndForNoOtherQuestion() {
        unwanted.refuse("What is the rent that Pia owes Rolf?", List.of(Hash.ZERO));

        assertThat(unwanted.isRefused("Hi, what's the rent Pia owes Rolf")).isTrue();
        assertThat(List.of(
                        "What is the rent that Rolf owes Pia?",
                        "When is the rent that Pia owes Rolf?",
                        "What was the rent that Pia owes Rolf?",
                        "What is the last rent that Pia owes Rolf?"))
                .noneMatch(unwanted::isRefused);
    }

    @Test
    void aThumbThatWasSetByMistakeIsTakenBack() {
        Found found = found("The sail is torn.", OptionalDouble.of(0.9));
        List<Hash> claims = List.of(Claim.of("The sail is torn.").id());
        unwanted.refuse(QUESTION, claims);

        unwanted.accept(QUESTION, claims);

        assertThat(unwanted.of(QUESTION, found, true, true)).isEqualTo(found);
        assertThat(unwanted.isRefused(QUESTION)).isFalse();
    }

    @Test
    void noCacheLearnsWhatWasJudgedByWordsAloneWhereAReaderWasToJudge() {
        unwanted.of(QUESTION, found("The sail is torn.", OptionalDouble.empty()), true, true);
        assertThat(unwanted.mayBeLearned(QUESTION)).isFalse();

        unwanted.of(QUESTION, found("The sail is torn.", OptionalDouble.of(0.9)), true, true);
        assertThat(unwanted.mayBeLearned(QUESTION)).isTrue();

        unwanted.of(QUESTION, found("The sail is torn.", OptionalDouble.empty()), false, true);
        assertThat(unwanted.mayBeLearned(QUESTION)).as("there is no reader").isTrue();
    }

    @Test
    void nothingThatWasFoundWithoutTheEncoderIsUnreadToo() {
        Found nothing = new Found.Context(List.of(), Map.of(), Map.of());

        assertThat(((Found.Context) unwanted.of(QUESTION, nothing, true, true)).unread())
                .isFalse();
        assertThat(((Found.Context) UnwantedAnswers.withoutEncoder(nothing)).unread())
                .isTrue();
    }

    private static Found found(String text, OptionalDouble likely) {
        Candidate candidate = new Candidate(
                Tier.LTM,
                Claim.of(text),
                List.of(new SourceRef("boat.md", 1, Hash.ZERO)),
                "",
                0.9,
                0.5,
                0,
                1,
                0.02,
                Optional.empty(),
                Standing.HELD,
                Optional.empty(),
                likely);
        return new Found.Context(List.of(candidate), Map.of(), Map.of());
    }

    @Test
    void whatTheWordsSettledMayBeLearned() {
        Found.Context found =
                (Found.Context) unwanted.of(QUESTION, found("The sail is torn.", OptionalDouble.empty()), true, false);

        assertThat(found.unread()).isTrue();
        assertThat(unwanted.mayBeLearned(QUESTION)).isTrue();
    }
}
