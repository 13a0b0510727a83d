package dev.darm.fabric.sensor;

import dev.darm.world.Power;
import java.io.IOException;
import java.net.ConnectException;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.net.UnknownHostException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * A UPS behind a server of Network UPS Tools: {@code nut://host/ups}. Each measurement has a connection of its own, so a server that was
 * started anew in between is no trouble.
 */
public final class NutSensor implements Sensor {

    private static final int USUAL_PORT = 3493;
    private static final Duration LIMIT = Duration.ofSeconds(5);
    private static final Pattern PLAIN = Pattern.compile("[\\w.-]*");

    private final RemoteAddress server;
    private final InstantSource clock;
    private final Duration limit;

    NutSensor(RemoteAddress server, InstantSource clock, Duration limit) {
        this.server = server;
        this.clock = clock;
        this.limit = limit;
    }

    /**
     * @param address {@code nut://host[:3493]/ups}; without a name the only UPS of the server is meant
     * @throws IllegalArgumentException when it has no host, or a name that no UPS can have
     */
    public static NutSensor of(URI address, InstantSource clock) {
        RemoteAddress server = RemoteAddress.of(address, USUAL_PORT);
        if (!PLAIN.matcher(server.part()).matches())
            throw new IllegalArgumentException("\"" + Told.plain(server.part())
                    + "\" is no name of a UPS: letters, digits, dots, hyphens and underscores are");
        return new NutSensor(server, clock, LIMIT);
    }

    @Override
    public String name() {
        return "UPS " + (server.part().isEmpty() ? "" : server.part() + " ") + "at " + server;
    }

    @Override
    public Power measure() throws IOException {
        try (NutClient client = NutClient.connect(server, limit)) {
            return measure(client);
        } catch (ConnectException e) {
            throw new IOException(
                    name()
                            + ": nobody listens there; does upsd run, and does its upsd.conf say LISTEN for this"
                            + " address?",
                    e);
        } catch (UnknownHostException e) {
            throw new IOException(name() + ": there is no host of this name", e);
        } catch (SocketTimeoutException e) {
            throw new IOException(name() + ": no answer within " + limit.toMillis() + " ms", e);
        }
    }

    Power measure(NutClient client) throws IOException {
        String ups = server.part().isEmpty() ? only(client) : server.part();
        Map<String, String> values = new HashMap<>();
        try {
            for (List<String> row : client.list("VAR", ups)) if (row.size() == 2) values.put(row.get(0), row.get(1));
        } catch (NutClient.Refused e) {
            throw new IOException(name() + ": " + reason(e.code, ups, client), e);
        }
        UpsVariables variables = new UpsVariables(ups, values);
        if (variables.status().contains("WAIT"))
            throw new IOException(
                    name() + ": the driver of " + ups + " is still starting; the next measurement may have it");
        Power power = variables.power(clock.instant());
        if (!server.isElsewhere()) return power;
        return Power.drawing(power.watts()
                        .map(watts -> new Power.Gauge(
                                        watts.value(), watts.origin() + ", at " + server, watts.measured())
                                .shared()))
                .or(power);
    }

    private String only(NutClient client) throws IOException {
        List<String> names = names(client);
        if (names.size() == 1 && PLAIN.matcher(names.getFirst()).matches()) return names.getFirst();
        throw new IOException(name() + ": " + (names.isEmpty() ? "this server has no UPS" : which(names)));
    }

    private static List<String> names(NutClient client) throws IOException {
        return client.list("UPS").stream().map(List::getFirst).toList();
    }

    private static String which(List<String> names) {
        return "put the name of one after the host; it has " + Told.plain(String.join(", ", names));
    }

    private static String reason(String code, String ups, NutClient client) throws IOException {
        return switch (code) {
            case "DRIVER-NOT-CONNECTED" ->
                "the driver of " + ups + " does not run; start it on the server (upsdrvctl start " + ups + ")";
            case "DATA-STALE" ->
                "the driver of " + ups
                        + " has heard nothing of the device for a while; look at its cable, then start the driver anew";
            case "UNKNOWN-UPS" -> "this server has no UPS " + ups + "; " + which(names(client));
            case "ACCESS-DENIED" -> "the server does not answer this machine; see its upsd.conf";
            default -> "the server answers " + code;
        };
    }
}
