package dev.darm.cli.sim;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import java.util.zip.ZipOutputStream;

/**
 * The names of Akka as Apache Pekko has them, which is Akka 2.6 and what came after it under other names: packages begin with {@code org.apache.pekko}, and settings
 * with {@code pekko}. So the simulator for Pekko is made out of the one for Akka.
 */
final class PekkoNames {

    private static final String VERSION = "1.7.0";

    /** A package as the JVM writes it. */
    private static final Pattern INTERNAL = Pattern.compile("(?<![a-z0-9_/.-])akka/");

    /** A class, or a package that is all of a text. */
    private static final Pattern CLASS = Pattern.compile("(?<![\\w/.-])akka(?=(?:\\.[a-z][\\w]*)*\\.(?:[A-Z]|\\*))");

    private static final Pattern SETTING = Pattern.compile("(?<![\\w/.-])akka(?=[.:]| \\{|$)");

    private static final int UTF8 = 1;
    private static final int LONG = 5;
    private static final int DOUBLE = 6;

    private PekkoNames() {}

    /** For the build: makes the simulator for Pekko, its jar and its POM, out of that for Akka in the folder that is the only argument. */
    public static void main(String[] arguments) throws IOException {
        Path target = Path.of(arguments[0]);
        ofJar(target.resolve("darm-sim.jar"), target.resolve("darm-sim-pekko.jar"));
        Files.writeString(
                target.resolve("simulator/pom-pekko.xml"),
                ofPom(Files.readString(target.resolve("simulator/pom.xml"))));
    }

    /** A text with its names changed: a constant, a source file, settings. */
    static String of(String text) {
        if (text.equals("akka.")) return "org.apache.pekko.";
        String internal = INTERNAL.matcher(text).replaceAll("org/apache/pekko/");
        String classes = CLASS.matcher(internal).replaceAll("org.apache.pekko");
        return SETTING.matcher(classes).replaceAll("pekko");
    }

    /** A POM with Pekko's artefacts in the place of Akka's, and the simulator's for them. */
    static String ofPom(String pom) {
        return pom.replace("com.typesafe.akka", "org.apache.pekko")
                .replace("<artifactId>akka-", "<artifactId>pekko-")
                .replaceAll("<akka.version>[^<]*</akka.version>", "<pekko.version>" + VERSION + "</pekko.version>")
                .replace("${akka.version}", "${pekko.version}")
                .replaceAll("(<artifactId>pekko-[^<]*</artifactId><version>)[0-9][^<]*", "$1" + VERSION)
                .replace("darm-sim", "darm-sim-pekko");
    }

    /** The bytes of a class with the texts of its constant pool changed. */
    static byte[] ofClass(byte[] bytes) throws IOException {
        ByteArrayOutputStream changed = new ByteArrayOutputStream(bytes.length + 1_024);
        DataInputStream in = new DataInputStream(new ByteArrayInputStream(bytes));
        DataOutputStream out = new DataOutputStream(changed);
        out.writeLong(in.readLong());
        int count = in.readUnsignedShort();
        out.writeShort(count);
        for (int i = 1; i < count; i++) {
            int tag = in.readUnsignedByte();
            out.writeByte(tag);
            if (tag == UTF8) out.writeUTF(of(in.readUTF()));
            else out.write(in.readNBytes(size(tag)));
            // these take two places
            if (tag == LONG || tag == DOUBLE) i++;
        }
        in.transferTo(out);
        return changed.toByteArray();
    }

    /** The bytes of a constant of that kind, behind its tag. */
    private static int size(int tag) {
        return switch (tag) {
            case LONG, DOUBLE -> 8;
            case 7, 8, 16, 19, 20 -> 2;
            case 15 -> 3;
            case 3, 4, 9, 10, 11, 12, 17, 18 -> 4;
            default -> throw new IllegalArgumentException("a constant of the unknown kind " + tag);
        };
    }

    /** The jar {@code from} with the names in its classes and settings changed, as the new file {@code to}. */
    private static void ofJar(Path from, Path to) throws IOException {
        // as a plain archive, so that the manifest keeps its date and each build makes the same bytes
        try (ZipInputStream in = new ZipInputStream(Files.newInputStream(from));
                OutputStream file = Files.newOutputStream(to);
                ZipOutputStream out = new ZipOutputStream(file)) {
            for (ZipEntry entry = in.getNextEntry(); entry != null; entry = in.getNextEntry()) {
                ZipEntry same = new ZipEntry(entry.getName());
                same.setTime(entry.getTime());
                out.putNextEntry(same);
                byte[] bytes = in.readAllBytes();
                if (entry.getName().endsWith(".class")) bytes = ofClass(bytes);
                if (entry.getName().endsWith(".conf"))
                    bytes = of(new String(bytes, StandardCharsets.UTF_8)).getBytes(StandardCharsets.UTF_8);
                out.write(bytes);
            }
        }
    }
}
