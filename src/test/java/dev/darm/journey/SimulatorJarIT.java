package dev.darm.journey;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The simulator's own jar, as a project that has nothing else of DARM uses it. */
@Tag("process")
class SimulatorJarIT {

    private static final Path TARGET = Path.of(System.getProperty("darm.jar", "target/darm.jar"))
            .toAbsolutePath()
            .getParent();
    private static final Path JAR = TARGET.resolve("darm-sim.jar");

    @TempDir
    Path folder;

    /** As a newcomer does it: with the Maven that the machine has, and nothing installed. */
    @ParameterizedTest
    @ValueSource(strings = {"", "--pekko --parts"})
    void theProjectForNewcomersRunsItsTestsWhereverItIs(String options) throws Exception {
        Path project = folder.resolve("my-tests");
        List<String> write = new ArrayList<>(List.of(
                jdk("java"),
                "-Ddarm.home=" + TARGET.getParent(),
                "-jar",
                TARGET.resolve("darm.jar").toString(),
                "sim",
                "tests",
                project.toString()));
        if (!options.isEmpty()) write.addAll(List.of(options.split(" ")));
        run(write);

        List<String> test = new ArrayList<>(
                List.of("mvn", "-B", "-f", project.resolve("pom.xml").toString(), "test"));
        if (!options.isEmpty()) test.add("-Ddarm.sim.seeds=7");
        assertThat(run(test)).containsPattern("Tests run: [12]\\d, Failures: 0, Errors: 0, Skipped: 0");
    }

    @Test
    void aFleetOfDarmsNodesRunsWithTheJarOfDarmItself() throws Exception {
        Path darm;
        try (Stream<Path> built = Files.list(TARGET)) {
            darm = built.filter(file -> file.getFileName().toString().matches("darm-\\d[^-]*(-SNAPSHOT)?\\.jar"))
                    .findFirst()
                    .orElseThrow();
        }
        run("darm-fleet", TARGET.resolve("darm-agent.jar"), darm + File.pathSeparator + classPath(".*"));
    }

    private void run(String example, Path agent, String path) throws IOException, InterruptedException {
        Path project = Path.of("examples", example, "src", "test");
        Path classes = Files.createDirectories(folder.resolve("classes"));
        List<String> compile = new ArrayList<>(List.of(
                jdk("javac"), "-J-XX:TieredStopAtLevel=1", "-parameters", "-d", classes.toString(), "-cp", path));
        try (Stream<Path> sources = Files.walk(project)) {
            sources.filter(file -> file.toString().endsWith(".java")).forEach(file -> compile.add(file.toString()));
        }
        run(compile);

        String said = run(List.of(
                jdk("java"),
                "-javaagent:" + agent,
                "-XX:+UnlockExperimentalVMOptions",
                "-XX:hashCode=2",
                "-XX:TieredStopAtLevel=1",
                "-XX:+UseSerialGC",
                // all their seeds have run with the other simulated tests
                "-Ddarm.sim.seeds=1",
                "-cp",
                String.join(
                        File.pathSeparator,
                        classes.toString(),
                        project.resolve("resources").toString(),
                        path),
                "org.junit.platform.console.ConsoleLauncher",
                "execute",
                "--disable-banner",
                "--details=summary",
                "--scan-class-path=" + classes));

        assertThat(said).containsPattern("[1-9]\\d* tests successful").contains(" 0 tests failed");
    }

    /** Settings at the root of a jar would change every actor system of a project that has the jar. */
    @Test
    void noJarBringsSettingsOfItsOwnBesideItsDefaults() throws Exception {
        for (Path jar : List.of(JAR, TARGET.resolve("classes"))) {
            String names = Files.isDirectory(jar)
                    ? Arrays.toString(jar.toFile().list())
                    : run(List.of(jdk("jar"), "tf", jar.toString()));
            assertThat(names.lines().flatMap(line -> Arrays.stream(line.split("[,\\[\\] ]+"))))
                    .contains("reference.conf")
                    .doesNotContain("application.conf", "logback.xml", "application.json", "application.properties");
        }
    }

    @Test
    void theJarAsksForAkkaAndNothingElseOfDarms() throws Exception {
        Path list = folder.resolve("libraries");
        run(List.of(
                "mvn",
                "-B",
                "-q",
                "-f",
                TARGET.resolve("simulator").resolve("pom.xml").toString(),
                "dependency:build-classpath",
                "-Dmdep.outputFile=" + list));
        String path = Files.readString(list).strip();
        assertThat(path).contains("akka-cluster").doesNotContain("lucene", "kryo", "akka-http", "jackson-databind");
    }

    /** The jars of the tests' own class path whose name is {@code like} that. */
    private static String classPath(String like) {
        return Arrays.stream(System.getProperty("java.class.path").split(File.pathSeparator))
                .filter(jar -> jar.matches(like + "\\.jar") && !jar.startsWith(TARGET.toString()))
                .collect(Collectors.joining(File.pathSeparator));
    }

    private static String jdk(String command) {
        return Path.of(System.getProperty("java.home"), "bin", command).toString();
    }

    private String run(List<String> command) throws IOException, InterruptedException {
        Path output = Files.createTempFile(folder, "output", ".txt");
        ProcessBuilder builder = new ProcessBuilder(command);
        // all of these end before the second compiler has earned what it costs
        if (command.getFirst().equals("mvn")) builder.environment().put("JAVA_TOOL_OPTIONS", "-XX:TieredStopAtLevel=1");
        Process process = builder.redirectErrorStream(true)
                .redirectOutput(output.toFile())
                .start();
        boolean ended = process.waitFor(15, TimeUnit.MINUTES);
        if (!ended) process.destroyForcibly();
        String said = Files.readString(output);
        assertThat(ended && process.exitValue() == 0)
                .as(command.getFirst() + ": " + said)
                .isTrue();
        return said;
    }
}
