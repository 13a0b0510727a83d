package dev.darm.fabric.wake;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import dev.darm.settings.Checked;
import dev.darm.settings.ShippedProfile;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The ways in which a kind of machine wakes, from its file in {@code hardware/devices}.
 *
 * @param device the name of the kind
 * @param ways that work
 * @param reasons why others do not, where the file says so
 */
public record WakeProfile(String device, Set<WakeWay> ways, Map<WakeWay, String> reasons) {

    /** The key that lists what works. */
    public static final String WAKE = "wake";

    /** The section that says why the rest does not. */
    public static final String NO_WAKE = "no-wake";

    /** The profile of the kind {@code device}, as it comes in the jar. */
    public static Optional<WakeProfile> named(String device) {
        return ShippedProfile.read("devices", device).map(file -> of(device, file));
    }

    /**
     * Reads {@code wake = [lan, rtc, poe, button]} and {@code no-wake { lan = "why not" }}. A file without {@code wake} refuses nothing.
     *
     * @throws ConfigException with file, line and what was expected
     */
    public static WakeProfile of(String device, Config file) {
        Checked checked = new Checked(file, device);
        Set<WakeWay> ways = EnumSet.allOf(WakeWay.class);
        if (file.hasPath(WAKE)) {
            ways.clear();
            for (String word : file.getStringList(WAKE)) ways.add(checked.constant(WAKE, word, WakeWay.class));
        }
        Map<WakeWay, String> reasons = new EnumMap<>(WakeWay.class);
        if (file.hasPath(NO_WAKE)) {
            for (String word : file.getConfig(NO_WAKE).root().keySet()) {
                WakeWay way = checked.constant(NO_WAKE, word, WakeWay.class);
                if (ways.contains(way)) throw checked.bad(NO_WAKE, "only ways that are not in '" + WAKE + "'", word);
                reasons.put(way, checked.section(NO_WAKE).text(word));
            }
        }
        return new WakeProfile(device, Collections.unmodifiableSet(ways), Collections.unmodifiableMap(reasons));
    }

    /** Why {@code address} cannot wake such a machine and what can instead, or nothing where it can. A pin or a script may do anything. */
    public Optional<String> refusal(WakeAddress address) {
        WakeWay way = switch (address) {
            case WakeAddress.Lan lan -> WakeWay.LAN;
            case WakeAddress.Poe poe -> WakeWay.POE;
            case WakeAddress.Alarm alarm -> WakeWay.RTC;
            case WakeAddress.Pin _, WakeAddress.Script _ -> WakeWay.BUTTON;
        };
        if (way == WakeWay.BUTTON || ways.contains(way)) return Optional.empty();
        List<String> instead = new ArrayList<>(Stream.of(WakeWay.values())
                .filter(ways::contains)
                .map(WakeWay::example)
                .toList());
        if (instead.isEmpty()) instead.add("script:/path of one that can");
        String why = Optional.ofNullable(reasons.get(way))
                .map(reason -> ": " + reason)
                .orElse("");
        return Optional.of(
                "'%s' cannot wake a %s%s. This works: %s".formatted(address, device, why, String.join("; ", instead)));
    }
}
