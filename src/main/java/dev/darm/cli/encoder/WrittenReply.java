package dev.darm.cli.encoder;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Function;

/** The reply of a model while it is written, token by token: its text up to the first stop, and the part of that which no later token can change. */
final class WrittenReply {

    /** For the bytes of a letter of which the next token has the rest. */
    private static final char BROKEN = '\uFFFD';

    private final Function<long[], String> decoder;
    private final Set<Long> ends;
    private final List<String> stops;
    private final List<Long> tokens = new ArrayList<>();
    private String text = "";
    private boolean stopped;
    private int told;

    /**
     * @param ends the tokens by which the model says that it is done
     * @param stops texts before which the reply ends; none is empty
     */
    WrittenReply(Function<long[], String> decoder, Set<Long> ends, List<String> stops) {
        this.decoder = decoder;
        this.ends = ends;
        this.stops = stops;
    }

    void add(long token) {
        tokens.add(token);
        stopped = ends.contains(token);
        if (stopped) return;
        // a token has no text by itself: spaces and letters of several bytes depend on its neighbours
        String all = decoder.apply(tokens.stream().mapToLong(Long::longValue).toArray());
        int end = stops.stream()
                .mapToInt(all::indexOf)
                .filter(at -> at >= 0)
                .min()
                .orElse(all.length());
        stopped = end < all.length();
        text = all.substring(0, end);
    }

    int tokens() {
        return tokens.size();
    }

    long last() {
        return tokens.getLast();
    }

    /** Whether the model or a stop has ended it. */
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
