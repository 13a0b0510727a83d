package dev.darm.fabric.wake;

import java.time.Duration;
import java.util.Optional;
import java.util.OptionalInt;

/**
 * The address of the signal that wakes one machine, as users write it.
 *
 * <pre>
 * wol:aa:bb:cc:dd:ee:ff                             a magic packet to all networks of this machine
 * wol:aa:bb:cc:dd:ee:ff@10.0.0.255                  to the broadcast address of the sleeper's network
 * wol:aa:bb:cc:dd:ee:ff/11:22:33:44:55:66@10.0.0.255:9    with its SecureOn password, to one port
 * poe:snmp://community@switch/port                  its port of a PoE switch, off and on again
 * rtc                                               its own alarm clock, set before it sleeps
 * gpio:gpiochip0/17                                 a pin of this machine, high for half a second; …/17/low for one that is low then
 * script:/path                                      anything else
 * </pre>
 */
public sealed interface WakeAddress {

    /** A magic packet; without a host it goes to every network of this machine, without a port to 9 and 7. */
    record Lan(String mac, Optional<String> password, Optional<String> host, OptionalInt port) implements WakeAddress {
        @Override
        public String toString() {
            return "wol:" + mac + host.map(at -> "@" + at).orElse("");
        }
    }

    /** @param url of the port, with the secret that the switch asks for */
    record Poe(String url) implements WakeAddress {
        @Override
        public String toString() {
            return "poe:" + url.replaceFirst("//[^/]*@", "//");
        }
    }

    /** The sleeper's own alarm clock. */
    record Alarm() implements WakeAddress {
        @Override
        public String toString() {
            return "rtc";
        }
    }

    /**
     * A pin of the machine that wakes, which presses the sleeper's button.
     *
     * @param low whether it presses by going low
     */
    record Pin(String chip, int line, boolean low) implements WakeAddress {
        @Override
        public String toString() {
            return "gpio:" + chip + "/" + line + (low ? "/low" : "");
        }
    }

    /** @param path of a program that takes no arguments */
    record Script(String path) implements WakeAddress {
        @Override
        public String toString() {
            return "script:" + path;
        }
    }

    /** So long a slow machine may take until it answers, with a check of its disk. Chosen: usual are one or two minutes. */
    Duration BOOT = Duration.ofMinutes(20);

    /** Whether the signal does nothing to a machine that runs. A switch or a script may cut its power, and damage its disk. */
    default boolean isHarmless() {
        return this instanceof Lan || this instanceof Alarm;
    }

    /** The least pause before the same signal is sent again, lest it hit a machine that boots. */
    default Duration patience() {
        return isHarmless() ? Duration.ofSeconds(30) : BOOT;
    }

    /**
     * Reads an address.
     *
     * @throws IllegalArgumentException with what was expected
     */
    static WakeAddress parse(String text) {
        return WakeSyntax.parse(text.strip());
    }
}
