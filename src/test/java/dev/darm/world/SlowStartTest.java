package dev.darm.world;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class SlowStartTest {

    private final SlowStart pace = new SlowStart(16, 1024, 2, 12);

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 5, 30})
    void whereAllAnswersAreLateAlikeTheMostIsReachedInSixOfThem(int ticks) {
        for (int answer = 0; answer < 6; answer++) pace.answered(ticks, true);

        assertThat(pace.amount()).isEqualTo(1024);
    }

    @ParameterizedTest
    @CsvSource({"12, 0", "12, 1", "50, 0", "125, 0", "125, 3"})
    void onANarrowLinkAnswersStayShortAndNoneButTheFirstIsGivenUp(int carriedATick, int latency) {
        pace.answered(latency + pace.amount() / carriedATick, true);

        for (int answer = 0; answer < 30; answer++) {
            int ticks = latency + pace.amount() / carriedATick;
            assertThat(ticks).isLessThanOrEqualTo(latency + 6).isLessThanOrEqualTo(pace.patience());
            pace.answered(ticks, true);
        }
    }

    @Test
    void aLinkThatHasBecomeNarrowGetsLess() {
        for (int answer = 0; answer < 6; answer++) pace.answered(0, true);

        for (int answer = 0; answer < 6; answer++) pace.answered(pace.amount() / 12, true);

        assertThat(pace.amount()).isEqualTo(32);
    }

    @Test
    void aPeerThatHasBecomeBusyGetsTheMostAgain() {
        for (int answer = 0; answer < 6; answer++) pace.answered(0, true);

        for (int answer = 0; answer < 12; answer++) pace.answered(5, true);

        assertThat(pace.amount()).isEqualTo(1024);
    }

    @Test
    void shortAnswersShowNothingOfTheLink() {
        for (int answer = 0; answer < 10; answer++) pace.answered(0, false);

        assertThat(pace.amount()).isEqualTo(16);
    }

    @Test
    void oneLateAnswerIsForgottenWithTheNextAndItsEffectIsBounded() {
        pace.answered(Integer.MAX_VALUE - 10, true);
        assertThat(pace.patience()).isEqualTo(12);

        pace.answered(0, true);
        assertThat(pace.patience()).isEqualTo(2);
    }

    @Test
    void amountsThatDoNotRiseAreRefused() {
        assertThatIllegalArgumentException().isThrownBy(() -> new SlowStart(5, 4, 1, 1));
    }
}
