package dev.darm.swarm;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.ChildFailed;
import akka.actor.typed.DispatcherSelector;
import akka.actor.typed.PostStop;
import akka.actor.typed.Terminated;
import akka.actor.typed.javadsl.AbstractBehavior;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.javadsl.Receive;
import akka.actor.typed.javadsl.TimerScheduler;
import akka.actor.typed.receptionist.ServiceKey;
import dev.darm.actor.Guard;
import dev.darm.actor.PeerGroup;
import dev.darm.actor.Peers;
import dev.darm.dht.DhtSettings;
import dev.darm.dht.KeySpace;
import dev.darm.swarm.answer.SwarmRefusal;
import dev.darm.swarm.genome.Founder;
import dev.darm.swarm.genome.Heredity;
import dev.darm.swarm.genome.Lineage;
import dev.darm.swarm.life.Complaints;
import dev.darm.swarm.life.LifeRules;
import dev.darm.swarm.life.Vacancy;
import dev.darm.world.World;
import dev.darm.world.shell.WorldExtension;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * The actor by which a node takes part in a swarm: it starts, stops and ends swarms, keeps the latest {@link CharterEdition} of the charter, and hands all
 * else to the {@link Hive}. Without a swarm it has no timer. It waits for the disk, so it runs on the journal's dispatcher.
 */
public final class SwarmHost extends AbstractBehavior<SwarmCommand> {

    /** The most sentences that a swarm is started with. */
    public static final int MOST_LESSONS = 20_000;

    private static final ServiceKey<SwarmCommand> KEY = ServiceKey.create(SwarmCommand.class, "swarm");
    private static final Duration DEADLINES = Duration.ofMillis(500);
    private static final String UNFILLED = "the swarm has not all its sentences and agents yet";
    private static final String FILL_OR_WIPE = "the end of its start or import, or `./darm swarm stop --wipe`";

    /** A founder in training, and what it is for. */
    private record Pupil(SwarmCommand.Found order, Allotment allotment, long seed, ActorRef<?> trainer) {}

    private final HostGround ground;
    private final TimerScheduler<SwarmCommand> timers;
    private final TreeMap<String, SwarmCommand.Advert> adverts = new TreeMap<>();
    private SortedSet<String> online;
    private CharterEdition edition;
    private @Nullable Hive hive;
    private @Nullable Pupil pupil;
    private int percentTrained;
    private String trouble = "";

    /** The DHT of the last swarm, until it has ended. */
    private @Nullable ActorRef<?> ending;

    /**
     * The host of a node with at least one device.
     *
     * @param fleet the number of nodes in the deployment; more than half of them are needed to start a swarm
     * @param encoder text to a unit vector of 512 dimensions, the same on every node and for ever; called from several threads
     */
    public static Behavior<SwarmCommand> create(
            String node, int fleet, SwarmSettings settings, DhtSettings dht, Function<String, float[]> encoder) {
        return Guard.before(
                SwarmCommand.class,
                (peer, why) -> new SwarmCommand.Complain(peer, Complaints.Kind.BAD_MESSAGE, why),
                Behaviors.setup(context -> Behaviors.withTimers(timers -> {
                    World world = WorldExtension.of(context.getSystem());
                    return new SwarmHost(
                            new HostGround(
                                    new Allotment.Size(
                                            node,
                                            settings.devices(),
                                            settings.capacity(),
                                            world.random("swarm start").nextLong()),
                                    fleet,
                                    settings,
                                    dht,
                                    encoder,
                                    context,
                                    world,
                                    world.random("swarm"),
                                    new PeerGroup<>(node, context),
                                    new SwarmFolder(
                                            world, line -> context.getLog().error(line)),
                                    new Complaints(line -> context.getLog().warn(line))),
                            timers);
                })));
    }

    private SwarmHost(HostGround ground, TimerScheduler<SwarmCommand> timers) {
        super(ground.context());
        this.ground = ground;
        this.timers = timers;
        this.online = new TreeSet<>(
                Allotment.Size.deviceNames(ground.node(), ground.settings().devices()));
        this.edition = ground.folder().edition();
        Peers.watch(getContext(), KEY, getContext().getSelf(), getContext().getSelf(), SwarmCommand.PeersAre::new);
        if (edition.epoch() != 0) open();
    }

