package dev.darm.swarm;

import akka.actor.typed.ActorRef;
import akka.actor.typed.eventstream.EventStream;
import dev.darm.actor.Bundles;
import dev.darm.dht.Dht;
import dev.darm.dht.DhtEntry;
import dev.darm.swarm.answer.PanelCore;
import dev.darm.swarm.answer.PollCore;
import dev.darm.swarm.answer.PollMessage;
import dev.darm.swarm.answer.Slate;
import dev.darm.swarm.answer.SwarmRefusal;
import dev.darm.swarm.census.Census;
import dev.darm.swarm.census.Chronicle;
import dev.darm.swarm.genome.Heredity;
import dev.darm.swarm.genome.Lineage;
import dev.darm.swarm.genome.MemoryVector;
import dev.darm.swarm.genome.Phenotypes;
import dev.darm.swarm.genome.QuestionVector;
import dev.darm.swarm.life.AgentState;
import dev.darm.swarm.life.Career;
import dev.darm.swarm.life.Colonies;
import dev.darm.swarm.life.Colony;
import dev.darm.swarm.life.Complaints;
import dev.darm.swarm.life.DivisionCore;
import dev.darm.swarm.life.DivisionMessage;
import dev.darm.swarm.life.LifeEvent;
import dev.darm.swarm.life.Resident;
import dev.darm.swarm.life.ResourceBroker;
import dev.darm.swarm.life.Vacancy;
import dev.darm.world.EnergyUse;
import dev.darm.world.Power;
import dev.darm.world.World;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** One node's part of one swarm: it joins the cores to each other, to the log, to the agents' actors and to the DHT. */
final class Hive {

    static final Duration GOSSIP = Duration.ofSeconds(5);

    /** After a start the past begins when all nodes have told their counts, or it would show a growth that never was; at the latest after so many. */
    private static final int AWAITED_CENSUSES = 12;

    private final HostGround ground;
    private final long epoch;
    private final Colonies colonies;
    private final ResourceBroker broker;
    private final DivisionCore divisions;
    private final Phenotypes phenotypes;
    private final PollCore polls;
    private final PanelCore panels;
    private final Brood brood;
    private final DhtDesk dht;
    private final TreeMap<String, Census> censuses = new TreeMap<>();
    private final Chronicle chronicle = new Chronicle();
    private final Hands hands = new Hands();

    /** None of them has more than some 6 kB. */
    private final Bundles<PollMessage> ofPolls = new Bundles<>(small -> 0, PollMessage.Bundle::new);

    /** One sync serves all that waited in the mailbox. */
    private final List<Runnable> whenDurable = new ArrayList<>();

    private Charter charter;
    private long partialCensuses;
    private Optional<Dht.Statistics> table = Optional.empty();

    Hive(HostGround ground, long epoch, Charter charter) {
        this.ground = ground;
        this.epoch = epoch;
        this.charter = charter;
        SwarmSettings settings = ground.settings();
        RandomGenerator random = ground.random();
        Complaints complaints = ground.complaints();
        String node = ground.node();

        this.brood = new Brood(ground, hands);
        this.dht = new DhtDesk(ground, epoch, charter);
        this.phenotypes = new Phenotypes(charter.founder(), settings.cacheBytes());
        this.colonies = new Colonies(charter.rules(), limit(), random, hands);
        this.broker = new ResourceBroker(node, colonies, complaints, random);
        this.divisions =
                new DivisionCore(node, charter.founder().heredity(), colonies, broker, complaints, random, hands);
        this.polls = new PollCore(node, random.nextLong(1L << 40), settings.polls(), broker, complaints, hands);
        this.panels = new PanelCore(settings.polls(), colonies, divisions, phenotypes, complaints, hands);
        ground.folder().dropLessons(epoch, charter.stage() == Charter.Stage.FILLING);
        ground.folder().open(epoch, colonies::replay);
        colonies.keep(charter.kept());
        forget(charter.forgotten());
        colonies.all().forEach(colony -> colony.residents().forEach(brood::add));
        if (charter.allotment().sizes().contains(ground.size()))
            charter.ancestor().ifPresent(this::settle);
        ground.folder().sync();
    }

