package dev.darm.gateway.port;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import akka.actor.testkit.typed.javadsl.ActorTestKit;
import akka.actor.testkit.typed.javadsl.TestProbe;
import akka.actor.typed.ActorRef;
import akka.actor.typed.javadsl.Behaviors;
import com.typesafe.config.ConfigFactory;
import dev.darm.branch.record.Authors;
import dev.darm.gateway.port.GatewayPort.NodeView;
import dev.darm.memory.consolidation.TestWorld;
import dev.darm.memory.library.Library;
import dev.darm.memory.longterm.LongTermMemory;
import dev.darm.memory.longterm.LongTermStatistics;
import dev.darm.world.Power;
import dev.darm.world.Power.Gauge;
import dev.darm.world.Power.Supply;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.DoubleRange;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** The electricity of other nodes, as this one hears, remembers and shows it. */
class VitalsKeeperTest {

    private static final Instant TIME = Instant.parse("2026-06-01T12:00:00Z");
    private static final Vitals VITALS = new Vitals("1.0", 0.25, 1L << 28, 1L << 36, 120, 7, 850, 6);

    private static ActorTestKit kit;

    @BeforeAll
    static void start() {
        kit = ActorTestKit.create(
                "vitals",
                ConfigFactory.parseString("""
                        darm.world.class = "%s"
                        akka.loglevel = WARNING
                        akka.actor.provider = cluster
                        akka.remote.artery.canonical { hostname = "127.0.0.1", port = 0 }
                        akka.cluster.jmx.multi-mbeans-in-same-jvm = on
                        akka.cluster.downing-provider-class = ""
                        """.formatted(TestWorld.class.getName()))
                        .withFallback(ConfigFactory.load()));
    }

    @AfterAll
    static void stop() {
        kit.shutdownTestKit();
    }

    private static Power power(double watts, double charge) {
        return new Power(
                Supply.BATTERY,
                Optional.of(new Gauge(watts, "hwmon ina219", TIME)),
                Optional.of(new Gauge(charge, "charger", TIME)),
                Optional.empty(),
                Optional.empty(),
                Optional.empty());
    }

    private static NodeView beta(ActorRef<VitalsKeeper.Command> keeper) {
        TestProbe<VitalsKeeper.History> history = kit.createTestProbe();
        keeper.tell(new VitalsKeeper.Get(history.ref()));
        return FleetViews.of(history.receiveMessage(), Map.of(), "alpha", Integer.MAX_VALUE)
                .nodes()
                .getFirst();
    }

    private static ActorRef<VitalsKeeper.Command> keeper() {
        return keeper(kit.spawn(Behaviors.ignore()));
    }

    private static ActorRef<VitalsKeeper.Command> keeper(ActorRef<Library.Command> library) {
        VitalsSpeaker alpha = new VitalsSpeaker("alpha", Optional.empty(), new Authors(new TreeMap<>()), "home");
        return kit.spawn(VitalsKeeper.create(
                alpha,
                kit.spawn(Behaviors.<LongTermMemory.Command>ignore()),
                library,
                (node, supply) -> AFFORDS.put(node, supply.affordsModels())));
    }

    private static VitalsKeeper.Tell tell(int minute, Power power) {
        return tell("beta", minute, power);
    }

    private static VitalsKeeper.Tell tell(String node, int minute, Power power) {
        return tell(node, minute, PowerFigures.of(power));
    }

    private static VitalsKeeper.Tell tell(String node, int minute, PowerFigures power) {
        VitalsWord word = VitalsWord.of("home", node, TIME.plusSeconds(60L * minute), VITALS, power, Optional.empty());
        return new VitalsKeeper.Tell(node, List.of(word), minute);
    }