    @Override
    public Receive<SwarmCommand> createReceive() {
        return newReceiveBuilder()
                .onMessage(SwarmCommand.class, this::on)
                .onSignal(Terminated.class, this::onEnded)
                .onSignal(PostStop.class, signal -> {
                    if (hive != null) hive.save();
                    ground.folder().close();
                    return this;
                })
                .build();
    }

    private Behavior<SwarmCommand> on(SwarmCommand command) {
        switch (command) {
            case SwarmCommand.ForHive news -> {
                if (hive != null) hive.on(news);
                if (news == SwarmCommand.Tick.GOSSIP) advertise();
            }
            case SwarmCommand.Said said -> onSaid(said);
            case SwarmCommand.Request request -> onRequest(request);
            case SwarmCommand.PeersAre(SortedMap<String, ActorRef<SwarmCommand>> now) -> onPeers(now);
            case SwarmCommand.Complain(String peer, Complaints.Kind kind, String why) ->
                ground.complaints().note(peer, kind, why);
            case SwarmCommand.DevicesAre(SortedSet<String> now) -> {
                online = now;
                if (hive != null) hive.devicesAre(now);
            }
            case SwarmCommand.Training(long seed, int percent) -> {
                if (pupil != null && pupil.seed() == seed) percentTrained = percent;
            }
            case SwarmCommand.Trained(Founder founder, KeySpace keys) -> {
                if (pupil != null && pupil.seed() == founder.heredity().seed()) onTrained(pupil, founder, keys);
            }
        }
        if (hive != null) hive.settle().ifPresent(wait -> timers.startSingleTimer(SwarmCommand.Tick.AGENTS, wait));
        return this;
    }

    private void onPeers(SortedMap<String, ActorRef<SwarmCommand>> now) {
        for (String arrived : ground.peers().are(now)) {
            ground.peers().tell(arrived, advert());
            if (hive != null) hive.welcome(arrived);
        }
        if (hive != null) hive.broker().inReach(ground.peers().names());
        catchUp();
    }

    private void onSaid(SwarmCommand.Said said) {
        // the guard lets in what names no speaker
        if (said.from().isEmpty()) return;
        switch (said) {
            case SwarmCommand.OfEpoch word -> {
                // of a later epoch this node is about to hear
                if (word.epoch() < edition.epoch())
                    ground.complaints()
                            .note(word.from(), Complaints.Kind.OTHER_EPOCH, "a message of a swarm that has ended");
                else if (word.epoch() == edition.epoch() && hive != null) hive.on(word);
            }
            case SwarmCommand.Advert advert -> onAdvert(advert);
            case SwarmCommand.WantEdition(String from) -> {
                ground.peers().tell(from, new SwarmCommand.EditionIs(ground.node(), edition));
                ground.peers().tell(from, advert());
            }
            case SwarmCommand.EditionIs(String from, CharterEdition other) -> {
                if (edition.admits(other)) take(withAllForgotten(other), from);
            }
        }
    }

    /** An edition that was made in ignorance of what this node has forgotten brings none of it back: a revision with all marks follows it. */
    private CharterEdition withAllForgotten(CharterEdition later) {
        if (later.epoch() != edition.epoch()
                || later.charter().isEmpty()
                || edition.charter().isEmpty()) return later;
        Charter theirs = later.charter().get();
        Charter joined = theirs.forgetting(edition.charter().get().forgotten());
        return joined.forgotten().equals(theirs.forgotten())
                ? later
                : new CharterEdition(
                        later.epoch(),
                        CharterEdition.justAfter(later.revision(), ground.random()),
                        Optional.of(joined));
    }

    private void onAdvert(SwarmCommand.Advert advert) {
        String from = advert.from();
        SwarmCommand.Advert before = adverts.put(from, advert);
        if (edition.admits(advert.epoch(), advert.revision()))
            ground.peers().tell(from, new SwarmCommand.WantEdition(ground.node()));
        else if (advert.epoch() < edition.epoch()) ground.peers().tell(from, advert());
        if (hive == null) return;
        boolean same = advert.epoch() == edition.epoch();
        hive.broker().heard(from, same ? advert.vacancy() : Vacancy.NONE);
        if (same && (before == null || before.epoch() != advert.epoch())) hive.welcome(from);
    }

