package dev.darm.cli.conversion;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.zip.ZipEntry;
import java.util.zip.ZipException;
import java.util.zip.ZipFile;
import org.jsoup.Jsoup;
import org.jsoup.nodes.Document;
import org.jsoup.nodes.Element;
import org.jsoup.parser.Parser;
import org.jspecify.annotations.Nullable;

/**
 * A zip archive that holds the parts of one document, read within limits: what is unpacked of all its parts together stays below a
 * number of bytes, whatever the archive says of their sizes. Archives within it are not opened.
 */
final class ZipFolder implements AutoCloseable {

    private static final int MOST_PARTS = 20_000;

    /** The first bytes of the format that Office wrote before it zipped, and in which it keeps files with a password. */
    private static final byte[] COMPOUND = {(byte) 0xD0, (byte) 0xCF, 0x11, (byte) 0xE0};

    private final ZipFile zip;
    private final long limit;
    private long unpacked;

    private ZipFolder(ZipFile zip, long limit) {
        this.zip = zip;
        this.limit = limit;
    }

    static ZipFolder open(Path file, ConversionLimits limits) throws IOException, NotConverted {
        try {
            ZipFile zip = new ZipFile(file.toFile());
            if (zip.size() > MOST_PARTS) {
                zip.close();
                throw new NotConverted("it has " + zip.size() + " parts; a document has fewer than " + MOST_PARTS);
            }
            return new ZipFolder(zip, limits.unpackedBytes());
        } catch (ZipException e) {
            if (isOfOldOffice(start(file)))
                throw new NotConverted(
                        "it needs a password, or is of an Office older than 2007; save it anew without one");
            throw new NotConverted("it is damaged or not complete");
        }
    }

    /** Whether a file that begins with these bytes has the format that Office wrote before it zipped. */
    static boolean isOfOldOffice(byte[] start) {
        return Arrays.equals(Arrays.copyOf(start, COMPOUND.length), COMPOUND);
    }

    private static byte[] start(Path file) throws IOException {
        try (InputStream in = Files.newInputStream(file)) {
            return in.readNBytes(COMPOUND.length);
        }
    }

    boolean has(String part) {
        return entry(part) != null;
    }

    /** The bytes that a part is said to have when it is unpacked; 0 when there is none of this name. */
    long size(String part) {
        ZipEntry entry = entry(part);
        return entry == null ? 0 : entry.getSize();
    }

    /** Some programs part folders as Windows does. */
    private @Nullable ZipEntry entry(String name) {
        ZipEntry entry = zip.getEntry(name);
        return entry == null ? zip.getEntry(name.replace('/', '\\')) : entry;
    }

    /** The bytes of a part, or empty when there is none of this name. */
    Optional<byte[]> part(String name) throws IOException, NotConverted {
        ZipEntry entry = entry(name);
        if (entry == null) return Optional.empty();
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (InputStream in = zip.getInputStream(entry)) {
            byte[] buffer = new byte[16 << 10];
            for (int read = in.read(buffer); read >= 0; read = in.read(buffer)) {
                unpacked += read;
                if (unpacked > limit) throw new NotConverted("unpacked it is larger than " + TextSink.size(limit));
                bytes.write(buffer, 0, read);
            }
        } catch (ZipException e) {
            throw new NotConverted("it is damaged");
        }
        return Optional.of(bytes.toByteArray());
    }

    /** The name of the main part of a file of Office; some programs give it another than the {@code usual} one. */
    String main(String usual) throws IOException, NotConverted {
        for (Element part : xml("_rels/.rels").getElementsByTag("Relationship"))
            if (part.attr("Type").endsWith("/officeDocument"))
                return part.attr("Target").replaceFirst("^/", "");
        return usual;
    }

    /** @param type the last word of its kind, such as {@code styles} */
    record Related(String type, String path) {}

    /** The parts that {@code part} of a file of Office refers to, by their ids. */
    Map<String, Related> related(String part) throws IOException, NotConverted {
        String folder = part.substring(0, part.lastIndexOf('/') + 1);
        Map<String, Related> related = new LinkedHashMap<>();
        for (Element one : xml(folder + "_rels/" + part.substring(folder.length()) + ".rels")
                .getAllElements()) {
            if (!one.tag().localName().equals("Relationship")) continue;
            String type = one.attr("Type");
            related.put(
                    one.attr("Id"),
                    new Related(type.substring(type.lastIndexOf('/') + 1), path(folder, one.attr("Target"))));
        }
        return related;
    }

    private static String path(String folder, String target) {
        Deque<String> names = new ArrayDeque<>();
        for (String name : (target.startsWith("/") ? target : folder + target).split("/", -1)) {
            if (name.equals("..")) names.pollLast();
            else if (!name.isEmpty() && !name.equals(".")) names.add(name);
        }
        return String.join("/", names);
    }

    /** A part that is XML; an empty document when there is none of this name. */
    Document xml(String name) throws IOException, NotConverted {
        return Jsoup.parse(new ByteArrayInputStream(part(name).orElse(new byte[0])), null, "", Parser.xmlParser());
    }

    @Override
    public void close() throws IOException {
        zip.close();
    }
}
