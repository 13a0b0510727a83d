package dev.darm.fabric.wake;

import java.net.URI;
import java.net.URISyntaxException;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads the addresses that {@link WakeAddress} describes. What may hold a secret is not repeated in an error. */
final class WakeSyntax {

    private static final String SIX = "[0-9a-fA-F]{2}(?:[:-][0-9a-fA-F]{2}){5}";
    private static final Pattern LAN = Pattern.compile(
            "wol:(?<mac>" + SIX + ")(?:/(?<password>" + SIX + "))?(?:@(?<host>[^@:/\\s]+)(?::(?<port>\\d{1,5}))?)?");
    private static final Pattern PORT = Pattern.compile("poe:(?<url>[a-z][a-z0-9+.-]*://(?:[^/]*@)?[^/@\\s]+/.+)");

    private static final Pattern PIN = Pattern.compile("gpio:(?<chip>gpiochip\\d{1,3})/(?<line>\\d{1,4})(?<low>/low)?");

    private WakeSyntax() {}

    static WakeAddress parse(String address) {
        int colon = address.indexOf(':');
        return switch (colon < 0 ? address : address.substring(0, colon)) {
            case "rtc" -> new WakeAddress.Alarm();
            case "wol" -> lan(address);
            case "poe" -> poe(address);
            case "gpio" -> pin(address);
            case "script" -> script(address.substring(colon + 1));
            default ->
                throw new IllegalArgumentException(
                        "no way to wake a machine begins with '%s'; expected %s, %s, rtc, gpio:gpiochip0/17 or script:/path"
                                .formatted(
                                        colon < 0 ? address : address.substring(0, colon),
                                        WakeWay.LAN.example(),
                                        WakeWay.POE.example()));
        };
    }

    private static WakeAddress lan(String address) {
        Matcher parts = LAN.matcher(address);
        if (!parts.matches())
            throw new IllegalArgumentException(
                    "a magic packet is addressed wol:aa:bb:cc:dd:ee:ff, if need be with the broadcast"
                            + " address of the machine's network behind it, as in wol:aa:bb:cc:dd:ee:ff@10.0.0.255");
        String mac = octets(parts.group("mac"));
        boolean many = (Integer.parseInt(mac.substring(0, 2), 16) & 1) == 1;
        if (many || mac.equals("00:00:00:00:00:00"))
            throw new IllegalArgumentException(
                    mac + " is the address of no single machine; `ip link` on it shows its own");
        return new WakeAddress.Lan(
                mac,
                Optional.ofNullable(parts.group("password")).map(WakeSyntax::octets),
                Optional.ofNullable(parts.group("host")),
                port(Optional.ofNullable(parts.group("port"))));
    }

    private static OptionalInt port(Optional<String> text) {
        if (text.isEmpty()) return OptionalInt.empty();
        int port = Integer.parseInt(text.get());
        if (port < 1 || port > 65_535) throw new IllegalArgumentException("a port from 1 to 65535, not " + port);
        return OptionalInt.of(port);
    }

    private static WakeAddress poe(String address) {
        Matcher parts = PORT.matcher(address);
        if (parts.matches() && isUri(parts.group("url"))) return new WakeAddress.Poe(parts.group("url"));
        throw new IllegalArgumentException("a port of a PoE switch is written " + WakeWay.POE.example()
                + "; its host has letters, digits, dots and hyphens, and a space is written %20");
    }

    /** Whether it is a URL that can be asked: one that is none would fail only when the machine is to wake, in words that repeat the secret. */
    private static boolean isUri(String text) {
        try {
            return new URI(text).getHost() != null;
        } catch (URISyntaxException e) {
            return false;
        }
    }

    private static WakeAddress pin(String address) {
        Matcher parts = PIN.matcher(address);
        if (!parts.matches())
            throw new IllegalArgumentException(
                    "a pin is written gpio:gpiochip0/17, as `gpioinfo` names its chip and line, with /low behind it where it is low that presses");
        return new WakeAddress.Pin(
                parts.group("chip"), Integer.parseInt(parts.group("line")), parts.group("low") != null);
    }

    private static WakeAddress script(String path) {
        if (path.startsWith("/")) return new WakeAddress.Script(path);
        throw new IllegalArgumentException(
                "a script that wakes a machine needs its whole path, as in script:/opt/wake, not '" + path + "'");
    }

    /** Lower case, with colons. */
    private static String octets(String text) {
        return text.toLowerCase(Locale.ROOT).replace('-', ':');
    }
}
