package dev.darm.cli.team;

import com.fasterxml.jackson.databind.node.ObjectNode;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options that set a budget. */
public final class BudgetOptions {

    @Option(names = "--tokens", paramLabel = "N", description = "At most so many tokens of models, read and written.")
    @Nullable
    Long tokens;

    @Option(names = "--calls", paramLabel = "N", description = "At most so many calls of models.")
    @Nullable
    Integer calls;

    @Option(names = "--joules", paramLabel = "N", description = "At most so much energy for models.")
    @Nullable
    Double joules;

    @Option(names = "--time", paramLabel = "TIME", description = "At most so long for models, such as 90s or 2h.")
    @Nullable
    String time;

    /** {@code request} with those that were given. */
    public ObjectNode in(ObjectNode request) {
        ObjectNode budget = request.objectNode();
        if (tokens != null) budget.put("tokens", tokens);
        if (calls != null) budget.put("calls", calls);
        if (joules != null) budget.put("joules", joules);
        if (time != null) budget.put("time", time);
        return budget.isEmpty() ? request : request.set("budget", budget);
    }
}
