package dev.darm.sim.weave;

import java.io.File;
import java.io.IOException;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.file.FileVisitOption;
import java.nio.file.FileVisitor;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.FileTime;
import java.security.InvalidAlgorithmParameterException;
import java.security.KeyPairGenerator;
import java.security.NoSuchAlgorithmException;
import java.security.NoSuchProviderException;
import java.security.Provider;
import java.security.spec.NamedParameterSpec;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.stream.Stream;
import javax.crypto.KeyGenerator;
import org.jspecify.annotations.Nullable;

/** Stand-ins for what the JVM says of its machine, and for names and keys that it makes up: in a world the same in each run. */
public final class Facts {

    /** The process of a simulated program, as in a container. */
    static final long PID = 1;

    static final long MEMORY = 512L << 20;

    /** When every real file was last written, as a run sees it: 2026-01-01T00:00:00Z, when each begins. */
    static final long WRITTEN_MILLIS = 1_767_225_600_000L;

    private static final byte[] OWN_ADDRESS = {127, 0, 1, 1};

    /** The sizes of keys that the JDK's generators have by themselves, by algorithm; others are asked for by a size or refused by none. */
    private static final Map<String, Integer> KEY_BITS = Map.ofEntries(
            Map.entry("RSA", 3_072),
            Map.entry("RSASSA-PSS", 3_072),
            Map.entry("DSA", 2_048),
            Map.entry("DH", 3_072),
            Map.entry("EC", 384),
            Map.entry("ED25519", 255),
            Map.entry("EDDSA", 255),
            Map.entry("X25519", 255),
            Map.entry("XDH", 255),
            Map.entry("ED448", 448),
            Map.entry("X448", 448));

    /** The same for the algorithms of FIPS 203 and 204, whose sizes have names. */
    private static final Map<String, String> USUAL_LATTICES = Map.of("ML-KEM", "ML-KEM-768", "ML-DSA", "ML-DSA-65");

    private Facts() {}

    public static final class Hosts {
        private Hosts() {}

        public static InetAddress getLocalHost() throws UnknownHostException {
            Surroundings here = WorldThread.here();
            return here == null
                    ? InetAddress.getLocalHost()
                    : Objects.requireNonNullElse(
                            here.address(here.host()), InetAddress.getByAddress(here.host(), OWN_ADDRESS));
        }

        public static InetAddress getByName(@Nullable String host) throws UnknownHostException {
            Surroundings here = WorldThread.here();
            if (here == null || host == null || isAddress(host)) return InetAddress.getByName(host);
            if (host.equals("localhost")) return InetAddress.getByAddress(host, new byte[] {127, 0, 0, 1});
            InetAddress known = here.address(host);
            if (known == null) throw new UnknownHostException(host + ": no machine of this run has that name");
            return known;
        }

        public static InetAddress[] getAllByName(@Nullable String host) throws UnknownHostException {
            return WorldThread.here() == null ? InetAddress.getAllByName(host) : new InetAddress[] {getByName(host)};
        }

        private static boolean isAddress(String host) {
            return host.isEmpty() || host.contains(":") || host.matches("[0-9.]+");
        }

        /** For a socket's address in a world, where a name that nobody has leads nowhere. */
        public static InetAddress sought(@Nullable String host) throws UnknownHostException {
            try {
                return getByName(host);
            } catch (UnknownHostException e) {
                return InetAddress.getByAddress(host, new byte[] {(byte) 240, 0, 0, 0});
            }
        }
    }

    public static final class PathFiles {
        private PathFiles() {}

        public static Path createTempFile(String prefix, String suffix, FileAttribute<?>... attributes)
                throws IOException {
            return WorldThread.here() == null
                    ? Files.createTempFile(prefix, suffix, attributes)
                    : Files.createFile(free(null, prefix, suffix == null ? ".tmp" : suffix), attributes);
        }

        public static Path createTempFile(Path folder, String prefix, String suffix, FileAttribute<?>... attributes)
                throws IOException {
            return WorldThread.here() == null
                    ? Files.createTempFile(folder, prefix, suffix, attributes)
                    : Files.createFile(free(folder, prefix, suffix == null ? ".tmp" : suffix), attributes);
        }

        public static Path createTempDirectory(String prefix, FileAttribute<?>... attributes) throws IOException {
            return WorldThread.here() == null
                    ? Files.createTempDirectory(prefix, attributes)
                    : Files.createDirectory(free(null, prefix, ""), attributes);
        }

        public static Path createTempDirectory(Path folder, String prefix, FileAttribute<?>... attributes)
                throws IOException {
            return WorldThread.here() == null
                    ? Files.createTempDirectory(folder, prefix, attributes)
                    : Files.createDirectory(free(folder, prefix, ""), attributes);
        }

        public static FileTime getLastModifiedTime(Path file, LinkOption... options) throws IOException {
            FileTime real = Files.getLastModifiedTime(file, options);
            return WorldThread.here() == null ? real : FileTime.fromMillis(WRITTEN_MILLIS);
        }

