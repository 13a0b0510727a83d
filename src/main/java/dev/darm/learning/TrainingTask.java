package dev.darm.learning;

import dev.darm.codec.ByteReader;
import dev.darm.codec.ByteWriter;
import dev.darm.codec.Canonical;
import dev.darm.codec.Octets;
import dev.darm.learning.file.AdapterFile;
import dev.darm.learning.file.LlamaFile;
import dev.darm.learning.train.LocalTraining;
import java.nio.ByteBuffer;
import java.util.List;

/**
 * All that one trainer's part of a round follows from: the same task gives the same adapter in any process.
 *
 * @param base its file; written anew, a model might be rounded
 */
record TrainingTask(
        Octets base,
        AdapterFile start,
        List<String> fresh,
        List<String> old,
        LocalTraining.Hyperparameters hyperparameters,
        long seed)
        implements Canonical {

    LocalTraining begin() {
        return new LocalTraining(
                LlamaFile.read(ByteBuffer.wrap(base.toBytes())), start.lora(), fresh, old, hyperparameters, seed);
    }

    static TrainingTask read(ByteReader from) {
        return new TrainingTask(
                Octets.of(from.raw(from.i32())),
                AdapterFile.read(from.raw(from.i32())),
                from.list(ByteReader::text),
                from.list(ByteReader::text),
                new LocalTraining.Hyperparameters(from.i32(), from.f64(), from.bool(), from.i32()),
                from.i64());
    }

    @Override
    public void write(ByteWriter to) {
        for (byte[] file : List.of(base.toBytes(), start.bytes()))
            to.i32(file.length).raw(file);
        to.list(fresh, ByteWriter::text).list(old, ByteWriter::text);
        to.i32(hyperparameters.steps())
                .f64(hyperparameters.learningRate())
                .bool(hyperparameters.fourBits())
                .i32(hyperparameters.replayed());
        to.i64(seed);
    }
}
