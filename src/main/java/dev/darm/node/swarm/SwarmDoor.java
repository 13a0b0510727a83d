package dev.darm.node.swarm;

import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.Props;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.AskPattern;
import akka.cluster.ClusterEvent.CurrentClusterState;
import akka.cluster.Member;
import akka.cluster.typed.Cluster;
import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import com.typesafe.config.ConfigFactory;
import dev.darm.actor.Peers;
import dev.darm.dht.DhtSettings;
import dev.darm.gateway.port.GatewayPort;
import dev.darm.gateway.port.Refusal;
import dev.darm.gateway.port.SwarmPort;
import dev.darm.memory.claim.ExtractedClaim;
import dev.darm.memory.claim.SourceScope;
import dev.darm.memory.encoding.ClaimExtractor;
import dev.darm.memory.encoding.CorpusStatistics;
import dev.darm.memory.encoding.DocumentReader;
import dev.darm.memory.encoding.NgramEncoder;
import dev.darm.settings.Checked;
import dev.darm.swarm.Charter;
import dev.darm.swarm.CharterEdition;
import dev.darm.swarm.SwarmCommand;
import dev.darm.swarm.SwarmHost;
import dev.darm.swarm.SwarmReply;
import dev.darm.swarm.SwarmSettings;
import dev.darm.swarm.answer.Lesson;
import dev.darm.swarm.answer.SwarmAnswer;
import dev.darm.swarm.answer.SwarmRefusal;
import dev.darm.swarm.genome.Lineage;
import dev.darm.swarm.genome.MemoryVector;
import dev.darm.swarm.life.LifeRules;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/** The gateway's way to the swarm: it turns requests into commands for the node's {@link SwarmHost}, and replies into views. */
public final class SwarmDoor implements SwarmPort {

    /** Longer than the longest deadline of a poll. */
    private static final Duration PATIENCE = Duration.ofSeconds(40);

    /** An answer from memory waits no longer for the swarm's guess. */
    private static final Duration GUESS = Duration.ofSeconds(4);

    private static final Map<String, Boolean> DONE = Map.of("done", true);

    private final ActorRef<SwarmCommand> host;
    private final ActorSystem<?> system;
    private final List<String> fleet;
    private final Config darm;
    private final SwarmExport export = new SwarmExport(this);
    private final SwarmForgetting forgetting = new SwarmForgetting(this, export);

    private SwarmDoor(ActorRef<SwarmCommand> host, ActorSystem<?> system, List<String> fleet, Config darm) {
        this.host = host;
        this.system = system;
        this.fleet = fleet;
        this.darm = darm;
    }

    /** Starts the host of a node on a dispatcher that may wait for the disk; none on a node without devices. */
    public static Optional<SwarmPort> open(
            ActorContext<?> context, String node, List<String> fleet, Config darm, Props dispatcher) {
        SwarmSettings settings = SwarmSettings.of(darm);
        if (settings.devices() == 0) return Optional.empty();
        NgramEncoder encoder = new NgramEncoder(MemoryVector.DIMENSIONS, CorpusStatistics.PRIOR);
        ActorRef<SwarmCommand> host = context.spawn(
                SwarmHost.create(node, fleet.size(), settings, DhtSettings.of(darm), encoder::vector),
                "swarm",
                dispatcher);
        return Optional.of(new SwarmDoor(host, context.getSystem(), fleet, darm));
    }

    /** The nodes of the deployment that are no members in reach. Any of them may have agents that this node has never heard of. */
    SortedSet<String> absent() {
        SortedSet<String> absent = new TreeSet<>(fleet);
        Cluster cluster = Cluster.get(system);
        CurrentClusterState state = cluster.state();
        absent.remove(Peers.nameOf(cluster.selfMember()));
        for (Member member : state.getMembers())
            if (!state.getUnreachable().contains(member)) absent.remove(Peers.nameOf(member));
        return absent;
    }

    /** Whether {@code node} has not been taken out of the deployment for good. */
    boolean isOfFleet(String node) {
        return fleet.isEmpty() || fleet.contains(node);
    }

    public void tell(SwarmCommand command) {
        host.tell(command);
    }

    /** The host's reply as it is. */
    public CompletionStage<SwarmReply> request(Function<ActorRef<SwarmReply>, SwarmCommand> request) {
        return request(request, PATIENCE);
    }

