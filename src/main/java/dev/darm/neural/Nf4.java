package dev.darm.neural;

/**
 * Numbers in four bits each: NormalFloat of QLoRA (Dettmers and others 2023). Each block of 64 is divided by its largest magnitude, and each number becomes
 * the nearest of 16 quantiles of the normal distribution. With that magnitude it is 4.5 bits a number.
 */
final class Nf4 {

    private static final int BLOCK = 64;
    private static final float[] CODES = {
        -1f,
        -0.6961928f,
        -0.52507305f,
        -0.3949175f,
        -0.28444138f,
        -0.18477343f,
        -0.091050036f,
        0f,
        0.0795803f,
        0.1609302f,
        0.2461123f,
        0.33791524f,
        0.44070983f,
        0.562617f,
        0.72295684f,
        1f
    };

    private final int length;
    private final byte[] pairs;
    private final float[] magnitudes;

    Nf4(float[] values) {
        length = values.length;
        pairs = new byte[Math.ceilDiv(length, 2)];
        magnitudes = new float[Math.ceilDiv(length, BLOCK)];
        for (int i = 0; i < length; i++) magnitudes[i / BLOCK] = Math.max(magnitudes[i / BLOCK], Math.abs(values[i]));
        for (int i = 0; i < length; i++) {
            float magnitude = magnitudes[i / BLOCK];
            pairs[i / 2] |= (byte) (nearest(magnitude == 0 ? 0 : values[i] / magnitude) << shift(i));
        }
    }

    private static int nearest(float value) {
        int code = 0;
        while (code + 1 < CODES.length && value > (CODES[code] + CODES[code + 1]) / 2) code++;
        return code;
    }

    /** The first of a pair has the high half. */
    private static int shift(int index) {
        return index % 2 == 0 ? 4 : 0;
    }

    float[] values() {
        float[] values = new float[length];
        for (int i = 0; i < length; i++) values[i] = CODES[(pairs[i / 2] >> shift(i)) & 15] * magnitudes[i / BLOCK];
        return values;
    }

    int bytes() {
        return pairs.length + Float.BYTES * magnitudes.length;
    }
}
