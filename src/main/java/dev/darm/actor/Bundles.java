package dev.darm.actor;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.ToIntFunction;

/**
 * The messages that one step of an actor has for other nodes, so that those for one node travel as one. A small message costs sender and receiver far more than its bytes do. For one thread.
 *
 * @param <M> the messages of a protocol, of which one kind holds others
 */
public final class Bundles<M> {

    /** Messages in one bundle. */
    public static final int MOST = 32;

    /** A bundle takes no more once it has so many bytes. */
    static final int FULL_BYTES = 256 << 10;

    private static final class Open<M> {
        final List<M> messages = new ArrayList<>();
        int bytes;
    }

    private final ToIntFunction<M> bytes;
    private final Function<List<M>, M> bundle;
    private final Map<String, Open<M>> open = new LinkedHashMap<>();

    /**
     * @param bytes about those of a message on the wire
     * @param bundle makes one message of 2 to {@link #MOST}
     */
    public Bundles(ToIntFunction<M> bytes, Function<List<M>, M> bundle) {
        this.bytes = bytes;
        this.bundle = bundle;
    }

    /** Keeps {@code message} for {@link #flush}; a bundle that it fills is given to {@code send} at once. */
    public void add(String node, M message, BiConsumer<String, M> send) {
        Open<M> ofNode = open.computeIfAbsent(node, none -> new Open<>());
        ofNode.messages.add(message);
        ofNode.bytes += bytes.applyAsInt(message);
        if (ofNode.messages.size() < MOST && ofNode.bytes < FULL_BYTES) return;
        open.remove(node);
        send.accept(node, whole(ofNode));
    }

    /** Gives all that is kept to {@code send}, in the order in which each node was first named; a lone message as it is. */
    public void flush(BiConsumer<String, M> send) {
        if (open.isEmpty()) return;
        open.forEach((node, ofNode) -> send.accept(node, whole(ofNode)));
        open.clear();
    }

    private M whole(Open<M> ofNode) {
        return ofNode.messages.size() == 1 ? ofNode.messages.getFirst() : bundle.apply(ofNode.messages);
    }

    /**
     * The messages of a bundle, as they may come from another node.
     *
     * @throws IllegalArgumentException when they are more than {@link #MOST}, or one of them is of the class {@code bundle} itself
     */
    public static <M> List<M> checked(List<M> messages, Class<? extends M> bundle) {
        if (messages.size() > MOST)
            throw new IllegalArgumentException(
                    "a bundle of " + messages.size() + " messages; expected at most " + MOST);
        for (M message : messages)
            if (bundle.isInstance(message))
                throw new IllegalArgumentException("a bundle within a bundle; expected single messages");
        return List.copyOf(messages);
    }
}
