package dev.darm.gateway.http;

import akka.actor.ActorSystem;
import akka.http.javadsl.model.Host;
import akka.http.javadsl.model.HttpHeader;
import akka.http.javadsl.model.HttpRequest;
import akka.http.javadsl.model.headers.RawHeader;
import akka.http.javadsl.server.AllDirectives;
import akka.http.javadsl.server.Route;
import com.typesafe.config.Config;
import dev.darm.gateway.port.Refusal;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * Keeps the pages of foreign web sites from this port: the browser that shows them may reach it where they do not.
 *
 * <p>A site whose name suddenly leads to this machine (DNS rebinding) is told by {@code Host}: no name is served but the
 * node's own, {@code localhost} and those of {@code darm.gateway.hosts}. An address is, for no site can borrow one. A page
 * that sends its requests here openly is told by {@code Origin} (RFC 6454). One that only embeds an address sends none, and would learn from its
 * loading whether memory has a sentence: that is told by {@code Sec-Fetch-Site} (W3C Fetch Metadata), and where browsers leave that out, each reply forbids being embedded.
 */
final class SiteGuard extends AllDirectives {

    private static final String HOSTS =
            "an address, localhost, the node's own name, or one that darm.gateway.hosts lists";

    private static final String PAGES = "a page of this node, or of a name that darm.gateway.hosts lists";

    private static final List<HttpHeader> NOT_TO_EMBED = List.of(
            RawHeader.create("Cross-Origin-Resource-Policy", "same-origin"),
            RawHeader.create("Cross-Origin-Opener-Policy", "same-origin"),
            RawHeader.create("X-Frame-Options", "DENY"));

    private final ActorSystem system;
    private final Set<String> served = new TreeSet<>();
    private final Set<String> listed = new TreeSet<>();

    SiteGuard(ActorSystem system) {
        this.system = system;
        Config config = system.settings().config();
        served.add("localhost");
        for (String own :
                List.of(config.getString("darm.node.name"), config.getString("akka.management.http.hostname"))) {
            served.add(plain(own));
            // as machines announce themselves on their network (RFC 6762)
            served.add(plain(own) + ".local");
        }
        for (String name : config.getStringList("darm.gateway.hosts")) listed.add(plain(name));
        served.addAll(listed);
    }

    /** {@code inner}, for requests that no foreign site sent. */
    Route around(Route inner) {
        return respondWithDefaultHeaders(
                NOT_TO_EMBED,
                () -> extractRequest(request -> refusal(request)
                        .map(refusal -> complete(Replies.refusal(refusal, request, system)))
                        .orElse(inner)));
    }

    private Optional<Refusal> refusal(HttpRequest request) {
        Host host = request.getUri().host();
        if (host.isNamedHost() && !served.contains(plain(host.address())))
            return Optional.of(new Refusal(
                    421, "wrong-host", "this node does not serve the name '" + host.address() + "'", HOSTS));
        if (isEmbedded(request))
            return Optional.of(
                    new Refusal(403, "foreign-origin", "a page of another site has embedded this address", PAGES));
        return request.getHeader("Origin")
                .map(HttpHeader::value)
                .filter(origin -> isForeign(origin, request))
                .map(origin -> new Refusal(403, "foreign-origin", "a page of " + origin + " sent this request", PAGES));
    }

    /** A link that somebody follows is not, nor what a program with a browser within asks for by itself. */
    private static boolean isEmbedded(HttpRequest request) {
        return !value(request, "Sec-Fetch-Mode").equals("cors")
                && value(request, "Sec-Fetch-Site").matches("cross-site|same-site")
                && !value(request, "Sec-Fetch-Dest").equals("document");
    }

    private static String value(HttpRequest request, String header) {
        return request.getHeader(header).map(HttpHeader::value).orElse("");
    }

    /** Whether a page of {@code origin}, such as {@code http://pi1:8558}, is neither this node's nor behind a listed name. */
    private boolean isForeign(String origin, HttpRequest request) {
        String place = origin.replaceFirst("^https?://", "");
        boolean own = request.getHeader("Host")
                .filter(host -> host.value().equalsIgnoreCase(place))
                .isPresent();
        return !own && !listed.contains(plain(place.replaceFirst(":\\d+$", "")));
    }

    /** A name in lower case, without the dot that may end it. */
    private static String plain(String name) {
        String lower = name.toLowerCase(Locale.ROOT);
        return lower.endsWith(".") ? lower.substring(0, lower.length() - 1) : lower;
    }
}
