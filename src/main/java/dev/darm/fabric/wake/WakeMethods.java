package dev.darm.fabric.wake;

import dev.darm.fabric.sensor.PoePort;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;

/**
 * Makes of an address the method that wakes its machine.
 *
 * @param switches opens ports of PoE switches
 * @param pause lets time pass while a port is off
 * @param sight tells whether a machine is on
 */
public record WakeMethods(Switches switches, PowerCycle.Pause pause, Sight sight) {

    private static final Duration LONGEST_SCRIPT = Duration.ofMinutes(1);
    private static final Duration ANSWER = Duration.ofSeconds(10);

    /** Opens a port by its URL, such as {@code snmp://community@switch/port}. */
    @FunctionalInterface
    public interface Switches {
        PoweredPort port(String url) throws IOException;
    }

    /** Looks whether a machine is on, by the address of its node. */
    @FunctionalInterface
    public interface Sight {
        boolean isOn(InetSocketAddress node);
    }

    /** Those of a real machine. */
    public static WakeMethods ofThisMachine() {
        return new WakeMethods(url -> PoePort.of(URI.create(url))::power, Thread::sleep, WakeMethods::answers);
    }

    /** Whether a machine answers at {@code node}, be it only to say that nothing listens there. */
    public static boolean answers(InetSocketAddress node) {
        try (Socket socket = new Socket()) {
            socket.connect(node, (int) ANSWER.toMillis());
            return true;
        } catch (ConnectException refused) {
            return true;
        } catch (IOException silent) {
            return false;
        }
    }

    /**
     * The method for {@code address}. Unless its signal is harmless it looks each time whether the machine is off, and fails when it is not.
     *
     * @param node where the machine's node answers when it runs
     */
    public WakeMethod of(WakeAddress address, InetSocketAddress node) {
        WakeMethod method = of(address);
        return address.isHarmless() ? method : new WhenOff(method, node, sight);
    }

    private WakeMethod of(WakeAddress address) {
        return switch (address) {
            case WakeAddress.Lan lan -> new MagicPacket(lan);
            case WakeAddress.Poe poe ->
                new PowerCycle(poe.toString(), on -> switches.port(poe.url()).power(on), pause);
            case WakeAddress.Script script -> new WakeScript(Path.of(script.path()), LONGEST_SCRIPT);
            case WakeAddress.Pin pin -> new PinPress(pin, PinPress.PROGRAM);
            case WakeAddress.Alarm alarm -> new FromInside();
        };
    }

    /** A method for a machine that does not answer; any other would lose what it has not written. */
    private record WhenOff(WakeMethod method, InetSocketAddress node, Sight sight) implements WakeMethod {

        @Override
        public String name() {
            return method.name();
        }

        @Override
        public void wake() throws IOException {
            if (sight.isOn(node))
                throw new IOException("its machine is on, and its node sleeps, starts, or failed; see its log there");
            method.wake();
        }
    }

    /** A machine that only its own alarm clock wakes, seen from outside. */
    private record FromInside() implements WakeMethod {

        @Override
        public String name() {
            return "its own alarm clock";
        }

        @Override
        public void wake() throws IOException {
            throw new IOException("only its own alarm clock wakes it, at the time that it set before it slept");
        }
    }
}
