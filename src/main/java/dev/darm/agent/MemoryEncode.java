package dev.darm.agent;

import dev.darm.memory.claim.Embedding;
import dev.darm.memory.claim.ExtractedClaim;
import dev.darm.memory.claim.Salience;
import dev.darm.memory.shortterm.MemorySettings;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/** Algorithm 10: which claims of one line of thought, or of one passage, the agent's episodic buffer takes in. */
public final class MemoryEncode {

    private MemoryEncode() {}

    /**
     * A claim that may be worth keeping.
     *
     * @param vector of the claim's text
     * @param reward normalised reward, 0 to 1; 1 for a claim read from a source
     * @param frequency see {@link Salience#frequency}, 0 to 1
     */
    public record Candidate(ExtractedClaim claim, Embedding vector, double reward, double frequency) {

        /** A claim read from a source: it starts with full reward, or nothing new could ever be nominated. */
        public static Candidate read(ExtractedClaim claim, Embedding vector, double frequency) {
            return new Candidate(claim, vector, 1, frequency);
        }

        /** The same with the frequency that {@code demand} has of it, where that is more. */
        Candidate askedFor(Demand demand) {
            return new Candidate(claim, vector, reward, Math.max(frequency, demand.frequency(claim)));
        }

        private boolean read() {
            return reward == 1;
        }
    }

    /**
     * Pushes every candidate that is clear (confidence and uncertainty) and salient enough, and returns those traces in the
     * order of the candidates. Novelty is against the buffer as it was before, so that the order of one passage's claims
     * does not matter.
     */
    public static List<Trace> encode(
            MemorySettings settings,
            Salience.Weights weights,
            EpisodicBuffer buffer,
            String origin,
            List<Candidate> candidates,
            Instant now) {
        List<Trace> encoded = new ArrayList<>();
        for (Candidate candidate : candidates) {
            if (!clear(settings, candidate.claim)) continue;
            Salience.Signals signals = signals(settings, buffer, origin, candidate);
            double salience = Salience.score(weights, signals);
            if (salience < settings.salienceThreshold()) continue;
            encoded.add(new Trace(origin, candidate.claim, candidate.vector, salience, signals, now));
        }
        encoded.forEach(buffer::push);
        return encoded;
    }

    private static boolean clear(MemorySettings settings, ExtractedClaim claim) {
        return claim.confidence() >= settings.confidenceGate() && claim.uncertainty() <= settings.uncertaintyGate();
    }

    private static Salience.Signals signals(
            MemorySettings settings, EpisodicBuffer buffer, String origin, Candidate candidate) {
        return new Salience.Signals(
                buffer.novelty(
                        candidate.read() ? origin : "",
                        candidate.claim.claim(),
                        candidate.vector,
                        settings.alikeness()),
                candidate.reward,
                candidate.frequency,
                candidate.claim.confidence());
    }
}
