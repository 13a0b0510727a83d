package dev.darm.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** When {@code ./darm} builds, with a JDK and a Maven that only say what they are asked to do. */
@Tag("process")
class LauncherTest {

    /** Later than all sources. */
    private static final FileTime BUILT = FileTime.from(Instant.parse("2100-01-01T00:00:00Z"));

    private Map<String, String> environment = Map.of();

    @TempDir
    @SuppressWarnings("NullAway.Init")
    private Path folder;

    /** A checkout whose sources are newer than its program. */
    @BeforeEach
    void lay() throws IOException {
        write("target/darm.jar", "old");
        write("target/darm-agent.jar", "agent");
        Files.setLastModifiedTime(folder.resolve("target/darm.jar"), FileTime.from(Instant.EPOCH));
        write("src/main/New.java", "");
        try (Stream<Path> scripts = Files.list(Path.of("scripts"))) {
            for (Path script : scripts.filter(Files::isRegularFile).toList())
                write(script.toString(), Files.readString(script));
        }
        for (String file : List.of("darm", "pom.xml")) write(file, Files.readString(Path.of(file)));
        write("jdk/release", "JAVA_VERSION=\"25\"\n");
        write("jdk/bin/javac", "");
        write("jdk/bin/java", "#!/bin/sh\necho \"java $*\"\n");
        // packs where it is told to, and notes which program others find meanwhile
        write("bin/mvn", """
                #!/bin/bash
                for argument; do case "$argument" in -Ddarm.packed=*) echo new >"${argument#*=}" ;; esac; done
                cp target/darm.jar target/found-meanwhile
                """);
    }

    private void write(String name, String text) throws IOException {
        Path file = folder.resolve(name);
        Files.createDirectories(file.getParent());
        Files.writeString(file, text);
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwx------"));
    }

    private String darm(String... arguments) throws IOException, InterruptedException {
        return darm(0, arguments);
    }

    private String darm(int exit, String... arguments) throws IOException, InterruptedException {
        ProcessBuilder builder = new ProcessBuilder(
                Stream.concat(Stream.of(folder.resolve("darm").toString()), Stream.of(arguments))
                        .toList());
        builder.environment().put("JAVA_HOME", folder.resolve("jdk").toString());
        builder.environment().merge("PATH", folder.resolve("bin") + ":", (path, first) -> first + path);
        builder.environment().remove("DARM_NO_BUILD");
        builder.environment().putAll(environment);
        Path said = folder.resolve("said");
        Process process =
                builder.redirectErrorStream(true).redirectOutput(said.toFile()).start();
        assertThat(process.waitFor()).as(Files.readString(said)).isEqualTo(exit);
        return Files.readString(said);
    }

    @Test
    void anAgentThatStartsTheMemoryServerWaitsForNoBuild() throws Exception {
        assertThat(darm("mcp")).contains("an older build", "darm prepare", "darm.jar mcp");

        assertThat(folder.resolve("target/found-meanwhile")).doesNotExist();
    }

    @Test
    void nodesAreStoppedWithoutABuild() throws Exception {
        assertThat(darm("down")).contains("darm.jar down");

        assertThat(folder.resolve("target/found-meanwhile")).doesNotExist();
    }

    private static final String[] SHORT = {"sim", "run", "a.conf", "--short"};

    /** A checkout that is built, with a JVM that ends a rehearsal by the command {@code ending}, in which $record is the file to write. */
    private void layBuilt(String ending) throws IOException, InterruptedException {
        assumeTrue(new ProcessBuilder("sh", "-c", "command -v flock").start().waitFor() == 0, "needs flock");
        write("target/built-from", "unknown");
        Files.setLastModifiedTime(folder.resolve("target/darm.jar"), BUILT);
        for (String record : List.of("target/darm.aot", "target/darm-commands.aot")) {
            write(record, "classes");
            Files.setLastModifiedTime(
                    folder.resolve(record), FileTime.from(BUILT.toInstant().plusSeconds(1)));
        }
        write("jdk/bin/java", """
                #!/bin/bash
                echo "java $*"
                for argument; do case "$argument" in -XX:AOTCacheOutput=*) record=${argument#*=}; %s ;; esac; done
                """.formatted(ending));
    }

    private void layRecorded() throws IOException, InterruptedException {
        layBuilt("echo classes >$record");
        darm("prepare", "sim");
        environment = Map.of("DARM_NO_BUILD", "1");
    }

    @Test
    void onlyAShortRunStartsFromTheRecordedClasses() throws Exception {
        layRecorded();

        assertThat(darm(SHORT))
                .contains("-XX:AOTCache=", "darm-woven.jar sim run")
                .doesNotContain("-javaagent");
        assertThat(darm("sim", "run", "a.conf")).contains("-javaagent", "-Xshare:off", "darm.jar sim run");
    }

    @Test
    void theFirstShortRunHasItsClassesRecordedMeanwhile() throws Exception {
        layBuilt("echo classes >$record");

        assertThat(darm(SHORT)).contains("-javaagent");

        await().atMost(Duration.ofMinutes(1)).until(() -> darm(SHORT).contains("darm-woven.jar sim run"));
    }

    @Test
    void aRecordThatFailedIsToldOfAndNotUsedAndCanBeMadeAgain() throws Exception {
        layBuilt("exit 1");
        assertThat(darm(70, "prepare", "sim")).contains("did not work", "rehearsal-of-runs.log");
        assertThat(darm(SHORT)).contains("-javaagent");

        layRecorded();

        assertThat(darm(SHORT)).contains("darm-woven.jar sim run");
    }

    @ParameterizedTest
    @ValueSource(ints = {-1, 1})
    void classesThatWereWovenOfAnotherBuildAreNotRun(int hours) throws Exception {
        layRecorded();

        Files.setLastModifiedTime(
                folder.resolve("target/darm.jar"),
                FileTime.from(BUILT.toInstant().plus(Duration.ofHours(hours))));

        assertThat(darm(SHORT)).contains("-javaagent", "darm.jar sim run");
    }

    @Test
    void norAreThoseOfAnotherJdk() throws Exception {
        layRecorded();

        write("jdk/release", "JAVA_VERSION=\"25.0.9\"\n");

        assertThat(darm(SHORT)).contains("-javaagent", "darm.jar sim run");
    }

    @Test
    void aNewProgramComesIntoPlaceWhenItIsWhole() throws Exception {
        assertThat(darm("ask")).contains("Building", "darm.jar ask");

        assertThat(folder.resolve("target/found-meanwhile")).hasContent("old");
        assertThat(folder.resolve("target/darm.jar")).hasContent("new");
    }
}
