package dev.darm.cli.deployment;

import static org.assertj.core.api.Assertions.assertThat;

import dev.darm.ledger.chain.UnusableChain;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What {@code scripts/supervise} makes of the ways in which a node ends; a shell script stands for the node. */
@Tag("process")
class SupervisorTest {

    @TempDir
    Path run;

    /** Runs a node whose first start does {@code first} and whose later starts end as asked. */
    private int supervise(String first) throws IOException, InterruptedException {
        Path node = Files.writeString(run.resolve("node.sh"), """
            if [ -e %1$s/again ]; then exit 0; fi
            touch %1$s/again
            %2$s
            """.formatted(run, first));
        return supervisor(node).start().waitFor();
    }

    private ProcessBuilder supervisor(Path node) {
        List<String> command = new ArrayList<>(List.of("/bin/sh", "scripts/supervise", run + "/node-1"));
        command.addAll(List.of("/bin/sh", node.toString(), "node-1.conf"));
        ProcessBuilder builder = new ProcessBuilder(command);
        for (String pause : List.of("DARM_PAUSE_FIRST", "DARM_PAUSE_REJOIN"))
            builder.environment().put(pause, "0");
        return builder;
    }

    private Supervision state() {
        return Supervision.read(run.resolve("node-1.state")).orElseThrow();
    }

    private String log() throws IOException {
        return Files.readString(run.resolve("node-1.log"));
    }

