package dev.darm.cli.encoder;

import java.util.List;

/** The reply of a model while it is written, token by token: its text up to the first stop, and the part of that which no later token can change. */
final class WrittenReply {

    /** For the bytes of a letter of which the next token has the rest. */
    private static final char BROKEN = '\uFFFD';

    private final List<String> stops;
    private String text = "";
    private boolean stopped;
    private int told;

    /** @param stops texts before which the reply ends; none is empty */
    WrittenReply(List<String> stops) {
        this.stops = stops;
    }

    /** @param all that the model has written so far */
    void is(String all) {
        int end = stops.stream()
                .mapToInt(all::indexOf)
                .filter(at -> at >= 0)
                .min()
                .orElse(all.length());
        stopped = end < all.length();
        text = all.substring(0, end);
    }

    /** Whether a stop has ended it. */
    boolean isStopped() {
        return stopped;
    }

    String text() {
        return text;
    }

    /** The text that was not given by this before; until it is {@code whole}, without what may be the beginning of a stop or of a letter. */
    String news(boolean whole) {
        int end = text.length();
        while (!whole && end > told && text.charAt(end - 1) == BROKEN) end--;
        for (int from = told; !whole && from < end; from++) {
            String rest = text.substring(from, end);
            if (stops.stream().anyMatch(stop -> stop.startsWith(rest))) end = from;
        }
        if (end <= told) return "";
        String news = text.substring(told, end);
        told = end;
        return news;
    }
}
