package dev.darm.sim.weave;

import java.security.NoSuchAlgorithmException;
import java.security.NoSuchProviderException;
import java.security.Provider;
import java.security.SecureRandom;
import java.security.SecureRandomParameters;
import java.util.Collections;
import java.util.Date;
import java.util.List;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;
import java.util.random.RandomGeneratorFactory;

/** Generators that come from a method of the JDK, or from a reference such as {@code Random::new}. */
public final class Chances {

    private Chances() {}

    public static Random random() {
        return Counters.made(new Random());
    }

    public static SplittableRandom splittable() {
        return new SplittableRandom(Seam.seed());
    }

    public static SecureRandom secure() {
        return new Entropy();
    }

    @SuppressWarnings("JavaUtilDate") // the program asks for one
    public static Date date() {
        return new Date(Calendars.millis());
    }

    public static final class Shuffles {
        private Shuffles() {}

        /** The JDK's has one generator for the whole JVM. */
        public static void shuffle(List<?> list) {
            Surroundings here = WorldThread.here();
            if (here == null) Collections.shuffle(list);
            else Collections.shuffle(list, new Random(Kept.seed(here)));
        }
    }

    public static final class Generators {
        private Generators() {}

        public static RandomGenerator getDefault() {
            Surroundings here = WorldThread.here();
            return here == null ? RandomGenerator.getDefault() : new SplittableRandom(Kept.seed(here));
        }

        public static RandomGenerator of(String name) {
            return seeded(RandomGenerator.of(name), name);
        }
    }

    /** In a world another of the algorithm {@code name} in the place of {@code real}. */
    private static <T extends RandomGenerator> T seeded(T real, String name) {
        return WorldThread.here() == null ? real : Instances.create(RandomGeneratorFactory.<T>of(name));
    }

    public static final class Streamable {
        private Streamable() {}

        public static RandomGenerator.StreamableGenerator of(String name) {
            return seeded(RandomGenerator.StreamableGenerator.of(name), name);
        }
    }

    public static final class Splittable {
        private Splittable() {}

        public static RandomGenerator.SplittableGenerator of(String name) {
            return seeded(RandomGenerator.SplittableGenerator.of(name), name);
        }
    }

    public static final class Jumpable {
        private Jumpable() {}

        public static RandomGenerator.JumpableGenerator of(String name) {
            return seeded(RandomGenerator.JumpableGenerator.of(name), name);
        }
    }

    public static final class Leapable {
        private Leapable() {}

        public static RandomGenerator.LeapableGenerator of(String name) {
            return seeded(RandomGenerator.LeapableGenerator.of(name), name);
        }
    }

    public static final class Secure {
        private Secure() {}

        public static SecureRandom getInstance(String algorithm) throws NoSuchAlgorithmException {
            return Entropy.instead(SecureRandom.getInstance(algorithm));
        }

        public static SecureRandom getInstance(String algorithm, String provider)
                throws NoSuchAlgorithmException, NoSuchProviderException {
            return Entropy.instead(SecureRandom.getInstance(algorithm, provider));
        }

        public static SecureRandom getInstance(String algorithm, Provider provider) throws NoSuchAlgorithmException {
            return Entropy.instead(SecureRandom.getInstance(algorithm, provider));
        }

        public static SecureRandom getInstance(String algorithm, SecureRandomParameters parameters)
                throws NoSuchAlgorithmException {
            return Entropy.instead(SecureRandom.getInstance(algorithm, parameters));
        }

        public static SecureRandom getInstance(String algorithm, SecureRandomParameters parameters, String provider)
                throws NoSuchAlgorithmException, NoSuchProviderException {
            return Entropy.instead(SecureRandom.getInstance(algorithm, parameters, provider));
        }

        public static SecureRandom getInstance(String algorithm, SecureRandomParameters parameters, Provider provider)
                throws NoSuchAlgorithmException {
            return Entropy.instead(SecureRandom.getInstance(algorithm, parameters, provider));
        }

        public static SecureRandom getInstanceStrong() throws NoSuchAlgorithmException {
            return Entropy.instead(SecureRandom.getInstanceStrong());
        }

        public static byte[] getSeed(int bytes) {
            return new Entropy().generateSeed(bytes);
        }
    }
}