    CompletionStage<SwarmReply> request(Function<ActorRef<SwarmReply>, SwarmCommand> request, Duration patience) {
        return AskPattern.ask(host, request::apply, patience, system.scheduler());
    }

    /** Fails with a {@link Refusal} where the host refuses. */
    <T extends SwarmReply> CompletionStage<T> request(
            Class<T> expected, Function<ActorRef<SwarmReply>, SwarmCommand> request) {
        return request(request).thenApply(reply -> {
            if (!(reply instanceof SwarmReply.Refused(SwarmRefusal refusal))) return expected.cast(reply);
            int status = switch (refusal.kind()) {
                case BAD_INPUT -> 400;
                case UNKNOWN -> 404;
                case CONFLICT -> 409;
                case UNAVAILABLE -> 503;
            };
            throw new Refusal(status, "swarm-" + Checked.word(refusal.kind()), refusal.why(), refusal.expected());
        });
    }

    CompletionStage<Map<String, Boolean>> done(Function<ActorRef<SwarmReply>, SwarmCommand> request) {
        return request(SwarmReply.Done.class, request).thenApply(done -> DONE);
    }

    CompletionStage<SwarmReply.Seen> look(boolean count) {
        return request(SwarmReply.Seen.class, replyTo -> new SwarmCommand.Look(count, replyTo));
    }

    @Override
    public CompletionStage<?> status() {
        return look(true).thenApply(SwarmViews::status);
    }

    @Override
    public CompletionStage<?> found(List<SwarmPort.Source> sources, Map<String, String> settings) {
        SwarmSettings.Start start = start(settings);
        List<String> leftOut = new ArrayList<>();
        List<Lesson> lessons = lessons(sources, leftOut);
        return done(replyTo -> new SwarmCommand.Found(lessons, start, replyTo))
                .thenApply(done -> Map.of("sentences", lessons.size(), "leftOut", leftOut));
    }

    /** The sentences of {@code sources}, each once; adds to {@code leftOut} what gives none, and why. */
    public static List<Lesson> lessons(List<SwarmPort.Source> sources, List<String> leftOut) {
        Map<String, Lesson> lessons = new LinkedHashMap<>();
        for (SwarmPort.Source source : sources) {
            for (ExtractedClaim claim : claims(source, leftOut)) {
                String sentence = claim.claim().text();
                if (sentence.length() <= Lesson.LONGEST_TEXT)
                    lessons.putIfAbsent(sentence, new Lesson(topic(source.name()), sentence).below(claim.heading()));
                else
                    leftOut.add("one sentence of %s, line %d: it has more than %d characters"
                            .formatted(source.name(), claim.source().line(), Lesson.LONGEST_TEXT));
            }
        }
        return List.copyOf(lessons.values());
    }

    /** Of a long name the beginning, by which its folders are known. */
    private static String topic(String name) {
        if (name.length() <= Lesson.LONGEST_TOPIC) return name;
        boolean inALetter = Character.isLowSurrogate(name.charAt(Lesson.LONGEST_TOPIC));
        return name.substring(0, Lesson.LONGEST_TOPIC - (inALetter ? 1 : 0));
    }

    private static List<ExtractedClaim> claims(SwarmPort.Source source, List<String> leftOut) {
        if (source.name().isBlank())
            throw Refusal.badRequest("bad-source", "a source has no name", "a name such as notes.md");
        return switch (DocumentReader.read(
                source.name(), source.text(), source.format().map(GatewayPort.Format::forReader))) {
            case DocumentReader.Unreadable(String why) -> {
                leftOut.add(source.name() + ": " + why);
                yield List.of();
            }
            case DocumentReader.Readable readable ->
                readable.parts().stream()
                        .flatMap(part -> part.passages().stream())
                        .flatMap(passage -> ClaimExtractor.extract(passage).stream())
                        .toList();
        };
    }

    private SwarmSettings.Start start(Map<String, String> settings) {
        try {
            return SwarmSettings.of(
                            darm,
                            ConfigFactory.parseMap(settings, "the settings").atKey("start"))
                    .start();
        } catch (ConfigException e) {
            throw Refusal.badRequest(
                    "bad-settings",
                    String.valueOf(e.getMessage()),
                    "values for "
                            + String.join(
                                    ", ",
                                    new TreeSet<>(darm.getObject("swarm.start").keySet())));
        }
    }

