package dev.darm.cli;

import com.fasterxml.jackson.databind.JsonNode;
import dev.darm.cli.FedFiles.Fed;
import dev.darm.cli.deployment.FolderFiles.Stamp;
import dev.darm.cli.deployment.NodeApi;
import dev.darm.memory.claim.Document;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Files that have another name than when they were fed. Each waits until memory has nothing left from the old name: fed before that, it
 * would only repeat what is known, and what it says would go with the old document.
 */
final class MovedFiles {

    /** Between two looks into memory, which a node has to go through for it. */
    static final Duration EVERY = Duration.ofSeconds(3);

    /** After so long it is fed in any case. */
    private static final Duration PATIENCE = Duration.ofMinutes(2);

    private final NodeApi api;
    private final Map<Path, Old> waiting = new HashMap<>();

    private record Old(List<String> documents, long sinceMillis, long lookedMillis) {}

    MovedFiles(NodeApi api) {
        this.api = api;
    }

    /**
     * Takes note of the files that are {@code gone} and may stand elsewhere now: a move keeps length and time.
     *
     * @param there files that may be new or changed
     */
    void find(List<Path> gone, Map<Path, Stamp> there, FedFiles record, long nowMillis) {
        Map<Stamp, Fed> before = new HashMap<>();
        for (Path path : gone) record.get(path).ifPresent(fed -> before.put(fed.stamp(), fed));
        there.forEach((path, stamp) -> {
            Fed old = before.get(stamp);
            // the files of an archive all have one time, and some of them one length
            boolean stays =
                    record.get(path).filter(fed -> fed.stamp().equals(stamp)).isPresent();
            if (old != null && !stays && !old.documents().isEmpty())
                waiting.put(path, new Old(old.documents(), nowMillis, nowMillis));
        });
    }

    boolean isEmpty() {
        return waiting.isEmpty();
    }

    /** Whether {@code file} has to wait still. */
    boolean waits(Path file, long nowMillis) {
        Old old = waiting.get(file);
        if (old == null) return false;
        if (nowMillis - old.lookedMillis() < EVERY.toMillis()) return true;
        boolean patient = nowMillis - old.sinceMillis() < PATIENCE.toMillis();
        if (patient && old.documents().stream().anyMatch(this::known)) {
            waiting.put(file, new Old(old.documents(), old.sinceMillis(), nowMillis));
            return true;
        }
        waiting.remove(file);
        return false;
    }

    /** Whether long-term memory holds anything that only stands in this document, as far as it knows. */
    private boolean known(String uri) {
        String path = "/darm/memory?tier=ltm&limit=1000&text=" + URLEncoder.encode(uri, StandardCharsets.UTF_8);
        JsonNode found = api.call("GET", path, "", "application/json", Duration.ofSeconds(30))
                .body();
        for (JsonNode entry : found.path("entries")) {
            if (entry.path("standing").asText().equals("WITHDRAWN")) continue;
            for (JsonNode source : entry.path("sources")) {
                if (Document.whole(source.path("uri").asText()).equals(uri)) return true;
            }
        }
        return false;
    }
}
