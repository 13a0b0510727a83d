package dev.darm.learning;

import dev.darm.codec.Hash;
import dev.darm.learning.chain.AdapterCard;
import dev.darm.learning.chain.AdapterRegistry;
import dev.darm.learning.chain.Motion;
import dev.darm.learning.chain.Purpose;
import dev.darm.learning.file.AdapterFile;
import dev.darm.learning.file.BaseModel;
import dev.darm.learning.file.Example;
import dev.darm.memory.claim.SourceScope;
import dev.darm.neural.Llama;
import dev.darm.world.Stages;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The learning of one node, as its users see it. It is reached through {@link Learner#with}. Methods throw, or fail with, {@link Declined}, or an {@link
 * IllegalArgumentException} for a file that is damaged. An adapter or base is named by the beginning of its hash, a base also by its name.
 */
public final class NodeAdapters {

    /**
     * An order to train.
     *
     * @param base empty for the built-in one
     * @param sources the documents whose claims are learned; none for all of memory
     * @param feedback whether the claims behind good answers are learned instead
     * @param rounds 1 or more; each that passes the gate is deployed
     * @param rank empty for that of the deployed adapter, or else the one that is measured to do
     * @param task as in a {@link Purpose}; empty for that of the adapter that it goes on from
     */
    public record Order(
            String base,
            List<SourceScope> sources,
            boolean feedback,
            int rounds,
            Optional<Integer> steps,
            Optional<Integer> rank,
            boolean fourBits,
            String task) {}

    /**
     * The examples of an adapter and its ancestors, as memory has them now.
     *
     * @param sources how many of them each document has
     * @param outdated that memory no longer says
     */
    public record Learned(List<Example> examples, SortedMap<String, Integer> sources, int outdated, int forgotten) {}

    /** A text as the base sees it, and with the deployed adapter; losses in nats a byte. */
    public record Trial(String adapter, double lossAlone, double loss, String continuedAlone, String continued) {}

    /** The state of a file on this node. */
    public enum FileState {
        VERIFIED,
        /** It was missing or had another hash, and a good one was fetched. */
        MENDED,
        /** It had learned what was forgotten since, and no node keeps it. */
        DELETED,
        MISSING
    }

    private static final Logger LOG = LoggerFactory.getLogger(NodeAdapters.class);

    private final LearningContext room;
    private final Proposer proposer;
    /** Replaced and not reset, which would keep the room of the largest file. */
    private ByteArrayOutputStream upload = new ByteArrayOutputStream();

    NodeAdapters(LearningContext room, Proposer proposer) {
        this.room = room;
        this.proposer = proposer;
    }

    /** Not to be kept, nor changed. */
    public AdapterRegistry registry() {
        return room.registry();
    }

    /** Only a head trains and proposes. */
    public boolean isHead() {
        return room.isHead();
    }

    public boolean has(Hash file) {
        return room.shelf().has(file);
    }

    /** Whether this node has deleted the file, or never fetched it, because it had learned what is forgotten. */
    public boolean isDeleted(Hash file) {
        return room.shelf().isDeleted(file);
    }

    /** The record that brought the adapter of this name. */
    public AdapterRegistry.Decided adapter(String name) {
        List<AdapterRegistry.Decided> found = registry().adapters().stream()
                .filter(one -> begins(one.motion().file(), name))
                .toList();
        Declined.unless(
                found.size() == 1,
                (found.isEmpty() ? "no adapter has" : "several adapters have") + " the name '" + name
                        + "'; expected four or more digits of a hash that `./darm adapter list` shows");
        return found.getFirst();
    }

    private static boolean begins(Hash hash, String name) {
        return name.length() >= 4 && hash.hex().startsWith(name);
    }

