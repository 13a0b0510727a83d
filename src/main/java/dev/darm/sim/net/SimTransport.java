package dev.darm.sim.net;

import akka.Done;
import akka.actor.ActorRef;
import akka.actor.ActorSelection$;
import akka.actor.ActorSelectionMessage;
import akka.actor.Address;
import akka.actor.Dropped;
import akka.actor.ExtendedActorSystem;
import akka.actor.InternalActorRef;
import akka.actor.PossiblyHarmful;
import akka.actor.RootActorPath;
import akka.cluster.Cluster;
import akka.dispatch.sysmsg.SystemMessage;
import akka.event.Logging;
import akka.event.LoggingAdapter;
import akka.remote.AddressUidExtension;
import akka.remote.HeartbeatMessage;
import akka.remote.RemoteActorRef;
import akka.remote.RemoteActorRefProvider;
import akka.remote.RemoteTransport;
import akka.remote.UniqueAddress;
import akka.remote.artery.GracefulShutdownQuarantinedEvent;
import akka.remote.artery.QuarantinedEvent;
import akka.remote.artery.ThisActorSystemQuarantinedEvent;
import akka.serialization.ByteBufferSerializer;
import akka.serialization.Serialization;
import akka.serialization.Serialization$;
import akka.serialization.SerializationExtension;
import akka.serialization.Serializer;
import akka.serialization.Serializers$;
import dev.darm.sim.engine.Engine;
import dev.darm.sim.engine.Machine;
import dev.darm.sim.engine.PathTexts;
import dev.darm.sim.trace.EventKind;
import java.nio.BufferOverflowException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import scala.Option;
import scala.collection.immutable.Set;
import scala.concurrent.Future;

/**
 * Artery as its users see it, over a {@link Wire}: at most once and in order for messages, again and again until it arrives
 * for Akka's own system messages, and quarantine by incarnation.
 */
public final class SimTransport extends RemoteTransport {

    /** How long Artery waits before it sends a system message again ({@code system-message-resend-interval}), or connects again. */
    private static final long RESEND = 1_000_000_000L;

    /** Over TCP Artery connects three times more, after one, two and four times its {@code outbound-restart-backoff}, and then drops what waits. */
    private static final int BACKOFFS = 1 + 2 + 4;

    private static final Runnable NOTHING = () -> {};

    /** The recipient of what is sent to an actor selection in a system of the same name. */
    private static final String ROOT = "/";

    private final Wiring fabric;
    private final Engine engine;
    private final Machine machine;
    private final int incarnation;
    private final LoggingAdapter log;
    private Address address = new Address("akka", "none");
    private Set<Address> addresses = scala.collection.immutable.Set$.MODULE$.<Address>empty();
    private @Nullable Serialization serialization;
    private @Nullable ByteBuffer buffer;
    private long uid;

    /** Looked up for every message, never iterated: serializers by the class of the message, and places by address. */
    private final HashMap<String, Serializer> serializers = new HashMap<>();

    private final HashMap<Address, String> places = new HashMap<>();

    /** Its keys are the very objects that parcels come with, so no texts are compared to find one. */
    private final HashMap<Address, String> origins = new HashMap<>();

    private final PathTexts written = new PathTexts(256, path -> path.toSerializationFormatWithAddress(address));
    private final PathTexts destinations = new PathTexts(256, path -> place(path.address()));
    private final Function<Object, byte[]> packing = this::bytes;

    /** The most bytes of an ordinary message. */
    private final long frame;

    /** Incarnations in quarantine, by address. */
    private final TreeMap<String, TreeSet<Long>> quarantined = new TreeMap<>();

    /** Incarnations last heard of, by address. */
    private final HashMap<String, Long> known = new HashMap<>();

    /** System messages that wait for a wire, by place, in order. */
    private final TreeMap<String, ArrayDeque<Parcel>> unsent = new TreeMap<>();

    /** By the address that messages come from. */
    private final HashMap<Address, Inbox> inboxes = new HashMap<>();

    /** Messages that wait for the first handshake with a place, in order; and the places that were reached. */
    private final HashMap<String, ArrayDeque<Parcel>> early = new HashMap<>();

    private final HashSet<String> reached = new HashSet<>();

    /** The places at which nobody has ever listened, and of which the log has told. */
    private final HashSet<String> warnedOf = new HashSet<>();

    /** How long messages wait for a system that does not listen yet, in nanoseconds. */
    private final long handshake;

    /** The paths that may be selected, where no others may ({@code untrusted-mode}); else null. */
    private final @Nullable List<String> trusted;

