package dev.darm.learning;

import dev.darm.codec.Hash;
import dev.darm.learning.file.AdapterFile;
import dev.darm.learning.file.BaseModel;
import dev.darm.learning.file.LlamaFile;
import dev.darm.neural.Llama;
import dev.darm.world.Deadline;
import dev.darm.world.Stages;
import dev.darm.world.World;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** The files that a node needs: from its shelf, or else from other nodes, piece by piece. */
final class AdapterFiles {

    /** Read when it is first asked for: most nodes never learn. */
    private static final class BuiltIn {
        static final byte[] FILE = LlamaFile.builtIn();
        // not by Hash.of, whose effort only the first simulated run of a JVM would spend
        static final BaseModel BASE =
                BaseModel.of(ByteBuffer.wrap(FILE), Hash.ofBytes(Hash.sha256().digest(FILE)));
    }

    /** For one node to hand a file over. */
    private static final Duration A_FILE = Duration.ofMinutes(10);

    /** And so much more for each piece that has come, which a link of 64 kbit/s keeps to. */
    private static final Duration A_PIECE = Duration.ofSeconds(30);

    /** Characters of reasons. */
    private static final int MOST_TROUBLES = 400;

    private final World world;
    private final String self;
    private final AdapterShelf shelf;
    private final PeerCalls calls;
    private final LearnerHands hands;

    AdapterFiles(String self, World world, AdapterShelf shelf, PeerCalls calls, LearnerHands hands) {
        this.self = self;
        this.world = world;
        this.shelf = shelf;
        this.calls = calls;
        this.hands = hands;
    }

    static BaseModel builtIn() {
        return BuiltIn.BASE;
    }

    /**
     * The bytes that have this hash, which are on the shelf then; fails with {@link Declined} when no node in reach has them.
     *
     * @param holder the node to ask first
     */
    CompletionStage<byte[]> get(Hash file, String holder) {
        if (shelf.isDeleted(file)) return deleted(file);
        Optional<byte[]> here = shelf.load(file);
        if (here.isPresent()) return CompletableFuture.completedStage(here.get());
        List<String> others = new ArrayList<>(hands.inReach());
        if (others.remove(holder)) others.addFirst(holder);
        others.remove(self);
        // on the shelf too, for a later build may come with another
        CompletionStage<byte[]> found = file.equals(builtIn().file())
                ? CompletableFuture.completedStage(BuiltIn.FILE)
                : fromAny(file, others, "", 0);
        return found.thenApply(bytes -> {
            shelf.put(bytes);
            return bytes;
        });
    }

    private static CompletionStage<byte[]> deleted(Hash file) {
        return CompletableFuture.failedStage(AdapterShelf.deleted(file));
    }

    /**
     * @param troubles of the nodes that were asked before
     * @param deleters the heads among those that have deleted it; a node that joins later never sees the file, and believes more of them than may lie
     */
    private CompletionStage<byte[]> fromAny(Hash file, List<String> nodes, String troubles, int deleters) {
        if (deleters > LearningContext.liars(hands.heads())) {
            shelf.delete(file);
            return deleted(file);
        }
        if (nodes.isEmpty())
            return CompletableFuture.failedStage(
                    new Declined("no node in reach has given the file " + file.brief() + troubles));
        return pieces(file, nodes.getFirst(), new ByteArrayOutputStream(), world.elapsed())
                .exceptionallyCompose(failure -> fromAny(
                        file,
                        nodes.subList(1, nodes.size()),
                        troubles.length() > MOST_TROUBLES ? troubles : troubles + "; " + Stages.words(failure),
                        deleters + (isDeleter(nodes.getFirst(), failure) ? 1 : 0)));
    }

    private boolean isDeleter(String node, Throwable failure) {
        return hands.heads().find(node).isPresent() && Stages.words(failure).endsWith(AdapterShelf.DELETED);
    }

    private CompletionStage<byte[]> pieces(Hash file, String node, ByteArrayOutputStream sofar, Instant begun) {
        return calls.call(node, new LearningMessage.Fetch(file, sofar.size()), LearningMessage.Piece.class)
                .thenCompose(piece -> {
                    Deadline deadline =
                            Deadline.after(begun, A_FILE.plus(A_PIECE.multipliedBy(sofar.size() / AdapterShelf.PIECE)));
                    Declined.unless(!deadline.isOver(world.elapsed()), node + " is too slow");
                    shelf.requireSize(piece.size());
                    byte[] bytes = piece.bytes().toBytes();
                    Declined.unless(
                            bytes.length == Math.min(AdapterShelf.PIECE, piece.size() - sofar.size()),
                            "a piece of another length");
                    sofar.writeBytes(bytes);
                    if (sofar.size() < piece.size()) return pieces(file, node, sofar, begun);
                    byte[] whole = sofar.toByteArray();
                    Declined.unless(Hash.of(whole).equals(file), "a file with another hash");
                    return CompletableFuture.completedStage(whole);
                });
    }

    /** The model of a base that nodes can run. */
    CompletionStage<Llama> model(BaseModel base, String holder) {
        return get(base.file(), holder).thenCompose(bytes -> hands.compute(() -> modelOf(base, bytes)));
    }

    static Llama modelOf(BaseModel base, byte[] bytes) {
        Declined.unless(
                BaseModel.of(ByteBuffer.wrap(bytes), base.file()).equals(base),
                "the file of the base describes it otherwise");
        return LlamaFile.read(ByteBuffer.wrap(bytes));
    }

    /** An adapter of {@code base}; empty for {@link Hash#ZERO}. */
    CompletionStage<Optional<AdapterFile>> adapter(Hash file, BaseModel base, String holder) {
        if (file.equals(Hash.ZERO)) return CompletableFuture.completedStage(Optional.empty());
        return get(file, holder).thenCompose(bytes -> hands.compute(() -> Optional.of(of(base, bytes))));
    }

    static AdapterFile of(BaseModel base, byte[] bytes) {
        AdapterFile adapter = AdapterFile.read(bytes);
        Declined.unless(
                adapter.base().file().equals(base.file()),
                "the adapter is of another base: expected " + base.file().brief() + ", found "
                        + adapter.base().file().brief());
        Declined.unless(
                adapter.heldOut().size() <= 2 * TrainingSet.HELD_OUT, "the adapter names too many held-out claims");
        return adapter;
    }
}
