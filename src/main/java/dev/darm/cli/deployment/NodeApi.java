package dev.darm.cli.deployment;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.darm.memory.claim.Claim;
import dev.darm.node.ExitCode;
import dev.darm.world.BlockingRequest;
import java.io.IOException;
import java.net.ConnectException;
import java.net.NoRouteToHostException;
import java.net.SocketException;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.net.UnknownHostException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;

/**
 * The HTTP interface of a deployment, seen from outside: several addresses, tried in order; the one that answered last is
 * tried first. A node that cannot be reached or says 503 is passed over; every other answer counts.
 */
public final class NodeApi {

    public static final ObjectMapper JSON = new ObjectMapper();

    /** The path of a claim's life, before its words. */
    private static final String HISTORY = "/darm/history?claim=";

    public static final String CONFLICTS = "/darm/conflicts";

    /** For a node that is starting on a slow machine. */
    public static final Duration LOOK = Duration.ofSeconds(15);

    private static final Duration LOOK_AGAIN = Duration.ofSeconds(8);

    /** Whoever is silent for so long is asked whether it is there at all. */
    private static final Duration SILENT = Duration.ofSeconds(4);

    /** For what is asked of several nodes at once. */
    private static final Executor THREADS = task -> Thread.ofVirtual().start(task);

    private static final Duration SIGN_OF_LIFE = Duration.ofSeconds(3);

    /** A node that does not even say that it is alive for so long is given up, though no other can be asked. Chosen: far longer than a pause to collect the heap. */
    private static final Duration HANGS = Duration.ofSeconds(20);

    /** Characters of a request that is dear to make again, and under which a node may well pause for seconds to collect its heap. */
    private static final int MUCH_WORK = 100_000;

    private final List<String> addresses;
    private final Optional<String> token;
    private final Duration silent;
    private final Duration hangs;
    private Optional<HangingNodes> hanging = Optional.empty();

    /** The place of the node that answered last. */
    private volatile int current;

    public NodeApi(List<String> addresses, Optional<String> token) {
        this(addresses, token, SILENT, HANGS);
    }

    /** The same with other times than {@link #SILENT} and {@link #HANGS}. */
    NodeApi(List<String> addresses, Optional<String> token, Duration silent, Duration hangs) {
        if (addresses.isEmpty()) throw new IllegalArgumentException("no address of a node");
        this.addresses = addresses.stream().map(NodeApi::withScheme).toList();
        this.token = token;
        this.silent = silent;
        this.hangs = hangs;
    }

    /** One that first asks a node which is not among those that are {@code hanging}, and adds those that it finds so. */
    NodeApi(List<String> addresses, Optional<String> token, HangingNodes hanging) {
        this(addresses, token);
        this.hanging = Optional.of(hanging);
        this.current = hanging.firstWell(this.addresses);
    }

    /** The same nodes for another caller, who bears {@code authorization}, a header with {@code Bearer} before the token. */
    public NodeApi as(String authorization) {
        NodeApi other = new NodeApi(addresses, Optional.of(authorization.replaceFirst("^Bearer ", "")), silent, hangs);
        other.current = current;
        return other;
    }

    public static String withScheme(String address) {
        return NodeUrl.of(address);
    }

    /** An answer below 500: its HTTP status and JSON body, and the node that gave it. */
    public record Reply(int status, JsonNode body, String address) {}

    public JsonNode get(String path, Duration timeout) {
        return good(call("GET", path, "", "application/json", timeout));
    }

    /** The answer's text, of the first address that gives one. */
    public String text(String path, Duration timeout) {
        List<String> failures = new ArrayList<>();
        int first = current;
        for (int attempt = 0; attempt < addresses.size(); attempt++) {
            int place = (first + attempt) % addresses.size();
            String address = addresses.get(place);
            try {
                BlockingRequest.Response response = send(address, "GET", path, "", "application/json", timeout);
                if (response.status() == 200) {
                    current = place;
                    return response.body();
                }
                failures.add(address + " answered " + response.status() + ": " + said(response.body()));
            } catch (IOException e) {
                failures.add(address + ": " + reason(e));
            }
        }
        throw new Failure(ExitCode.UNAVAILABLE, "no node could do it: " + String.join("; ", failures));
    }

    /** The address that is asked first: that which answered last. */
    public String preferred() {
        return addresses.get(current);
    }

