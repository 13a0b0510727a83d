package dev.darm.node;

import akka.event.EventStream;
import akka.remote.FailureDetector;
import akka.remote.PhiAccrualFailureDetector;
import com.typesafe.config.Config;
import java.util.Map;
import java.util.WeakHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Akka's failure detector for one peer, with patience for a fleet that is overloaded. Nodes that take slow peers for dead drive them out of the
 * cluster; these start anew, which costs more than anything else they do, and makes the others slower still.
 *
 * <p>Akka makes one for each peer by name, {@code akka.cluster.failure-detector.implementation-class}.
 */
public final class PatientFailureDetector implements FailureDetector {

    /** One a node: Akka hands its detectors nothing else that they share. */
    private static final Map<EventStream, HeartbeatDelays> FLEETS = new WeakHashMap<>();

    private final PhiAccrualFailureDetector akka;
    private final HeartbeatDelays fleet;
    private final Clock clock = FailureDetector.defaultClock();
    private HeartbeatDelays.@Nullable Peer peer;
    private boolean leaving;

    /** Called by Akka. */
    public PatientFailureDetector(Config config, EventStream events) {
        this.akka = new PhiAccrualFailureDetector(config, events);
        long earlyPause = config.getDuration("acceptable-early-pause").toMillis();
        synchronized (FLEETS) {
            this.fleet = FLEETS.computeIfAbsent(events, none -> new HeartbeatDelays(earlyPause));
        }
    }

    @Override
    public synchronized boolean isAvailable() {
        return akka.isAvailable() || !leaving && peer != null && fleet.mayBeSlow(peer, clock.apply$mcJ$sp());
    }

    /** The peer ends: from now on its silence is no sign of slowness. Its next process gets a new detector. */
    synchronized void expectSilence() {
        leaving = true;
    }

    @Override
    public boolean isMonitoring() {
        return akka.isMonitoring();
    }

    @Override
    public synchronized void heartbeat() {
        akka.heartbeat();
        long now = clock.apply$mcJ$sp();
        peer = peer == null ? fleet.first(now) : fleet.heartbeat(peer, now);
    }
}
