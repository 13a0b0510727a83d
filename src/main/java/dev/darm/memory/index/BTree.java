package dev.darm.memory.index;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * A sorted map as a B-tree (Bayer and McCreight 1972; DARM-ANN 3.0 §6.4). Of m keys it finds, adds and removes one in O(log m), and its {@link #height} is at
 * most log_t((m + 1) / 2) + 1. It makes no object for an entry, as a red-black tree does. Not safe for threads.
 */
public final class BTree<K extends Comparable<? super K>, V> {

    private static final int USUAL_DEGREE = 32;

    /** Between t − 1 and 2t − 1 keys, the root from none on; and a child more, unless it is a leaf. */
    private final class Node {
        final List<K> keys = new ArrayList<>();
        final List<V> values = new ArrayList<>();
        final List<Node> children = new ArrayList<>();

        boolean isLeaf() {
            return children.isEmpty();
        }

        void add(int at, K key, V value) {
            keys.add(at, key);
            values.add(at, value);
        }

        /** Takes the entry at {@code at} into the place {@code place} of {@code to}. */
        void move(int at, Node to, int place) {
            to.add(place, keys.remove(at), values.remove(at));
        }
    }

    private final int degree;
    private Node root = new Node();
    private int size;

    public BTree() {
        this(USUAL_DEGREE);
    }

    /** @param degree t, the least number of children of a node; 2 and above */
    public BTree(int degree) {
        if (degree < 2) throw new IllegalArgumentException("a B-tree has a degree of at least 2, not " + degree);
        this.degree = degree;
    }

    public int size() {
        return size;
    }

    /** The nodes from the root to a leaf; 1 and above. */
    public int height() {
        int height = 1;
        for (Node node = root; !node.isLeaf(); node = node.children.getFirst()) height++;
        return height;
    }

    public @Nullable V get(K key) {
        for (Node node = root; ; ) {
            int at = Collections.binarySearch(node.keys, key);
            if (at >= 0) return node.values.get(at);
            if (node.isLeaf()) return null;
            node = node.children.get(-at - 1);
        }
    }

    /** Returns the value that {@code key} had before. */
    public @Nullable V put(K key, V value) {
        if (isFull(root)) {
            Node below = root;
            root = new Node();
            root.children.add(below);
        }
        for (Node node = root; ; ) {
            int at = Collections.binarySearch(node.keys, key);
            if (at >= 0) return node.values.set(at, value);
            if (node.isLeaf()) {
                node.add(-at - 1, key, value);
                size++;
                return null;
            }
            if (isFull(node.children.get(-at - 1))) split(node, -at - 1);
            else node = node.children.get(-at - 1);
        }
    }

    private boolean isFull(Node node) {
        return node.keys.size() == 2 * degree - 1;
    }

    private void split(Node parent, int at) {
        Node left = parent.children.get(at);
        Node right = new Node();
        moveFrom(degree, left.keys, right.keys);
        moveFrom(degree, left.values, right.values);
        if (!left.isLeaf()) moveFrom(degree, left.children, right.children);
        left.move(degree - 1, parent, at);
        parent.children.add(at + 1, right);
    }

    private static <T> void moveFrom(int first, List<T> from, List<T> to) {
        List<T> tail = from.subList(first, from.size());
        to.addAll(tail);
        tail.clear();
    }

    /** Returns the value that {@code key} had. */
    public @Nullable V remove(K key) {
        V removed = remove(root, key);
        if (root.keys.isEmpty() && !root.isLeaf()) root = root.children.getFirst();
        if (removed != null) size--;
        return removed;
    }

    private @Nullable V remove(Node node, K key) {
        int at = Collections.binarySearch(node.keys, key);
        if (node.isLeaf()) {
            if (at < 0) return null;
            node.keys.remove(at);
            return node.values.remove(at);
        }
        int child = at < 0 ? -at - 1 : at;
        V removed;
        if (at < 0) removed = remove(node.children.get(child), key);
        else {
            // the greatest key before it takes its place
            Node last = node.children.get(child);
            while (!last.isLeaf()) last = last.children.getLast();
            node.keys.set(at, last.keys.getLast());
            removed = node.values.set(at, Objects.requireNonNull(remove(node.children.get(child), node.keys.get(at))));
        }
        if (node.children.get(child).keys.size() < degree - 1) refill(node, Math.max(0, child - 1));
        return removed;
    }

    /** Joins two children with the key between them, and parts them again where that makes too many. */
    private void refill(Node parent, int at) {
        Node left = parent.children.get(at);
        Node right = parent.children.remove(at + 1);
        parent.move(at, left, left.keys.size());
        left.keys.addAll(right.keys);
        left.values.addAll(right.values);
        left.children.addAll(right.children);
        if (left.keys.size() > 2 * degree - 1) split(parent, at);
    }

    /** Visits the entries in the order of their keys; {@code each} must not add or remove any. */
    public void forEach(BiConsumer<? super K, ? super V> each) {
        forEach(root, each);
    }

    private void forEach(Node node, BiConsumer<? super K, ? super V> each) {
        for (int at = 0; at <= node.keys.size(); at++) {
            if (!node.isLeaf()) forEach(node.children.get(at), each);
            if (at < node.keys.size()) each.accept(node.keys.get(at), node.values.get(at));
        }
    }
}