    SimTransport(Wiring fabric, Machine machine, ExtendedActorSystem system, RemoteActorRefProvider provider) {
        super(system, provider);
        this.fabric = fabric;
        this.engine = machine.engine();
        this.machine = machine;
        this.incarnation = machine.incarnation();
        this.frame = system.settings().config().getBytes("akka.remote.artery.advanced.maximum-frame-size");
        var artery = system.settings().config().getConfig("akka.remote.artery");
        this.handshake = Math.min(
                artery.getDuration("advanced.handshake-timeout").toNanos(),
                artery.getString("transport").endsWith("tcp")
                        ? BACKOFFS
                                * artery.getDuration("advanced.outbound-restart-backoff")
                                        .toNanos()
                        : Long.MAX_VALUE);
        this.trusted = artery.getBoolean("untrusted-mode") ? artery.getStringList("trusted-selection-paths") : null;
        this.log = Logging.getLogger(system.eventStream(), SimTransport.class.getName());
    }

    @Override
    public void start() {
        var config = system().settings().config().getConfig("akka.remote.artery.canonical");
        address = new Address("akka", system().name(), config.getString("hostname"), config.getInt("port"));
        addresses = scala.collection.immutable.Set$.MODULE$.<Address>empty().$plus(address);
        uid = AddressUidExtension.get(system()).longAddressUid();
        ResolvedRefs.keepIn(system());
        if (!fabric.listen(place(address), machine, this))
            throw new akka.remote.RemoteTransportException(
                    "cannot listen at " + place(address) + ": it is taken", new java.net.BindException(place(address)));
    }

    @Override
    public Future<Done> shutdown() {
        fabric.silence(place(address), this);
        early.clear();
        return Future.successful(Done.getInstance());
    }

    @Override
    public Set<Address> addresses() {
        return addresses;
    }

    @Override
    public Address defaultAddress() {
        return address;
    }

    @Override
    public Address localAddressForRemote(Address remote) {
        return address;
    }

    @Override
    public LoggingAdapter log() {
        return log;
    }

    @Override
    public void send(Object message, @Nullable ActorRef sender, RemoteActorRef recipient) {
        // a finally block that runs while its stack is unwound
        if (machine.isEnding()) return;
        String place = destinations.of(recipient.path());
        TreeSet<Long> shut = quarantined.get(place);
        // a selection goes through, by which a new incarnation is found
        if (shut != null
                && known.get(place) instanceof Long there
                && shut.contains(there)
                && !(message instanceof ActorSelectionMessage)) {
            engine.happened(
                    machine,
                    EventKind.DROP,
                    place,
                    "quarantined " + message.getClass().getName(),
                    0);
            return;
        }
        Parcel parcel;
        try {
            parcel = pack(message, sender, recipient);
        } catch (Exception e) {
            String type = LostMessages.inside(message instanceof ActorSelectionMessage sent ? sent.msg() : message)
                    .getClass()
                    .getName();
            engine.happened(machine, EventKind.DROP, place, "not serialized " + type, 0);
            log.error(e, "Failed to serialize message [{}].", type);
            return;
        }
        if (parcel.kind() != Parcel.Kind.SYSTEM) {
            if (parcel.size() > frame && parcel.size() > frameOf(recipient)) {
                engine.happened(machine, EventKind.DROP, place, "oversized " + parcel.type(), parcel.size());
                log.error(
                        "Discarding oversized payload sent to {}: {} has {} bytes, and a frame takes {} (akka.remote.artery.advanced.maximum-frame-size)",
                        recipient,
                        parcel.type(),
                        parcel.size(),
                        frameOf(recipient));
                ActorRef from = sender == null ? system().deadLetters() : sender;
                system().eventStream().publish(new Dropped(message, "oversized payload", from, recipient));
                return;
            }
            if (reached.contains(place)) fabric.send(machine, place, parcel, NOTHING, NOTHING);
            else sendEarly(place, parcel);
            return;
        }
        ArrayDeque<Parcel> waiting = unsent.computeIfAbsent(place, any -> new ArrayDeque<>());
        waiting.add(parcel);
        if (waiting.size() == 1) sendFirst(place, waiting);
    }

    /** Artery keeps what is for a system that does not listen yet, and tries to connect for a while. */
    private void sendEarly(String place, Parcel parcel) {
        ArrayDeque<Parcel> waiting = early.computeIfAbsent(place, any -> new ArrayDeque<>());
        waiting.add(parcel);
        if (waiting.size() == 1) connect(place, waiting, engine.now() + handshake);
    }

    private void connect(String place, ArrayDeque<Parcel> waiting, long until) {
        if (early.get(place) != waiting || handshake(place)) return;
        fabric.missed(place);
        warnOfNobody(place, waiting);
        if (engine.now() < until)
            engine.at(engine.now() + RESEND, () -> machine.submit(incarnation, () -> connect(place, waiting, until)));
        else {
            early.remove(place);
            for (Parcel parcel : waiting) engine.happened(machine, EventKind.DROP, place, parcel.type(), parcel.size());
        }
    }

