package dev.darm.gateway.port;

import dev.darm.memory.claim.AgentSource;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.time.DateTimeException;
import java.time.LocalDate;
import java.util.Base64;
import java.util.EnumSet;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.stream.Collectors;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/**
 * A token that lets one agent in, under its name and with its rights. It is made from the node's own token, which proves it: so no node
 * keeps a list of agents, and all nodes with that token take it. A new token of the nodes ends all of them.
 *
 * @param agent a name as {@link AgentSource#isName} takes it
 * @param rights any but {@link Right#OPERATE}
 * @param until the last day on which it holds, in UTC
 * @param perMinute the things that it may tell a minute at each node, 1 to {@value #MOST_A_MINUTE}; empty for as many as the nodes allow any agent
 */
public record AgentToken(String agent, Set<Right> rights, LocalDate until, OptionalInt perMinute) {

    public static final int MOST_A_MINUTE = 1_000_000;

    private static final String DOMAIN = "darm-agent-token-1\n";
    private static final String PARTED = "~";

    public AgentToken {
        if (!AgentSource.isName(agent))
            throw new IllegalArgumentException(
                    "'" + agent + "' is no name of an agent; expected " + AgentSource.A_NAME);
        if (rights.isEmpty() || rights.contains(Right.OPERATE))
            throw new IllegalArgumentException("an agent's rights are one or more of read, write, forget and manage");
        if (perMinute.orElse(1) < 1 || perMinute.orElse(1) > MOST_A_MINUTE)
            throw new IllegalArgumentException("an agent may tell 1 to " + MOST_A_MINUTE + " things a minute");
        rights = EnumSet.copyOf(rights);
    }

    public AgentToken(String agent, Set<Right> rights, LocalDate until) {
        this(agent, rights, until, OptionalInt.empty());
    }

    /** The token's text, as only who has {@code secret}, the node's own token, can make it. */
    public String sign(String secret) {
        String letters =
                rights.stream().map(right -> String.valueOf(right.letter())).collect(Collectors.joining());
        String said = String.join(
                PARTED, agent, perMinute.isEmpty() ? letters : letters + perMinute.getAsInt(), until.toString());
        return said + PARTED + proof(said, secret);
    }

    /** The token in {@code text}; empty when it was not made from {@code secret}. */
    public static Optional<AgentToken> read(String text, String secret) {
        String[] parts = text.split(PARTED, -1);
        if (parts.length != 4) return Optional.empty();
        String said = text.substring(0, text.lastIndexOf(PARTED));
        // takes the same time for every wrong proof
        if (!MessageDigest.isEqual(bytes(proof(said, secret)), bytes(parts[3]))) return Optional.empty();
        EnumSet<Right> rights = EnumSet.noneOf(Right.class);
        for (Right right : Right.values()) if (parts[1].indexOf(right.letter()) >= 0) rights.add(right);
        try {
            String digits = parts[1].replaceAll("\\D", "");
            return Optional.of(new AgentToken(
                    parts[0],
                    rights,
                    LocalDate.parse(parts[2]),
                    digits.isEmpty() ? OptionalInt.empty() : OptionalInt.of(Integer.parseInt(digits))));
        } catch (DateTimeException | IllegalArgumentException e) {
            // a later build may sign what this one does not know
            return Optional.empty();
        }
    }

    /** The name of the agent whose token {@code text} says it is; empty when it is none. */
    public static Optional<String> agentOf(String text) {
        String[] parts = text.split(PARTED, -1);
        return parts.length == 4 && AgentSource.isName(parts[0]) ? Optional.of(parts[0]) : Optional.empty();
    }

    /** Whether {@code text} may have been meant for an agent's token, and was cut short or mistyped. */
    public static boolean resembles(String text) {
        return text.contains(PARTED);
    }

    private static String proof(String said, String secret) {
        try {
            Mac mac = Mac.getInstance("HmacSHA256");
            mac.init(new SecretKeySpec(bytes(secret), "HmacSHA256"));
            return Base64.getUrlEncoder().withoutPadding().encodeToString(mac.doFinal(bytes(DOMAIN + said)));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("every JDK has HmacSHA256", e);
        }
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }
}
