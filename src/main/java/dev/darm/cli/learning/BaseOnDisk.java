package dev.darm.cli.learning;

import dev.darm.codec.Hash;
import dev.darm.learning.file.BaseModel;
import dev.darm.learning.file.LlamaFile;
import dev.darm.node.files.FileHash;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;

/**
 * The GGUF file of a base, of any size.
 *
 * @param header its beginning, mapped and not in heap
 */
record BaseOnDisk(BaseModel model, ByteBuffer header) {

    static BaseOnDisk builtIn() {
        byte[] file = LlamaFile.builtIn();
        return new BaseOnDisk(BaseModel.of(ByteBuffer.wrap(file), Hash.of(file)), ByteBuffer.wrap(file));
    }

    /** Reads all of it, for its hash. */
    static BaseOnDisk of(Path file) throws IOException {
        try (FileChannel channel = FileChannel.open(file)) {
            ByteBuffer header =
                    channel.map(FileChannel.MapMode.READ_ONLY, 0, Math.min(channel.size(), Integer.MAX_VALUE));
            // what is no model is refused before gigabytes are read
            BaseModel.of(header, Hash.ZERO);
            return new BaseOnDisk(BaseModel.of(header, FileHash.of(file)), header);
        }
    }

    boolean isRunnable() {
        return LlamaFile.isRunnable(header);
    }

    /** The whole file; throws an {@link IllegalArgumentException} unless nodes can run it. */
    byte[] runnable() {
        LlamaFile.read(header);
        byte[] whole = new byte[header.limit()];
        header.get(0, whole);
        return whole;
    }
}
