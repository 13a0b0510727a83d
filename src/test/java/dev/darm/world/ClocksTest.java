package dev.darm.world;

import static org.assertj.core.api.Assertions.assertThat;

import dev.darm.world.Clocks.Reading;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ClocksTest {

    private static final Instant NOW = Instant.parse("2026-01-02T03:04:05Z");
    private static final Duration YEAR = Duration.ofDays(400);
    private static final Reading RIGHT = new Reading(Duration.ZERO, Duration.ZERO);

    private final Clocks clocks = new Clocks(4, false);

    private Optional<Duration> after(Duration elapsed, Reading... readings) {
        return clocks.judge(List.of(readings), NOW, Instant.EPOCH, Instant.EPOCH.plus(elapsed));
    }

    @Test
    void whoStartsWithAWrongClockGoesByTheMajority() {
        Reading other = new Reading(YEAR.negated(), YEAR.negated());

        assertThat(after(Duration.ZERO, RIGHT, other, other, other)).contains(YEAR.negated());
        assertThat(after(Duration.ZERO, RIGHT, RIGHT, RIGHT, other)).contains(Duration.ZERO);
    }

    @Test
    void machinesThatBootIn1970DoNotTakeTheTimeFromOneThatHasIt() {
        Duration back = Duration.between(NOW, Instant.EPOCH.plusSeconds(40));
        Reading unset = new Reading(back, back);

        assertThat(after(Duration.ZERO, RIGHT, unset, unset)).isEmpty();
    }

    @Test
    void itTakesMostOfTheDeploymentToSetANodeBackBehindItsPast() {
        Duration back = Duration.ofHours(-3);
        Reading behind = new Reading(back, back);
        Instant lately = NOW.minusSeconds(100);

        assertThat(clocks.judge(List.of(RIGHT, behind, behind), NOW, lately, Instant.EPOCH))
                .isEmpty();
        assertThat(clocks.judge(List.of(RIGHT, behind, behind, behind), NOW, lately, Instant.EPOCH))
                .contains(back);
        assertThat(clocks.judge(List.of(RIGHT, behind, behind), NOW, lately.plus(back), Instant.EPOCH))
                .contains(back);
        assertThat(clocks.judge(List.of(RIGHT, RIGHT), NOW, NOW.plus(YEAR), Instant.EPOCH))
                .contains(Duration.ZERO);
    }

    @Test
    void norDoesAMinorityGetThereInSmallSteps() {
        Duration step = Duration.ofSeconds(-59);
        Reading behind = new Reading(step, step);

        assertThat(clocks.judge(List.of(RIGHT, behind, behind), NOW, NOW.plusSeconds(59), Instant.EPOCH))
                .isEmpty();
    }

    @Test
    void itTakesMostOfTheDeploymentToLeadANodeAheadOfATimeThatMostWentBy() {
        Reading ahead = new Reading(YEAR, YEAR);
        assertThat(after(Duration.ZERO, RIGHT, ahead, ahead))
                .as("after a start")
                .contains(YEAR);
        after(Duration.ZERO, RIGHT, RIGHT, RIGHT);

        assertThat(after(Duration.ZERO, RIGHT, ahead, ahead)).isEmpty();
        assertThat(after(Duration.ZERO, new Reading(YEAR, Duration.ZERO), ahead, ahead))
                .as("its machine stood still")
                .contains(YEAR);
        assertThat(after(Duration.ZERO, RIGHT, ahead, ahead, ahead)).contains(YEAR);
    }

    @Test
    void norDoTwoOfFourLeadItThereInSmallStepsOrByPatience() {
        after(Duration.ZERO, RIGHT, RIGHT, RIGHT);
        Duration step = Duration.ofSeconds(40);
        Reading ahead = new Reading(step, step);
        Reading set = new Reading(Duration.ofHours(8), Duration.ZERO);

        assertThat(after(Duration.ZERO, RIGHT, ahead, ahead)).contains(step);
        assertThat(after(Duration.ZERO, new Reading(step.negated(), Duration.ZERO), ahead, ahead))
                .isEmpty();
        assertThat(after(Duration.ZERO, RIGHT, set, set)).contains(Duration.ZERO);
        assertThat(after(Duration.ofHours(1), RIGHT, set, set)).isEmpty();
    }

    private static Reading confirmed(Duration offset) {
        return new Reading(offset, offset, true);
    }

    private Optional<Duration> withLastBlock(Instant past, Reading... readings) {
        return clocks.judge(List.of(readings), NOW, past, Instant.EPOCH);
    }

    @Test
    void twoThatStartedAheadGoBackToATimeThatMostWentBy() {
        Reading ranOn = confirmed(YEAR.negated());
        Instant lately = NOW.minus(YEAR).minusSeconds(100);

        assertThat(clocks.needsConfirmations(List.of(RIGHT, RIGHT, ranOn))).isTrue();
        assertThat(withLastBlock(lately, RIGHT, RIGHT, ranOn)).contains(YEAR.negated());
        assertThat(withLastBlock(lately, RIGHT, RIGHT, ranOn, ranOn)).contains(YEAR.negated());
        assertThat(withLastBlock(lately, RIGHT, RIGHT, RIGHT, ranOn))
                .as("most of the deployment")
                .contains(Duration.ZERO);
        assertThat(withLastBlock(lately, RIGHT, RIGHT, ranOn))
                .as("confirmed itself")
                .contains(Duration.ZERO);
    }

    @Test
    void oneWordThatATimeIsConfirmedLeadsNeitherAheadNorBehindTheLastBlock() {
        Instant lately = NOW.minus(Duration.ofDays(2));
        Duration day = Duration.ofDays(-1);

        assertThat(withLastBlock(lately, RIGHT, RIGHT, confirmed(YEAR))).contains(Duration.ZERO);
        assertThat(withLastBlock(lately, RIGHT, RIGHT, confirmed(YEAR.negated())))
                .contains(Duration.ZERO);
        assertThat(withLastBlock(Instant.EPOCH, RIGHT, RIGHT, confirmed(day))).contains(Duration.ZERO);
    }

    @Test
    void aNodeThatStartsOnAMachineThatRanOnIsNotLedAheadByFewButMayStillGoBack() {
        Clocks ranOn = new Clocks(4, true);
        Reading ahead = new Reading(YEAR, YEAR);
        Duration hour = Duration.ofHours(-1);
        Instant lately = NOW.minus(Duration.ofHours(2));

        assertThat(ranOn.judge(List.of(RIGHT, ahead, ahead), NOW, lately, Instant.EPOCH))
                .isEmpty();
        assertThat(ranOn.judge(List.of(RIGHT, confirmed(Duration.ZERO), confirmed(hour)), NOW, lately, Instant.EPOCH))
                .contains(hour);
    }

    @ParameterizedTest
    @CsvSource({"PT1H, PT2H, true", "PT20S, PT1M, false", "P400D, P30D, false", "-PT3H, P30D, false"})
    void aMachineHasRunOnWhereItWasUpWellBeforeTheLastBlock(Duration sinceTheBlock, Duration up, boolean ranOn) {
        SteadyClock clock = new SteadyClock(() -> NOW, up::toNanos);
        clock.hasBeen(NOW.minus(sinceTheBlock));

        assertThat(clock.hasRunSinceItsPast()).isEqualTo(ranOn);
    }

    @Test
    void suchAWordNeitherSetsMostMachinesBackNorHoldsANodeAhead() {
        Duration seconds = Duration.ofSeconds(10);
        Reading right = new Reading(YEAR.negated(), YEAR.negated());
        Instant longAgo = NOW.minus(YEAR).minusSeconds(100);

        assertThat(withLastBlock(longAgo, RIGHT, RIGHT, new Reading(seconds, seconds), confirmed(YEAR.negated())))
                .isEmpty();
        assertThat(new Clocks(7, false)
                        .judge(
                                List.of(RIGHT, confirmed(Duration.ZERO), right, right, right),
                                NOW,
                                longAgo,
                                Instant.EPOCH))
                .contains(YEAR.negated());
    }

    @Test
    void nobodyIsAskedTwiceWhereClocksAgree() {
        assertThat(clocks.needsConfirmations(List.of(RIGHT, RIGHT))).isFalse();
        assertThat(clocks.needsConfirmations(List.of(RIGHT, RIGHT, RIGHT, new Reading(YEAR, YEAR))))
                .isFalse();
    }

    @Test
    void halfOfTheNodesIsNoMajority() {
        Reading other = new Reading(YEAR, YEAR);

        assertThat(after(Duration.ZERO, RIGHT, other)).isEmpty();
        assertThat(after(Duration.ZERO, RIGHT, RIGHT, other, other)).isEmpty();
    }

    @Test
    void aJumpOfAllMachinesIsBelievedWhenItLasts() {
        Reading slept = new Reading(Duration.ofHours(8), Duration.ZERO);
        assertThat(after(Duration.ZERO, slept, slept, slept)).contains(Duration.ZERO);
        assertThat(after(Duration.ofMinutes(9), slept, slept, slept)).contains(Duration.ZERO);
        assertThat(after(Duration.ofMinutes(10), slept, slept, slept)).contains(Duration.ofHours(8));
    }

    @Test
    void theLongerAJumpTheLaterItIsBelievedAndOneThatEndedBeforeIsForgotten() {
        Reading jumped = new Reading(YEAR, Duration.ZERO);
        assertThat(after(Duration.ZERO, jumped)).contains(Duration.ZERO);
        assertThat(after(Duration.ofDays(3), jumped)).contains(Duration.ZERO);
        assertThat(after(Duration.ofDays(3), RIGHT)).contains(Duration.ZERO);
        assertThat(after(Duration.ofDays(5), jumped)).contains(Duration.ZERO);
        assertThat(after(Duration.ofDays(9), jumped)).contains(YEAR);
    }

    @Test
    void machinesThatStartedWithoutAClockAreBelievedAsSoonAsTheyAreSet() {
        Duration years = Duration.between(Instant.EPOCH, NOW);
        Reading set = new Reading(years, Duration.ZERO);

        assertThat(clocks.judge(List.of(set, set, set), Instant.EPOCH, Instant.EPOCH, Instant.EPOCH))
                .contains(years);
        assertThat(clocks.judge(List.of(RIGHT), Instant.EPOCH, Instant.EPOCH, Instant.EPOCH))
                .contains(Duration.ZERO);
    }
}