    public JsonNode post(String path, JsonNode body, Duration timeout) {
        return good(call("POST", path, body.toString(), "application/json", timeout));
    }

    /** The answer of the node at {@code address} alone, or empty when it does not answer; a {@link Failure} when it asks for a token. */
    public Optional<JsonNode> getFrom(String address, String path, Duration timeout) {
        try {
            BlockingRequest.Response response = send(withScheme(address), "GET", path, "", "application/json", timeout);
            if (response.status() == 401) throw refusal(new Reply(401, parse(response, address), address));
            return response.status() == 200 ? Optional.of(parse(response, address)) : Optional.empty();
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    /** Whether the node at {@code address} answers 200 on {@code path}. */
    public boolean isOk(String address, String path) {
        return look(address, path).status() == 200;
    }

    /** Gets {@code path} from the node at {@code address}. Returns any answer; status 0 when the node does not answer. */
    public Reply look(String address, String path) {
        return look(address, path, LOOK);
    }

    /** The same with as much patience as {@code timeout}. */
    public Reply look(String address, String path, Duration timeout) {
        try {
            BlockingRequest.Response response = send(withScheme(address), "GET", path, "", "application/json", timeout);
            boolean json = response.status() == 200 && response.json();
            return new Reply(response.status(), json ? parse(response, address) : JSON.createObjectNode(), address);
        } catch (IOException e) {
            return new Reply(0, JSON.createObjectNode(), address);
        }
    }

    /** Why the node at {@code address} is not ready, in its own words; empty when it is, or does not answer. */
    public Optional<String> whyNotReady(String address) {
        try {
            BlockingRequest.Response response =
                    send(withScheme(address), "GET", "/ready", "", "application/json", LOOK);
            if (response.status() == 200) return Optional.empty();
            // Akka Management says before it which check has failed
            return Optional.of(
                    response.body().replaceFirst("(?s)^.*] failed: ", "").strip());
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    public Reply call(String method, String path, String body, String contentType, Duration timeout) {
        List<String> failures = new ArrayList<>();
        int late = 0;
        int first = current;
        for (int attempt = 0; attempt < addresses.size(); attempt++) {
            int place = (first + attempt) % addresses.size();
            String address = addresses.get(place);
            try {
                BlockingRequest.Response response = patiently(
                        new Exchange(address + path, method, body, contentType, token, timeout),
                        address,
                        attempt + 1 < addresses.size()
                                ? addresses.stream()
                                        .filter(other -> !other.equals(address))
                                        .toList()
                                : List.of(),
                        body.length() > MUCH_WORK ? 2 : 1);
                if (response.status() < 500) {
                    current = place;
                    return new Reply(response.status(), parse(response, address), address);
                }
                if (response.status() == 504) late++;
                failures.add(address + " answered " + response.status() + ": " + said(response.body()));
            } catch (IOException e) {
                if (e instanceof Exchange.Late) late++;
                failures.add(address + ": " + reason(e));
            }
        }
        if (late > 0) throw new Failure(ExitCode.LATE, "no answer in time; try again. " + String.join("; ", failures));
        throw new Failure(
                ExitCode.UNAVAILABLE,
                "no node could do it. Is the deployment up (`./darm up`)? " + String.join("; ", failures));
    }

    private BlockingRequest.Response send(
            String address, String method, String path, String body, String contentType, Duration timeout)
            throws IOException {
        return patiently(
                new Exchange(address + path, method, body, contentType, token, timeout), address, List.of(), 1);
    }

    /**
     * Waits for the answer, and looks now and then whether the node hangs.
     *
     * @param others nodes that can be asked instead: where one of them says that it lives, and this one does not, this one hangs and is not waited for; on a
     *     busy machine none may find the time, so without them it has until {@link #HANGS} for each look
     * @param looks that it must miss in a row
     */
    private BlockingRequest.Response patiently(Exchange exchange, String address, List<String> others, int looks)
            throws IOException {
        int missed = 0;
        CompletableFuture<Void> lastLook = CompletableFuture.completedFuture(null);
        for (Duration more = silent; ; more = LOOK_AGAIN) {
            Optional<BlockingRequest.Response> answer = exchange.answerWithin(more);
            if (answer.isPresent()) return answer.get();
            boolean inDoubt = others.isEmpty() || !lives(address);
            missed = inDoubt && oneLives(others) ? missed + 1 : 0;
            if (inDoubt && missed == 0 && lastLook.isDone())
                lastLook = CompletableFuture.runAsync(
                        () -> giveUpIfItHangs(exchange, address, hangs.multipliedBy(looks)), THREADS);
            if (missed >= looks) {
                exchange.abandon();
                System.err.printf("%s hangs; asking another node …%n", address);
                hanging.ifPresent(all -> all.note(address));
                throw new IOException("it hangs: its port is open, and nothing answers");
            }
        }
    }

    private void giveUpIfItHangs(Exchange exchange, String address, Duration patience) {
        if (isSilent(address, patience))
            exchange.giveUp(new Exchange.Late(
                    "it hangs: its port is open, but for %d s it has not even said that it is alive; is its process suspended, or its machine overloaded?"
                            .formatted(patience.toSeconds())));
    }

    private boolean oneLives(List<String> others) {
        return others.stream()
                .map(other -> CompletableFuture.supplyAsync(() -> lives(other), THREADS))
                .toList()
                .stream()
                .anyMatch(CompletableFuture::join);
    }

    /** Whether the port of the node is open, and it does not even say that it is alive. */
    public boolean isSilent(String address) {
        return isSilent(withScheme(address), SIGN_OF_LIFE);
    }

    private boolean isSilent(String address, Duration patience) {
        return whyNotAlive(address, patience).orElse(null) instanceof Exchange.Late;
    }

    /** Whether the node says anything at all. */
    private boolean lives(String address) {
        return whyNotAlive(address, SIGN_OF_LIFE).isEmpty();
    }

    private Optional<IOException> whyNotAlive(String address, Duration patience) {
        try {
            new Exchange(address + "/alive", "GET", "", "application/json", token, patience).answer();
            return Optional.empty();
        } catch (IOException e) {
            return Optional.of(e);
        }
    }

    /**
     * The answers to {@code path} of the nodes at {@code asked}, which are asked at once, in their order; empty for those that do not answer.
     *
     * @param enough after so long those that have not answered are not waited for, if one has
     */
    public List<Optional<JsonNode>> getFromAll(List<String> asked, String path, Duration enough, Duration timeout) {
        List<CompletableFuture<Optional<JsonNode>>> answers = asked.stream()
                .map(address -> CompletableFuture.supplyAsync(() -> getFrom(address, path, timeout), THREADS))
                .toList();
        CompletableFuture<Boolean> one = new CompletableFuture<>();
        for (CompletableFuture<Optional<JsonNode>> answer : answers)
            answer.thenAccept(found -> found.ifPresent(any -> one.complete(true)));
        CompletableFuture<Boolean> soon =
                new CompletableFuture<Boolean>().completeOnTimeout(true, enough.toMillis(), TimeUnit.MILLISECONDS);
        try {
            CompletableFuture.anyOf(
                            CompletableFuture.allOf(answers.toArray(CompletableFuture[]::new)),
                            one.thenCombine(soon, Boolean::logicalAnd))
                    .join();
            return answers.stream()
                    .map(answer -> answer.getNow(Optional.empty()))
                    .toList();
        } catch (CompletionException e) {
            throw e.getCause() instanceof Failure failure ? failure : e;
        }
    }

    private static JsonNode parse(BlockingRequest.Response response, String address) {
        try {
            return response.body().isBlank() ? JSON.createObjectNode() : JSON.readTree(response.body());
        } catch (JsonProcessingException e) {
            throw new Failure(
                    ExitCode.UNAVAILABLE,
                    address + " answered " + response.status() + " with something that is not JSON: "
                            + brief(response.body()));
        }
    }

    /**
     * The life of the claim with the words or the id {@code asked}. One that the heads have not agreed on is known only to the nodes that read it, so
     * all are asked when the first has nothing but another claim that comes near. That it is forgotten is final: a node that lags may still have its text.
     */
    public Reply history(String asked, Duration timeout) {
        return history(asked, HISTORY + URLEncoder.encode(asked, StandardCharsets.UTF_8), timeout);
    }

    /** The answer to a GET, as all nodes together give it where each knows a part: of the life of a claim, and of conflicts. */
    public Reply gathered(String path, Duration timeout) {
        if (path.startsWith(CONFLICTS)) return conflicts(path, timeout);
        if (!path.startsWith(HISTORY)) return call("GET", path, "", "application/json", timeout);
        String asked = path.substring(HISTORY.length()).replaceFirst("&.*", "");
        return history(URLDecoder.decode(asked, StandardCharsets.UTF_8), path, timeout);
    }

    /** A claim that was voted down is known to the node that read it; those that did not answer are named as {@code "silent"}. */
    private Reply conflicts(String path, Duration timeout) {
        Reply first = call("GET", path, "", "application/json", timeout);
        List<String> others = othersThan(first);
        if (others.isEmpty() || !(first.body().path("votedDown") instanceof ArrayNode all)) return first;
        List<JsonNode> lost = new ArrayList<>();
        all.forEach(lost::add);
        List<Optional<JsonNode>> theirs = getFromAll(others, path, SIGN_OF_LIFE, SIGN_OF_LIFE);
        for (int i = 0; i < others.size(); i++) {
            theirs.get(i).ifPresent(reply -> reply.path("votedDown").forEach(lost::add));
            if (theirs.get(i).isEmpty())
                ((ObjectNode) first.body()).withArrayProperty("silent").add(others.get(i));
        }
        Set<JsonNode> known = new HashSet<>();
        all.removeAll();
        lost.stream()
                .sorted(Comparator.comparing(
                                (JsonNode one) -> one.at("/claim/learned").asText())
                        .reversed())
                .filter(one -> known.add(one.at("/claim/id")))
                .forEach(all::add);
        return first;
    }

    private List<String> othersThan(Reply first) {
        return addresses.stream()
                .filter(other -> !other.equals(first.address()))
                .toList();
    }

    private Reply history(String asked, String path, Duration timeout) {
        Predicate<JsonNode> itself =
                life -> Claim.isNamedBy(asked, life.path("id").asText());
        Reply first = call("GET", path, "", "application/json", timeout);
        if (first.status() == 200
                ? itself.test(first.body()) && !first.body().path("events").isEmpty()
                : !first.body().at("/error/code").asText().equals("unknown-claim")) return first;
        List<String> others = othersThan(first);
        if (others.isEmpty()) return first;
        List<Optional<JsonNode>> lives = getFromAll(others, path, SIGN_OF_LIFE, SIGN_OF_LIFE);
        Reply best = first;
        for (int i = 0; i < others.size(); i++) {
            Optional<JsonNode> life = lives.get(i).filter(itself);
            if (life.isEmpty()) continue;
            best = new Reply(200, life.get(), others.get(i));
            if (!life.get().path("events").isEmpty()) break;
        }
        return best;
    }

    /** The body of {@code reply}; throws its refusal. */
    public static JsonNode good(Reply reply) {
        if (reply.status() < 300) return reply.body();
        throw refusal(reply);
    }

    /** The error for a request that a node refused, in the node's words. */
    public static Failure refusal(Reply reply) {
        JsonNode error = reply.body().path("error");
        String message = error.path("message").asText("HTTP status " + reply.status());
        String expected = error.path("expected").asText("");
        return new Failure(
                reply.status() == 401 || reply.status() == 403 ? ExitCode.NO_PERMISSION : ExitCode.USAGE,
                message + (expected.isEmpty() ? "" : " (expected: " + expected + ")") + " [" + reply.address() + "]");
    }

    private static String reason(IOException e) {
        if (e instanceof UnknownHostException) return "this name has no address";
        if (e instanceof ConnectException) return "nothing listens there";
        // the connection ended before the first byte of an answer
        if (e instanceof SocketException && !(e instanceof NoRouteToHostException))
            return "it ended before it answered; its log says why";
        return Objects.requireNonNullElse(e.getMessage(), "the connection failed");
    }

    /** The message in a node's error, or the beginning of {@code body} when it is no such error. */
    private static String said(String body) {
        try {
            String message = JSON.readTree(body).path("error").path("message").asText("");
            return message.isEmpty() ? brief(body) : message;
        } catch (JsonProcessingException e) {
            return brief(body);
        }
    }

    private static String brief(String text) {
        String line = text.strip().replaceAll("\\s+", " ");
        return line.length() <= 200 ? line : line.substring(0, 200) + "…";
    }
}
