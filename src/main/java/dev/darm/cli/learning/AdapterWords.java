package dev.darm.cli.learning;

import com.fasterxml.jackson.databind.JsonNode;
import dev.darm.gateway.port.Plural;
import java.io.PrintWriter;
import java.util.Comparator;
import java.util.Locale;
import java.util.StringJoiner;

/** Adapters and decisions on them, as the commands print them. */
final class AdapterWords {

    private static final int SHOWN_SOURCES = 8;

    private AdapterWords() {}

    static String brief(JsonNode hash) {
        return hash.isTextual() ? hash.asText().substring(0, 12) : "none";
    }

    static String decision(JsonNode decision) {
        String adapter = brief(decision.path("adapter"));
        String what = switch (decision.path("action").asText()) {
            case "keep" -> adapter + " is kept";
            case "deploy" -> adapter + " is deployed";
            default -> "rolled back to " + (decision.has("adapter") ? adapter : "the base alone");
        };
        String losses = decision.has("losses")
                ? "; " + losses(decision.path("losses"))
                : decision.path("action").asText().equals("deploy") ? "; not tested, as nodes cannot run its base" : "";
        StringJoiner endorsers = new StringJoiner(", ");
        decision.path("endorsers").forEach(head -> endorsers.add(head.asText()));
        return "block %s: %s for %s, agreed by %s%s"
                .formatted(decision.path("block"), what, decision.path("base").asText(), endorsers, losses);
    }

    private static String losses(JsonNode losses) {
        String fresh = String.format(
                Locale.ROOT,
                "held-out loss %.3f -> %.3f",
                losses.path("freshBefore").asDouble(),
                losses.path("freshAfter").asDouble());
        if (losses.path("oldBefore").asDouble() == 0) return fresh;
        return String.format(
                Locale.ROOT,
                "%s, on what was learned before %.3f -> %.3f",
                fresh,
                losses.path("oldBefore").asDouble(),
                losses.path("oldAfter").asDouble());
    }

    static String line(JsonNode adapter) {
        return String.format(
                Locale.ROOT,
                "%s  %s%s, rank %s, %,d parameters, %s in block %s%s%s",
                brief(adapter.path("hash")),
                adapter.at("/base/name").asText(),
                adapter.has("task") ? ", for " + adapter.path("task").asText() : "",
                adapter.path("rank"),
                adapter.path("parameters").asLong(),
                adapter.has("training") ? "trained" : "imported",
                adapter.at("/decision/block"),
                adapter.path("hash").equals(adapter.at("/base/deployed")) ? ", deployed" : "",
                adapter.path("deleted").asBoolean()
                        ? ", deleted: it had learned what was forgotten since"
                        : adapter.path("here").asBoolean() ? "" : ", not on this node yet");
    }

    static void details(JsonNode details, PrintWriter out) {
        JsonNode adapter = details.path("adapter");
        out.println(line(adapter));
        out.printf(
                "  file       %s%n  base       %s%n  alpha      %s%n",
                adapter.path("hash").asText(), adapter.at("/base/hash").asText(), adapter.path("alpha"));
        if (adapter.has("tier"))
            out.printf("  tier       %s%n", adapter.path("tier").asText());
        if (adapter.has("training")) training(adapter.path("training"), out);
        if (details.path("examples").isEmpty()) return;
        out.printf(
                "  learned    %s, with its ancestors%n",
                Plural.of(details.path("examples").size(), "claim"));
        details.path("sources").properties().stream()
                .sorted(Comparator.comparingInt(source -> -source.getValue().asInt()))
                .limit(SHOWN_SOURCES)
                .forEach(source ->
                        out.printf("             %5d of %s%n", source.getValue().asInt(), source.getKey()));
        if (details.path("sources").size() > SHOWN_SOURCES)
            out.printf(
                    "             and of %d more documents%n",
                    details.path("sources").size() - SHOWN_SOURCES);
        if (details.path("outdated").asInt() > 0)
            out.printf("  outdated   memory no longer says %s of them%n", details.path("outdated"));
        if (details.path("forgotten").asInt() > 0)
            out.printf(
                    "  forgotten  %s of them since; the next `./darm adapter train` begins anew without them%n",
                    details.path("forgotten"));
    }

    private static void training(JsonNode round, PrintWriter out) {
        out.printf(
                "  parent     %s%n  round      %s fresh and %s replayed claims of the blocks %s to %s%n",
                brief(round.path("parent")),
                round.path("fresh"),
                round.path("old"),
                round.path("firstBlock"),
                round.path("lastBlock"));
        for (JsonNode trainer : round.path("trainers"))
            out.printf(
                    Locale.ROOT,
                    "  trainer    %s: %s, an update of length %.2f, %.2f from the average%n",
                    trainer.path("node").asText(),
                    Plural.of(trainer.path("examples").asInt(), "claim"),
                    trainer.path("length").asDouble(),
                    trainer.path("distance").asDouble());
    }
}
