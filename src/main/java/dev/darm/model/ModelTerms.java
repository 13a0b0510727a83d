package dev.darm.model;

import java.util.Optional;

/**
 * The terms on which language models work for one question to memory.
 *
 * @param difficulty 0 to 1, as whoever asks judges it
 * @param budget of all its calls together, whose time is their deadline; without one each may take {@code darm.model.timeout}
 */
public record ModelTerms(double difficulty, Optional<Budget> budget) {

    /** Of whoever names none. */
    public static final ModelTerms USUAL = new ModelTerms(ModelRequest.USUAL, Optional.empty());
}
