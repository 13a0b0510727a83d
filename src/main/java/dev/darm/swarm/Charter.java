package dev.darm.swarm;

import dev.darm.codec.ByteReader;
import dev.darm.codec.ByteWriter;
import dev.darm.codec.Canonical;
import dev.darm.dht.KeySpace;
import dev.darm.swarm.answer.Lesson;
import dev.darm.swarm.answer.StoredResponse;
import dev.darm.swarm.genome.Founder;
import dev.darm.swarm.genome.Lineage;
import dev.darm.swarm.life.LifeRules;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * All that the nodes of a swarm have in common.
 *
 * @param ancestor whose children the first agents are; empty when they are imported
 * @param kept lineages whose last agents never end; at most 64
 * @param forgotten the {@linkplain Lesson#mark marks} of sentences that it gives no more, ascending; at most 20,000
 */
public record Charter(
        Founder founder,
        KeySpace keys,
        LifeRules rules,
        Allotment allotment,
        Optional<Lineage> ancestor,
        List<Lineage> kept,
        Stage stage,
        List<Long> forgotten)
        implements Canonical {

    /** The state of a swarm. Append only. */
    public enum Stage {
        /** Its sentences are being taught, or it is being imported. */
        FILLING,
        RUNNING,
        STOPPED
    }

    private static final int MOST_KEPT = 64;

    /** Added to the number of the stage where marks follow it; a charter without any has the bytes that earlier builds read. */
    private static final int MARKS_FOLLOW = 0x80;

    public Charter {
        kept = List.copyOf(kept);
        forgotten = List.copyOf(new TreeSet<>(forgotten));
        if (forgotten.size() > SwarmHost.MOST_LESSONS)
            throw new IllegalArgumentException("more than " + SwarmHost.MOST_LESSONS + " forgotten sentences");
        if (kept.size() > MOST_KEPT) throw new IllegalArgumentException("more than " + MOST_KEPT + " lineages to keep");
        if (ancestor.filter(Lineage::isLast).isPresent())
            throw new IllegalArgumentException("an ancestor of the last generation, which has no children");
    }

    public static Charter read(ByteReader from) {
        return from.valid(() -> {
            Founder founder = Founder.read(from);
            KeySpace keys = KeySpace.read(from);
            LifeRules rules = LifeRules.read(from);
            Allotment allotment = Allotment.read(from);
            Optional<Lineage> ancestor = from.bool() ? Optional.of(Lineage.read(from)) : Optional.empty();
            List<Lineage> kept = from.list(Lineage::read);
            int stage = from.u8();
            List<Long> forgotten = stage < MARKS_FOLLOW ? List.of() : from.list(ByteReader::i64);
            return new Charter(founder, keys, rules, allotment, ancestor, kept, stage(stage % MARKS_FOLLOW), forgotten);
        });
    }

    private static Stage stage(int number) {
        if (number >= Stage.values().length)
            throw new IllegalArgumentException("stage " + number + " of a swarm; expected 0 to 2");
        return Stage.values()[number];
    }

    @Override
    public void write(ByteWriter to) {
        founder.write(to);
        keys.write(to);
        rules.write(to);
        allotment.write(to);
        to.bool(ancestor.isPresent());
        ancestor.ifPresent(one -> one.write(to));
        to.list(kept).u8(stage.ordinal() + (forgotten.isEmpty() ? 0 : MARKS_FOLLOW));
        if (!forgotten.isEmpty()) to.list(forgotten, ByteWriter::i64);
    }

    boolean running() {
        return stage == Stage.RUNNING;
    }

    Charter in(Stage now) {
        return new Charter(founder, keys, rules, allotment, ancestor, kept, now, forgotten);
    }

    Charter keeping(Lineage lineage, boolean keep) {
        TreeSet<Lineage> now = new TreeSet<>(kept);
        if (keep) now.add(lineage);
        else now.remove(lineage);
        return new Charter(founder, keys, rules, allotment, ancestor, List.copyOf(now), stage, forgotten);
    }

    /** Whether the swarm has forgotten the sentence or the question of that response. */
    public boolean hasForgotten(StoredResponse response) {
        return response.marks().anyMatch(mark -> Collections.binarySearch(forgotten, mark) >= 0);
    }

    /** With these marks too, as far as there is room: for as many as a swarm can have sentences. */
    Charter forgetting(List<Long> marks) {
        List<Long> all = Stream.concat(forgotten.stream(), marks.stream())
                .distinct()
                .limit(SwarmHost.MOST_LESSONS)
                .toList();
        return new Charter(founder, keys, rules, allotment, ancestor, kept, stage, all);
    }
}