    @Test
    void theElectricityOfAnotherNodeIsShownWithItsCurves() {
        ActorRef<VitalsKeeper.Command> keeper = keeper();

        keeper.tell(tell(1, Power.UNKNOWN));
        assertThat(Json.write(beta(keeper))).doesNotContain("watts", "charge", "power");

        keeper.tell(tell(2, power(4.25, 0.8125)));
        keeper.tell(tell(2, power(9, 0.5)));
        assertThat(Json.write(beta(keeper)))
                .contains(
                        "\"power\":{\"supply\":\"BATTERY\",\"watts\":4.25,\"wattsFrom\":\"hwmon ina219\",\"charge\":0.813}",
                        "\"watts\":[null,4.25],\"charge\":[null,0.813]");

        // its sensors are gone
        keeper.tell(tell(3, Power.UNKNOWN));
        assertThat(Json.write(beta(keeper))).doesNotContain("power").contains("\"watts\":[null,4.25,null]");
    }

    @Test
    void theLibraryHearsWhoseBatteryIsLow() {
        TestProbe<Library.Command> library = kit.createTestProbe();
        ActorRef<VitalsKeeper.Command> keeper = keeper(library.ref());

        keeper.tell(tell("beta", 1, power(4, 0.1)));
        keeper.tell(tell("gamma", 1, PowerFigures.of(power(4, 0.1)).sparingSince(TIME)));

        library.expectMessage(new Library.SparesPower("gamma"));
    }

    /** A node that has just started tells others before its first look. */
    @Test
    void anAnswerToWordsOutOfTurnIsNoMeasureOfTheUplink() {
        ActorRef<VitalsKeeper.Command> keeper = keeper();
        TestProbe<VitalsKeeper.History> history = kit.createTestProbe();

        keeper.tell(new VitalsKeeper.Heard("beta", 0));
        keeper.tell(new VitalsKeeper.Looked(
                new LongTermStatistics(0, 0, 0, new TreeMap<>(), 0, 0, false, 0, 0, Optional.empty())));
        keeper.tell(new VitalsKeeper.Get(history.ref()));

        assertThat(history.receiveMessage().nodes().get("alpha"))
                .singleElement()
                .satisfies(moment -> assertThat(moment.vitals().uplinkMicros()).isZero());
    }

    /** So that a small machine has room for a large fleet. */
    @Test
    void ofManyNodesLessThanADayIsKept() {
        ActorRef<VitalsKeeper.Command> keeper = keeper();
        for (int i = 0; i < 299; i++) keeper.tell(tell("node-" + i, 0, Power.UNKNOWN));
        for (int minute = 0; minute < 150; minute++) keeper.tell(tell(minute, Power.UNKNOWN));

        assertThat(beta(keeper).times()).hasSize(100);
    }

    @Property(tries = 50)
    void electricityArrivesAsItWasSent(
            @ForAll @DoubleRange(max = 1e6) double watts, @ForAll @DoubleRange(max = 1) double charge) {
        assertThat(PowerFigures.of(power(watts, charge)).power()).isEqualTo(power(watts, charge));
        assertThat(PowerFigures.of(Power.UNKNOWN).power()).isEqualTo(Power.UNKNOWN);
    }

    @Example
    void figuresOfALaterBuildDoNotHideTheOthers() {
        Gauge watts = new Gauge(4, "hwmon", TIME);
        Power read = new PowerFigures(
                        "FUEL_CELL", new TreeMap<>(Map.of("watts", watts, "hydrogen", new Gauge(3, "tank", TIME))))
                .power();

        assertThat(read.watts()).hasValue(watts);
        assertThat(read.supply()).isEqualTo(Supply.UNKNOWN);
    }

    private static final Map<String, Boolean> AFFORDS = new ConcurrentHashMap<>();

    @Test
    void theRouterHearsOfANodeThatHasNoPowerForModels() {
        ActorRef<VitalsKeeper.Command> keeper = keeper();

        keeper.tell(tell("gamma", 1, PowerFigures.of(Power.UNKNOWN).withoutModelsSince(TIME)));
        await().until(() -> Boolean.FALSE.equals(AFFORDS.get("gamma")));
        keeper.tell(tell("gamma", 2, Power.UNKNOWN));
        await().until(() -> Boolean.TRUE.equals(AFFORDS.get("gamma")));
    }
}
