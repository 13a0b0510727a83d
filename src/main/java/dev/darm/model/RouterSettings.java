package dev.darm.model;

import com.typesafe.config.Config;
import dev.darm.settings.Checked;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * The keys {@code darm.model.servers} and {@code darm.model.router.*}.
 *
 * @param calls the limits of one call
 * @param servers of this node's file, the one of {@code darm.model.url} among them
 * @param rule by which the first model is chosen
 * @param confidence how likely the answer of a model must pass the gate for it to be asked before a dearer one, 0 to 1
 * @param gain the share of questions that the dearest model must answer right, beyond one that costs nothing, to be worth its cost; 0 to 1
 * @param loss the share of tasks that teams may get wrong beyond the best model alone, 0 to 1; a {@link RoutingCurve} turns it into their gain
 * @param exploration the share of questions that go to a cheaper model all the same, so that it is not passed over for ever
 * @param kwh the price of a kilowatt-hour from the grid
 * @param kwhOnBattery the same while a battery feeds the node
 * @param rest for which a server that did not answer is asked last
 */
public record RouterSettings(
        ModelSettings calls,
        List<ModelEntry> servers,
        Rule rule,
        double confidence,
        double gain,
        double loss,
        double exploration,
        double kwh,
        double kwhOnBattery,
        Duration rest) {

    /** The ways to choose. */
    public enum Rule {
        /** The cheapest model that is likely enough, unless a dearer one is worth its price. */
        COST("the cheapest that is likely enough"),
        /** The grade that is most likely the smallest that will do, whatever it costs: {@link TierShares}. */
        LIKELIEST("of the grade that is most likely needed");

        /** Why the first model is asked first. */
        public final String words;

        Rule(String words) {
            this.words = words;
        }
    }

    public static RouterSettings of(Config darm) {
        Checked model = Checked.section(darm, "model");
        Checked router = model.section("router");
        ModelSettings calls = ModelSettings.of(darm);
        List<ModelEntry> servers = new ArrayList<>();
        if (calls.url().isPresent()) servers.add(ModelEntry.of(calls, model));
        for (Checked keys : model.sections("servers", ModelEntry.USUAL, ModelEntry.NEEDED)) {
            ModelEntry entry = ModelEntry.of(keys);
            if (servers.stream().anyMatch(other -> other.name().equals(entry.name())))
                throw keys.bad("name", "one that no other model has");
            servers.add(entry);
        }
        return new RouterSettings(
                calls,
                List.copyOf(servers),
                router.choice("rule", Rule.class),
                router.fraction("confidence"),
                router.fraction("gain"),
                router.fraction("loss"),
                router.fraction("exploration"),
                router.number("kwh", 0, 1_000_000),
                router.number("kwh-on-battery", 0, 1_000_000),
                router.duration("rest", Duration.ZERO, Duration.ofHours(1)));
    }
}
