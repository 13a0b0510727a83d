package dev.darm.fabric.sensor;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import dev.darm.journey.FreePorts;
import dev.darm.world.Power.Gauge;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The real SNMP server of Net-SNMP, with the tables of a small switch. */
@Tag("process")
class SnmpServerTest {

    private static final String SERVER = "/usr/sbin/snmpd";
    private static final String PYTHON = "/usr/bin/python3";

    /** Serves the objects of a file, each a line of name, type and value, the way that {@code pass_persist} wants. */
    private static final String TABLES = """
        import sys
        objects = {}
        for line in open(sys.argv[1]):
            name, kind, value = line.rstrip('\\n').split(' ', 2)
            objects[tuple(int(n) for n in name.split('.'))] = (kind, value)
        def say(*lines):
            print(*lines, sep='\\n', flush=True)
        for line in iter(sys.stdin.readline, ''):
            if not line.strip():
                continue  # one follows each set, though the manual has none
            if line.strip() == 'PING':
                say('PONG')
                continue
            name = tuple(int(n) for n in sys.stdin.readline().strip().strip('.').split('.'))
            if line.strip() == 'set':
                kind, value = sys.stdin.readline().split()
                objects[name] = (kind, value)
                say('DONE')
                continue
            if line.strip() == 'getnext':
                name = min((other for other in objects if other > name), default=None)
            if name in objects:
                say('.' + '.'.join(map(str, name)), *objects[name])
            else:
                say('NONE')
        """;

    private static final String SWITCH = """
        1.3.6.1.2.1.2.2.1.3.49 integer 6
        1.3.6.1.2.1.2.2.1.3.50 integer 6
        1.3.6.1.2.1.31.1.1.1.1.49 string gi1/0/1
        1.3.6.1.2.1.31.1.1.1.1.50 string gi1/0/2
        1.3.6.1.2.1.105.1.1.1.3.1.1 integer 1
        1.3.6.1.2.1.105.1.1.1.3.1.2 integer 1
        1.3.6.1.4.1.11.2.14.11.1.9.1.1.1.8.1.2 integer 4321
        """;

    @TempDir
    Path folder;

    @Test
    void aPortIsMeasuredSwitchedAndSetAgainAfterABlackOut() throws Exception {
        StartedProgram.assumeInstalled(SERVER, "snmpd");
        StartedProgram.assumeInstalled(PYTHON, "python3");
        Path script = Files.writeString(folder.resolve("tables.py"), TABLES);
        Path tables = Files.writeString(folder.resolve("switch.txt"), SWITCH);
        StringBuilder settings = new StringBuilder("rwcommunity writer 127.0.0.1\nrocommunity reader 127.0.0.1\n");
        for (String served : new String[] {"2.1.2.2.1", "2.1.31.1.1.1", "2.1.105", "4.1.11"})
            settings.append("pass_persist .1.3.6.1.%s %s %s %s%n".formatted(served, PYTHON, script, tables));
        Files.writeString(folder.resolve("snmpd.conf"), settings);
        int port = FreePorts.take();
        String host = "127.0.0.1:" + port;
        PoeSensor sensor = PoeSensor.of(URI.create("snmp://reader@" + host + "/gi1/0/2"), InstantSource.system());
        PoePort writer = PoePort.of(URI.create("snmp://writer@" + host + "/gi1/0/2"));
        PoePort reader = PoePort.of(URI.create("snmp://reader@" + host + "/gi1/0/2"));

        try (StartedProgram server = start(port)) {
            assertThat(server.firstAnswer(writer::powered)).isTrue();

            assertThat(sensor.measure().watts()).map(Gauge::value).contains(4.321);
            assertThatIOException()
                    .isThrownBy(
                            PoeSensor.of(URI.create("snmp://reader@" + host + "/1.1"), InstantSource.system())::measure)
                    .withMessageContaining("does not tell the watts");
            assertThatIOException()
                    .isThrownBy(() -> reader.power(false))
                    .withMessageContaining("may only read")
                    .satisfies(e -> assertThat(e.getMessage()).doesNotContain("reader"));
            assertThat(writer.powered()).isTrue();

            writer.power(false);
            assertThat(reader.powered()).isFalse();
        }
        try (StartedProgram server = start(port)) {
            assertThat(server.firstAnswer(reader::powered)).isTrue();

            writer.power(false);
            assertThat(reader.powered()).isFalse();
        }
    }

    /**
     * Without the server's own tables of this machine's interfaces. What it keeps has a folder of its own: there it renames every
     * {@code snmpd.conf} when it ends, also that of the test.
     */
    private StartedProgram start(int port) throws IOException {
        return StartedProgram.start(
                folder,
                Map.of("SNMP_PERSISTENT_DIR", folder.resolve("kept").toString(), "MIBS", ""),
                SERVER,
                "-f",
                "-Lo",
                "-C",
                "-c",
                folder.resolve("snmpd.conf").toString(),
                "-I",
                "-ifTable,ifXTable",
                "udp:127.0.0.1:" + port);
    }
}
