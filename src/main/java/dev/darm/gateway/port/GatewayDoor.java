package dev.darm.gateway.port;

import akka.actor.ClassicActorSystemProvider;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.Extension;
import akka.actor.typed.ExtensionId;
import akka.actor.typed.javadsl.Adapter;
import dev.darm.world.shell.WorldExtension;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The place where the HTTP routes, which Akka Management makes, find the node's {@link GatewayPort}, which its guardian
 * makes. Until the guardian opens the door, requests are told that the node is starting.
 */
public final class GatewayDoor implements Extension {

    private static final Id ID = new Id();

    private record Open(GatewayPort port, LeavePort leave, Optional<SwarmPort> swarm, String token) {}

    private final AtomicReference<@Nullable Open> open = new AtomicReference<>();

    private final ActorSystem<?> system;
    private final boolean openToRead;
    private volatile @Nullable TeamPort teams;
    private volatile @Nullable LearningPort learning;
    private volatile ConversionPort conversion = ConversionPort.NONE;

    private GatewayDoor(ActorSystem<?> system) {
        this.system = system;
        this.openToRead =
                GatewaySettings.of(system.settings().config().getConfig("darm")).openToRead();
    }

    public static GatewayDoor of(ActorSystem<?> system) {
        return ID.apply(system);
    }

    public static GatewayDoor of(ClassicActorSystemProvider system) {
        return of(Adapter.toTyped(system.classicSystem()));
    }

    /** Lets requests in; those that change anything need {@code token}. */
    public void open(GatewayPort port, String token) {
        open(port, LeavePort.NONE, Optional.empty(), token);
    }

    /** The same for a node that may be sent away, and may take part in swarms. */
    public void open(GatewayPort port, LeavePort leave, Optional<SwarmPort> swarm, String token) {
        open.set(new Open(port, leave, swarm, token));
    }

    /** To be called before the door is opened. */
    public void offer(TeamPort port) {
        teams = port;
    }

    /** The teams and models; throws {@link Refusal} while the node is starting. */
    public TeamPort teams() {
        TeamPort offered = teams;
        if (offered == null || open.get() == null) throw Refusal.starting();
        return offered;
    }

    /** To be called before the door is opened. */
    public void offer(LearningPort port) {
        learning = port;
    }

    /** The adapters; throws {@link Refusal} while the node is starting. */
    public LearningPort learning() {
        LearningPort offered = learning;
        if (offered == null || open.get() == null) throw Refusal.starting();
        return offered;
    }

    /** From now on files of other formats are read by {@code port}. */
    public void offer(ConversionPort port) {
        conversion = port;
    }

    public ConversionPort conversion() {
        return conversion;
    }

    /** The swarm, on a node that takes part in any; throws {@link Refusal} while the node is starting. */
    public Optional<SwarmPort> swarm() {
        return current().swarm;
    }

    /** The way out of the fleet; throws {@link Refusal} while the node is starting. */
    public LeavePort leave() {
        return current().leave;
    }

    /** Refuses new work once the node is to stay away, so that whoever brings some takes it to another. */
    public void requireOpen() {
        if (leave().isClosed())
            throw new Refusal(503, "leaving", "the node leaves its fleet and takes no new work", "another node");
    }

    /** The port that answers requests; throws {@link Refusal} while the node is starting. */
    public GatewayPort port() {
        return current().port;
    }

    /** Refuses a request whose {@code Authorization} header is not {@code Bearer <the node's own token>}. */
    public void authorize(Optional<String> authorization) {
        admit(authorization, Right.OPERATE);
    }

    /**
     * The sender of a request, by its {@code Authorization} header; refused when it lacks a right.
     *
     * @param needed by the request
     */
    public Caller admit(Optional<String> authorization, Right needed) {
        boolean forAnybody = !needed.changes() && openToRead;
        if (open.get() == null && forAnybody) return Caller.ANYBODY;
        String token = current().token;
        byte[] expected = ("Bearer " + token).getBytes(StandardCharsets.UTF_8);
        byte[] found = authorization.orElse("").getBytes(StandardCharsets.UTF_8);
        // takes the same time for every wrong token of one length
        if (MessageDigest.isEqual(expected, found)) return Caller.OPERATOR;
        Optional<AgentToken> agent = agentToken(authorization);
        if (agent.isPresent()) return admit(agent.get(), needed);
        if (forAnybody) return Caller.ANYBODY;
        throw new Refusal(
                401,
                authorization.isPresent() ? "wrong-token" : "missing-token",
                authorization.isPresent() ? "the token is not this node's" : "this request needs the token",
                "Authorization: Bearer <token>, from the file that darm.gateway.token-file names, as it was when the node started"
                        + (needed == Right.OPERATE ? "" : ", or one of `./darm agent`"));
    }

    /** The agent whose token that is, whatever it may do with it. */
    public Optional<Caller> agent(Optional<String> authorization) {
        return agentToken(authorization).map(GatewayDoor::caller);
    }

    private Optional<AgentToken> agentToken(Optional<String> authorization) {
        return Optional.ofNullable(open.get())
                .flatMap(own -> authorization.flatMap(
                        header -> AgentToken.read(header.replaceFirst("^Bearer ", ""), own.token)));
    }

    private Caller admit(AgentToken token, Right needed) {
        LocalDate today = LocalDate.ofInstant(WorldExtension.of(system).now(), ZoneOffset.UTC);
        if (today.isAfter(token.until()))
            throw new Refusal(
                    401,
                    "token-over",
                    "the token of " + token.agent() + " ended on " + token.until(),
                    "a new one: `./darm agent " + token.agent() + "`");
        if (!token.rights().contains(needed))
            throw new Refusal(
                    403,
                    "no-right",
                    token.agent() + " has the right to " + rights(token) + ", but not to " + needed,
                    needed == Right.OPERATE
                            ? "the node's own token"
                            : "a token with that right: `./darm agent --help`, or `./darm mcp --rights`");
        return caller(token);
    }

    private static Caller caller(AgentToken token) {
        return new Caller(Optional.of(token.agent()), token.rights(), token.perMinute());
    }

    private static String rights(AgentToken token) {
        return token.rights().stream().map(Right::toString).collect(Collectors.joining(" and "));
    }

    private Open current() {
        Open found = open.get();
        if (found == null) throw Refusal.starting();
        return found;
    }

    private static final class Id extends ExtensionId<GatewayDoor> {

        @Override
        public GatewayDoor createExtension(ActorSystem<?> system) {
            return new GatewayDoor(system);
        }
    }
}