    /** Not for the cluster's own messages: seed nodes start one after the other. */
    private void warnOfNobody(String place, ArrayDeque<Parcel> waiting) {
        if (fabric.host(place) != null || warnedOf.contains(place)) return;
        waiting.stream()
                .map(Parcel::type)
                .filter(type -> !type.startsWith(Cluster.class.getPackageName()))
                .findFirst()
                .ifPresent(type -> {
                    warnedOf.add(place);
                    log.warning(
                            "Nobody listens at [{}], where a [{}] is to go. Actor systems listen at {}; a port that a program gives itself does not count, so state it in the test.",
                            place,
                            type,
                            fabric.places(SimTransport.class));
                });
    }

    /** Whether somebody listens at {@code place}; what has waited for that is sent. */
    private boolean handshake(String place) {
        if (fabric.at(place, SimTransport.class) == null) return false;
        reached.add(place);
        ArrayDeque<Parcel> waiting = early.remove(place);
        if (waiting != null) for (Parcel parcel : waiting) fabric.send(machine, place, parcel, NOTHING, NOTHING);
        return true;
    }

    /** The bytes that a message to {@code recipient} may have. */
    private long frameOf(RemoteActorRef recipient) {
        var artery = system().settings().config().getConfig("akka.remote.artery");
        String path = recipient.path().toStringWithoutAddress();
        boolean large = artery.getStringList("large-message-destinations").stream()
                .anyMatch(wanted -> path.matches(
                        Pattern.quote(wanted).replace("**", "\\E.+\\Q").replace("*", "\\E[^/]+\\Q")));
        return large ? artery.getBytes("advanced.maximum-large-frame-size") : frame;
    }

    /** Sends the first system message that waits; the next goes when it has arrived, so they keep their order. */
    private void sendFirst(String place, ArrayDeque<Parcel> waiting) {
        if (waiting.isEmpty() || unsent.get(place) != waiting) return;
        if (early.containsKey(place)) handshake(place);
        fabric.send(
                machine,
                place,
                waiting.getFirst(),
                () -> {
                    waiting.pollFirst();
                    if (!waiting.isEmpty()) machine.submit(incarnation, () -> sendFirst(place, waiting));
                },
                () -> engine.at(
                        engine.now() + RESEND, () -> machine.submit(incarnation, () -> sendFirst(place, waiting))));
    }

    private Parcel pack(Object message, @Nullable ActorRef sender, RemoteActorRef recipient) {
        Object payload = message instanceof ActorSelectionMessage selection ? selection.msg() : message;
        Serializer serializer = serializer(payload);
        return new Parcel(
                address,
                uid,
                recipient.path() instanceof RootActorPath root
                                && root.address().system().equals(address.system())
                        ? ROOT
                        : written.of(recipient.path()),
                sender == null || sender == system().deadLetters() ? null : written.of(sender.path()),
                serializer.identifier(),
                Serializers$.MODULE$.manifestFor(serializer, payload),
                bytes(serializer, payload),
                LostMessages.inside(payload).getClass().getName(),
                message instanceof SystemMessage ? Parcel.Kind.SYSTEM : Parcel.Kind.MESSAGE,
                message,
                packing);
    }

    private byte[] bytes(Object message) {
        return bytes(serializer(message), message);
    }

    /** Artery has a serializer write into its buffer where that can. */
    private byte[] bytes(Serializer serializer, Object message) {
        return Serialization$.MODULE$.withTransportInformation(system(), () -> {
            if (!(serializer instanceof ByteBufferSerializer direct)) return serializer.toBinary(message);
            if (buffer == null) buffer = ByteBuffer.allocate((int) frame).order(ByteOrder.LITTLE_ENDIAN);
            while (true) {
                try {
                    direct.toBinary(message, buffer.clear());
                    return Arrays.copyOf(buffer.array(), buffer.position());
                } catch (BufferOverflowException full) {
                    // whether it fits a frame is looked at later
                    buffer = ByteBuffer.allocate(Math.multiplyExact(2, buffer.capacity()))
                            .order(ByteOrder.LITTLE_ENDIAN);
                }
            }
        });
    }

    /** Akka's own table is by class, and in a world all classes have one hash code: it would search instead of looking up. */
    private Serializer serializer(Object message) {
        return serializers.computeIfAbsent(
                message.getClass().getName(), any -> serialization().findSerializerFor(message));
    }

    private Serialization serialization() {
        Serialization ready = serialization;
        if (ready == null) serialization = ready = SerializationExtension.get(system());
        return ready;
    }

