package dev.darm.cli.conversion;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Bytes in a file, for the process that converts reads only files. It is for its owner alone, and goes when it is closed or the program is stopped. */
record TemporaryFile(Path path) implements AutoCloseable {

    static TemporaryFile of(byte[] bytes) throws NotConverted {
        try {
            TemporaryFile file = new TemporaryFile(Files.createTempFile("darm-conversion", ""));
            file.path.toFile().deleteOnExit();
            try {
                Files.write(file.path, bytes);
            } catch (IOException e) {
                file.close();
                throw e;
            }
            return file;
        } catch (IOException e) {
            throw NotConverted.forNow("this machine has no room for it in its temporary folder (" + e + ")");
        }
    }

    @Override
    public void close() {
        // where that fails, it is tried again at the end
        path.toFile().delete();
    }
}
