package dev.darm.learning.file;

import dev.darm.neural.WeightMatrix;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;

/** The formats of numbers in files, by their names in safetensors. All are little-endian. */
enum FloatFormat {
    F16(1, 2),
    BF16(30, 2),
    F32(0, 4);

    /** The number of the type in GGUF. */
    final int code;

    final int bytes;

    FloatFormat(int code, int bytes) {
        this.code = code;
        this.bytes = bytes;
    }

    /** The first that loses nothing of {@code values}. */
    static FloatFormat exactFor(float[] values) {
        boolean half = true;
        boolean brain = true;
        for (float value : values) {
            half &= Float.float16ToFloat(Float.floatToFloat16(value)) == value;
            brain &= (Float.floatToRawIntBits(value) & 0xFFFF) == 0;
        }
        return half ? F16 : brain ? BF16 : F32;
    }

    /** Refuses a file whose tensors lie on top of each other: a small one could so take any amount of heap. */
    static void requireRoom(long numbers, int fileBytes) {
        if (numbers * F16.bytes > fileBytes)
            throw new IllegalArgumentException(
                    "the file is damaged: its tensors have more numbers than it has room for");
    }

    /** The matrix that begins {@code at} a byte of {@code file}. */
    WeightMatrix read(String name, ByteBuffer file, long at, long rows, long columns) {
        if (at < 0 || rows < 1 || columns < 1 || (double) rows * columns * bytes + at > file.limit())
            throw new IllegalArgumentException(
                    "the file is cut short or damaged: expected %d × %d numbers of %s from byte %d on, found %d bytes in all"
                            .formatted(rows, columns, name, at, file.limit()));
        ByteBuffer from = file.duplicate().order(ByteOrder.LITTLE_ENDIAN).position((int) at);
        float[] values = new float[(int) (rows * columns)];
        for (int i = 0; i < values.length; i++) {
            values[i] = switch (this) {
                case F16 -> Float.float16ToFloat(from.getShort());
                case BF16 -> Float.intBitsToFloat(from.getShort() << 16);
                case F32 -> from.getFloat();
            };
            if (!Float.isFinite(values[i]))
                throw new IllegalArgumentException(
                        "%s: expected finite numbers, found %s at index %d".formatted(name, values[i], i));
        }
        return new WeightMatrix((int) rows, (int) columns, values);
    }

    byte[] write(float[] values) {
        ByteBuffer to = ByteBuffer.allocate(values.length * bytes).order(ByteOrder.LITTLE_ENDIAN);
        for (float value : values) {
            switch (this) {
                case F16 -> to.putShort(Float.floatToFloat16(value));
                case BF16 -> to.putShort((short) (Float.floatToRawIntBits(value) >> 16));
                case F32 -> to.putFloat(value);
            }
        }
        return to.array();
    }
}
