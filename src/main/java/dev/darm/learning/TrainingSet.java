package dev.darm.learning;

import dev.darm.codec.Hash;
import dev.darm.learning.file.AdapterFile;
import dev.darm.learning.file.Example;
import dev.darm.memory.claim.LongTermEntry;
import dev.darm.memory.longterm.LongTermMemory;
import dev.darm.memory.longterm.LongTermStatistics;
import dev.darm.world.Stages;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Long-term memory as what is learned from. One claim in eight, by its hash, is held out: no node ever trains on it, and adapters are tested on it. */
final class TrainingSet {

    /** The most claims of each kind that an adapter is tested on. */
    static final int HELD_OUT = 48;

    static final int LEAST_HELD_OUT = 3;

    /** With fewer of the fresh documents, the newest of all are added. Chosen. */
    private static final int ENOUGH_HELD_OUT = 12;

    private static final int PAGE = 500;
    private static final int TRIES = 10;
    private static final Duration CATCHING_UP = Duration.ofSeconds(3);

    /**
     * The claims of a round, the newest first.
     *
     * @param unlearned so many of the fresh ones, which stand first, no ancestor has learned
     * @param full whether the adapter can name no further one
     */
    record Choice(List<Example> fresh, int unlearned, List<Example> heldOut, boolean full) {}

    private final LearnerHands hands;

    TrainingSet(LearnerHands hands) {
        this.hands = hands;
    }

    static boolean isHeldOut(LongTermEntry entry) {
        return Math.floorMod(entry.claim().id().prefix(), 8) == 0;
    }

    /**
     * Reads memory from its newest claim back, until it has enough.
     *
     * @param wanted to be learned
     * @param alike like those that are wanted, and so fit to test on
     * @param learned before; taken again only where others lack
     */
    CompletionStage<Choice> choose(
            Predicate<LongTermEntry> wanted, Predicate<LongTermEntry> alike, Set<Example> learned, int most) {
        Chooser chooser = new Chooser(learned, most);
        Consumer<LongTermEntry> take = entry -> {
            if (!entry.standing().holds() || !alike.test(entry)) return;
            if (isHeldOut(entry)) chooser.heldOut(example(entry));
            else if (wanted.test(entry)) chooser.wanted(example(entry));
        };
        return pages(Long.MAX_VALUE, take, chooser::hasEnough).thenApply(_ -> chooser.choice());
    }

    /** Memory is in the order of its feeding, so the held-out claims that lie among the unlearned ones are of their documents: on those a round must gain. */
    private static final class Chooser {
        private final Set<Example> learned;
        private final int most;
        private final int room;
        private final List<Example> unlearned = new ArrayList<>();
        private final List<Example> again = new ArrayList<>();
        private final List<Example> newest = new ArrayList<>();
        private final List<Example> among = new ArrayList<>();
        private final List<Example> sinceLast = new ArrayList<>();
        private boolean lastWasTaken;

        Chooser(Set<Example> learned, int most) {
            this.learned = learned;
            this.most = most;
            this.room = Math.min(most, AdapterFile.MOST_EXAMPLES - learned.size());
        }

        void heldOut(Example example) {
            add(newest, example, HELD_OUT);
            add(lastWasTaken ? among : sinceLast, example, HELD_OUT);
        }

        void wanted(Example example) {
            boolean known = learned.contains(example);
            lastWasTaken = !known && unlearned.size() < room;
            if (known) add(again, example, most);
            if (lastWasTaken) {
                unlearned.add(example);
                sinceLast.forEach(one -> add(among, one, HELD_OUT));
            }
            sinceLast.clear();
        }

        boolean hasEnough() {
            return unlearned.size() == most && newest.size() == HELD_OUT;
        }

        Choice choice() {
            List<Example> fresh = Stream.concat(unlearned.stream(), again.stream())
                    .limit(most)
                    .toList();
            boolean mostlyNew = 2 * unlearned.size() > fresh.size() && among.size() >= ENOUGH_HELD_OUT;
            return new Choice(
                    fresh,
                    unlearned.size(),
                    mostlyNew
                            ? among
                            : Stream.concat(among.stream(), newest.stream())
                                    .distinct()
                                    .limit(HELD_OUT)
                                    .toList(),
                    learned.size() == AdapterFile.MOST_EXAMPLES);
        }
    }

    private static void add(List<Example> examples, Example one, int most) {
        if (examples.size() < most) examples.add(one);
    }

