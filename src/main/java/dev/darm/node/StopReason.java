package dev.darm.node;

import akka.actor.CoordinatedShutdown;
import dev.darm.journal.JournalUnusable;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The reason for which a node stops by itself. Akka looks the exit code up by the class's name ({@code
 * reason-overrides} in {@code application.conf}), hence one class a reason.
 */
public sealed interface StopReason extends CoordinatedShutdown.Reason {

    ExitCode exitCode();

    /** The reason in words. */
    String why();

    /** Why the node stops by itself, in words, when {@code reason} is one of its own. */
    static Optional<String> why(CoordinatedShutdown.Reason reason) {
        return switch (reason) {
            case StopReason own -> Optional.of(own.why());
            case JournalUnusable(String why) -> Optional.of("journal: " + why);
            default -> Optional.empty();
        };
    }

    /** The disk failed, or holds damaged data. */
    record DamagedData(String what) implements StopReason {
        @Override
        public String why() {
            return what;
        }

        @Override
        public ExitCode exitCode() {
            return ExitCode.DATA;
        }
    }

    /** The deployment split in two clusters and this one gives way. */
    record SecondCluster(String other) implements StopReason {
        @Override
        public String why() {
            return "the deployment split in two clusters, and this node is to join the other one: " + other;
        }

        @Override
        public ExitCode exitCode() {
            return ExitCode.TRY_AGAIN;
        }
    }

    /** The node was taken in, and will not become a member. */
    record NotKnown(String cause) implements StopReason {
        @Override
        public String why() {
            return cause + "; it is to join anew";
        }

        @Override
        public ExitCode exitCode() {
            return ExitCode.TRY_AGAIN;
        }
    }

    /** A member of this node's name runs at {@code other}. Were this one started again and again, it would take the place of that one at its next start. */
    record RunsTwice(String name, String other) implements StopReason {
        @Override
        public String why() {
            return name + " runs already, at " + other
                    + "; a copy of a node needs a name, keys and a data folder of its own";
        }

        @Override
        public ExitCode exitCode() {
            return ExitCode.CONFIG;
        }
    }

    /**
     * The node is not needed for a while, and others go on.
     *
     * @param cause in words
     */
    record Asleep(String cause, Duration nap) implements StopReason {
        @Override
        public String why() {
            return cause + "; the node sleeps for " + nap.toMinutes() + " min";
        }

        @Override
        public ExitCode exitCode() {
            return ExitCode.TRY_AGAIN;
        }
    }

    /** Somebody sent the node away, and others go on. */
    record Drained() implements StopReason {
        @Override
        public String why() {
            return "somebody asked for it; the node stays away until it is started";
        }

        @Override
        public ExitCode exitCode() {
            return ExitCode.OK;
        }
    }

    /** An actor that the node cannot do without failed. */
    record ActorFailed(String which) implements StopReason {
        @Override
        public String why() {
            return which;
        }

        @Override
        public ExitCode exitCode() {
            return ExitCode.SOFTWARE;
        }
    }

    /** The reason to stop after {@code actor} failed with {@code cause}. */
    static StopReason after(String actor, @Nullable Throwable cause) {
        for (Throwable at = cause; at != null; at = at.getCause())
            if (at instanceof IOException) return new DamagedData(actor + ": " + at.getMessage());
        return new ActorFailed(actor + ": " + cause);
    }
}
