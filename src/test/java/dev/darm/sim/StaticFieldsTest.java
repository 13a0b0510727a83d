package dev.darm.sim;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.typed.ActorSystem;
import akka.actor.typed.javadsl.Behaviors;
import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import java.io.InputStream;
import java.lang.reflect.Method;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.Executors;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The static fields of an application, which in a fleet each process has for itself. */
@Tag("simulated")
class StaticFieldsTest {

    private static final String APPLICATION = """
            public class Till {
                static int number;
                static String owner;
                static Till only;
                final String madeBy;

                Till(String madeBy) { this.madeBy = madeBy; }

                public static void open(String name) throws Exception {
                    number = number + name.length();
                    owner = name;
                    if (only == null) only = new Till(name);
                    Thread.sleep(1000);
                    number = number + 100;
                }

                static final long SINCE = System.nanoTime();

                public static long since() { return SINCE; }

                public static String look() { return number + " " + owner + " " + (only == null ? "" : only.madeBy); }
            }
            """;

    /** Scala's compiler makes this of an {@code object Shop extends App} with a {@code lazy val}. */
    private static final String SCALA_OBJECT = """
            public final class Shop {
                private static java.util.List<String> body;
                private static String name;
                private static String greeting;
                private static volatile boolean bitmap$0;

                static { setBody(java.util.List.of("hello ")); }

                private static void setBody(java.util.List<String> to) { body = to; }

                private static String greeting$lzycompute() {
                    if (!bitmap$0) {
                        greeting = body.get(0) + name;
                        bitmap$0 = true;
                    }
                    return greeting;
                }

                public static void open(String to) { name = to; }

                public static String look() { return bitmap$0 ? greeting : greeting$lzycompute(); }
            }
            """;

    private static final String SINGLETON = """
            public class Shop {
                static final Shop ONLY = new Shop();
                String greeting = "hello ";
                public static void open(String name) { ONLY.greeting += name; }
                public static String look() { return ONLY.greeting; }
            }
            """;

    private static final String HOST = """
            public class Shop {
                static String host;
                static {
                    try { host = java.net.InetAddress.getLocalHost().getHostName(); } catch (java.io.IOException e) { host = ""; }
                }
                public static void open(String name) {}
                public static String look() { return "hello " + host; }
            }
            """;

    private static final String BARRIER = """
            public class Shop {
                static final java.util.concurrent.%s;
                static String name;
                public static void open(String to) throws Exception {
                    name = to;
                    PLACE.%s;
                    name = "one who met another node";
                }
                public static String look() { return "hello " + name; }
            }
            """;

    @TempDir
    Path folder;

    private Class<?> compiled(String name, String text) throws Exception {
        return compiled(name, text, "classes");
    }

    /** @param place a folder, or a jar */
    private Class<?> compiled(String name, String text, String place) throws Exception {
        Path classes = Files.createDirectories(folder.resolve("classes"));
        Path source = Files.writeString(folder.resolve(name + ".java"), text);
        int status = Objects.requireNonNull(ToolProvider.getSystemJavaCompiler())
                .run(InputStream.nullInputStream(), null, null, "-d", classes.toString(), source.toString());
        assertThat(status).isZero();
        Path from = folder.resolve(place);
        if (place.endsWith(".jar")) {
            Files.createDirectories(from.getParent());
            try (JarOutputStream jar = new JarOutputStream(Files.newOutputStream(from))) {
                jar.putNextEntry(new JarEntry(name + ".class"));
                Files.copy(classes.resolve(name + ".class"), jar);
            }
        }
        return new URLClassLoader(new URL[] {from.toUri().toURL()}, getClass().getClassLoader()).loadClass(name);
    }

