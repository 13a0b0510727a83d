package dev.darm.cli.deployment;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What {@code scripts/prepare-pi} says and writes; commands that change a machine are not run. */
@Tag("process")
class PreparePiTest {

    private record Ran(int code, String said) {}

    @TempDir
    @SuppressWarnings("NullAway.Init")
    private Path folder;

    private Path checkout = Path.of("");
    private Path lab = Path.of("");

    /** A checkout with a program that is built, and a deployment with keys. */
    @BeforeEach
    void lay() throws IOException {
        checkout = folder.resolve("checkout");
        lab = checkout.resolve("lab");
        for (String from : List.of("darm", "pom.xml", "scripts", "hardware")) copy(Path.of(from));
        write("target/darm.jar", "program");
        write("target/darm-agent.jar", "agent");
        write("target/encoder/model.onnx", "model");
        write("target/encoder/native/osx-aarch64/runtime.dylib", "for other machines");
        write("lab/node-03.conf", "include required(\"deployment.conf\")\ndarm.node.name = node-03\n");
        write("lab/deployment.conf", "darm.data-folder = \"/var/lib/darm/\"${darm.node.name}\n");
        write("lab/genesis.json", "{}");
        for (String key : List.of("ca.crt", "ca.key", "node-03.key", "node-03.crt", "node-04.key", "node-04.pub"))
            write("lab/keys/" + key, key);
    }