    /** Asks the nodes in reach that have a later edition for it. */
    private void catchUp() {
        adverts.forEach((node, advert) -> {
            if (edition.admits(advert.epoch(), advert.revision()))
                ground.peers().tell(node, new SwarmCommand.WantEdition(ground.node()));
        });
    }

    private void onRequest(SwarmCommand.Request request) {
        switch (request) {
            case SwarmCommand.Look(boolean count, ActorRef<SwarmReply> replyTo) -> replyTo.tell(look(count));
            case SwarmCommand.Found order ->
                begin(order, order.start().agents(), order.start().rules(), allotment -> train(order, allotment));
            case SwarmCommand.Restore order ->
                begin(order, order.agents(), order.rules(), allotment -> restore(order, allotment));
            case SwarmCommand.Run run -> {
                if (isIn(Charter.Stage.FILLING)) refuse(run, SwarmRefusal.Kind.CONFLICT, UNFILLED, FILL_OR_WIPE);
                else revise(run, charter -> charter.in(run.running() ? Charter.Stage.RUNNING : Charter.Stage.STOPPED));
            }
            case SwarmCommand.Filled filled ->
                revise(filled, charter -> isIn(Charter.Stage.FILLING) ? charter.in(Charter.Stage.RUNNING) : charter);
            case SwarmCommand.Keep keep -> {
                if (hive != null && !hasMajority()) refuseAsMinority(keep, "may overrule this");
                else revise(keep, charter -> charter.keeping(keep.lineage(), keep.keep()));
            }
            case SwarmCommand.Forget forget -> revise(forget, charter -> charter.forgetting(forget.marks()));
            case SwarmCommand.Pardon pardon -> hiveFor(pardon).ifPresent(one -> one.pardon(pardon));
            case SwarmCommand.Wipe wipe
            when pupil == null && edition.charter().isEmpty() && !hasMajority() ->
                refuseAsMinority(wipe, "may have a swarm that this one knows nothing of");
            case SwarmCommand.Wipe(ActorRef<SwarmReply> replyTo) -> {
                endTraining("");
                if (edition.charter().isPresent())
                    take(new CharterEdition(after(edition.epoch()), 0, Optional.empty()), ground.node());
                replyTo.tell(new SwarmReply.Done());
            }
            case SwarmCommand.Ask ask -> {
                if (isIn(Charter.Stage.FILLING)) refuse(ask, SwarmRefusal.Kind.CONFLICT, UNFILLED, FILL_OR_WIPE);
                else if (!isIn(Charter.Stage.STOPPED)) hiveFor(ask).ifPresent(one -> one.ask(ask));
                else refuse(ask, SwarmRefusal.Kind.CONFLICT, "the swarm is stopped", "`./darm swarm start` first");
            }
            case SwarmCommand.Memorise memorise -> hiveFor(memorise).ifPresent(one -> one.memorise(memorise));
            case SwarmCommand.Addressed addressed -> onAddressed(addressed);
        }
    }

    private boolean isIn(Charter.Stage stage) {
        return edition.charter().filter(charter -> charter.stage() == stage).isPresent();
    }

    private void onAddressed(SwarmCommand.Addressed request) {
        String node = request.node();
        boolean noSuchAnswer = request instanceof SwarmCommand.Judge && !adverts.containsKey(node);
        if (node.equals(ground.node()) || noSuchAnswer) hiveFor(request).ifPresent(one -> one.on(request));
        else if (ground.peers().has(node)) ground.peers().tell(node, request);
        else refuse(request, SwarmRefusal.Kind.UNAVAILABLE, node + " is out of reach", "another try when it is back");
    }

    /** Refuses the request where there is none. */
    private Optional<Hive> hiveFor(SwarmCommand.Request request) {
        if (hive != null) return Optional.of(hive);
        if (pupil != null || edition.charter().isPresent() || request instanceof SwarmCommand.Adopt)
            refuse(request, SwarmRefusal.Kind.UNAVAILABLE, "the swarm is being started", "another try in a moment");
        else if (!ground.folder().loss().isEmpty())
            refuse(
                    request,
                    SwarmRefusal.Kind.UNAVAILABLE,
                    ground.folder().loss(),
                    "another try in a moment, or `./darm swarm start <text>` on a lone node");
        else refuse(request, SwarmRefusal.Kind.CONFLICT, "there is no swarm", "`./darm swarm start <text>` first");
        return Optional.empty();
    }

