package dev.darm.cli.deployment;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;

/** The nodes that a command found hanging a moment ago, each as a file in {@code folder}: the next command asks another first, and does not wait for them again. */
record HangingNodes(Path folder) {

    /** Chosen: a node that hangs for longer costs one wait in so long. */
    private static final Duration KEPT = Duration.ofMinutes(2);

    void note(String address) {
        try {
            Files.createDirectories(folder);
            Files.writeString(file(address), address);
        } catch (IOException e) {
            System.err.printf("cannot note that in %s, so the next command waits for it too: %s%n", folder, e);
        }
    }

    /** The place of the first of {@code addresses} that was not found hanging; 0 where all were. */
    int firstWell(List<String> addresses) {
        Instant now = Instant.now();
        for (int place = 0; place < addresses.size(); place++) {
            // 0 for a file that is not there
            Instant noted =
                    Instant.ofEpochMilli(file(addresses.get(place)).toFile().lastModified());
            if (Duration.between(noted, now).abs().compareTo(KEPT) > 0) return place;
        }
        return 0;
    }

    private Path file(String address) {
        return folder.resolve(address.replaceAll("[^\\w.-]+", "_"));
    }
}
