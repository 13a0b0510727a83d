package dev.darm.gateway.port;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import com.typesafe.config.ConfigFactory;
import dev.darm.model.Budget;
import dev.darm.model.ModelRequest;
import dev.darm.model.ModelTerms;
import dev.darm.settings.Checked;
import java.util.Optional;
import java.util.function.Supplier;

/** The fields that requests share which have language models work. Each method throws a {@link Refusal} for a bad one. */
public final class ModelBodies {

    /** For the limits that the budget of a question leaves out: more than any takes. */
    private static final Config OF_QUESTION =
            ConfigFactory.parseString("tokens = 1000000000, calls = 1000, joules = 1000000000, time = 10m");

    private ModelBodies() {}

    /** The refusal of a configuration becomes that of a request. */
    public static <T> T read(Supplier<T> reading) {
        try {
            return reading.get();
        } catch (ConfigException e) {
            throw Refusal.badRequest("bad-value", String.valueOf(e.getMessage()), "the keys that docs/teams.md lists");
        }
    }

    public static double number(ObjectNode body, String field, double least, double most, double usual) {
        JsonNode value = body.path(field);
        if (value.isMissingNode()) return usual;
        if (!value.isNumber() || value.asDouble() < least || value.asDouble() > most)
            throw Refusal.badRequest(
                    "bad-" + field,
                    "'" + field + "' is " + value,
                    "a number from " + (long) least + " to " + (long) most);
        return value.asDouble();
    }

    public static double difficulty(ObjectNode body) {
        return number(body, "difficulty", 0, 1, ModelRequest.USUAL);
    }

    /** @param usual for the limits that it leaves out */
    public static Budget budget(ObjectNode body, Config usual) {
        return read(() -> Budget.of(new Checked(
                        Checked.ofJson(body.has("budget") ? body.path("budget").toString() : "{}", "the request"),
                        "budget")
                .completed(usual)));
    }

    /** The {@code difficulty} and {@code budget} of a question; an empty budget is none. */
    public static ModelTerms terms(ObjectNode body) {
        boolean none = !body.has("budget")
                || body.path("budget").isObject() && body.path("budget").isEmpty();
        return new ModelTerms(difficulty(body), none ? Optional.empty() : Optional.of(budget(body, OF_QUESTION)));
    }
}
