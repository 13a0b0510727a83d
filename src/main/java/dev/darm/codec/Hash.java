package dev.darm.codec;

import dev.darm.world.Effort;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;

/** A SHA-256 hash: 32 bytes, compared as unsigned bytes, printed as 64 hexadecimal digits. */
public final class Hash implements Comparable<Hash> {

    public static final int LENGTH = 32;

    /** Thirty-two zero bytes: the hash of nothing. */
    public static final Hash ZERO = new Hash(0, 0, 0, 0);

    /** Copied for each hash: asking the JDK's list of providers takes longer than hashing what is short. */
    private static final MessageDigest UNUSED = sha256();

    private static final VarHandle LONGS = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.BIG_ENDIAN);

    /** Big-endian, and in the object itself: a node holds ten hashes a claim, and an array would be a second object for each. */
    private final long first;

    private final long second;
    private final long third;
    private final long fourth;

    private Hash(long first, long second, long third, long fourth) {
        this.first = first;
        this.second = second;
        this.third = third;
        this.fourth = fourth;
    }

    /** SHA-256 over the parts, one after the other. */
    public static Hash of(byte[]... parts) {
        MessageDigest digest = digest();
        long length = 0;
        for (byte[] part : parts) {
            digest.update(part);
            length += part.length;
        }
        Effort.spend(Effort.HASH, length);
        return copyOf(digest.digest(), 0);
    }

    /** SHA-256 over one byte and these hashes: what trees of hashes are made of. */
    public static Hash of(byte prefix, Hash... parts) {
        byte[] all = new byte[1 + LENGTH * parts.length];
        all[0] = prefix;
        for (int i = 0; i < parts.length; i++) parts[i].copyTo(all, 1 + LENGTH * i);
        return of(all);
    }

    /** SHA-256 of the UTF-8 bytes of {@code text}. */
    public static Hash of(String text) {
        return of(text.getBytes(StandardCharsets.UTF_8));
    }

    /** The hash that consists of these 32 bytes. */
    public static Hash ofBytes(byte[] bytes) {
        if (bytes.length != LENGTH) throw new IllegalArgumentException("a hash has 32 bytes, not " + bytes.length);
        return copyOf(bytes, 0);
    }

    /** The hash that lies in {@code source} from {@code at} on. */
    static Hash copyOf(byte[] source, int at) {
        return new Hash(
                (long) LONGS.get(source, at),
                (long) LONGS.get(source, at + 8),
                (long) LONGS.get(source, at + 16),
                (long) LONGS.get(source, at + 24));
    }

    /** The hash written as 64 hexadecimal digits. */
    public static Hash ofHex(String hex) {
        if (hex.length() != 2 * LENGTH)
            throw new IllegalArgumentException("a hash has 64 hexadecimal digits, not " + hex.length());
        return copyOf(HexFormat.of().parseHex(hex), 0);
    }

    public byte[] toBytes() {
        byte[] bytes = new byte[LENGTH];
        copyTo(bytes, 0);
        return bytes;
    }

    /** Its 32 bytes, written to {@code target} from {@code at} on. */
    void copyTo(byte[] target, int at) {
        LONGS.set(target, at, first);
        LONGS.set(target, at + 8, second);
        LONGS.set(target, at + 16, third);
        LONGS.set(target, at + 24, fourth);
    }

    /** The first eight bytes, big-endian. */
    public long prefix() {
        return first;
    }

    public String hex() {
        return HexFormat.of().formatHex(toBytes());
    }

    /** The first twelve hexadecimal digits, for people. */
    public String brief() {
        return hex().substring(0, 12);
    }

    @Override
    public int compareTo(Hash other) {
        if (first != other.first) return Long.compareUnsigned(first, other.first);
        if (second != other.second) return Long.compareUnsigned(second, other.second);
        if (third != other.third) return Long.compareUnsigned(third, other.third);
        return Long.compareUnsigned(fourth, other.fourth);
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof Hash hash
                && first == hash.first
                && second == hash.second
                && third == hash.third
                && fourth == hash.fourth;
    }

    @Override
    public int hashCode() {
        return (int) (first >>> Integer.SIZE);
    }

    @Override
    public String toString() {
        return hex();
    }

    private static MessageDigest digest() {
        try {
            return (MessageDigest) UNUSED.clone();
        } catch (CloneNotSupportedException e) {
            return sha256();
        }
    }

    /** A new digest, for what is too long to be held at once. */
    public static MessageDigest sha256() {
        try {
            return MessageDigest.getInstance("SHA-256");
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every JDK has SHA-256", e);
        }
    }
}
