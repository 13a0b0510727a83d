package dev.darm.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** When {@code ./darm} builds, with a JDK and a Maven that only say what they are asked to do. */
@Tag("process")
class LauncherTest {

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
        ProcessBuilder builder = new ProcessBuilder(
                Stream.concat(Stream.of(folder.resolve("darm").toString()), Stream.of(arguments))
                        .toList());
        builder.environment().put("JAVA_HOME", folder.resolve("jdk").toString());
        builder.environment().merge("PATH", folder.resolve("bin") + ":", (path, first) -> first + path);
        builder.environment().remove("DARM_NO_BUILD");
        Path said = folder.resolve("said");
        Process process =
                builder.redirectErrorStream(true).redirectOutput(said.toFile()).start();
        assertThat(process.waitFor()).as(Files.readString(said)).isZero();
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

    @Test
    void aNewProgramComesIntoPlaceWhenItIsWhole() throws Exception {
        assertThat(darm("ask")).contains("Building", "darm.jar ask");

        assertThat(folder.resolve("target/found-meanwhile")).hasContent("old");
        assertThat(folder.resolve("target/darm.jar")).hasContent("new");
    }
}
