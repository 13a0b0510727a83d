package dev.darm.sim;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.lang.management.ManagementFactory;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.rmi.server.UID;
import java.security.GeneralSecurityException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.logging.Level;
import java.util.logging.LogRecord;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

@Tag("process")
@Tag("simulated")
class TrapsTest {

    private static Map<String, String> fresh;
    private static Map<String, String> busy;
    private static Map<String, String> here;

    @BeforeAll
    static void runInThreeJvms() throws IOException, InterruptedException {
        Process one = program();
        fresh = read(one);
        Process other = program("busy");
        busy = read(other);
        here = Traps.run(5);
    }

    static Stream<String> traps() {
        return Traps.ALL.keySet().stream();
    }

    @ParameterizedTest
    @MethodSource("traps")
    void givesTheSameInEveryJvmAndWhateverItRanBefore(String trap) {
        assertThat(fresh.get(trap))
                .isNotNull()
                .doesNotStartWith("failed with")
                .isEqualTo(busy.get(trap))
                .isEqualTo(here.get(trap));
    }

    /** The table of the docs, by what becomes of each thing in a run. */
    private static Set<String> documented(String fate) throws IOException {
        String row = " | " + fate + " | ";
        return Files.readAllLines(Path.of("docs/testing-your-actors.md")).stream()
                .filter(line -> line.startsWith("| ") && line.contains(row))
                .flatMap(line -> Pattern.compile("`([^`]+)`")
                        .matcher(line.substring(line.indexOf(row) + row.length()))
                        .results())
                .map(name -> name.group(1))
                .collect(Collectors.toCollection(TreeSet::new));
    }

    @Test
    void theDocsNameAllThatIsTriedAndNothingElse() throws IOException {
        assertThat(documented("simulated")).isEqualTo(new TreeSet<>(Traps.ALL.keySet()));
        assertThat(documented("refused")).isEqualTo(LeaksTest.leaks().collect(Collectors.toCollection(TreeSet::new)));
    }

    @Test
    void theWholeRunsAreTheSame() {
        assertThat(fresh.get("trace")).isNotNull().isEqualTo(busy.get("trace")).isEqualTo(here.get("trace"));
    }

    @Test
    void theClockIsTheMachinesAndSleepingTakesNoRealTime() {
        assertThat(here.get("Instant.now")).startsWith("2026-01-01T00:0");
        assertThat(Long.parseLong(here.get("Thread.sleep"))).isEqualTo(1_500_000_000L);
        assertThat(here.get("cache that expires")).isEqualTo("madekeptexpired");
        assertThat(here.get("availableProcessors")).isEqualTo("4");
    }

    @Test
    void whatTheJdkDoesForItsCallerIsDoneInTheRun() throws GeneralSecurityException {
        assertThat(here.get("clocks within the JDK")).startsWith("2026-01-01 --01-01 00:");
        assertThat(here.get("GregorianCalendar")).matches("2026-01-01T\\S+ 2026-01-01T\\S+");
        assertThat(here.get("dates in zip files")).startsWith("2026-01-01T");
        assertThat(here.get("order of methods")).startsWith("[addChance, addClocks, addMachine, addTo, addWaits");
        // a lock is tried once a millisecond
        assertThat(here.get("StampedLock")).matches("0 true in 100[01]");
        assertThat(here.get("Inet4Address")).startsWith("n1 n2/");
        assertThat(here)
                .containsEntry("sleep of a subclass", "woke in 300")
                .containsEntry("class that extends CompletableFuture", "late in 1000")
                .containsEntry("park for a nanosecond", "room in 100")
                .containsEntry("mapConcurrent", "[300, 100, 200] in 300")
                .containsEntry("mapConcurrent that ends early", "1")
                .containsEntry("registerMBean", "false true")
                .containsEntry("StreamSupport", "true")
                .containsEntry("SHA1PRNG with a seed", InnerTraps.derived());
    }

    @Test
    void threadsMeetInVirtualTime() {
        assertThat(here)
                .containsEntry("CyclicBarrier", "late true 1 in 1000")
                .containsEntry("Phaser", "late 10 in 1000")
                .containsEntry("Exchanger", "late pears apples in 1000");
    }

