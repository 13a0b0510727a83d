package dev.darm.codec;

/**
 * Stands in a {@linkplain Sized.Wanted letter} for a message that came whole, but holds a value that cannot be, such as a weight that is no number. So the
 * receiver can tell whose it was. It is never sent.
 *
 * @param why what was wrong, and what was expected
 */
public record Unreadable(String why) implements WireMessage {}
