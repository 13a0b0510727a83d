package dev.darm.memory.library;

import dev.darm.codec.Hash;
import dev.darm.memory.library.LibraryMessage.Copy;
import dev.darm.memory.library.LibraryMessage.Place;
import dev.darm.world.Deadline;
import dev.darm.world.Effects;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.function.BiPredicate;
import java.util.function.Predicate;

/** The making of copies of what too few heads keep: after heads changed, or one of them lost its disk. */
final class MissingCopies {

    /** So many reviews the only copy of a version waits for its study here: a minute. Then both nodes read it. Chosen. */
    private static final int MOST_WAITS = 12;

    /** So long after the start the first calm is waited for at most. Chosen. */
    private static final Duration SETTLES_WITHIN = Duration.ofMinutes(5);

    /** So many copies are made between two reviews at most. Chosen. */
    private static final int MOST_PLANNED = 2_000;

    private record Planned(Hash content, String keeper, Copy copy) {}

    private final String self;
    private final KeptVersions versions;
    private final SparingNodes sparing;
    private final Studies studies;
    private final Predicate<Hash> studied;

    /** The copies that wait for the answer to one of those that were {@link #asked} for. */
    private final ArrayDeque<Planned> planned = new ArrayDeque<>();

    private final Set<Hash> asked = new HashSet<>();

    private boolean mayLack;

    /** Whether the last look found a version that too few heads keep. */
    private boolean lacked;

    private Deadline calmFrom = Deadline.NEVER;
    private int attempts;

    /** From then on the catalogues of nodes that came have had their time. */
    private Deadline countFrom = Deadline.PASSED;

    /** The nodes that have told what they keep; one that is away and has not is taken to keep what it was to. */
    private final Set<String> heard = new HashSet<>();

    private int single;

    /** From then on it counts as having been calm, however nodes come and go. */
    private Deadline settled = Deadline.NEVER;

    MissingCopies(String self, KeptVersions versions, SparingNodes sparing, Studies studies, Predicate<Hash> studied) {
        this.self = self;
        this.versions = versions;
        this.sparing = sparing;
        this.studies = studies;
        this.studied = studied;
    }

    /** {@code nodes} in their order, but {@code heads} before the others. */
    static List<String> headsFirst(List<String> nodes, Collection<String> heads) {
        List<String> ordered = new ArrayList<>(nodes);
        ordered.removeIf(node -> !heads.contains(node));
        for (String node : nodes) if (!heads.contains(node)) ordered.add(node);
        return ordered;
    }

    /** Has them made, but not before {@link LibraryCore#CALM} is over: by then it is known what others keep. */
    void lookWhenCalm(Instant now) {
        if (isCalm(now)) settled = Deadline.PASSED;
        else if (settled.equals(Deadline.NEVER)) settled = Deadline.after(now, SETTLES_WITHIN);
        mayLack = true;
        versions.doubtAll();
        planned.clear();
        calmFrom = Deadline.after(now, LibraryCore.CALM);
        countFrom = Deadline.after(now, LibraryCore.PATIENCE);
        attempts = 0;
    }

    /** This node keeps one more version. */
    void lookAgain() {
        mayLack = true;
    }

    /** A battery got low or full, so the copies that lacked may be another's turn now. */
    void powerChanged() {
        mayLack |= lacked;
        planned.clear();
    }

    boolean mayLack() {
        return mayLack;
    }

    boolean isCalm(Instant now) {
        return calmFrom.isOver(now);
    }

    /** Whether it has been calm since the start, or should have been long ago. */
    boolean wasCalm(Instant now) {
        return isCalm(now) || settled.isOver(now);
    }

    /** Whether none was asked for since it became calm. */
    boolean isFirstLook(Instant now) {
        return attempts == 0 && isCalm(now);
    }

    /** {@code node} tells all that it keeps. */
    void heard(String node) {
        heard.add(node);
    }

    /** Whether all of {@code nodes} but this one have done so. */
    boolean hasHeard(Collection<String> nodes) {
        return nodes.stream().allMatch(node -> node.equals(self) || heard.contains(node));
    }

    /** How many of the versions that matter lay on this node only, at the last {@link #look}. */
    int single() {
        return single;
    }

    /**
     * Counts the last copies among the versions that {@code matter}, and asks for the copies that lack. It takes time for these and for new versions only.
     * Until it is calm only last copies are copied, for it may not get calm before the next disk is lost.
     */
    void look(
            SortedSet<String> heads,
            SortedSet<String> inReach,
            BiPredicate<Hash, Version> matter,
            Instant now,
            Effects<LibraryEvent, LibraryMessage, LibraryMessage> out) {
        if (!mayLack || !countFrom.isOver(now)) return;
        versions.doubtful()
                .values()
                .removeIf(version -> hasEnough(version, heads, inReach)
                        && (heads.size() <= 1 || version.copies().size() > 1));
        // a fleet of one head is to keep one copy
        List<Map.Entry<Hash, Version>> alone = versions.doubtful().entrySet().stream()
                .filter(one -> heads.size() > 1
                        && isAlone(one.getValue(), inReach)
                        && matter.test(one.getKey(), one.getValue()))
                .toList();
        single = alone.size();
        if (isCalm(now)) make(heads, inReach, out);
        else if (hasHeard(inReach))
            for (Map.Entry<Hash, Version> one : alone.subList(0, Math.min(single, LibraryCore.COPIES_AT_ONCE)))
                copyAtOnce(one.getKey(), one.getValue(), heads, inReach, out);
    }