    @ParameterizedTest
    @ValueSource(strings = {SCALA_OBJECT, SINGLETON, HOST})
    void eachProcessHasWhatASingletonHolds(String source) throws Exception {
        Class<?> shop = compiled("Shop", source);
        Method open = shop.getMethod("open", String.class);
        Method look = shop.getMethod("look");
        for (int again = 0; again < 2; again++) {
            ClusterPlan plan = SimulatedCluster.named("shops").seed(4);
            for (String node : List.of("n1", "node2"))
                plan.program(node, none -> {
                    ActorSystem.create(Behaviors.empty(), "shops", local());
                    open.invoke(null, node);
                });
            try (SimulatedCluster cluster = plan.start()) {
                cluster.run(Duration.ofSeconds(1));
                for (String node : List.of("n1", "node2", "n1"))
                    assertThat(looked(cluster, node, look)).isEqualTo("hello " + node);
            }
        }
    }

    @ParameterizedTest
    @CsvSource({
        "CyclicBarrier PLACE = new java.util.concurrent.CyclicBarrier(2), await()",
        "Phaser PLACE = new java.util.concurrent.Phaser(2), arriveAndAwaitAdvance()",
        "Exchanger<String> PLACE = new java.util.concurrent.Exchanger<>(), exchange(to)"
    })
    void threadsOfTwoProcessesDoNotMeetAtAStaticBarrier(String field, String wait) throws Exception {
        eachProcessHasWhatASingletonHolds(BARRIER.formatted(field, wait));
    }

    @ParameterizedTest
    @ValueSource(strings = {"classes", "till/target/till-1.0.jar", "till/build/libs/till.jar"})
    void eachProcessHasThoseOfTheApplicationForItself(String place) throws Exception {
        Class<?> till = compiled("Till", APPLICATION, place);
        Method open = till.getMethod("open", String.class);
        Method look = till.getMethod("look");
        List<Long> hashes = new ArrayList<>();
        for (int again = 0; again < 2; again++) {
            ClusterPlan plan = SimulatedCluster.named("tills").seed(4);
            for (String node : List.of("n1", "node2"))
                plan.program(node, none -> {
                    ActorSystem.create(Behaviors.empty(), "tills", local());
                    open.invoke(null, node);
                });
            try (SimulatedCluster cluster = plan.start()) {
                cluster.run(Duration.ofMillis(500));
                assertThat(looked(cluster, "n1", look)).isEqualTo("2 n1 n1");
                cluster.run(Duration.ofSeconds(2));
                assertThat(looked(cluster, "n1", look)).isEqualTo("102 n1 n1");
                assertThat(looked(cluster, "node2", look)).isEqualTo("105 node2 node2");
                assertThat(look.invoke(null)).isEqualTo("0 null ");

                cluster.crash("n1");
                cluster.restart("n1");
                cluster.run(Duration.ofSeconds(2));
                assertThat(looked(cluster, "n1", look)).isEqualTo("102 n1 n1");
                hashes.add(cluster.traceHash());
            }
        }
        assertThat(hashes.getFirst()).isEqualTo(hashes.getLast());
        // a class keeps the time for all later runs, so it is that of none
        assertThat(till.getMethod("since").invoke(null)).isEqualTo(0L);
    }

    /** None of those that write has a static field of its own. */
    private static final String WRITTEN_BY_OTHERS = """
            public class Stock {
                public static void open(String name) {
                    Roles.role = name;
                    new Crate();
                    new Barrel();
                    Item.made++;
                    Roles.Inner.count();
                }

                public static String look() { return Roles.role + " " + Item.made + " " + Roles.counted; }
            }

            class Roles {
                static String role;
                static long counted;

                static class Inner { static void count() { counted++; } }
            }

            class Item { static int made; }

            class Crate extends Item { Crate() { made++; } }

            class Barrel extends Item { Barrel() { made++; } }
            """;

    @Test
    void aFieldBelongsToEachProcessWhicheverClassWritesItAndByWhicheverName() throws Exception {
        Class<?> stock = compiled("Stock", WRITTEN_BY_OTHERS);
        Method look = stock.getMethod("look");
        for (int again = 0; again < 2; again++) {
            ClusterPlan plan = SimulatedCluster.named("stocks");
            for (String node : List.of("n1", "n2"))
                plan.program(node, none -> {
                    ActorSystem.create(Behaviors.empty(), "stocks", local());
                    stock.getMethod("open", String.class).invoke(null, node);
                });
            try (SimulatedCluster cluster = plan.start()) {
                cluster.run(Duration.ofSeconds(1));
                for (String node : List.of("n1", "n2", "n1"))
                    assertThat(looked(cluster, node, look)).isEqualTo(node + " 3 1");
                assertThat(look.invoke(null)).isEqualTo("null 0 0");
            }
        }
    }

