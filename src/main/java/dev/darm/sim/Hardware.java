package dev.darm.sim;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.JarURLConnection;
import java.net.URISyntaxException;
import java.net.URL;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Enumeration;
import java.util.List;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The profiles of {@code hardware/} that come in the jar, as files. */
public final class Hardware {

    private static final String PLACE = "/dev/darm/home";
    private static final String ENDING = ".conf";
    private static @Nullable Path home;

    private Hardware() {}

    /** A folder with {@code hardware/} in it; out of a jar it is unpacked for as long as the JVM lives. */
    public static synchronized Path home() {
        Path known = home;
        if (known == null) home = known = found();
        return known;
    }

    private static Path found() {
        URL place = Hardware.class.getResource(PLACE + "/hardware");
        if (place == null) throw new IllegalStateException("no " + PLACE + "/hardware on the class path");
        try {
            return place.openConnection() instanceof JarURLConnection packed
                    ? unpacked(packed.getJarFile())
                    : Path.of(place.toURI()).resolveSibling("");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (URISyntaxException e) {
            throw new IllegalStateException(e);
        }
    }

    /** @param jar stays open: it is the one that the JVM keeps for all addresses within it */
    private static Path unpacked(JarFile jar) throws IOException {
        Path folder = Files.createTempDirectory("darm-hardware");
        folder.toFile().deleteOnExit();
        String within = PLACE.substring(1) + "/";
        List<JarEntry> entries = new ArrayList<>();
        for (Enumeration<JarEntry> all = jar.entries(); all.hasMoreElements(); ) {
            JarEntry entry = all.nextElement();
            if (entry.getName().startsWith(within)) entries.add(entry);
        }
        // a folder before what is in it, and so deleted after that
        entries.sort(Comparator.comparing(JarEntry::getName));
        for (JarEntry entry : entries) {
            Path copy = folder.resolve(entry.getName().substring(within.length()));
            if (entry.isDirectory()) Files.createDirectories(copy);
            else
                try (InputStream bytes = jar.getInputStream(entry)) {
                    Files.copy(bytes, copy);
                }
            copy.toFile().deleteOnExit();
        }
        return folder;
    }

    /** The file of a profile: {@code kind} is devices, disks or uplinks. */
    static Path profile(String kind, String name) {
        Path folder = home().resolve("hardware").resolve(kind);
        Path file = folder.resolve(name + ENDING);
        if (Files.isRegularFile(file)) return file;
        throw new IllegalArgumentException(
                "no profile '" + name + "' among " + kind + ": there are " + String.join(", ", names(folder)));
    }

    /** The names of the profiles in a folder, sorted; none where there is no such folder. */
    public static List<String> names(Path folder) {
        String[] files = folder.toFile().list((none, file) -> file.endsWith(ENDING));
        return Stream.ofNullable(files)
                .flatMap(Stream::of)
                .map(file -> file.substring(0, file.length() - ENDING.length()))
                .sorted()
                .toList();
    }
}