    @Override
    public CompletionStage<?> restore(String charter, Optional<String> ancestor, Map<String, String> settings) {
        Charter saved = export.unsealed(charter, CharterEdition::read)
                .charter()
                .orElseThrow(() -> Refusal.badRequest("bad-genome", "the charter is empty", "one that an export gave"));
        Map<String, String> all = SwarmViews.rules(saved.rules());
        fixedForASavedFounder(settings.keySet(), saved.rules()).ifPresent(key -> {
            throw Refusal.badRequest(
                    "bad-settings",
                    "'" + key + "' cannot be set for a saved founder",
                    "agents, or one of " + all.keySet());
        });
        all.putAll(settings);
        SwarmSettings.Start start = start(all);
        Optional<Lineage> first = ancestor.map(SwarmDoor::lineage);
        return done(replyTo -> new SwarmCommand.Restore(saved, first, start.agents(), start.rules(), replyTo));
    }

    /** The first of these {@code keys} of {@code darm.swarm.start} that is neither one of the {@code rules} nor the number of agents. */
    public static Optional<String> fixedForASavedFounder(Set<String> keys, LifeRules rules) {
        return keys.stream()
                .filter(key -> !key.equals("agents") && !SwarmViews.rules(rules).containsKey(key))
                .sorted()
                .findFirst();
    }

    private static Lineage lineage(String text) {
        try {
            return Lineage.parse(text);
        } catch (IllegalArgumentException e) {
            throw Refusal.badRequest(
                    "bad-lineage", String.valueOf(e.getMessage()), "a lineage as `./darm swarm top` shows it");
        }
    }

    @Override
    public CompletionStage<?> add(String piece, int first) {
        return export.add(piece, first);
    }

    @Override
    public CompletionStage<SwarmExport.Page> export(String cursor) {
        return export.page(cursor);
    }

    @Override
    public CompletionStage<?> run(boolean running) {
        return done(replyTo -> new SwarmCommand.Run(running, replyTo));
    }

    @Override
    public CompletionStage<?> filled() {
        return done(SwarmCommand.Filled::new);
    }

    @Override
    public CompletionStage<?> wipe() {
        return done(SwarmCommand.Wipe::new);
    }

    @Override
    public CompletionStage<?> keep(String lineage, boolean keep) {
        Lineage named = lineage(lineage);
        return look(false).thenCompose(export::living).thenCompose(agents -> {
            // a sample may have missed it
            if (keep
                    && agents.stream()
                            .noneMatch(one -> one.weight() > 1 || one.lineage().descendsFrom(named)))
                throw Refusal.notFound(
                        "unknown-lineage",
                        "no agent of the lineage " + named.brief() + " lives on a node in reach",
                        "one that `./darm swarm lineage` shows");
            return done(replyTo -> new SwarmCommand.Keep(named, keep, replyTo));
        });
    }

    @Override
    public CompletionStage<?> ask(String question) {
        return request(SwarmReply.Answered.class, replyTo -> new SwarmCommand.Ask(question, replyTo))
                .thenApply(SwarmReply.Answered::answer);
    }

    @Override
    public CompletionStage<Optional<Object>> guess(String question) {
        return AskPattern.<SwarmCommand, SwarmReply>ask(
                        host, replyTo -> new SwarmCommand.Ask(question, replyTo), GUESS, system.scheduler())
                .handle((reply, late) -> reply instanceof SwarmReply.Answered(SwarmAnswer answer)
                                && !answer.text().isEmpty()
                        ? Optional.of(answer)
                        : Optional.empty());
    }

    @Override
    public CompletionStage<?> feedback(String answer, boolean good) {
        return done(replyTo -> new SwarmCommand.Judge(answer, good, replyTo));
    }

    @Override
    public CompletionStage<?> pardon(String question) {
        return done(replyTo -> new SwarmCommand.Pardon(question, replyTo));
    }

    @Override
    public CompletionStage<Forgotten> forgetSentence(String sentence) {
        return forgetting.ofSentence(sentence);
    }

    @Override
    public CompletionStage<Forgotten> forgetSource(String source) {
        SourceScope scope = new SourceScope(source);
        return forgetting.ofTopics(topic -> scope.covers(topic) || topic.equals(topic(source)));
    }

    @Override
    public CompletionStage<?> lineage() {
        return look(true).thenCompose(seen -> export.living(seen).thenApply(agents -> SwarmViews.tree(seen, agents)));
    }
}
