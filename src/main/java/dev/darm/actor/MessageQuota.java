package dev.darm.actor;

import com.typesafe.config.Config;
import dev.darm.settings.Checked;
import java.util.HashMap;
import java.util.Map;

/**
 * {@code darm.node.quota}: how much one actor takes from any one other node. A node that runs wild thus keeps an actor from its work for the others
 * only as long as it takes to drop a message. Each protocol asks again for what is lost.
 *
 * @param messages a second, 1 and above
 * @param bytes a second, 1 and above
 */
public record MessageQuota(int messages, long bytes) {

    /** The seconds of unused quota that may come at once, as after a stalled connection. Chosen. */
    static final int SAVED_SECONDS = 10;

    private static final double NANOS_A_SECOND = 1e9;

    /** Reads the keys below {@code darm}. */
    public static MessageQuota of(Config darm) {
        Checked quota = Checked.section(darm, "node").section("quota");
        return new MessageQuota(
                quota.integer("messages", 10, Integer.MAX_VALUE), quota.bytes("bytes", 64 << 10, 1L << 40));
    }

    /** The accounts of one actor, a token bucket for each node; for one thread. */
    final class Accounts {

        private final class Account {
            double messagesLeft = (double) messages * SAVED_SECONDS;
            double bytesLeft = (double) bytes * SAVED_SECONDS;
            long at;
            long refused;

            Account(long at) {
                this.at = at;
            }
        }

        private final Map<String, Account> byNode = new HashMap<>();

        /**
         * Books {@code count} messages that came as one of {@code size} bytes, at {@code nanos} of a monotonic clock. It may overdraw, so that no message is too large
         * for ever.
         *
         * @return 0 when it is within the quota; else how many of that node were refused, this one included
         */
        long book(String node, int count, int size, long nanos) {
            Account account = byNode.computeIfAbsent(node, first -> new Account(nanos));
            double seconds = (nanos - account.at) / NANOS_A_SECOND;
            account.at = nanos;
            account.messagesLeft =
                    Math.min((double) messages * SAVED_SECONDS, account.messagesLeft + seconds * messages);
            account.bytesLeft = Math.min((double) bytes * SAVED_SECONDS, account.bytesLeft + seconds * (double) bytes);
            if (account.messagesLeft < 1 || account.bytesLeft <= 0) return ++account.refused;
            account.messagesLeft -= count;
            account.bytesLeft -= size;
            return 0;
        }
    }
}
