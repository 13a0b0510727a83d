package dev.darm.agent;

import dev.darm.memory.claim.Embedding;
import dev.darm.memory.claim.ExtractedClaim;
import dev.darm.memory.claim.Salience;
import java.time.Instant;

/**
 * An entry of an agent's episodic buffer: one thought (DARM-ANN 6.0 §3.2, Algorithm 10).
 *
 * @param origin names the reasoning or the document it came from
 * @param claim what was concluded or read, with its epistemic tuple (confidence, uncertainty)
 * @param vector of the claim's text
 * @param salience at encoding, 0 to 1
 * @param signals of which that is made
 * @param at when it was encoded
 */
public record Trace(
        String origin, ExtractedClaim claim, Embedding vector, double salience, Salience.Signals signals, Instant at) {}
