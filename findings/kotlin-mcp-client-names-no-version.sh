#!/usr/bin/env bash
# The Kotlin SDK of the Model Context Protocol: its client does not tell a server over HTTP which version of the protocol they have agreed on.
#
# Seen with kotlin-sdk-client-jvm 0.16.0 and Ktor 3.5.2. The specification (2025-06-18 and later, "Transports") has a client put the header MCP-Protocol-Version on each
# request after `initialize`. The transport has a property for it, but `Client.connect` leaves that null, so no request has the header, and a server without sessions
# takes the client for one of 2025-03-26. Who sets the property by hand after connecting gets the header from then on.
set -euo pipefail
command -v mvn >/dev/null && java=$(for d in "${JAVA_HOME:-/none}" /usr/lib/jvm/*25*; do [ -x "$d/bin/java" ] && echo "$d/bin" && break; done) && [ -n "$java" ] ||
  { echo "needs Maven and a JDK 25" >&2; exit 69; }
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
cd "$work"
cat >pom.xml <<'POM'
<project><modelVersion>4.0.0</modelVersion><groupId>f</groupId><artifactId>f</artifactId><version>1</version><dependencies>
<dependency><groupId>io.modelcontextprotocol</groupId><artifactId>kotlin-sdk-client-jvm</artifactId><version>0.16.0</version></dependency>
<dependency><groupId>io.ktor</groupId><artifactId>ktor-client-cio-jvm</artifactId><version>3.5.2</version></dependency>
</dependencies></project>
POM
mvn -B -q dependency:copy-dependencies -DoutputDirectory="$work/lib" >/dev/null 2>&1

cat >Headers.java <<'JAVA'
import module java.base;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.ktor.client.HttpClientJvmKt;
import io.ktor.client.plugins.sse.SSEKt;
import io.modelcontextprotocol.kotlin.sdk.client.*;
import io.modelcontextprotocol.kotlin.sdk.types.*;
import kotlin.Unit;
import kotlin.coroutines.*;
import kotlinx.coroutines.BuildersKt;

String field(String name, String message) {
    Matcher found = Pattern.compile("\"" + name + "\":(\"[^\"]*\"|\\d+)").matcher(message);
    return found.find() ? found.group(1) : null;
}

// A server without tools, which prints the header of each message.
void serve(HttpExchange exchange) throws IOException {
    try (exchange) {
        if (!exchange.getRequestMethod().equals("POST")) {
            exchange.sendResponseHeaders(405, -1);
            return;
        }
        String message = new String(exchange.getRequestBody().readAllBytes());
        IO.println(field("method", message) + " " + exchange.getRequestHeaders().getFirst("MCP-Protocol-Version"));
        if (field("id", message) == null) {
            exchange.sendResponseHeaders(202, -1);
            return;
        }
        String result = message.contains("tools/list") ? "{\"tools\": []}" : """
                {"protocolVersion": "2025-11-25", "capabilities": {"tools": {}}, "serverInfo": {"name": "s", "version": "1"}}""";
        byte[] reply = "{\"jsonrpc\": \"2.0\", \"id\": %s, \"result\": %s}".formatted(field("id", message), result).getBytes();
        exchange.getResponseHeaders().add("Content-Type", "application/json");
        exchange.sendResponseHeaders(200, reply.length);
        exchange.getResponseBody().write(reply);
    }
}

void await(Function<Continuation<Object>, Object> call) throws InterruptedException {
    BuildersKt.<Object>runBlocking(EmptyCoroutineContext.INSTANCE, (scope, next) -> call.apply(next));
}

void main() throws Exception {
    HttpServer server = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
    server.createContext("/", this::serve);
    server.start();
    var http = HttpClientJvmKt.HttpClient(settings -> {
        settings.install(SSEKt.getSSE(), sse -> Unit.INSTANCE);
        return Unit.INSTANCE;
    });
    // Kotlin's constructor with default arguments: 28 leaves the last three to them
    var transport = (StreamableHttpClientTransport) Arrays.stream(StreamableHttpClientTransport.class.getConstructors())
            .filter(one -> one.getParameterCount() == 7)
            .findAny()
            .orElseThrow()
            .newInstance(http, "http://127.0.0.1:" + server.getAddress().getPort(), null, 0, null, 28, null);
    Client client = new Client(new Implementation("c", "1", null, null, null), new ClientOptions());
    await(next -> client.connect(transport, next));
    await(next -> client.listTools(new ListToolsRequest(), null, next));
    transport.setProtocolVersion("2025-11-25");
    await(next -> client.listTools(new ListToolsRequest(), null, next));
    System.exit(0);
}
JAVA
timeout 120 "$java/java" -cp "$(printf '%s:' lib/*.jar)" Headers.java 2>errors.txt | grep '^"' >said.txt || { cat errors.txt >&2; exit 1; }
echo "The header MCP-Protocol-Version of each message, the last one after the property was set by hand:"
cat said.txt
[ "$(tail -n 3 said.txt | xargs)" = "notifications/initialized null tools/list null tools/list 2025-11-25" ] || { echo "this has changed" >&2; exit 1; }