    private long starts() throws IOException {
        return log().lines().filter(line -> line.endsWith("starts node-1")).count();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        kill -9 $$   | was killed (SIGKILL)
        kill -ABRT $$ | its JVM crashed (signal 6)
        exit 1       | ended with exit code 1
        exit 69      | ended with exit code 69
        exit 75      | left the cluster
        echo 'darm: node-1 stopped: No space left on device'; exit 74 | node-1 stopped: No space left on device
        echo 'Terminating due to java.lang.OutOfMemoryError: Java heap space'; exit 3 | ran out of memory: heap 50 %
        echo 'java.lang.StackOverflowError'; exit 255 | ran out of stack (
        """)
    void aNodeThatEndsByItselfIsStartedAgainAndItsLogSaysWhy(String end, String why) throws Exception {
        int code = supervise(end);

        assertThat(code).isZero();
        assertThat(starts()).isEqualTo(2);
        assertThat(log()).contains("node-1 is down: " + why).contains("starts again in 0 s");
        assertThat(run.resolve("node-1.pid")).doesNotExist();
    }

    @ParameterizedTest
    @ValueSource(ints = {64, 65, 66, 77, 78})
    void whatNoStartCanMendIsLeftToPeople(int code) throws Exception {
        int ended = supervise("echo 'darm: no such key'; exit " + code);

        assertThat(ended).isEqualTo(code);
        assertThat(starts()).isEqualTo(1);
        assertThat(state().phase()).isEqualTo(Supervision.Phase.ENDED);
        assertThat(state().words(Instant.EPOCH)).startsWith("is down: no such key; put that right");
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 143})
    void aNodeThatWasStoppedStaysStopped(int code) throws Exception {
        assertThat(supervise("exit " + code)).isEqualTo(code);

        assertThat(starts()).isEqualTo(1);
        assertThat(state().phase()).isEqualTo(Supervision.Phase.STOPPED);
    }

    @Test
    void aNodeThatIsSuspendedStopsInOrderToo() throws Exception {
        Path node = Files.writeString(run.resolve("node.sh"), """
            trap 'echo in order; exit 143' TERM
            (kill -STOP $$; touch %s/suspended) &
            while :; do sleep 0.05; done
            """.formatted(run));
        Process supervisor = supervisor(node).start();
        org.awaitility.Awaitility.await().until(() -> Files.exists(run.resolve("suspended")));

        supervisor.destroy();

        assertThat(supervisor.waitFor(1, TimeUnit.MINUTES)).isTrue();
        assertThat(log()).contains("in order");
    }

    @Test
    void aSupervisorThatIsToldToStopStopsItsNodeInOrderFirst() throws Exception {
        Path node = Files.writeString(run.resolve("node.sh"), """
            trap 'echo in order; exit 143' TERM
            touch %s/trapped
            while :; do sleep 0.05; done
            """.formatted(run));
        Process supervisor = supervisor(node).start();
        org.awaitility.Awaitility.await().until(() -> Files.exists(run.resolve("trapped")));

        supervisor.destroy();

        assertThat(supervisor.waitFor()).isEqualTo(143);
        assertThat(log()).contains("in order");
    }

    @Test
    void theFailuresInARowAreCounted() throws Exception {
        Path node = Files.writeString(run.resolve("node.sh"), """
            echo x >>%1$s/starts
            [ $(wc -l <%1$s/starts) -lt 4 ] && exit 70
            exit 78
            """.formatted(run));

        supervisor(node).start().waitFor();

        assertThat(state().failures()).isEqualTo(3);
    }

    @ParameterizedTest
    @CsvSource({"70", "75"})
    void startsThatNeverEndInReadinessAreCountedHoweverLongTheyTake(int code) throws Exception {
        Path node = Files.writeString(run.resolve("node.sh"), """
            echo x >>%1$s/starts
            [ $(wc -l <%1$s/starts) -eq 2 ] && touch "$DARM_READY"
            [ $(wc -l <%1$s/starts) -lt 7 ] && exit %2$d
            exit 78
            """.formatted(run, code));
        ProcessBuilder supervisor = supervisor(node);
        supervisor.environment().put("DARM_RAN_WELL", "0");

        supervisor.start().waitFor();

        assertThat(state().unready()).isEqualTo(5);
        assertThat(new Supervision(1, "", Supervision.Phase.WAITING, 1, 5, "", Optional.empty()).isHopeful())
                .isFalse();
    }

    @Test
    void aNodeWhoseLogWasDeletedIsStartedAgain() throws Exception {
        assertThat(supervise("rm " + run + "/node-1.log; exit 70")).isZero();
    }

    @Test
    void aStartPutsALongLogAside() throws Exception {
        Files.writeString(run.resolve("node-1.log"), "old\n".repeat(100));
        ProcessBuilder supervisor = supervisor(Files.writeString(run.resolve("node.sh"), "echo new"));
        supervisor.environment().put("DARM_LOG_MOST", "300");

        supervisor.start().waitFor();

        assertThat(log()).contains("new").doesNotContain("old\n", "\0");
        assertThat(run.resolve("node-1.log.1")).hasSize(300);
    }

    @Test
    void aNodeThatWasReadyBeforeItEndedHasFailedForTheFirstTime() throws Exception {
        Path node = Files.writeString(run.resolve("node.sh"), """
            echo x >>%1$s/starts
            [ $(wc -l <%1$s/starts) -eq 3 ] && touch "$DARM_READY"
            [ $(wc -l <%1$s/starts) -lt 4 ] && exit 70
            exit 78
            """.formatted(run));

        supervisor(node).start().waitFor();

        assertThat(state().failures()).isEqualTo(1);
    }

    @ParameterizedTest
    @CsvSource({"1, 1st", "2, 2nd", "3, 3rd", "4, 4th", "11, 11th", "22, 22nd", "112, 112th"})
    void ordinals(int number, String text) {
        assertThat(Supervision.ordinal(number)).isEqualTo(text);
    }

    @Test
    void aNodeThatWaitsSaysWhenItIsStartedAgain() {
        Supervision waiting = Supervision.parse(
                        "supervisor=7\nfile=/x\nphase=waiting\nfailures=4\ncode=3\nwhy=ran out of memory\nagain=120\n")
                .orElseThrow();

        assertThat(waiting.words(Instant.ofEpochSecond(100)))
                .isEqualTo("is down: ran out of memory; starts again in 20 s, 4th time");
    }

    @Test
    void aNodeThatStartsAgainSaysWhyItsLastStartEndedUnlessItWasReadyThen() {
        String state = "supervisor=7\nfile=/x\nphase=running\nunready=%d\nwhy=its journal is damaged\nagain=\n";

        assertThat(Supervision.parse(state.formatted(2)).flatMap(Supervision::lastEnd))
                .contains("its last start ended: its journal is damaged");
        assertThat(Supervision.parse(state.formatted(0)).flatMap(Supervision::lastEnd))
                .isEmpty();
    }

    @Test
    void theAdviceToRepairAChainNamesTheFileOfTheNode() {
        Supervision waiting = Supervision.parse(
                        "supervisor=7\nfile=/shelf/pi-3.conf\nphase=waiting\nwhy=./darm chain repair "
                                + UnusableChain.ANY_FILE + "\nagain=120\n")
                .orElseThrow();

        assertThat(waiting.words(Instant.EPOCH)).contains("./darm chain repair /shelf/pi-3.conf;");
    }
}
