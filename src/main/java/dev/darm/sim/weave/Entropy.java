package dev.darm.sim.weave;

import java.security.Provider;
import java.security.SecureRandom;
import java.security.SecureRandomParameters;
import java.security.SecureRandomSpi;
import java.util.SplittableRandom;
import org.jspecify.annotations.Nullable;

/** In place of a {@code SecureRandom}: seeded in a world, the JDK's own outside. */
public final class Entropy extends SecureRandom {

    private static final long serialVersionUID = 1L;

    /** The one algorithm that gives the same numbers again for a seed which it is given before its first. Old ways to derive a key rest on that. */
    private static final String REPEATABLE = "SHA1PRNG";

    private final String algorithm;

    public Entropy() {
        this(new SecureRandom(), false);
    }

    /** As with the JDK's default algorithm, {@code seed} does not decide the numbers. */
    public Entropy(byte[] seed) {
        this();
        setSeed(seed);
    }

    private Entropy(SecureRandom real, boolean repeatable) {
        super(new Source(real, repeatable), real.getProvider());
        this.algorithm = real.getAlgorithm();
    }

    /** The generator for a program that asks for {@code real} by its name; that itself outside of a world. */
    static SecureRandom instead(SecureRandom real) {
        return WorldThread.here() == null
                ? real
                : new Entropy(real, real.getAlgorithm().equalsIgnoreCase(REPEATABLE));
    }

    /** For a class that extends {@code SecureRandom} and names no source. */
    public static SecureRandomSpi source() {
        return new Source(new SecureRandom(), false);
    }

    /** For the same. */
    public static Provider provider() {
        return new SecureRandom().getProvider();
    }

    @Override
    public String getAlgorithm() {
        return algorithm;
    }

    private static final class Source extends SecureRandomSpi {
        private static final long serialVersionUID = 1L;

        private final SecureRandom real;

        /** Whether a seed would decide all numbers, and whether one has. */
        private boolean repeatable;

        private boolean decided;

        private Source(SecureRandom real, boolean repeatable) {
            this.real = real;
            this.repeatable = repeatable;
        }

        @Override
        protected void engineSetSeed(byte[] seed) {
            decided |= repeatable;
            if (decided) real.setSeed(seed);
        }

        @Override
        protected void engineNextBytes(byte[] bytes) {
            repeatable = false;
            draw(bytes, decided ? null : WorldThread.here());
        }

        @Override
        protected void engineNextBytes(byte[] bytes, SecureRandomParameters parameters) {
            // that refuses what its algorithm does not take
            real.nextBytes(bytes, parameters);
            engineNextBytes(bytes);
        }

        @Override
        protected void engineReseed(@Nullable SecureRandomParameters parameters) {
            if (parameters == null) real.reseed();
            else real.reseed(parameters);
        }

        @Override
        protected @Nullable SecureRandomParameters engineGetParameters() {
            return real.getParameters();
        }

        @Override
        protected byte[] engineGenerateSeed(int count) {
            Surroundings here = WorldThread.here();
            if (here == null) return real.generateSeed(count);
            byte[] seed = new byte[count];
            draw(seed, here);
            return seed;
        }

        private void draw(byte[] bytes, @Nullable Surroundings here) {
            if (here == null) real.nextBytes(bytes);
            else new SplittableRandom(Kept.seed(here)).nextBytes(bytes);
        }
    }
}