        public static <A extends BasicFileAttributes> A readAttributes(Path file, Class<A> type, LinkOption... options)
                throws IOException {
            return FileDates.undated(Files.readAttributes(file, type, options), type);
        }

        public static Map<String, Object> readAttributes(Path file, String names, LinkOption... options)
                throws IOException {
            Map<String, Object> real = Files.readAttributes(file, names, options);
            if (WorldThread.here() == null) return real;
            Map<String, Object> undated = new HashMap<>(real);
            undated.replaceAll((name, value) -> FileDates.undated(value));
            return undated;
        }

        public static @Nullable Object getAttribute(Path file, String name, LinkOption... options) throws IOException {
            return FileDates.undated(Files.getAttribute(file, name, options));
        }

        public static Path walkFileTree(Path start, FileVisitor<? super Path> visitor) throws IOException {
            return Files.walkFileTree(start, new FileDates.Visitor(visitor));
        }

        public static Path walkFileTree(
                Path start, Set<FileVisitOption> options, int depth, FileVisitor<? super Path> visitor)
                throws IOException {
            return Files.walkFileTree(start, options, depth, new FileDates.Visitor(visitor));
        }

        public static Stream<Path> find(
                Path start, int depth, BiPredicate<Path, BasicFileAttributes> wanted, FileVisitOption... options)
                throws IOException {
            return Files.find(
                    start,
                    depth,
                    (file, real) -> wanted.test(file, FileDates.undated(real, BasicFileAttributes.class)),
                    options);
        }
    }

    public static final class OldFiles {
        private OldFiles() {}

        public static File createTempFile(String prefix, String suffix) throws IOException {
            return createTempFile(prefix, suffix, null);
        }

        public static File createTempFile(String prefix, String suffix, @Nullable File folder) throws IOException {
            if (WorldThread.here() == null) return File.createTempFile(prefix, suffix, folder);
            Path file = free(folder == null ? null : folder.toPath(), prefix, suffix == null ? ".tmp" : suffix);
            return Files.createFile(file).toFile();
        }
    }

    /** A name of the seed's choice. What an earlier run of the same seed left there makes way. */
    private static Path free(@Nullable Path folder, @Nullable String prefix, String suffix) throws IOException {
        Path in = folder == null ? Path.of(System.getProperty("java.io.tmpdir")) : folder;
        Path file = in.resolve((prefix == null ? "" : prefix) + Long.toUnsignedString(Seam.seed()) + suffix);
        delete(file.toFile());
        return file;
    }

    private static void delete(File file) throws IOException {
        File[] inside = Files.isSymbolicLink(file.toPath()) ? null : file.listFiles();
        if (inside != null) for (File one : inside) delete(one);
        Files.deleteIfExists(file.toPath());
    }

    public static final class KeyPairs {
        private KeyPairs() {}

        public static KeyPairGenerator getInstance(String algorithm) throws NoSuchAlgorithmException {
            return seeded(KeyPairGenerator.getInstance(algorithm));
        }

        public static KeyPairGenerator getInstance(String algorithm, String provider)
                throws NoSuchAlgorithmException, NoSuchProviderException {
            return seeded(KeyPairGenerator.getInstance(algorithm, provider));
        }

        public static KeyPairGenerator getInstance(String algorithm, Provider provider)
                throws NoSuchAlgorithmException {
            return seeded(KeyPairGenerator.getInstance(algorithm, provider));
        }

        private static KeyPairGenerator seeded(KeyPairGenerator generator) {
            if (WorldThread.here() == null) return generator;
            String algorithm = generator.getAlgorithm().toUpperCase(Locale.ROOT);
            if (KEY_BITS.get(algorithm) instanceof Integer bits) generator.initialize(bits, new Entropy());
            else if (algorithm.startsWith("ML-") && Ciphers.isOfTheJdk(generator.getProvider()))
                try {
                    generator.initialize(
                            new NamedParameterSpec(USUAL_LATTICES.getOrDefault(algorithm, algorithm)), new Entropy());
                } catch (InvalidAlgorithmParameterException e) {
                    Leaks.refuse("a generator of " + algorithm + " that takes no seed");
                }
            return generator;
        }
    }

    public static final class Keys {
        private Keys() {}

        public static KeyGenerator getInstance(String algorithm) throws NoSuchAlgorithmException {
            return seeded(KeyGenerator.getInstance(algorithm));
        }

        public static KeyGenerator getInstance(String algorithm, String provider)
                throws NoSuchAlgorithmException, NoSuchProviderException {
            return seeded(KeyGenerator.getInstance(algorithm, provider));
        }

        public static KeyGenerator getInstance(String algorithm, Provider provider) throws NoSuchAlgorithmException {
            return seeded(KeyGenerator.getInstance(algorithm, provider));
        }

        private static KeyGenerator seeded(KeyGenerator generator) {
            if (WorldThread.here() != null) generator.init(new Entropy());
            return generator;
        }
    }
}