    @Test
    void namesAndNumbersAreThoseOfTheProcess() {
        assertThat(here.get("names of threads")).matches("(Thread-\\d+) \\1 pool-1-thread-1 pool-1-thread-2 false");
        assertThat(here.get("name of the current thread")).matches("Thread\\[#\\d+,darm-sim-\\d+,5,main] till");
        assertThat(here.get("UID")).endsWith(" false 0:0:7");
        assertThat(here.get("date in stored Properties")).contains("2026");
        assertThat(here.get("ProcessHandle.info")).startsWith("1 [cmd: java");
        assertThat(here.get("NetworkInterface")).matches("eth0 true 0242\\p{XDigit}{8} 1500 \\[n1/.*] lo \\[eth0, lo]");
        assertThat(here)
                .containsEntry("ThreadMXBean", "1 0 0 true -1")
                .containsEntry("counts of classes and files", "10000 100")
                .containsEntry("free space", "137438953472 137438953472 0");
    }

    @Test
    void parallelWorkOfTheJdkStaysInTheRun() {
        assertThat(here)
                .containsEntry("parallelSort", "1 50000 [true]")
                .containsEntry("parallelPrefix", "50000 50000 50000.0 50000 [true]")
                .containsEntry("parallel methods of ConcurrentHashMap", "1249975000 [true]")
                .containsEntry("SubmissionPublisher", "-1 [1, 2, 4] in 3000");
    }

    /** In a JVM of its own: once a scenario of DARM has run, the lines of steps go to their runs. */
    @Test
    void aLoggerOfNoActorKnowsWhereInTheRunItLogs() {
        assertThat(fresh).containsEntry("logged", "n2");
    }

    @Test
    void theChangesToTheJdkOutlastMocksOfItsClasses() throws IOException, InterruptedException {
        Map<String, String> mocked = read(program("mocks"));

        assertThat(mocked).containsEntry("mocks", "true").containsAllEntriesOf(fresh);
    }

    @Test
    void outsideOfARunTheJdkTellsOfTheRealMachine() throws IOException {
        assertThat(ProcessHandle.current())
                .hasToString(Long.toString(ProcessHandle.current().pid()));
        assertThat(ManagementFactory.getThreadMXBean().getAllThreadIds())
                .contains(Thread.currentThread().threadId());
        assertThat(new LogRecord(Level.INFO, "").getLongThreadID())
                .isEqualTo(Thread.currentThread().threadId());
        assertThat(new Thread(() -> {}).getName()).isNotEqualTo(new Thread(() -> {}).getName());
        assertThat(new UID().toString()).startsWith(new UID().toString().split(":", -1)[0]);
        assertThat(NetworkInterface.getByInetAddress(InetAddress.getLoopbackAddress())
                        .isLoopback())
                .isTrue();
    }

    @Test
    void anotherSeedGivesOtherChances() {
        Map<String, String> other = Traps.run(6);
        for (String trap : List.of(
                "ThreadLocalRandom",
                "new Random",
                "static new Random",
                "UUID.randomUUID",
                "SecureRandom",
                "other ways to a SecureRandom",
                "Cipher")) assertThat(other.get(trap)).as(trap).isNotEqualTo(here.get(trap));
    }

    /** A JVM like this one, that runs the traps. */
    private static Process program(String... arguments) throws IOException {
        List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        for (String option : ManagementFactory.getRuntimeMXBean().getInputArguments())
            if (option.startsWith("-X") || option.startsWith("-javaagent") || option.startsWith("--"))
                command.add(option);
        // it ends before the second compiler has earned what it costs, and what is compiled how must not matter
        command.add("-XX:TieredStopAtLevel=1");
        // as on a larger machine: with two cores the JDK sorts nothing in parallel
        if (List.of(arguments).contains("busy"))
            command.add("-Djava.util.concurrent.ForkJoinPool.common.parallelism=4");
        command.addAll(
                List.of("-cp", System.getProperty("surefire.test.class.path", System.getProperty("java.class.path"))));
        command.add(Traps.class.getName());
        command.addAll(List.of(arguments));
        return new ProcessBuilder(command)
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
    }

    private static Map<String, String> read(Process program) throws IOException, InterruptedException {
        Map<String, String> given = new LinkedHashMap<>();
        try (InputStream out = program.getInputStream()) {
            String text = new String(out.readAllBytes(), StandardCharsets.UTF_8);
            for (String line : text.split("\n")) {
                int middle = line.indexOf(" = ");
                if (line.startsWith("trap ") && middle > 0)
                    given.put(line.substring(5, middle), line.substring(middle + 3));
            }
        }
        assertThat(program.waitFor()).isZero();
        return given;
    }
}