    private SwarmReply look(boolean count) {
        if (hive != null) return hive.look(edition, count);
        SwarmReply.Phase phase =
                pupil != null || edition.charter().isPresent() ? SwarmReply.Phase.TRAINING : SwarmReply.Phase.NONE;
        return new SwarmReply.Seen(
                phase, percentTrained, trouble, edition, ground.peers().names(), new TreeMap<>(), List.of());
    }

    /** Starts a swarm on the nodes in reach, if none of them knows of one. */
    private void begin(SwarmCommand.Request order, int agents, LifeRules rules, Consumer<Allotment> start) {
        if (pupil != null || edition.charter().isPresent()) {
            refuse(
                    order,
                    SwarmRefusal.Kind.CONFLICT,
                    "there is a swarm already",
                    "`./darm swarm stop --wipe` first, and before that `export` to keep it");
            return;
        }
        List<Allotment.Size> sizes = new ArrayList<>(List.of(ground.size()));
        for (String node : ground.peers().names()) {
            if (node.equals(ground.node())) continue;
            SwarmCommand.Advert advert = adverts.get(node);
            if (advert == null || edition.admits(advert.epoch(), advert.revision())) {
                ground.peers().tell(node, new SwarmCommand.WantEdition(ground.node()));
                refuse(
                        order,
                        SwarmRefusal.Kind.UNAVAILABLE,
                        "it is not known yet whether " + node + " has a swarm",
                        "another try in a moment");
                return;
            }
            sizes.add(advert.size());
        }
        if (!hasMajority()) {
            refuseAsMinority(order, "may have a swarm");
            return;
        }
        try {
            if (agents > rules.quota())
                throw new IllegalArgumentException(agents + " agents, but a quota of " + rules.quota()
                        + " (--set quota=" + agents + " raises it)");
            start.accept(new Allotment(sizes, agents));
            order.replyTo().tell(new SwarmReply.Done());
        } catch (IllegalArgumentException e) {
            refuse(
                    order,
                    SwarmRefusal.Kind.BAD_INPUT,
                    String.valueOf(e.getMessage()),
                    "1 to " + MOST_LESSONS
                            + " sentences, and as many agents as darm.swarm.capacity and the quota allow");
        }
    }

    private int inReach() {
        return ground.peers().names().size() + (ground.peers().has(ground.node()) ? 0 : 1);
    }

    private boolean hasMajority() {
        return 2 * inReach() > ground.fleet();
    }

    private void refuseAsMinority(SwarmCommand.Request request, String whatOthersMay) {
        refuse(
                request,
                SwarmRefusal.Kind.UNAVAILABLE,
                "%d of %d nodes are in reach, and the others %s".formatted(inReach(), ground.fleet(), whatOthersMay),
                "more than half of them, with darm.swarm.devices above 0");
    }

    private void train(SwarmCommand.Found order, Allotment allotment) {
        if (order.lessons().isEmpty() || order.lessons().size() > MOST_LESSONS)
            throw new IllegalArgumentException("the text has " + order.lessons().size() + " sentences");
        Heredity heredity = order.start().heredity(ground.random().nextLong());
        ActorRef<Integer> trainer = getContext()
                .spawnAnonymous(
                        FounderTrainer.create(
                                order.lessons(),
                                heredity,
                                order.start().steps(),
                                ground.encoder(),
                                getContext().getSelf()),
                        DispatcherSelector.sameAsParent());
        getContext().watch(trainer);
        pupil = new Pupil(order, allotment, heredity.seed(), trainer);
        percentTrained = 0;
        trouble = "";
    }

    private void onTrained(Pupil trained, Founder founder, KeySpace keys) {
        endTraining("");
        long epoch = after(edition.epoch());
        ground.folder().keepLessons(epoch, trained.order().lessons());
        Charter charter = new Charter(
                founder,
                keys.inEpoch(epoch),
                trained.order().start().rules(),
                trained.allotment(),
                Optional.of(Lineage.FOUNDER),
                List.of(),
                Charter.Stage.FILLING,
                List.of());
        take(new CharterEdition(epoch, 0, Optional.of(charter)), ground.node());
    }

