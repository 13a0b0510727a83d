package dev.darm.agent;

import dev.darm.codec.Hash;
import dev.darm.memory.claim.Salience;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Optional;

/**
 * R_memory (DARM-ANN 6.0 §9.3): what the traces of a node earn by their use of memory. An answer has its credit at once, and loses that of a hit when it is called
 * wrong; a claim has it when the heads have decided. What waits is forgotten beyond {@value #WAITING}, the oldest first.
 */
final class Rewards {

    private static final int WAITING = 20_000;

    /** The parts of the reward, in hundredths. */
    enum Part {
        CACHE_HIT(30, "the cache answered"),
        CACHE_MISLED(-30, "the cache's answer was wrong"),
        REPROCESSED(-20, "what was answered before was thought through again"),
        CONSOLIDATED(50, "the heads agreed"),
        POLLUTED(-10, "it left short-term memory without their agreement");

        final int hundredths;
        private final String why;

        Part(int hundredths, String why) {
            this.hundredths = hundredths;
            this.why = why;
        }

        String words() {
            return String.format(Locale.ROOT, "%+.1f: %s", hundredths / 100.0, why);
        }
    }

    /** @param trace the id of an answer, or of a claim */
    record Credit(String trace, Part part) {}

    /** A claim as it went into an episodic buffer. */
    record Encoded(Salience.Signals signals, boolean highStakes) {}

    private final LinkedHashMap<Hash, Encoded> claims = new LinkedHashMap<>();

    void encoded(Hash claim, Encoded as) {
        claims.putIfAbsent(claim, as);
        if (claims.size() > WAITING) claims.pollFirstEntry();
    }

    /** Whether any claim has yet to earn. */
    boolean waiting() {
        return !claims.isEmpty();
    }

    /** A claim has become long-term memory, or has left short-term memory without that; each earns once. */
    Optional<Encoded> ended(Hash claim) {
        return Optional.ofNullable(claims.remove(claim));
    }

    /** Nothing is to be said for or against a claim any more. */
    void erased(Hash claim) {
        claims.remove(claim);
    }
}
