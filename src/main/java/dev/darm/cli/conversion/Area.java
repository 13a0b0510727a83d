package dev.darm.cli.conversion;

/** A rectangle on a slide, in shares of the slide's width and height from its upper left corner. */
record Area(double left, double top, double width, double height) {

    /** Between a label and what it names. */
    private static final double GAP = 0.06;

    /** Whether {@code other} begins where this ends, in the same column. Frames are often larger than their text, so they may overlap. */
    boolean isJustAbove(Area other) {
        double shared = Math.min(left + width, other.left + other.width) - Math.max(left, other.left);
        return other.top > top + height / 2
                && other.top < top + height + GAP
                && shared > 0.8 * Math.min(width, other.width);
    }
}
