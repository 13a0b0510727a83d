package dev.darm.gateway.http;

import akka.http.javadsl.model.HttpResponse;
import akka.http.javadsl.model.Query;
import dev.darm.gateway.port.Refusal;
import dev.darm.gateway.port.TraversalPort;
import dev.darm.memory.claim.Claim;
import java.util.List;
import java.util.concurrent.CompletionStage;

/** The requests that follow long-term memory from thing to thing. */
final class TraversalHandlers {

    private static final int USUALLY_AROUND = 10;
    private static final int MOST_AROUND = 100;

    private TraversalHandlers() {}

    static CompletionStage<HttpResponse> path(TraversalPort port, Query query) {
        Parameters asked = Parameters.of(query, List.of("from", "to", "by"));
        String by = asked.text("by").orElse("trust");
        if (!by.equals("trust") && !by.equals("steps"))
            throw Refusal.badRequest("bad-parameter", "no such way to choose a path", "by=trust or by=steps");
        return port.between(words(asked, "from"), words(asked, "to"), by.equals("steps"))
                .thenApply(Replies::json);
    }

    static CompletionStage<HttpResponse> around(TraversalPort port, Query query) {
        Parameters asked = Parameters.of(query, List.of("name", "k"));
        long most = asked.number("k", 1, MOST_AROUND).orElse((long) USUALLY_AROUND);
        return port.around(words(asked, "name"), (int) most).thenApply(Replies::json);
    }

    static CompletionStage<HttpResponse> audit(TraversalPort port, Query query) {
        return port.audit(Claim.of(words(Parameters.of(query, List.of("claim")), "claim")))
                .thenApply(Replies::json);
    }

    private static String words(Parameters asked, String name) {
        return asked.text(name)
                .filter(words ->
                        words.codePoints().anyMatch(Character::isLetterOrDigit) && words.length() <= Claim.MAX_CHARS)
                .orElseThrow(() -> Refusal.badRequest(
                        "missing-parameter",
                        name + " is missing, has no word, or is too long",
                        "?%s=<up to %d characters>".formatted(name, Claim.MAX_CHARS)));
    }
}
