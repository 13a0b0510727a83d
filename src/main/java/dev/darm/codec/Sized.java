package dev.darm.codec;

/**
 * A message as it arrives from another node, with the size that it had on the wire. Only those that ask for it by {@link Wanted} arrive so.
 *
 * @param bytes 1 and above
 */
public record Sized(WireMessage message, int bytes) {

    /** Marks a message whose receiver counts bytes. */
    public interface Wanted extends WireMessage {}
}
