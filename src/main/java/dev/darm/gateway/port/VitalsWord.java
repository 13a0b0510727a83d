package dev.darm.gateway.port;

import dev.darm.codec.ByteReader;
import dev.darm.codec.ByteWriter;
import dev.darm.codec.Canonical;
import dev.darm.crypto.PublicKey;
import dev.darm.crypto.Signature;
import dev.darm.crypto.SigningKey;
import dev.darm.world.Power.Gauge;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The word of a node on its own state, signed so that others can pass it on.
 *
 * @param at by the node's clock, to the millisecond; of two words the later one counts
 * @param signature empty where the node has no key
 */
public record VitalsWord(String node, Instant at, Vitals vitals, PowerFigures power, Optional<Signature> signature)
        implements Canonical {

    private static final int KIND = 0x81;
    private static final int VERSION = 1;
    private static final String DOMAIN = "darm node vitals 1";

    public VitalsWord {
        at = at.truncatedTo(ChronoUnit.MILLIS);
    }

    /** @param chain of the deployment: in another one the word counts for nothing */
    public static VitalsWord of(
            String chain, String node, Instant at, Vitals vitals, PowerFigures power, Optional<SigningKey> key) {
        VitalsWord bare = new VitalsWord(node, at, vitals, power, Optional.empty());
        return new VitalsWord(node, at, vitals, power, key.map(own -> Signature.of(own, bare.statement(chain))));
    }

    boolean isSignedBy(PublicKey key, String chain) {
        return signature.isPresent() && signature.get().verifies(key, statement(chain));
    }

    private byte[] statement(String chain) {
        ByteWriter to = new ByteWriter(512).text(DOMAIN).text(chain);
        writeState(to);
        return to.toBytes();
    }

    static VitalsWord read(ByteReader from) {
        from.expect("word of a node", KIND, VERSION);
        return new VitalsWord(
                from.text(),
                from.instant(),
                readVitals(from),
                readPower(from),
                from.bool() ? Optional.of(Signature.read(from)) : Optional.empty());
    }

    private static Vitals readVitals(ByteReader from) {
        return new Vitals(
                from.text(), from.f64(), from.i64(), from.i64(), from.i32(), from.i64(), from.i64(), from.i64());
    }

    private static PowerFigures readPower(ByteReader from) {
        String supply = from.text();
        TreeMap<String, Gauge> gauges = new TreeMap<>();
        for (Map.Entry<String, Gauge> gauge : from.list(VitalsWord::readGauge))
            if (gauges.put(gauge.getKey(), gauge.getValue()) != null)
                throw from.malformed("two figures for " + gauge.getKey());
        return new PowerFigures(supply, gauges);
    }

    private static Map.Entry<String, Gauge> readGauge(ByteReader from) {
        String name = from.text();
        double value = from.f64();
        String origin = from.text();
        Instant measured = from.instant();
        return Map.entry(name, from.valid(() -> new Gauge(value, origin, measured)));
    }

    @Override
    public void write(ByteWriter to) {
        to.u8(KIND).u8(VERSION);
        writeState(to);
        to.bool(signature.isPresent());
        signature.ifPresent(signed -> signed.write(to));
    }

    private void writeState(ByteWriter to) {
        to.text(node).instant(at);
        to.text(vitals.version()).f64(vitals.processor()).i64(vitals.memoryBytes());
        to.i64(vitals.freeDiskBytes()).i32(vitals.claims()).i64(vitals.height());
        to.i64(vitals.uplinkMicros()).i64(vitals.answers());
        List<Map.Entry<String, Gauge>> gauges = new ArrayList<>(power.gauges().entrySet());
        to.text(power.supply())
                .list(
                        gauges,
                        (writer, gauge) -> writer.text(gauge.getKey())
                                .f64(gauge.getValue().value())
                                .text(gauge.getValue().origin())
                                .instant(gauge.getValue().measured()));
    }
}