    private static final String TIMES = """
            public class Since {
                static final String KEPT = java.time.LocalDateTime.now() + " " + new java.util.Date().getTime() + " "
                        + java.time.MonthDay.now() + " " + nanos();

                static {
                    for (long from = nanos(); nanos() - from < 5_000_000; ) {}
                }

                static long nanos() { return System.nanoTime(); }

                public static String look() {
                    for (int i = 0; i < 1_100; i++) nanos();
                    return KEPT + " at " + java.time.Instant.now();
                }
            }
            """;

    @Test
    void aClassKeepsTheTimeOfNoRunHoweverItAsksAndTheRunThatLoadsItIsNoOther() throws Exception {
        Method look = compiled("Since", TIMES).getMethod("look");
        List<Object> seen = new ArrayList<>();
        for (int run = 0; run < 2; run++)
            try (SimulatedCluster cluster = SimulatedCluster.named("since")
                    .nodes(1, _ -> Behaviors.ignore())
                    .config("akka.actor.provider = local")
                    .start()) {
                cluster.run(Duration.ofDays(2));
                seen.add(looked(cluster, "n1", look));
            }

        assertThat(seen.getFirst()).asString().startsWith("2026-01-01T00:00 1767225600000 --01-01 0 at 2026-01-03");
        assertThat(seen.getLast()).isEqualTo(seen.getFirst());
    }

    /** {@code Stall$} is what Scala 2.13 makes of an object. */
    private static final String SETTINGS = """
            import com.typesafe.config.*;
            import java.util.*;

            public class Market extends Paint {
                static final List<String> SOLD = new ArrayList<>();
                static final String SIGN = "the " + Paint.COLOUR + " market";

                public static void open() { SOLD.add(COLOUR); }

                public static String look() { return SIGN + " " + SOLD + " " + Guest.sees(); }

                public static Object stall() { return Stall$.MODULE$; }
            }

            class Paint {
                static final String COLOUR = Loading.settings().getString("till.colour");
            }

            class Loading {
                static Config settings() {
                    return ConfigFactory.load().withFallback(ConfigFactory.parseString("till.colour = none"));
                }
            }

            class Guest {
                static String sees() { return Stall$.MODULE$.colour(); }
            }

            final class Stall$ {
                public static final Stall$ MODULE$ = new Stall$();
                private static final String colour = System.getProperty("till.colour");

                String colour() { return colour; }
            }
            """;

    @Test
    void settingsThatAClassLoadsWhenItIsInitialisedAreThoseOfEachProcess() throws Exception {
        Class<?> market = compiled("Market", SETTINGS);
        Method look = market.getMethod("look");
        Object stall = market.getMethod("stall").invoke(null);
        assertThat(look.invoke(null)).isEqualTo("the none market [] null");
        for (List<String> colours : List.of(List.of("red", "blue"), List.of("green", "grey"))) {
            ClusterPlan plan = SimulatedCluster.named("markets");
            for (int at = 0; at < 2; at++)
                plan.program(
                        "n" + at,
                        colour -> {
                            System.setProperty("till.colour", colour[0]);
                            ActorSystem.create(Behaviors.empty(), "markets", local());
                            market.getMethod("open").invoke(null);
                            assertThat(market.getMethod("stall").invoke(null)).isSameAs(stall);
                        },
                        colours.get(at));
            try (SimulatedCluster cluster = plan.start()) {
                cluster.run(Duration.ofSeconds(1)).crash("n0");
                cluster.restart("n0");
                cluster.run(Duration.ofSeconds(1));
                for (int at = 0; at < 2; at++)
                    assertThat(looked(cluster, "n" + at, look))
                            .isEqualTo("the %1$s market [%1$s] %1$s".formatted(colours.get(at)));
                assertThat(look.invoke(null)).isEqualTo("the none market [] null");
            }
        }
    }