    /** Called between steps. */
    void arrived(Parcel parcel) {
        inboxes.computeIfAbsent(parcel.from(), any -> new Inbox(machine, incarnation))
                .add(() -> receive(parcel));
    }

    private void receive(Parcel parcel) {
        String place = origins.computeIfAbsent(parcel.from(), this::place);
        engine.happened(machine, EventKind.ARRIVAL, place, parcel.type(), parcel.size());
        if (parcel.kind() == Parcel.Kind.QUARANTINED) {
            if (!parcel.recipient().equals(Long.toString(uid))) return;
            system().eventStream()
                    .publish(new ThisActorSystemQuarantinedEvent(
                            new UniqueAddress(address, uid), new UniqueAddress(parcel.from(), parcel.fromUid())));
            return;
        }
        TreeSet<Long> shut = quarantined.get(place);
        if (shut != null && shut.contains(parcel.fromUid())) {
            Object said = parcel.content() instanceof ActorSelectionMessage sent ? sent.msg() : parcel.content();
            if (!(said instanceof HeartbeatMessage))
                fabric.send(machine, place, notice(parcel.fromUid()), NOTHING, NOTHING);
            return;
        }
        known.put(place, parcel.fromUid());
        deliver(parcel);
    }

    private void deliver(Parcel parcel) {
        InternalActorRef recipient = parcel.recipient().equals(ROOT)
                ? provider().rootGuardian()
                : (InternalActorRef) provider().resolveActorRef(parcel.recipient());
        if (!recipient.isLocal()) {
            // to tell it would send the message to this very place again
            log.warning("Dropping a message for [{}], for this system is [{}]", parcel.recipient(), address);
            return;
        }
        ActorRef sender =
                parcel.sender() == null ? system().deadLetters() : provider().resolveActorRef(parcel.sender());
        Object message;
        try {
            message = serialization()
                    .deserializeByteBuffer(
                            ByteBuffer.wrap(parcel.bytes()).order(ByteOrder.LITTLE_ENDIAN),
                            parcel.serializer(),
                            parcel.manifest());
        } catch (Exception e) {
            log.warning(
                    "Failed to deserialize message from [{}] with serializer id [{}]: {}",
                    place(parcel.from()),
                    parcel.serializer(),
                    e);
            return;
        }
        if (trusted != null
                && (message instanceof PossiblyHarmful
                        || parcel.content() instanceof ActorSelectionMessage sent
                                && !trusted.contains(sent.elements().mkString("/", "/", "")))) {
            log.debug("operating in UntrustedMode, dropping inbound message of type [{}]", parcel.type());
            return;
        }
        if (parcel.content() instanceof ActorSelectionMessage sent)
            ActorSelection$.MODULE$.deliverSelection(
                    recipient, sender, new ActorSelectionMessage(message, sent.elements(), sent.wildcardFanOut()));
        else if (message instanceof SystemMessage signal) recipient.sendSystemMessage(signal);
        else recipient.$bang(message, sender);
    }

    /** Tells an incarnation that it is in quarantine; the next one at its place is not. */
    private Parcel notice(long whom) {
        return new Parcel(
                address,
                uid,
                Long.toString(whom),
                null,
                0,
                "",
                new byte[0],
                "Quarantined",
                Parcel.Kind.QUARANTINED,
                null,
                packing);
    }

    @Override
    public void quarantine(Address remote, Option<Object> remoteUid, String reason) {
        String place = place(remote);
        if (remoteUid.isEmpty()) return;
        Long which = (Long) remoteUid.get();
        if (!quarantined.computeIfAbsent(place, any -> new TreeSet<>()).add(which)) return;
        unsent.remove(place);
        if (isHarmless(reason)) {
            log.info("Association to [{}] having UID [{}] has been stopped: {}", remote, which, reason);
            system().eventStream()
                    .publish(new GracefulShutdownQuarantinedEvent(new UniqueAddress(remote, which), reason));
            return;
        }
        log.warning("Association to [{}] having UID [{}] is quarantined: {}", remote, which, reason);
        system().eventStream().publish(new QuarantinedEvent(new UniqueAddress(remote, which)));
        if (which.equals(known.get(place))) fabric.send(machine, place, notice(which), NOTHING, NOTHING);
    }

    /** Whether a member has left in order. The cluster tells that to Artery alone; any other transport has only its words for it. */
    private static boolean isHarmless(String reason) {
        return reason.startsWith("Cluster member removed") && !reason.endsWith("[Down]");
    }

    /** Where an address is: {@code host:port}. */
    private String place(Address of) {
        // the same text for all, which is then found without being compared
        return places.computeIfAbsent(of, any -> text(any).intern());
    }

    private static String text(Address address) {
        return address.host().getOrElse(() -> "") + ":" + address.port().getOrElse(() -> 0);
    }
}
