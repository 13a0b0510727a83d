package dev.darm.sim.weave;

import java.security.NoSuchAlgorithmException;
import java.security.NoSuchProviderException;
import java.security.Provider;
import java.security.SecureRandom;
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
        return new Seam.Entropy();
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
            Surroundings here = WorldThread.here();
            return here == null
                    ? RandomGenerator.of(name)
                    : RandomGeneratorFactory.of(name).create(Kept.seed(here));
        }
    }

    public static final class Secure {
        private Secure() {}

        public static SecureRandom getInstance(String algorithm) throws NoSuchAlgorithmException {
            return WorldThread.here() == null ? SecureRandom.getInstance(algorithm) : new Seam.Entropy();
        }

        public static SecureRandom getInstance(String algorithm, String provider)
                throws NoSuchAlgorithmException, NoSuchProviderException {
            return WorldThread.here() == null ? SecureRandom.getInstance(algorithm, provider) : new Seam.Entropy();
        }

        public static SecureRandom getInstance(String algorithm, Provider provider) throws NoSuchAlgorithmException {
            return WorldThread.here() == null ? SecureRandom.getInstance(algorithm, provider) : new Seam.Entropy();
        }

        public static SecureRandom getInstanceStrong() throws NoSuchAlgorithmException {
            return WorldThread.here() == null ? SecureRandom.getInstanceStrong() : new Seam.Entropy();
        }
    }
}