    private static final String STARTS = """
            public class Starts extends Base {
                public static String inherited() { return System.getProperty("starts.base"); }

                public static String named() throws Exception {
                    Class.forName("Named");
                    return System.getProperty("starts.named");
                }

                public static String broken() {
                    try {
                        return "" + Broken.PORT;
                    } catch (LinkageError e) {
                        return e.getClass().getSimpleName();
                    }
                }

                public static String slow() { return Slow.WORD; }

                public static Object once() { return Once.THING; }
            }

            class Base { static { System.setProperty("starts.base", "set"); } }

            class Named { static { System.setProperty("starts.named", "set"); } }

            class Broken { static final int PORT = Integer.parseInt(System.getProperty("starts.none", "none")); }

            class Once { static final Object THING = new StringBuilder(System.getProperty("starts.none", "")); }

            class Slow {
                static final String WORD;

                static {
                    java.util.concurrent.locks.LockSupport.parkNanos(1_000_000_000L);
                    WORD = System.getProperty("starts.none", "there");
                }
            }
            """;

    @Test
    void suchAClassIsInitialisedWhenAndAsTheJvmWouldDoIt() throws Exception {
        Class<?> starts = compiled("Starts", STARTS);
        Method slow = starts.getMethod("slow");
        List<Object> outside = new ArrayList<>();
        for (int again = 0; again < 2; again++) {
            List<Object> words = new ArrayList<>();
            try (SimulatedCluster cluster = SimulatedCluster.named("starts")
                    .program("n1", none -> {
                        ActorSystem.create(Behaviors.empty(), "starts", local());
                        Executors.newSingleThreadExecutor().submit(() -> words.add(slow.invoke(null)));
                        words.add(slow.invoke(null));
                    })
                    .start()) {
                cluster.run(Duration.ofSeconds(2));
                assertThat(words).containsExactly("there", "there");
                assertThat(looked(cluster, "n1", starts.getMethod("inherited"))).isEqualTo("set");
                assertThat(looked(cluster, "n1", starts.getMethod("named"))).isEqualTo("set");
                assertThat(looked(cluster, "n1", starts.getMethod("broken"))).isEqualTo("ExceptionInInitializerError");
                assertThat(looked(cluster, "n1", starts.getMethod("broken"))).isEqualTo("NoClassDefFoundError");
                looked(cluster, "n1", starts.getMethod("once"));
                outside.add(starts.getMethod("once").invoke(null));
            }
        }
        assertThat(outside.getFirst()).isNotNull().isSameAs(outside.getLast());
    }

    @Test
    void aStaticReaderOfTheConsoleInWhichARunEndedIsNotThatOfTheNext() throws Exception {
        Method listen = compiled("Desk", """
                        public class Desk {
                            static java.util.Scanner keys = new java.util.Scanner(System.in);

                            public static void listen() { keys.nextLine(); }
                        }
                        """).getMethod("listen");
        for (int again = 0; again < 2; again++)
            try (SimulatedCluster cluster = SimulatedCluster.named("desks")
                    .program("n1", none -> {
                        ActorSystem.create(Behaviors.empty(), "desks", local());
                        listen.invoke(null);
                    })
                    .start()) {
                assertThat(cluster.run(Duration.ofSeconds(1)).node("n1").running())
                        .isTrue();
            }
    }

    @Test
    void aGeneratorWithASeedOfItsOwnBeginsEachRunAnew() throws Exception {
        Method next = compiled("Dice", """
                        public class Dice {
                            static final java.util.Random OWN = new java.util.Random(42);

                            public static int next() { return OWN.nextInt(); }
                        }
                        """).getMethod("next");
        for (int again = 0; again < 2; again++)
            try (SimulatedCluster cluster = SimulatedCluster.named("dice")
                    .nodes(1, node -> Behaviors.ignore())
                    .config("akka.actor.provider = local")
                    .start()) {
                assertThat(looked(cluster, "n1", next)).isEqualTo(String.valueOf(new Random(42).nextInt()));
            }
    }

