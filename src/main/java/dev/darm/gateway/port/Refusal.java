package dev.darm.gateway.port;

import akka.stream.AbruptStageTerminationException;
import akka.stream.AbruptTerminationException;
import java.util.LinkedHashMap;
import java.util.Map;

/** A request that is answered with an error: HTTP status, a code for programs, a message, and what was expected. */
public final class Refusal extends RuntimeException {

    private static final long serialVersionUID = 1L;

    private final int status;
    private final String code;
    private final String expected;

    public Refusal(int status, String code, String message, String expected) {
        super(message, null, false, false);
        this.status = status;
        this.code = code;
        this.expected = expected;
    }

    public static Refusal badRequest(String code, String message, String expected) {
        return new Refusal(400, code, message, expected);
    }

    public static Refusal notFound(String code, String message, String expected) {
        return new Refusal(404, code, message, expected);
    }

    public static Refusal noBlock(long height) {
        return notFound("unknown-height", "the chain has no block " + height, "1 to the height that /darm/chain names");
    }

    public static Refusal tooLarge(String message, String expected) {
        return new Refusal(413, "too-large", message, expected);
    }

    static Refusal starting(String why) {
        return new Refusal(503, "starting", "the node is starting: " + why, "a node that is ready (GET /ready)");
    }

    static Refusal starting() {
        return new Refusal(503, "starting", "the node is starting", "a node that is ready (GET /ready)");
    }

    /**
     * Whether something failed because the node stops: an actor that was asked has ended, a stream was cut off, or none can be started
     * any more. Akka tells the first and the last by their words alone.
     */
    public static boolean isOfStopping(Throwable cause) {
        if (cause instanceof AbruptStageTerminationException || cause instanceof AbruptTerminationException)
            return true;
        String message = String.valueOf(cause.getMessage());
        return message.contains("had already been terminated")
                || message.contains("cannot create children while terminating")
                || message.contains("after materializer has been shutdown")
                || message.contains("shutdown while materializing");
    }

    public static Refusal stopping() {
        return new Refusal(503, "stopping", "this node is stopping", "a node that is ready (GET /ready)");
    }

    public static Refusal late(String what) {
        return new Refusal(504, "timeout", what + " took too long", "an answer in time; try again or another node");
    }

    static Refusal lateAnswer() {
        return new Refusal(
                504,
                "timeout",
                "memory did not answer in time; whether it holds an answer is not known",
                "an answer in time; ask again or another node");
    }

    public static Refusal fault() {
        return new Refusal(500, "fault", "the node failed on this request; its log says why", "no fault");
    }

    public int status() {
        return status;
    }

    public String code() {
        return code;
    }

    /** A description of a request that would have been right. */
    public String expected() {
        return expected;
    }

    /** The body: {@code {"error": {code, message, expected}}}. */
    public Map<String, Object> body() {
        Map<String, Object> error = new LinkedHashMap<>();
        error.put("code", code);
        error.put("message", String.valueOf(getMessage()));
        error.put("expected", expected);
        return Map.of("error", error);
    }
}
