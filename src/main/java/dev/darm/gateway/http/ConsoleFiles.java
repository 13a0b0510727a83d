package dev.darm.gateway.http;

import akka.http.javadsl.model.ContentType;
import akka.http.javadsl.model.ContentTypes;
import akka.http.javadsl.model.HttpCharsets;
import akka.http.javadsl.model.HttpEntities;
import akka.http.javadsl.model.HttpResponse;
import akka.http.javadsl.model.MediaTypes;
import akka.http.javadsl.model.headers.RawHeader;
import akka.util.ByteString;
import dev.darm.gateway.port.Refusal;
import java.util.Map;

/** The console: a page and the few files that it needs, all from this node. */
final class ConsoleFiles {

    private static final ContentType STYLE = ContentTypes.create(MediaTypes.TEXT_CSS, HttpCharsets.UTF_8);
    private static final ContentType SCRIPT =
            ContentTypes.create(MediaTypes.APPLICATION_JAVASCRIPT, HttpCharsets.UTF_8);
    private static final String CURVES = "META-INF/resources/webjars/uplot/1.6.30/dist/";

    /** Where a file lies in the program, and of which type it is. */
    private record Source(String resource, ContentType type) {}

    private static final Map<String, Source> FILES = Map.of(
            "claims.js",
            new Source("dev/darm/gateway/http/claims.js", SCRIPT),
            "asking.js",
            new Source("dev/darm/gateway/http/asking.js", SCRIPT),
            "console.js",
            new Source("dev/darm/gateway/http/console.js", SCRIPT),
            "documents.js",
            new Source("dev/darm/gateway/http/documents.js", SCRIPT),
            "swarm.js",
            new Source("dev/darm/gateway/http/swarm.js", SCRIPT),
            "curves.css",
            new Source(CURVES + "uPlot.min.css", STYLE),
            "curves.js",
            new Source(CURVES + "uPlot.iife.min.js", SCRIPT));

    private ConsoleFiles() {}

    /** With its style in it, so that a browser paints it without a second request. */
    static HttpResponse page() {
        String style = Replies.resource("dev/darm/gateway/http/console.css").utf8String();
        return Replies.html(ByteString.fromString(Replies.resource("dev/darm/gateway/http/console.html")
                .utf8String()
                .replace("<style>", "<style>\n" + style)));
    }

    static HttpResponse file(String name) {
        Source source = FILES.get(name);
        if (source == null)
            throw Refusal.notFound(
                    "unknown-file",
                    "the console has no file '" + name + "'",
                    FILES.keySet().toString());
        return HttpResponse.create()
                .withEntity(HttpEntities.create(source.type(), Replies.resource(source.resource())))
                .addHeader(RawHeader.create("Cache-Control", "no-cache"));
    }
}