    /** The base of this name; the built-in one for none. */
    public BaseModel base(String name) {
        BaseModel builtIn = AdapterFiles.builtIn();
        if (name.isEmpty()) return builtIn;
        Optional<BaseModel> uploaded = Optional.of(name)
                .filter(hex -> hex.matches("[0-9a-f]{64}"))
                .map(Hash::ofHex)
                .flatMap(file -> room.shelf().load(file).map(bytes -> BaseModel.of(ByteBuffer.wrap(bytes), file)));
        if (uploaded.isPresent()) return uploaded.get();
        List<BaseModel> found = Stream.concat(registry().bases().stream().map(Motion::base), Stream.of(builtIn))
                .filter(base -> base.name().equals(name) || begins(base.file(), name))
                .distinct()
                .toList();
        Declined.unless(
                found.size() == 1,
                (found.isEmpty() ? "no base has" : "several bases have") + " the name '" + name
                        + "'; expected a GGUF file, or a name or hash that `./darm learn status` shows");
        return found.getFirst();
    }

    /** {@code name}; for none the hash of the one base {@code among} those with a deployed adapter, where there is one. */
    private String orOnlyDeployed(String name, Predicate<BaseModel> among) {
        if (!name.isEmpty()) return name;
        List<BaseModel> deployed = registry().bases().stream()
                .map(Motion::base)
                .filter(among.and(base -> !registry().deployed(base.file()).equals(Hash.ZERO)))
                .toList();
        Declined.unless(
                deployed.size() < 2,
                "several bases have an adapter; expected --base with one of "
                        + deployed.stream()
                                .map(base -> base.name() + " (" + base.file().brief() + ")")
                                .toList());
        return deployed.isEmpty() ? "" : deployed.getFirst().file().hex();
    }

    private boolean isRunnable(BaseModel base) {
        return registry().names(base.file()) || has(base.file()) || base.equals(AdapterFiles.builtIn());
    }

    private BaseModel runnable(String name) {
        BaseModel base = base(name);
        Declined.unless(
                isRunnable(base),
                "nodes cannot run the base " + base.name()
                        + "; they keep and agree on adapters that were trained for it elsewhere");
        return base;
    }

    /** Done when enough heads are in reach, or after ten seconds: a node that has just started hears of the others' learners some seconds after it is ready. */
    public CompletionStage<Void> gathered(JobControl job) {
        return proposer.gathered(job);
    }

    /** Done with the rounds that were agreed on, one at least. */
    public CompletionStage<List<AdapterRegistry.Decided>> train(Order order, JobControl job) {
        return proposer.train(runnable(order.base), order, job);
    }

    /** Has the fleet keep the adapter whose file was uploaded. */
    public CompletionStage<AdapterRegistry.Decided> adopt(Hash file, Purpose purpose, JobControl job) {
        byte[] bytes = room.shelf()
                .load(file)
                .orElseThrow(() -> new Declined("no file with the hash " + file.hex() + " was uploaded here"));
        return room.hands().compute(() -> AdapterFile.read(bytes)).thenCompose(adapter -> {
            boolean runnable = isRunnable(adapter.base());
            AdapterCard card = AdapterCard.of(
                    file, adapter.lora(), Optional.empty(), runnable ? Purpose.tiny(purpose.task()) : purpose);
            return proposer.move(Motion.Action.KEEP, adapter.base(), runnable, Optional.of(card), job);
        });
    }

    public CompletionStage<AdapterRegistry.Decided> deploy(String adapter, JobControl job) {
        Motion brought = adapter(adapter).motion();
        room.shelf().requireNotDeleted(brought.file());
        return proposer.move(Motion.Action.DEPLOY, brought.base(), isRunnable(brought.base()), brought.adapter(), job);
    }

    /** @param to an adapter that was deployed earlier, {@code base} for none, or empty for the one before the present */
    public CompletionStage<AdapterRegistry.Decided> rollBack(String base, String to, JobControl job) {
        boolean named = !to.isEmpty() && !to.equals("base");
        BaseModel of = named ? adapter(to).motion().base() : base(orOnlyDeployed(base, _ -> true));
        List<Hash> deployed = registry().deployments(of.file());
        Hash file = named
                ? adapter(to).motion().file()
                : to.isEmpty() && deployed.size() > 1 ? deployed.get(deployed.size() - 2) : Hash.ZERO;
        Declined.unless(
                !isDeleted(file),
                "the adapter " + file.brief()
                        + " is deleted, for it had learned what was forgotten since; `./darm adapter rollback base` goes back to none");
        return proposer.move(
                Motion.Action.ROLL_BACK,
                of,
                isRunnable(of),
                registry().find(file).flatMap(one -> one.motion().adapter()),
                job);
    }