    /** The most agents on a device. Under the independent law an agent that the cache has no room for costs its whole lineage each time. */
    private int limit() {
        Allotment allotment = charter.allotment();
        int limit = allotment.limit(ground.size(), charter.rules().quota());
        if (charter.founder().heredity().law() != Heredity.Law.INDEPENDENT) return limit;
        int first = allotment.shares().stream()
                .filter(share -> share.node().equals(ground.node()))
                .mapToInt(share -> share.to() - share.from())
                .max()
                .orElse(1);
        return (int) Math.min(
                limit,
                Math.max(Math.max(1, first), phenotypes.room() / ground.size().devices()));
    }

    /** Gives this node's devices their part of the first ones. */
    private void settle(Lineage ancestor) {
        Heredity heredity = charter.founder().heredity();
        Career newborn = Career.newborn(Career.UNKNOWN_FITNESS);
        for (Allotment.Share share : charter.allotment().shares()) {
            if (!share.node().equals(ground.node())) continue;
            colonies.settle(
                    share.device(),
                    IntStream.range(share.from(), share.to())
                            .mapToObj(i -> ancestor.child(i + 1))
                            .map(child -> new AgentState(child, heredity.inherited(MemoryVector.BLANK, child), newborn))
                            .toList());
        }
    }

    private void forget(List<Long> forgotten) {
        Set<Long> marks = Set.copyOf(forgotten);
        polls.forgottenAre(marks);
        dht.erase(marks);
    }

    void revised(Charter now) {
        if (!now.forgotten().equals(charter.forgotten())) forget(now.forgotten());
        charter = now;
        ground.folder().dropLessons(epoch, now.stage() == Charter.Stage.FILLING);
        colonies.keep(now.kept());
        save();
    }

    void devicesAre(SortedSet<String> online) {
        colonies.devicesAre(online);
        dht.devicesAre(online);
    }

    void dhtFailed(@Nullable Throwable cause) {
        dht.failed(cause);
    }

    ResourceBroker broker() {
        return broker;
    }

    Vacancy vacancy() {
        if (!charter.running()) return Vacancy.NONE;
        World world = ground.world();
        Power power = world.power();
        double charge = power.supply() == Power.Supply.GRID
                ? 1
                : power.leastCharge().or(power::charge).map(Power.Gauge::value).orElse(1.0);
        return new Vacancy(
                colonies.population(),
                colonies.online().stream().mapToLong(Colony::population).sum(),
                (long) colonies.online().size() * colonies.limit(),
                Math.clamp(world.load().processor(), 0, 1),
                world.affords(EnergyUse.BACKGROUND) ? Math.clamp(charge, 0, 1) : 0);
    }

    void ask(SwarmCommand.Ask ask) {
        ActorRef<SwarmReply> replyTo = ask.replyTo();
        polls.ask(
                ask.question(),
                new QuestionVector(ground.encoder().apply(ask.question())),
                ground.world().nanoTime(),
                answer -> replyTo.tell(new SwarmReply.Answered(answer)),
                refusal -> replyTo.tell(new SwarmReply.Refused(refusal)));
    }

    void pardon(SwarmCommand.Pardon pardon) {
        polls.pardon(
                pardon.question(),
                ground.encoder(),
                ground.world().nanoTime(),
                ground.world().now(),
                refusal -> pardon.replyTo().tell(SwarmReply.of(refusal)));
    }

    void memorise(SwarmCommand.Memorise request) {
        // a swarm that lived in virtual time, or comes into it, brings dates of another clock
        Instant now = ground.world().now();
        dht.store(
                request.entries().stream().map(entry -> entry.notAfter(now)).toList(),
                failure -> request.replyTo()
                        .tell(SwarmReply.of(failure.map(
                                why -> SwarmRefusal.Kind.UNAVAILABLE.because(why, "another try in a moment")))));
    }

