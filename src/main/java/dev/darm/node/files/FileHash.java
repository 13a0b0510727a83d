package dev.darm.node.files;

import dev.darm.codec.Hash;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.DigestInputStream;

/** The SHA-256 of files that are too large for the heap. */
public final class FileHash {

    private FileHash() {}

    public static Hash of(Path file) throws IOException {
        try (DigestInputStream in = new DigestInputStream(Files.newInputStream(file), Hash.sha256())) {
            in.transferTo(OutputStream.nullOutputStream());
            return Hash.ofBytes(in.getMessageDigest().digest());
        }
    }
}