    /** Takes the next piece of a file, and returns whether that is whole now and on the shelf. A piece at offset 0 ends any upload before it. */
    public boolean upload(Hash file, int size, int offset, byte[] piece) {
        room.shelf().requireSize(size);
        if (offset == 0) upload = new ByteArrayOutputStream();
        Declined.unless(
                offset == upload.size() && piece.length <= size - offset,
                "expected the piece from byte " + upload.size() + " on; a node takes one file at a time");
        upload.writeBytes(piece);
        if (upload.size() < size) return false;
        byte[] whole = upload.toByteArray();
        upload = new ByteArrayOutputStream();
        Declined.unless(
                Hash.of(whole).equals(file),
                "expected a file with the hash " + file.hex() + ", found one with "
                        + Hash.of(whole).hex());
        room.shelf().put(whole);
        return true;
    }

    /** A piece of a file that the chain names, or of the built-in base; before the first the whole is verified. */
    public CompletionStage<LearningMessage.Piece> download(Hash file, int offset) {
        Declined.unless(
                registry().names(file) || file.equals(AdapterFiles.builtIn().file()),
                "the chain names no file " + file.brief());
        return (offset == 0 ? room.files().get(file, "") : CompletableFuture.allOf())
                .thenApply(_ -> room.shelf().piece(file, offset));
    }

    /** Hashes a file that the chain names, and mends it where it can. */
    public CompletionStage<FileState> verify(Hash file) {
        if (room.shelf().load(file).isPresent()) return CompletableFuture.completedStage(FileState.VERIFIED);
        return room.files().get(file, "").handle((_, failure) -> {
            if (failure == null) return FileState.MENDED;
            if (isDeleted(file)) return FileState.DELETED;
            LOG.warn("{}", Stages.words(failure));
            return FileState.MISSING;
        });
    }

    /** Nothing for an adapter that is deleted. */
    public CompletionStage<Learned> learned(Motion brought) {
        if (isDeleted(brought.file()))
            return CompletableFuture.completedStage(new Learned(List.of(), new TreeMap<>(), 0, 0));
        return room.files().adapter(brought.file(), brought.base(), "").thenCompose(adapter -> {
            List<Example> examples = adapter.map(AdapterFile::examples).orElse(List.of());
            return room.trainingSet()
                    .entriesOf(examples)
                    .thenCombine(room.trainingSet().forgotten(examples), (entries, forgotten) -> {
                        SortedMap<String, Integer> sources = new TreeMap<>();
                        entries.values()
                                .forEach(entry ->
                                        sources.merge(entry.sources().getFirst().uri(), 1, Integer::sum));
                        return new Learned(
                                examples,
                                sources,
                                (int) entries.values().stream()
                                        .filter(entry -> !entry.standing().holds())
                                        .count(),
                                forgotten.size());
                    });
        });
    }

    /** Runs the deployed model on a text, without waiting for a training or for an idle processor. */
    public CompletionStage<Trial> trial(String base, String text) {
        BaseModel of = runnable(orOnlyDeployed(base, this::isRunnable));
        Hash deployed = registry().deployed(of.file());
        CompletionStage<Optional<byte[]>> adapter = deployed.equals(Hash.ZERO)
                ? CompletableFuture.completedStage(Optional.empty())
                : room.files().get(deployed, "").thenApply(Optional::of);
        return adapter.thenCompose(file -> room.files()
                .get(of.file(), "")
                .thenCompose(model -> room.hands().computeAtOnce(() -> trial(of, model, deployed, file, text))));
    }

    private static Trial trial(
            BaseModel base, byte[] baseFile, Hash adapter, Optional<byte[]> adapterFile, String text) {
        Llama model = AdapterFiles.modelOf(base, baseFile);
        Llama adapted = adapterFile
                .map(file -> model.with(AdapterFiles.of(base, file).lora()))
                .orElse(model);
        return new Trial(
                adapterFile.isEmpty() ? "" : adapter.hex(),
                model.loss(List.of(text)),
                adapted.loss(List.of(text)),
                model.continuation(text),
                adapted.continuation(text));
    }
}