    @Test
    void aSystemPropertyIsThatOfTheProcessWhichSetItAlsoInItsSettings() {
        String name = "till.colour";
        for (List<String> colours : List.of(List.of("red", "blue"), List.of("green", "grey"))) {
            ClusterPlan plan = SimulatedCluster.named("colours").seed(4);
            Map<String, String> found = new TreeMap<>();
            for (String node : List.of("n1", "n2", "n3"))
                plan.program(node, none -> {
                    if (!node.equals("n3")) System.setProperty(name, colours.get(node.equals("n1") ? 0 : 1));
                    Thread.sleep(1_000);
                    Config settings = local();
                    ActorSystem.create(Behaviors.empty(), "colours", settings);
                    found.put(
                            node,
                            System.getProperty(name) + " "
                                    + (settings.hasPath(name) ? settings.getString(name) : "none"));
                    try {
                        Thread.sleep(Duration.ofDays(1));
                    } finally {
                        System.setProperty(name, "unwound");
                    }
                });
            try (SimulatedCluster cluster = plan.start()) {
                cluster.run(Duration.ofSeconds(3));
                assertThat(found.values())
                        .containsExactly(
                                colours.get(0) + " " + colours.get(0),
                                colours.get(1) + " " + colours.get(1),
                                "null none");
                assertThat(System.getProperty(name)).isNull();
                assertThat(ConfigFactory.load().hasPath(name)).isFalse();
            }
            assertThat(System.getProperty(name)).isNull();
        }
    }

    private static String looked(SimulatedCluster cluster, String node, Method look) {
        return cluster.onNode(node, system -> {
            try {
                return String.valueOf(look.invoke(null));
            } catch (ReflectiveOperationException e) {
                throw new IllegalStateException(e);
            }
        });
    }

    /** Drawn when the class is first used, in whichever run that is. */
    private static final class Ticker {
        static final Duration EVERY = Duration.ofMillis(25 + Math.round(500 * Math.random()));
        static final String NAME = UUID.randomUUID().toString();
    }

    private static long ticks(long seed) {
        ClusterPlan plan = SimulatedCluster.named("ticker")
                .seed(seed)
                .nodes(
                        2,
                        node -> Behaviors.withTimers(timers -> {
                            timers.startTimerAtFixedRate(Ticker.NAME, Ticker.EVERY);
                            return Behaviors.ignore();
                        }));
        try (SimulatedCluster cluster = plan.start()) {
            return cluster.run(Duration.ofSeconds(5)).traceHash();
        }
    }

    @Test
    void chanceThatAClassKeepsIsThatOfNoCertainRun() {
        assertThat(ticks(1)).isEqualTo(ticks(1));
    }

    @Test
    void aProgramThatEndsAtTheNextKeyGoesOn() {
        List<String> passed = new ArrayList<>();
        ClusterPlan plan = SimulatedCluster.named("keys").program("n1", none -> {
            ActorSystem<Void> system = ActorSystem.create(Behaviors.empty(), "keys", local());
            passed.add("started");
            passed.add("read " + System.in.read());
            system.terminate();
        });
        try (SimulatedCluster cluster = plan.start()) {
            cluster.run(Duration.ofHours(1));
            assertThat(cluster.node("n1").running()).isTrue();
        }
        assertThat(passed).containsExactly("started");
    }

    @Test
    void twoProgramsInScalaWaitForALineAtOnce() {
        ClusterNode.Main main = none -> {
            ActorSystem<Void> system = ActorSystem.create(Behaviors.empty(), "keys", local());
            scala.io.StdIn$.MODULE$.readLine();
            system.terminate();
        };
        try (SimulatedCluster cluster = SimulatedCluster.named("keys")
                .program("n1", main)
                .program("n2", main)
                .start()) {
            assertThat(cluster.run(Duration.ofHours(1)).nodes()).allMatch(ClusterNode::running);
        }
    }

    private static Config local() {
        return ConfigFactory.parseString("akka.actor.provider = local").withFallback(ConfigFactory.load());
    }
}
