package dev.darm.actor;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Random;
import org.junit.jupiter.api.Test;

class MessageQuotaTest {

    private static final long SECOND = 1_000_000_000;

    @Test
    void aNodeGetsNoMoreThanItsQuotaHoweverItSends() {
        for (int seed = 0; seed < 100; seed++) {
            Random random = new Random(seed);
            MessageQuota quota = new MessageQuota(10 + random.nextInt(100), 1 + random.nextInt(100_000));
            MessageQuota.Accounts accounts = quota.new Accounts();
            int largest = 1 + random.nextInt(5_000);
            long messages = 0;
            long bytes = 0;
            long now = 0;
            for (int i = 0; i < 5_000; i++) {
                now += random.nextInt(3) == 0 ? random.nextLong(SECOND / 100) : 0;
                int size = 1 + random.nextInt(largest);
                if (accounts.book("wild", 1, size, now) > 0) continue;
                messages++;
                bytes += size;
            }

            double seconds = MessageQuota.SAVED_SECONDS + (double) now / SECOND;
            assertThat((double) messages).isBetween(1.0, quota.messages() * seconds);
            assertThat((double) bytes).isLessThanOrEqualTo((double) quota.bytes() * seconds + largest);
        }
    }

    @Test
    void oneThatFloodsTakesNothingFromAnotherAndIsHeardAgainWhenItStops() {
        MessageQuota.Accounts accounts = new MessageQuota(10, 1 << 20).new Accounts();
        for (int i = 0; i < 100; i++)
            assertThat(accounts.book("wild", 1, 50, 0)).isZero();

        assertThat(accounts.book("wild", 1, 50, 0)).isEqualTo(1);
        assertThat(accounts.book("wild", 1, 50, 0)).isEqualTo(2);
        assertThat(accounts.book("calm", 1, 50, 0)).isZero();
        assertThat(accounts.book("wild", 1, 50, SECOND / 5)).isZero();
    }

    @Test
    void aMessageLargerThanAllThatCanBeSavedGetsThroughAndIsPaidOff() {
        MessageQuota.Accounts accounts = new MessageQuota(10, 1_000).new Accounts();

        assertThat(accounts.book("n2", 1, 30_000, 0)).isZero();
        assertThat(accounts.book("n2", 1, 1, 19 * SECOND)).isPositive();
        assertThat(accounts.book("n2", 1, 30_000, 21 * SECOND)).isZero();
    }

    @Test
    void aBundleCountsAsTheMessagesThatItHolds() {
        MessageQuota.Accounts accounts = new MessageQuota(10, 1 << 20).new Accounts();

        for (int i = 0; i < 4; i++) assertThat(accounts.book("wild", 32, 50, 0)).isZero();

        assertThat(accounts.book("wild", 1, 50, 2 * SECOND)).isPositive();
        assertThat(accounts.book("wild", 1, 50, 3 * SECOND)).isZero();
    }
}
