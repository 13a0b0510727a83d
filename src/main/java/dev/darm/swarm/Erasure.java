package dev.darm.swarm;

import dev.darm.codec.Hash;
import dev.darm.dht.DhtEntry;
import dev.darm.swarm.answer.StoredResponse;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * One erasure of forgotten sentences: it goes page by page through the entries of this node, and stores an empty version of each that has
 * one of them, as taught, as an answer or as a question. Every node does so, also one that hears of it late, and makes the same versions.
 */
final class Erasure {

    private final DhtDesk desk;
    private final Set<Long> marks;
    private Optional<Hash> after = Optional.empty();
    private boolean underWay;
    private boolean over;

    Erasure(DhtDesk desk, Set<Long> marks) {
        this.desk = desk;
        this.marks = marks;
        this.over = marks.isEmpty();
    }

    void stop() {
        over = true;
    }

    /** Until all is done or a page fails; the next call begins with that page. */
    void goOn() {
        if (underWay || over) return;
        underWay = true;
        desk.scan(after, reply -> {
            if (!(reply instanceof SwarmReply.MemoryPage(List<DhtEntry> page))) underWay = false;
            else if (page.isEmpty()) over = true;
            else erase(page);
        });
    }

    private void erase(List<DhtEntry> page) {
        List<DhtEntry> emptied = page.stream()
                .filter(entry -> StoredResponse.in(entry)
                        .filter(response -> response.marks().anyMatch(marks::contains))
                        .isPresent())
                .map(DhtEntry::emptied)
                .toList();
        if (emptied.isEmpty()) passed(page);
        else
            desk.store(emptied, failure -> {
                if (failure.isEmpty()) passed(page);
                else underWay = false;
            });
    }

    private void passed(List<DhtEntry> page) {
        after = Optional.of(page.getLast().id());
        underWay = false;
        goOn();
    }
}
