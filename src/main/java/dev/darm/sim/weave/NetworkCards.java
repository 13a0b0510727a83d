package dev.darm.sim.weave;

import java.lang.invoke.MethodType;
import java.net.InetAddress;
import java.net.InterfaceAddress;
import java.net.NetworkInterface;
import java.net.UnknownHostException;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The network interfaces of a simulated machine, in place of the native methods of {@code NetworkInterface}, for {@link JdkCalls}: {@code eth0} with its address, and
 * {@code lo}. Generators of ids take the number of their node from there, so each machine has a hardware address of its own.
 */
final class NetworkCards {

    private static final String LOOPBACK = "lo";

    private NetworkCards() {}

    static NetworkInterface[] all() throws UnknownHostException {
        // a class would keep the address of whichever machine the first run had ask
        InetAddress own = Started.inInitialiser()
                ? InetAddress.getByAddress(new byte[] {10, (byte) 255, (byte) 255, (byte) 254})
                : Facts.Hosts.getLocalHost();
        return new NetworkInterface[] {card("eth0", 2, own), card(LOOPBACK, 1, Facts.Hosts.getByName("localhost"))};
    }

    static @Nullable NetworkInterface named(String name) throws UnknownHostException {
        return first(card -> card.getName().equals(name));
    }

    static @Nullable NetworkInterface numbered(int index) throws UnknownHostException {
        return first(card -> card.getIndex() == index);
    }

    static @Nullable NetworkInterface having(InetAddress address) throws UnknownHostException {
        NetworkInterface card = first(one -> one.inetAddresses().anyMatch(address::equals));
        // a static initialiser is shown a card of no machine, and still the local host of this one
        return card == null && address.equals(Facts.Hosts.getLocalHost()) ? all()[0] : card;
    }

    private static @Nullable NetworkInterface first(Predicate<NetworkInterface> sought) throws UnknownHostException {
        return Stream.of(all()).filter(sought).findFirst().orElse(null);
    }

    static boolean isUp(String name, int index) {
        return true;
    }

    static boolean isLoopback(String name, int index) {
        return name.equals(LOOPBACK);
    }

    /** Neither is a link between two points, and datagrams to many are not simulated. */
    static boolean isNot(String name, int index) {
        return false;
    }

    static int mtu(String name, int index) {
        return isLoopback(name, index) ? 65_536 : 1_500;
    }

    /** As Docker makes one, of the address. */
    static byte @Nullable [] hardwareAddress(byte @Nullable [] address, String name, int index) {
        return address == null ? null : new byte[] {0x02, 0x42, address[0], address[1], address[2], address[3]};
    }

    private static NetworkInterface card(String name, int index, InetAddress address) {
        InterfaceAddress binding = made(InterfaceAddress.class);
        set(binding, "address", address);
        set(binding, "maskLength", (short) 8);
        NetworkInterface card = made(NetworkInterface.class);
        set(card, "name", name);
        set(card, "displayName", name);
        set(card, "index", index);
        set(card, "addrs", new InetAddress[] {address});
        set(card, "bindings", new InterfaceAddress[] {binding});
        set(card, "childs", new NetworkInterface[0]);
        return card;
    }

    private static <T> T made(Class<T> type) {
        try {
            return type.cast(JdkInternals.within(type)
                    .findConstructor(type, MethodType.methodType(void.class))
                    .invoke());
        } catch (Throwable e) {
            throw new IllegalStateException("this JDK's " + type.getName() + " is made otherwise than known", e);
        }
    }

    private static void set(Object of, String field, Object value) {
        JdkInternals.field(of.getClass().getName(), field).set(of, value);
    }
}