    private static boolean hasEnough(Version version, SortedSet<String> heads, SortedSet<String> inReach) {
        return heads.stream().filter(head -> keeps(head, version, inReach)).count()
                >= Math.min(LibraryCore.COPIES, heads.size());
    }

    private boolean isAlone(Version version, SortedSet<String> inReach) {
        return version.copies().size() == 1
                && version.custodians().stream()
                        .noneMatch(
                                node -> !node.equals(self) && !heard.contains(node) && keeps(node, version, inReach));
    }

    /** To a head that was not to keep it: one that has lost it would read it all again. */
    private void copyAtOnce(
            Hash content,
            Version version,
            SortedSet<String> heads,
            SortedSet<String> inReach,
            Effects<LibraryEvent, LibraryMessage, LibraryMessage> out) {
        List<String> from = sparing.avoided(heads.stream()
                .filter(head -> inReach.contains(head)
                        && !head.equals(self)
                        && !version.custodians().contains(head))
                .toList());
        if (from.isEmpty()) return;
        List<String> custodians = new ArrayList<>(version.custodians());
        custodians.add(from.get(Math.floorMod(content.hashCode(), from.size())));
        out.send(custodians.getLast(), copyOf(version, custodians));
    }

    private static Copy copyOf(Version version, List<String> custodians) {
        return new Copy(new Place(version.record(), -1), List.copyOf(custodians), version.at());
    }

    /** Asks heads to keep what too few of them do, as fast as they confirm it, and the next one where one does not answer. */
    private void make(
            SortedSet<String> heads,
            SortedSet<String> inReach,
            Effects<LibraryEvent, LibraryMessage, LibraryMessage> out) {
        planned.clear();
        asked.clear();
        int most = sparing.has(self) ? LibraryCore.COPIES_AT_ONCE : MOST_PLANNED;
        boolean waits = false;
        lacked = false;
        for (Map.Entry<Hash, Version> each : versions.doubtful().entrySet()) {
            Version version = each.getValue();
            if (hasEnough(version, heads, inReach)) continue;
            lacked = true;
            Optional<String> next = nextKeeper(each.getKey(), version, heads, inReach);
            if (next.isEmpty()) continue;
            // in the order that stands here, or each might leave the study to the other
            List<String> custodians = new ArrayList<>(version.custodians());
            if (heads.contains(self) && headsFirst(custodians, heads).getFirst().equals(next.get())) {
                // this node studies it for one that has lost it, and that one is not to read it all again
                if (studied.test(each.getKey())) {
                    custodians.remove(self);
                    custodians.addFirst(self);
                } else if (studies.has(each.getKey()) && attempts < MOST_WAITS) {
                    waits = true;
                    continue;
                }
            }
            if (planned.size() == most) break;
            if (!custodians.contains(next.get())) custodians.add(next.get());
            planned.add(new Planned(each.getKey(), next.get(), copyOf(version, custodians)));
        }
        mayLack = !planned.isEmpty() || waits;
        attempts++;
        askNext(out);
    }

    /** Another node keeps {@code content} now; if that was asked for, the next copy is. */
    void confirmed(Hash content, Effects<LibraryEvent, LibraryMessage, LibraryMessage> out) {
        if (asked.remove(content)) askNext(out);
    }

    private void askNext(Effects<LibraryEvent, LibraryMessage, LibraryMessage> out) {
        while (asked.size() < LibraryCore.COPIES_AT_ONCE && !planned.isEmpty()) {
            Planned next = planned.remove();
            asked.add(next.content());
            out.send(next.keeper(), next.copy());
        }
    }

    /** The head to keep the version too, if this node is the one to see to it, and there is one. */
    private Optional<String> nextKeeper(
            Hash content, Version version, SortedSet<String> heads, SortedSet<String> inReach) {
        List<String> holders = new ArrayList<>(version.copies());
        holders.retainAll(inReach);
        if (!sparing.last(headsFirst(holders, heads)).getFirst().equals(self)) return Optional.empty();
        // all who have it are low on power, so only the last copy is made twice now
        if (sparing.has(self) && holders.size() >= LibraryCore.COPIES) return Optional.empty();
        List<String> others = new ArrayList<>(heads);
        others.retainAll(inReach);
        others.removeAll(version.copies());
        // who was to keep it probably does, and says so
        List<String> meant = new ArrayList<>(others);
        meant.retainAll(version.custodians());
        List<String> from = sparing.avoided(meant.isEmpty() || attempts % 2 == 1 ? others : meant);
        return from.isEmpty()
                ? Optional.empty()
                : Optional.of(from.get(Math.floorMod(content.hashCode() + attempts, from.size())));
    }

    /** Who is not in reach and was to keep it is taken to do so. */
    private static boolean keeps(String node, Version version, SortedSet<String> inReach) {
        return version.copies().contains(node)
                || !inReach.contains(node) && version.custodians().contains(node);
    }
}
