package dev.darm.node;

import akka.actor.ExtendedActorSystem;
import akka.actor.typed.javadsl.Adapter;
import akka.http.javadsl.model.ContentTypes;
import akka.http.javadsl.model.HttpEntities;
import akka.http.javadsl.model.HttpResponse;
import akka.http.javadsl.model.Query;
import akka.http.javadsl.model.StatusCodes;
import akka.http.javadsl.server.AllDirectives;
import akka.http.javadsl.server.Route;
import akka.japi.Pair;
import akka.management.javadsl.ManagementRouteProvider;
import akka.management.javadsl.ManagementRouteProviderSettings;
import java.util.HexFormat;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** {@code GET /whereabouts/{nonce}}: the signed {@link Whereabouts} of this node, for others that look for their cluster. One that wants to join adds its {@code name} and {@code address}. */
public final class WhereaboutsRoute extends AllDirectives implements ManagementRouteProvider {

    private static final String PATH = "/whereabouts/";
    private static final String NAME = "name";
    private static final String ADDRESS = "address";

    private static final Pattern QUESTION = Pattern.compile(PATH + "([0-9a-f]{" + 2 * Notary.NONCE + "})");

    private final Herald herald;

    /** Akka Management calls this by reflection. */
    public WhereaboutsRoute(ExtendedActorSystem system) {
        herald = Herald.of(Adapter.toTyped(system));
    }

    /** Where {@code node} answers a question with {@code nonce}. */
    static String address(NodeAddress node, byte[] nonce, Optional<Herald.Joiner> asker) {
        String query = asker.map(
                        one -> "?" + Query.create(Pair.create(NAME, one.name()), Pair.create(ADDRESS, one.address())))
                .orElse("");
        return node.httpAddress() + PATH + HexFormat.of().formatHex(nonce) + query;
    }

    @Override
    public Route routes(ManagementRouteProviderSettings settings) {
        return get(() -> extractUnmatchedPath(path -> parameterMap(query -> {
            Matcher question = QUESTION.matcher(path);
            if (!question.matches()) return reject();
            Optional<Herald.Joiner> asker = Optional.ofNullable(query.get(NAME))
                    .map(name -> new Herald.Joiner(name, query.getOrDefault(ADDRESS, "")));
            return complete(herald.answer(HexFormat.of().parseHex(question.group(1)), asker)
                    .map(answer -> HttpResponse.create()
                            .withEntity(HttpEntities.create(ContentTypes.APPLICATION_OCTET_STREAM, answer)))
                    .orElse(HttpResponse.create().withStatus(StatusCodes.SERVICE_UNAVAILABLE)));
        })));
    }
}
