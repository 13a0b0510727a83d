package dev.darm.fabric.sensor;

import dev.darm.settings.Checked;
import dev.darm.settings.ShippedProfile;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The draw of a kind of machine, as {@code hardware/devices/<name>.conf} states it.
 *
 * @param name such as {@code pi-4}
 * @param idle watts with nothing to do
 * @param peak watts with all cores busy
 */
record WattProfile(String name, double idle, double peak) {

    /** Not the small 3A+, the Pi 400 and the compute modules, which draw otherwise. */
    private static final Pattern BOARD = Pattern.compile("Raspberry Pi ([345]) Model B\\b.*");

    /** The processors of small boxes, which are much alike. */
    private static final Pattern MINI = Pattern.compile("(?m)^model name\\s*: Intel\\(R\\) N1[05]0$");

    private static final double MOST_WATTS = 100_000;

    WattProfile {
        if (!(idle >= 0 && peak >= idle && peak <= MOST_WATTS))
            throw new IllegalArgumentException(
                    "profile " + name + ": expected 0 <= idle <= peak, found " + idle + " and " + peak + " W");
    }

    static Optional<WattProfile> named(String name) {
        return ShippedProfile.read("devices", name)
                .map(file -> new Checked(file.getConfig("watts"), "watts"))
                .map(watts -> new WattProfile(
                        name, watts.number("idle.value", 0, MOST_WATTS), watts.number("peak.value", 0, MOST_WATTS)));
    }

    /** The profile of this machine, where its kind is certain. */
    static Optional<WattProfile> here(KernelFiles files) {
        Matcher board =
                BOARD.matcher(files.text(files.at("/proc/device-tree/model")).orElse(""));
        if (board.matches()) return named("pi-" + board.group(1));
        return files.text(files.at("/proc/cpuinfo"))
                .filter(about -> MINI.matcher(about).find())
                .flatMap(any -> named("x86-mini-server"));
    }
}