    private void copy(Path from) throws IOException {
        try (Stream<Path> files = Files.walk(from)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                Files.createDirectories(checkout.resolve(file).getParent());
                Files.copy(file, checkout.resolve(file));
            }
        }
    }

    private void write(String name, String text) throws IOException {
        Path file = checkout.resolve(name);
        Files.createDirectories(file.getParent());
        Files.writeString(file, text);
    }

    private Ran prepare(String... arguments) throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(List.of("bash", checkout + "/scripts/prepare-pi"));
        command.addAll(List.of(arguments));
        Path said = folder.resolve("said");
        int code = new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(said.toFile())
                .start()
                .waitFor();
        return new Ran(code, Files.readString(said, StandardCharsets.UTF_8));
    }

    private static List<String> files(Path below) throws IOException {
        try (Stream<Path> files = Files.walk(below)) {
            return files.filter(Files::isRegularFile)
                    .map(file -> below.relativize(file).toString())
                    .sorted()
                    .toList();
        }
    }

    @Test
    void aDryRunPrintsEveryStepAndChangesNothing() throws Exception {
        List<String> before = files(checkout);

        Ran ran = prepare("--dry-run", lab + "/node-03.conf", "pi@192.0.2.3");

        assertThat(ran.code()).as(ran.said()).isZero();
        assertThat(ran.said())
                .contains("pi@192.0.2.3 by ssh")
                .containsSubsequence(
                        "apt-get -y install temurin-25-jdk",
                        "systemd-sysusers /etc/sysusers.d/darm.conf",
                        "Copy the program to /opt/darm",
                        "/etc/darm/node-03.conf (darm:darm, 600)",
                        "/etc/udev/rules.d/60-darm.rules",
                        "POWER_OFF_ON_HALT=1 and WAKE_ON_GPIO=0",
                        "systemctl enable darm@node-03.service",
                        "systemctl --no-block start darm@node-03.service");
        assertThat(files(checkout)).isEqualTo(before);
    }

    @Test
    void belowARootItWritesWhatTheNodeNeedsAndNoKeyOfOthers() throws Exception {
        Path root = Files.createDirectory(folder.resolve("root"));

        Ran ran = prepare("--root", root.toString(), lab + "/node-03.conf", "here");

        assertThat(ran.code()).as(ran.said()).isZero();
        assertThat(files(root.resolve("etc/darm")))
                .containsExactly(
                        "deployment.conf",
                        "genesis.json",
                        "keys/ca.crt",
                        "keys/node-03.crt",
                        "keys/node-03.key",
                        "keys/node-04.pub",
                        "node-03.conf");
        assertThat(mode(root.resolve("etc/darm/keys/node-03.key"))).isEqualTo("rw-------");
        assertThat(mode(root.resolve("opt/darm/darm"))).isEqualTo("rwxr-xr-x");
        assertThat(mode(root.resolve("opt/darm/scripts/why-ended"))).isEqualTo("rwxr-xr-x");
        assertThat(root.resolve("opt/darm/target/darm.jar")).hasContent("program");
        assertThat(root.resolve("etc/systemd/system/darm@.service"))
                .hasSameTextualContentAs(Path.of("hardware/systemd/darm@.service"));
        assertThat(root.resolve("etc/systemd/system.conf.d/60-darm.conf"))
                .content()
                .contains("RuntimeWatchdogSec=15");
    }

    @Test
    void theSentenceEncoderComesAlongAndIsStartedUnlessTheNodeDeclinesIt() throws Exception {
        Path root = Files.createDirectory(folder.resolve("root"));
        prepare("--root", root.toString(), lab + "/node-03.conf", "here");

        assertThat(files(root.resolve("opt/darm/target/encoder"))).containsExactly("model.onnx");
        assertThat(files(root.resolve("etc/systemd/system"))).contains("darm-encoder.service", "darm-battery.service");
        assertThat(prepare("--dry-run", lab + "/node-03.conf", "here").said())
                .contains("systemctl enable darm-encoder");

        write("lab/deployment.conf", "darm.data-folder = /var/lib/darm/one\ndarm {\n  encoding.kind = ngram\n}\n");
        assertThat(prepare("--dry-run", lab + "/node-03.conf", "here").said()).doesNotContain("enable darm-encoder");
    }

    @Test
    void filesThatIncludedOnesIncludeComeAlong() throws Exception {
        write(
                "lab/deployment.conf",
                "include \"common/site.conf\"\ninclude \"none.conf\"\ndarm.data-folder = /var/lib/darm/one\n");
        write("lab/common/site.conf", "include \"sensors.conf\"\n");
        write("lab/common/sensors.conf", "darm.fabric.sensors = auto\n");
        Path card = Files.createDirectory(folder.resolve("bootfs"));
        Files.createFile(card.resolve("cmdline.txt"));
        Files.createFile(card.resolve("user-data"));

        Ran ran = prepare(lab + "/node-03.conf", card.toString());

        assertThat(ran.code()).as(ran.said()).isZero();
        assertThat(files(card.resolve("darm/node"))).contains("common/site.conf", "common/sensors.conf");
    }

    @Test
    void aRequiredFileThatIsMissingIsNotPassedOver() throws Exception {
        write("lab/deployment.conf", "include required(\"site.conf\")\ndarm.data-folder = /var/lib/darm/one\n");

        Ran ran = prepare("--root", folder.resolve("root").toString(), lab + "/node-03.conf", "here");

        assertThat(ran.code()).isNotZero();
        assertThat(ran.said()).contains("site.conf");
    }

    private static String mode(Path file) throws IOException {
        return PosixFilePermissions.toString(Files.getPosixFilePermissions(file));
    }

    @Test
    void doneTwiceItWritesOnlyWhatChanged() throws Exception {
        Path root = Files.createDirectory(folder.resolve("root"));
        String[] arguments = {"--root", root.toString(), lab + "/node-03.conf", "here"};
        prepare(arguments);

        assertThat(prepare(arguments).said()).isEmpty();

        write("lab/deployment.conf", "darm.data-folder = /var/lib/darm/other\n");
        assertThat(prepare(arguments).said().strip()).isEqualTo("Wrote " + root + "/etc/darm/deployment.conf");
    }

    /** Raspberry Pi Imager writes commands of its own, which switch the radio on; ours needs the network and comes last. */
    @Test
    void aCardIsToldOnceWhatToDoAtItsFirstBoot() throws Exception {
        Path card = Files.createDirectory(folder.resolve("bootfs"));
        Files.writeString(card.resolve("cmdline.txt"), "console=tty1\n");
        Files.writeString(card.resolve("user-data"), """
                #cloud-config
                hostname: node-03
                runcmd:
                  - [ rfkill, unblock, wifi ]
                  # a remark
                  - echo done
                ssh_pwauth: false
                """);

        prepare(lab + "/node-03.conf", card.toString());
        Ran again = prepare(lab + "/node-03.conf", card.toString());

        assertThat(again.code()).as(again.said()).isZero();
        assertThat(card.resolve("user-data")).hasContent("""
                #cloud-config
                hostname: node-03
                runcmd:
                  - [ rfkill, unblock, wifi ]
                  # a remark
                  - echo done
                  - [bash, /boot/firmware/darm/scripts/prepare-pi, /boot/firmware/darm/node/node-03.conf, here]
                ssh_pwauth: false
                """);
        assertThat(card.resolve("darm/node/keys/node-03.key")).exists();
        assertThat(card.resolve("darm/node/keys/ca.key")).doesNotExist();
    }

    @Test
    void aCardWithoutCommandsGetsTheList() throws Exception {
        Path card = Files.createDirectory(folder.resolve("bootfs"));
        Files.createFile(card.resolve("cmdline.txt"));

        assertThat(prepare(lab + "/node-03.conf", card.toString()).said()).contains("pi@ITS-ADDRESS");

        Files.writeString(card.resolve("user-data"), "# nothing set\n");
        prepare(lab + "/node-03.conf", card.toString());
        assertThat(card.resolve("user-data")).content().startsWith("#cloud-config\n# nothing set\nruncmd:\n- [bash, ");
    }

    @Test
    void whatIsMissingIsSaidBeforeAnythingIsDone() throws Exception {
        Files.delete(lab.resolve("keys/node-03.key"));

        Ran ran = prepare(lab + "/node-03.conf", "pi@192.0.2.3");

        assertThat(ran.code()).isEqualTo(66);
        assertThat(ran.said()).contains("the keys of node-03").contains("./darm keys");
        assertThat(prepare("--dry-run", "cluster-configs/local/node-1.conf", "here")
                        .said())
                .contains("set darm.data-folder");
        assertThat(prepare().code()).isEqualTo(64);
    }
}