    private CompletionStage<Boolean> pages(long before, Consumer<LongTermEntry> take, BooleanSupplier enough) {
        return hands.<LongTermMemory.Page>askMemory(replyTo -> new LongTermMemory.ListEntries(before, PAGE, replyTo))
                .thenCompose(page -> {
                    page.entries().forEach(take);
                    return page.next().isEmpty() || enough.getAsBoolean()
                            ? CompletableFuture.completedStage(true)
                            : pages(page.next().get(), take, enough);
                });
    }

    /** The entries that are here, by the commitments or ids of claims that were asked for. */
    CompletionStage<SortedMap<Hash, LongTermEntry>> entries(List<Hash> keys) {
        return hands.<LongTermMemory.Entries>askMemory(replyTo -> new LongTermMemory.Get(keys, replyTo))
                .thenApply(LongTermMemory.Entries::entries);
    }

    /** Only those that are named by their own commitment and block: a tombstone would not be seen under another name. */
    CompletionStage<SortedMap<Hash, LongTermEntry>> entriesOf(List<Example> examples) {
        return entries(examples.stream().map(Example::commitment).toList()).thenApply(found -> {
            SortedMap<Hash, LongTermEntry> named = new TreeMap<>(found);
            for (Example one : examples)
                named.computeIfPresent(
                        one.commitment(), (_, entry) -> example(entry).equals(one) ? entry : null);
            return named;
        });
    }

    private static Example example(LongTermEntry entry) {
        return new Example(entry.height(), entry.commitment());
    }

    /** Those that memory still says, and that are held out or not; the lists of an imported adapter may be anybody's. */
    CompletionStage<List<Example>> holding(List<Example> examples, boolean heldOut) {
        return entriesOf(examples)
                .thenApply(found -> examples.stream()
                        .distinct()
                        .filter(one -> {
                            LongTermEntry entry = found.get(one.commitment());
                            return entry != null && entry.standing().holds() && isHeldOut(entry) == heldOut;
                        })
                        .toList());
    }

    /** Those that a tombstone names. */
    CompletionStage<List<Example>> forgotten(List<Example> examples) {
        return forgottenUpTo(Long.MAX_VALUE, examples);
    }

    /** Those that a tombstone names in the blocks up to {@code height}, as far as memory has read them. */
    CompletionStage<List<Example>> forgottenUpTo(long height, List<Example> examples) {
        return entriesOf(examples)
                .thenCompose(found -> Stages.all(examples.stream()
                        .filter(one -> !found.containsKey(one.commitment()))
                        .map(one -> hands.<LongTermMemory.Facts>askMemory(
                                        replyTo -> new LongTermMemory.GetFacts(one.commitment(), replyTo))
                                .thenApply(facts -> facts.forgottenAt()
                                        .filter(at -> at <= height)
                                        .map(_ -> one)))
                        .toList()))
                .thenApply(all -> all.stream().flatMap(Optional::stream).toList());
    }

    /** The height of the last block that memory has read. */
    CompletionStage<Long> height() {
        return hands.<LongTermStatistics>askMemory(LongTermMemory.GetStatistics::new)
                .thenApply(LongTermStatistics::applied);
    }

    /** Fails with {@link Declined} if one of the examples is forgotten. */
    CompletionStage<Void> requireUnforgotten(List<Example> examples) {
        return forgotten(examples).thenAccept(gone -> {
            if (!gone.isEmpty())
                throw new Declined("%d of its examples were forgotten since, the first of block %d; train anew"
                        .formatted(gone.size(), gone.getFirst().height()));
        });
    }

    /**
     * The texts of examples; for those that this node has yet to learn it waits a while. Fails with {@link Declined} unless memory says each of them.
     *
     * @param heldOut whether they are for a test; each must be of that kind
     */
    CompletionStage<List<String>> texts(List<Example> examples, boolean heldOut) {
        return texts(examples, heldOut, TRIES);
    }

    private CompletionStage<List<String>> texts(List<Example> examples, boolean heldOut, int tries) {
        return entriesOf(examples).thenCompose(found -> {
            if (tries > 0 && !examples.stream().allMatch(one -> found.containsKey(one.commitment())))
                return requireUnforgotten(examples)
                        .thenCompose(_ -> hands.after(CATCHING_UP))
                        .thenCompose(_ -> texts(examples, heldOut, tries - 1));
            List<String> texts = new ArrayList<>();
            for (Example one : examples) {
                LongTermEntry entry = found.get(one.commitment());
                if (entry == null || !entry.standing().holds())
                    throw new Declined("its memory does not say the example "
                            + one.commitment().brief() + " of block " + one.height());
                Declined.unless(
                        isHeldOut(entry) == heldOut,
                        "a claim stands on the wrong side of what is learned and what is held out");
                texts.add(entry.claim().text());
            }
            return CompletableFuture.completedStage(texts);
        });
    }
}
