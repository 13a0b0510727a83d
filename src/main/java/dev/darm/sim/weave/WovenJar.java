package dev.darm.sim.weave;

import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.jar.Attributes;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import java.util.zip.Deflater;
import java.util.zip.ZipFile;

/**
 * A jar of those classes of a program that the {@link Weaver} changes, woven ahead of time. It lies beside the program's jar, takes all else from that, and starts the
 * agent by itself: {@code java -jar woven.jar}. Unlike classes that are woven while they are loaded, these can be kept in the JVM's AOT cache (JEP 483). It holds for
 * the one jar and the version of Java that it was made with.
 */
public final class WovenJar {

    private static final String CLASS = ".class";

    private WovenJar() {}

    /** For the launcher. The arguments are the program's jar, which must be the class path of this JVM, and the jar to write, in the same folder. */
    public static void main(String[] arguments) throws IOException {
        write(Path.of(arguments[0]), Path.of(arguments[1]));
    }

    static void write(Path program, Path woven) throws IOException {
        Weaver weaver = new Weaver();
        try (JarFile in = new JarFile(program.toFile(), false, ZipFile.OPEN_READ, Runtime.version());
                JarOutputStream out = new JarOutputStream(
                        new BufferedOutputStream(Files.newOutputStream(woven)), manifest(in.getManifest(), program))) {
            out.setLevel(Deflater.BEST_SPEED);
            for (JarEntry entry : in.versionedStream().toList()) {
                String file = entry.getName();
                if (!file.endsWith(CLASS)) continue;
                try (InputStream bytes = in.getInputStream(entry)) {
                    String name = file.substring(0, file.length() - CLASS.length());
                    byte[] changed =
                            weaver.transform(WovenJar.class.getClassLoader(), name, null, null, bytes.readAllBytes());
                    if (changed == null) continue;
                    out.putNextEntry(new JarEntry(file));
                    out.write(changed);
                }
            }
        }
    }

    /** Whether its program was not built anew since; else it would run as a mixture of two builds. Whoever has one written gives it the time of the program's jar. */
    static boolean fits(Path woven) throws IOException {
        try (JarFile jar = new JarFile(woven.toFile(), false)) {
            String program = jar.getManifest().getMainAttributes().getValue(Attributes.Name.CLASS_PATH);
            return Files.getLastModifiedTime(woven).equals(Files.getLastModifiedTime(woven.resolveSibling(program)));
        }
    }

    private static Manifest manifest(Manifest ofProgram, Path program) {
        Manifest manifest = new Manifest(ofProgram);
        Attributes main = manifest.getMainAttributes();
        main.remove(Attributes.Name.MULTI_RELEASE);
        main.put(Attributes.Name.CLASS_PATH, program.getFileName().toString());
        main.putValue("Launcher-Agent-Class", SimulationAgent.class.getName());
        main.putValue("Can-Retransform-Classes", "true");
        return manifest;
    }
}
