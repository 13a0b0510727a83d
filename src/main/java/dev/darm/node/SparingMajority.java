package dev.darm.node;

import akka.cluster.Member;
import akka.cluster.Reachability;
import akka.cluster.UniqueAddress;
import akka.cluster.sbr.DowningStrategy;
import akka.cluster.sbr.KeepMajority;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import scala.Option;
import scala.jdk.javaapi.CollectionConverters;

/**
 * Akka's {@code keep-majority}, but of nodes that some others reach and some do not, only as many are downed as it takes
 * until no broken link is left ({@link Cover}); Akka downs every node at an end of a broken link. With one broken link in a
 * cluster of four, that is one node instead of two, and the chain keeps its quorum.
 *
 * <p>Never downs a node that Akka would not, and spares none that a member who stays does not hear, nor any where Akka finds this the smaller side of a cut, nor itself when it misses most members. Where broken links are such that
 * Akka gives up and downs all nodes, the same few go. See {@code docs/decisions/0016-broken-links.md}.
 */
final class SparingMajority extends DowningStrategy {

    /** Decides. The resolver asks this object too, so what is heard goes to both. */
    private final KeepMajority akka;

    private final UniqueAddress self;

    SparingMajority(String dataCenter, Option<String> role, UniqueAddress self) {
        super(dataCenter, self);
        this.akka = new KeepMajority(dataCenter, role, self);
        this.self = self;
    }

    @Override
    public Option<String> role() {
        return akka.role();
    }

    @Override
    public void add(Member member) {
        super.add(member);
        akka.add(member);
    }

    @Override
    public void remove(Member member) {
        super.remove(member);
        akka.remove(member);
    }

    @Override
    public void addUnreachable(Member member) {
        super.addUnreachable(member);
        akka.addUnreachable(member);
    }

    @Override
    public void addReachable(Member member) {
        super.addReachable(member);
        akka.addReachable(member);
    }

    @Override
    public void setReachability(Reachability reachability) {
        super.setReachability(reachability);
        akka.setReachability(reachability);
    }

    @Override
    public void setSeenBy(scala.collection.immutable.Set<akka.actor.Address> seenBy) {
        super.setSeenBy(seenBy);
        akka.setSeenBy(seenBy);
    }

    @Override
    public Decision decide() {
        return akka.decide();
    }

    @Override
    public scala.collection.immutable.Set<UniqueAddress> nodesToDown(Decision decision) {
        if (!decision.isIndirectlyConnected()) return akka.nodesToDown(decision);
        Set<UniqueAddress> indirect = CollectionConverters.asJava(akka.indirectlyConnected());
        Set<UniqueAddress> staying = CollectionConverters.asJava(akka.members(true, false)).stream()
                .map(Member::uniqueAddress)
                .collect(Collectors.toSet());
        List<Reachability.Record> broken = brokenLinks(staying);
        Set<UniqueAddress> leaving = leavingOf(indirect, broken);
        if (missesMost(broken, staying.size())) leaving.add(self);
        scala.collection.immutable.Set<UniqueAddress> byAkka;
        try {
            byAkka = akka.nodesToDown(decision);
        } catch (IllegalStateException _) {
            // Akka finds more broken links beyond these; they are decided on when these nodes are gone
            return CollectionConverters.asScala(leaving).toSet();
        }
        // Akka keeps members that are missed only if they are the majority: then this side goes as a whole
        if (broken.stream().anyMatch(link -> !byAkka.contains(link.subject()))) return byAkka;
        Set<UniqueAddress> spared = new HashSet<>(indirect);
        spared.removeAll(leaving);
        return byAkka.removedAll(CollectionConverters.asScala(spared));
    }

    /** Akka counts who was heard last through a third as on this side, though that third may be gone as well. */
    private boolean missesMost(List<Reachability.Record> broken, int members) {
        return 2 * broken.stream().filter(link -> link.observer().equals(self)).count() > members;
    }

    /** Who misses whom, among the members that stay: the links of who is down go with it. */
    private List<Reachability.Record> brokenLinks(Set<UniqueAddress> staying) {
        return CollectionConverters.asJava(akka.reachability().records()).stream()
                .filter(link -> staying.contains(link.observer()) && staying.contains(link.subject()))
                .toList();
    }

    /** Few of the {@code indirect}ly connected members, without whom nobody misses any of the others. */
    private static Set<UniqueAddress> leavingOf(Set<UniqueAddress> indirect, List<Reachability.Record> links) {
        List<Reachability.Record> broken =
                links.stream().filter(link -> indirect.contains(link.subject())).toList();
        // of these links Akka downs one end only, so there is no choice
        Set<UniqueAddress> leaving = broken.stream()
                .filter(link -> !indirect.contains(link.observer()))
                .map(Reachability.Record::subject)
                .collect(Collectors.toCollection(HashSet::new));
        leaving.addAll(Cover.of(
                broken.stream()
                        .filter(link -> !leaving.contains(link.observer()) && !leaving.contains(link.subject()))
                        .map(link -> new Cover.Broken<>(link.observer(), link.subject()))
                        .toList(),
                UniqueAddress::compare));
        return leaving;
    }
}