    private void restore(SwarmCommand.Restore order, Allotment allotment) {
        long epoch = after(edition.epoch());
        Charter saved = order.saved();
        List<Lineage> kept = order.ancestor().isEmpty() ? saved.kept() : List.of();
        Charter charter = new Charter(
                saved.founder(),
                saved.keys().inEpoch(epoch),
                order.rules(),
                allotment,
                order.ancestor(),
                kept,
                Charter.Stage.FILLING,
                saved.forgotten());
        take(new CharterEdition(epoch, 0, Optional.of(charter)), ground.node());
    }

    private void endTraining(String why) {
        if (pupil == null) return;
        getContext().unwatch(pupil.trainer());
        getContext().stop(pupil.trainer());
        pupil = null;
        trouble = why;
    }

    private void revise(SwarmCommand.Request request, UnaryOperator<Charter> change) {
        if (hiveFor(request).isEmpty()) return;
        try {
            take(
                    new CharterEdition(
                            edition.epoch(),
                            hasMajority()
                                    ? after(edition.revision())
                                    : CharterEdition.justAfter(edition.revision(), ground.random()),
                            edition.charter().map(change)),
                    ground.node());
            request.replyTo().tell(new SwarmReply.Done());
        } catch (IllegalArgumentException e) {
            refuse(request, SwarmRefusal.Kind.BAD_INPUT, String.valueOf(e.getMessage()), "fewer");
        }
    }

    private long after(long last) {
        return CharterEdition.after(last, ground.world().now(), ground.random());
    }

    /** Goes by a later edition from now on. */
    private void take(CharterEdition later, String from) {
        boolean sameSwarm = later.epoch() == edition.epoch() && later.charter().isPresent();
        ground.folder().keep(later);
        edition = later;
        endTraining(from + " started or ended a swarm meanwhile");
        if (hive != null && sameSwarm) {
            hive.revised(later.charter().orElseThrow());
            hive.tellCensus();
        } else if (hive != null) {
            getContext().getLog().warn("the swarm ends with its agents and memories, by the word of {}", from);
            timers.cancelAll();
            ending = hive.end().orElse(null);
            hive = null;
        }
        if (hive == null && ending == null) open();
        advertise();
    }

    private Behavior<SwarmCommand> onEnded(Terminated ended) {
        Throwable cause = ended instanceof ChildFailed failed ? failed.cause() : null;
        if (pupil != null && ended.getRef().equals(pupil.trainer())) endTraining("the training failed: " + cause);
        else if (ended.getRef().equals(ending)) {
            ending = null;
            open();
            advertise();
        } else if (hive != null) hive.dhtFailed(cause);
        return this;
    }

    private void open() {
        if (edition.charter().isEmpty()) {
            ground.folder().wipe();
            return;
        }
        Hive opened = new Hive(ground, edition.epoch(), edition.charter().get());
        hive = opened;
        getContext()
                .getLog()
                .info(
                        "takes part in the swarm of the founder {}",
                        edition.charter().get().founder().id().brief());
        opened.devicesAre(online);
        opened.broker().inReach(ground.peers().names());
        adverts.forEach((node, advert) -> {
            if (advert.epoch() == edition.epoch()) opened.broker().heard(node, advert.vacancy());
        });
        opened.broker().heard(ground.node(), opened.vacancy());
        opened.tellCensus();
        timers.startTimerWithFixedDelay(SwarmCommand.Tick.DEADLINES, DEADLINES);
        timers.startTimerWithFixedDelay(SwarmCommand.Tick.GOSSIP, Hive.GOSSIP);
        timers.startTimerWithFixedDelay(
                SwarmCommand.Tick.SAVE, ground.settings().saveEvery());
        timers.startTimerWithFixedDelay(
                SwarmCommand.Tick.CENSUS, ground.settings().censusEvery());
    }

    private SwarmCommand.Advert advert() {
        return new SwarmCommand.Advert(
                ground.size(), edition.epoch(), edition.revision(), hive == null ? Vacancy.NONE : hive.vacancy());
    }

    private void advertise() {
        SwarmCommand.Advert advert = advert();
        if (hive != null) hive.broker().heard(ground.node(), advert.vacancy());
        ground.peers().tellOthers(advert);
    }

    private static void refuse(SwarmCommand.Request request, SwarmRefusal.Kind kind, String why, String expected) {
        request.replyTo().tell(new SwarmReply.Refused(kind.because(why, expected)));
    }
}