    void on(SwarmCommand.Addressed request) {
        ActorRef<SwarmReply> replyTo = request.replyTo();
        switch (request) {
            case SwarmCommand.Judge judge ->
                polls.judge(
                        judge.answer(),
                        judge.good(),
                        ground.world().now(),
                        refusal -> replyTo.tell(SwarmReply.of(refusal)));
            case SwarmCommand.Adopt adopt -> adopt(adopt);
            case SwarmCommand.ListMemories list -> dht.scan(list.after(), replyTo::tell);
            case SwarmCommand.ListAgents list -> {
                List<Resident> page = colonies.page(list.device(), list.id(), SwarmReply.PAGE);
                replyTo.tell(new SwarmReply.AgentPage(
                        page.stream().map(Resident::state).toList(),
                        page.stream().map(agent -> agent.colony().device()).toList()));
            }
        }
    }

    /** A device takes imported agents until it has had its share, and none later: not by a piece that comes again, nor from a node that lies. */
    private void adopt(SwarmCommand.Adopt adopt) {
        Optional<Allotment.Share> share = charter.allotment().shares().stream()
                .filter(one -> one.node().equals(ground.node()) && one.device().equals(adopt.device()))
                .findFirst();
        if (adopt.epoch() != epoch || charter.ancestor().isPresent() || share.isEmpty()) {
            adopt.replyTo()
                    .tell(new SwarmReply.Refused(SwarmRefusal.Kind.UNAVAILABLE.because(
                            adopt.device() + " does not wait for agents of this swarm",
                            "another try when it has heard of it")));
            return;
        }
        if (colonies.of(adopt.device()).births()
                < share.get().to() - share.get().from()) colonies.settle(adopt.device(), adopt.agents());
        whenDurable(() -> adopt.replyTo().tell(new SwarmReply.Done()));
    }

    void on(SwarmCommand.OfEpoch said) {
        String from = said.from();
        switch (said) {
            case SwarmCommand.Dividing dividing -> divisions.on(from, dividing.message());
            case SwarmCommand.Counted counted -> censuses.put(from, counted.census());
            case SwarmCommand.Polling polling -> on(from, polling.message());
        }
    }

    private void on(String from, PollMessage message) {
        switch (message) {
            case PollMessage.Bundle(List<PollMessage> messages) -> {
                for (PollMessage one : messages) {
                    on(from, one);
                    // all polls of a bundle together may be more than a burst
                    brood.run();
                }
            }
            case PollMessage.Poll poll -> {
                if (charter.running()) panels.polled(from, poll);
                else hands.send(from, new PollMessage.Voices(poll.number(), List.of()));
            }
            case PollMessage.Voices voices ->
                polls.heard(from, voices, ground.world().nanoTime());
            case PollMessage.Judgement judgement -> panels.judged(from, judgement);
        }
    }

    void on(SwarmCommand.ForHive news) {
        switch (news) {
            case SwarmCommand.Tick tick -> on(tick);
            case SwarmCommand.DhtFound(Dht.Findings findings) -> {
                for (Dht.Found found : findings.each())
                    polls.found(found, ground.world().nanoTime());
            }
            case SwarmCommand.DhtStored(Dht.Stored stored) -> dht.stored(stored);
            case SwarmCommand.DhtScanned(Dht.Scanned scanned) -> dht.scanned(scanned);
            case SwarmCommand.DhtCounted(Dht.Statistics statistics) -> table = Optional.of(statistics);
        }
    }

    private void on(SwarmCommand.Tick tick) {
        switch (tick) {
            case DEADLINES -> {
                polls.tick(ground.world().nanoTime());
                dht.teach();
                dht.eraseOn();
            }
            case GOSSIP -> {
                broker.tick();
                divisions.tick();
                dht.tick();
                if (charter.running()) colonies.age(GOSSIP.toSeconds());
            }
            case SAVE -> {
                save();
                ground.folder().compact(colonies);
            }
            case CENSUS -> {
                tellCensus();
                boolean allTold =
                        censuses.size() >= charter.allotment().sizes().size() || ++partialCensuses > AWAITED_CENSUSES;
                if (charter.running() && allTold) chronicle.note(ground.world().now(), censuses.values());
            }
            // they work at the end of every message
            case AGENTS -> {}
            case LINGERED -> dht.findLingering();
            case SYNC -> {
                ground.folder().sync();
                whenDurable.forEach(Runnable::run);
                whenDurable.clear();
            }
        }
    }

