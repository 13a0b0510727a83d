package dev.darm.cli.sim;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigParseOptions;
import dev.darm.settings.Checked;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * A figure that a paper claims, and this build's finding on it. The list of all is the resource {@code claims.conf}.
 *
 * @param paper its name
 * @param at the part of that paper
 * @param says the claim, in our own words
 */
record PaperClaim(String paper, String at, String says, Finding finding) {

    private static final String LIST = "dev/darm/cli/sim/claims.conf";
    private static final String USUAL_PAGE = "docs/performance.md";
    private static final List<String> KINDS = List.of("scenario", "computed", "recorded", "not-measured");

    /** The ways in which a claim is checked, or is not. */
    sealed interface Finding {}

    /** @param bars each the name of a scenario, a space, and the name of one of its bars */
    record Simulated(List<String> bars) implements Finding {

        List<String> scenarios() {
            return bars.stream().map(bar -> bar.split(" ", 2)[0]).distinct().toList();
        }
    }

    record Computed(ClaimComputation computation) implements Finding {}

    /** Figures of an earlier run of {@code command}, which stand under {@code heading} in the file {@code page}. */
    record Recorded(String figures, String conditions, String command, String page, String heading)
            implements Finding {}

    record NotMeasured(String reason) implements Finding {}

    /** All claims, in the order of the papers. */
    static List<PaperClaim> all() {
        return read(
                ConfigFactory.parseResources(LIST, ConfigParseOptions.defaults().setAllowMissing(false)));
    }

    /** @throws ConfigException naming the line of an entry that lacks a key, has an unknown one, or is not of one kind */
    static List<PaperClaim> read(Config list) {
        List<PaperClaim> claims = new ArrayList<>();
        for (Config paper : list.getConfigList("papers")) {
            for (Config entry : paper.getConfigList("claims")) {
                Checked keys = new Checked(entry, "claims");
                claims.add(new PaperClaim(paper.getString("name"), keys.text("at"), keys.text("says"), finding(keys)));
            }
        }
        return claims;
    }

    private static Finding finding(Checked keys) {
        List<String> kinds = KINDS.stream().filter(keys.config()::hasPath).toList();
        if (kinds.size() != 1)
            throw new ConfigException.BadValue(
                    keys.config().origin(), keys.prefix(), "expected one of " + KINDS + ", found " + kinds);
        String kind = kinds.getFirst();
        if (kind.equals("recorded")) return recorded(keys);
        keys.completed(ConfigFactory.empty(), "at", "says", kind);
        return switch (kind) {
            case "scenario" -> new Simulated(keys.texts(kind));
            case "computed" -> new Computed(keys.choice(kind, ClaimComputation.class));
            default -> new NotMeasured(keys.text(kind));
        };
    }

    private static Recorded recorded(Checked entry) {
        Checked keys = entry.completed(
                ConfigFactory.parseMap(Map.of("page", USUAL_PAGE)),
                "at",
                "says",
                "recorded",
                "conditions",
                "command",
                "heading");
        return new Recorded(
                keys.text("recorded"),
                keys.text("conditions"),
                keys.text("command"),
                keys.text("page"),
                keys.text("heading"));
    }
}