    /** Ends the work on a message: the agents do theirs, and what it has for other nodes leaves. Returns after how long the agents have more to do. */
    Optional<Duration> settle() {
        Optional<Duration> more = brood.run();
        ofPolls.flush(this::tell);
        return more;
    }

    private void tell(String node, PollMessage message) {
        ground.peers().tell(node, new SwarmCommand.Polling(ground.node(), epoch, message));
    }

    void save() {
        colonies.save();
        ground.folder().sync();
        ground.folder()
                .takeChanges()
                .ifPresent(records -> ground.context()
                        .getSystem()
                        .eventStream()
                        .tell(new EventStream.Publish<>(new SwarmChanged(records))));
    }

    void tellCensus() {
        ground.peers().tellOthers(new SwarmCommand.Counted(ground.node(), epoch, count()));
    }

    /** Gives the last census to a node that has just come to this swarm. */
    void welcome(String node) {
        Census last = censuses.get(ground.node());
        if (last != null) ground.peers().tell(node, new SwarmCommand.Counted(ground.node(), epoch, last));
    }

    private Census count() {
        SortedMap<String, Long> refused = ground.complaints().counts();
        table.filter(counts -> counts.refused() > 0).ifPresent(counts -> refused.put("by-the-dht", counts.refused()));
        long memories = table.map(Dht.Statistics::entries).orElse(0L);
        Census census = Census.of(
                colonies, new Census.Service(polls.answers(), polls.judged(), polls.liked(), memories, refused));
        censuses.put(ground.node(), census);
        return census;
    }

    SwarmReply.Seen look(CharterEdition edition, boolean count) {
        if (count) count();
        SwarmReply.Phase phase = SwarmReply.Phase.valueOf(charter.stage().name());
        return new SwarmReply.Seen(
                phase,
                dht.percentTaught(),
                (dht.trouble() + " " + ground.folder().loss()).strip(),
                edition,
                ground.peers().names(),
                new TreeMap<>(censuses),
                chronicle.moments());
    }

    /** Answers what is open and stops the DHT; returns its actor, whose files are open until it has ended. */
    Optional<ActorRef<Dht.Command>> end() {
        polls.tick(
                ground.world().nanoTime() + ground.settings().polls().deadline().toNanos());
        ground.folder().close();
        return dht.stop();
    }

    private void whenDurable(Runnable then) {
        if (whenDurable.isEmpty()) ground.context().getSelf().tell(SwarmCommand.Tick.SYNC);
        whenDurable.add(then);
    }

    private final class Hands
            implements Colonies.Keeper, DivisionCore.Post, PollCore.Hands, PanelCore.Hands, SwarmAgent.Host {

        @Override
        public void write(List<LifeEvent> events) {
            ground.folder().append(epoch, events);
        }

        @Override
        public void born(Resident agent) {
            brood.add(agent);
        }

        @Override
        public void died(Resident agent) {
            phenotypes.forget(agent.lineage());
        }

        @Override
        public void send(String node, DivisionMessage message) {
            whenDurable(() -> ground.peers().tell(node, new SwarmCommand.Dividing(ground.node(), epoch, message)));
        }

        @Override
        public void send(String node, PollMessage message) {
            ofPolls.add(node, message, Hive.this::tell);
        }

        @Override
        public Instant now() {
            return ground.world().now();
        }

        @Override
        public void find(long number, float[] vector, int most) {
            dht.find(number, vector, most);
        }

        @Override
        public void store(DhtEntry entry, Consumer<Optional<String>> failure) {
            dht.store(List.of(entry), failure);
        }

        @Override
        public void consult(Resident agent, PanelCore.Seat seat, float[] response, Slate slate) {
            brood.tell(agent, new SwarmAgent.Choose(seat, response, slate));
        }

        @Override
        public void teach(Resident agent, QuestionVector question, double advantage) {
            brood.tell(agent, new SwarmAgent.Learn(question, advantage));
        }

        @Override
        public void chose(PanelCore.Seat seat, int choice) {
            panels.chose(seat, choice);
        }

        @Override
        public void learned(Resident agent, MemoryVector memory) {
            colonies.remember(agent, memory);
        }
    }
}
