package dev.darm.cli;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.darm.cli.FedFiles.Fed;
import dev.darm.cli.conversion.FedInput;
import dev.darm.cli.conversion.FileReading;
import dev.darm.cli.conversion.FileReading.Text;
import dev.darm.cli.conversion.NotConverted;
import dev.darm.cli.deployment.FolderFiles.Stamp;
import dev.darm.cli.deployment.NodeApi;
import dev.darm.memory.claim.Document;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.IntConsumer;
import java.util.stream.Collectors;

/**
 * Files on their way to a node, in requests of a bounded size. What a file no longer says is withdrawn: an empty document
 * takes the place of the old one. A file counts as fed when the node has acknowledged all its documents; they are written down before they are sent, for a
 * node may keep what it does not acknowledge.
 */
final class Feeding {

    private static final int MAX_REQUEST_BYTES = 512 << 10;
    private static final int MAX_REQUEST_DOCUMENTS = 32;
    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    private static final String STAYS =
            "; what it said before is still answered, until `./darm withdraw --source` names it";

    private final NodeApi api;
    private final FileReading reading;
    private final Optional<FedFiles> record;
    private final IntConsumer progress;

    private final List<Sent> batched = new ArrayList<>();
    private final Map<FedInput, Optional<Fed>> read = new LinkedHashMap<>();

    /** Documents of which no node has any version. */
    private final Set<String> neverTaken = new HashSet<>();

    /** Documents that the record has only because they were sent this time. */
    private final Set<String> firstSent = new HashSet<>();

    /** The receipts for files that are not settled yet; empty where one names no version. */
    private final Map<String, Optional<LastReceipt>> receipts = new HashMap<>();

    private int batchBytes;
    private boolean onlyChanges;
    private Consumer<Text> taken = text -> {};

    private int unchanged;

    /** Whether the last batch went to a second node. The first may have stored it all the same, and then what is new counts as unchanged there. */
    private boolean resent;

    private int namedButSkipped;
    private final List<String> accepted = new ArrayList<>();
    private final List<Path> putOff = new ArrayList<>();
    private final List<String> withdrawn = new ArrayList<>();
    private final Map<String, String> failed = new LinkedHashMap<>();
    private final Map<String, String> skipped = new LinkedHashMap<>();
    private final Map<String, String> readInPart = new LinkedHashMap<>();
    private final Map<String, String> leftOut = new LinkedHashMap<>();
    private final Map<String, String> warnings = new LinkedHashMap<>();

    private record Sent(FedInput input, Text text, boolean withdrawal, Optional<LastReceipt> last) {

        String uri() {
            return text.uri();
        }

        /** @param withLast whether to give the last version back; a file that the user names replaces what others have fed since */
        ObjectNode entry(boolean withLast) {
            ObjectNode entry = NodeApi.JSON.createObjectNode().put("uri", uri()).put("text", text.text());
            text.format().ifPresent(format -> entry.put("format", format));
            if (withLast) last.ifPresent(one -> entry.put("last", one.version()).put("overwrite", input.named()));
            return entry;
        }
    }

    /** @param progress is told of files that are done */
    Feeding(NodeApi api, FileReading reading, Optional<FedFiles> record, IntConsumer progress) {
        this.api = api;
        this.reading = reading;
        this.record = record;
        this.progress = progress;
    }

    /** Hands each document that is new to the nodes to {@code taker}, once they have acknowledged it. */
    Feeding telling(Consumer<Text> taker) {
        taken = taker;
        return this;
    }

    /** Trusts the record that the attachments of a mailbox were fed, so that a new mail does not have all of them read again. */
    Feeding onlyChanges() {
        onlyChanges = true;
        return this;
    }

    /** Reads a file and sends it, perhaps together with the next ones. */
    void add(FedInput input) {
        Optional<Fed> before = record.flatMap(fed -> fed.get(input.path()));
        Optional<Stamp> stamp = stamp(input);
        List<String> old = before.map(Fed::documents).orElse(List.of());
        Map<String, List<String>> oldByText = old.stream().collect(Collectors.groupingBy(Document::text));
        boolean trusted = onlyChanges && before.map(Fed::acknowledged).orElse(true);
        Map<String, LastReceipt> last = before.map(Fed::receipts).orElse(Map.of());
        Set<String> documents = new LinkedHashSet<>();
        try {
            reading.read(
                    input,
                    new FileReading.Taker() {
                        @Override
                        public void take(Text text) {
                            documents.add(text.uri());
                            add(new Sent(input, text, false, Optional.ofNullable(last.get(text.uri()))));
                        }

                        @Override
                        public boolean keeps(String uri) {
                            return trusted && documents.addAll(oldByText.getOrDefault(uri, List.of()));
                        }
                    },
                    rest -> {
                        leftOut.put(input.uri(), rest.words());
                        for (String name : rest.forNow())
                            documents.addAll(oldByText.getOrDefault(input.uri() + name, List.of()));
                    });
            old.stream().filter(uri -> !documents.contains(uri)).forEach(uri -> withdraw(input, uri));
        } catch (NotConverted e) {
            boolean emptied = e.isEmpty() && documents.isEmpty();
            if (emptied) old.forEach(uri -> withdraw(input, uri));
            String stays = emptied || old.isEmpty() ? "" : STAYS;
            (documents.isEmpty() ? skipped : readInPart).put(input.uri(), e.reason() + stays);
            if (input.named()) namedButSkipped++;
            if (e.mayPass()) {
                putOff.add(input.path());
                stamp = stamp.map(seen -> FedFiles.UNREAD);
            }
            if (!emptied) documents.addAll(old);
        }
        read.put(input, stamp.map(seen -> new Fed(seen, List.copyOf(documents), true, last)));
        if (batched.isEmpty()) settleFiles();
    }

    /** Withdraws all that a file said that is gone. */
    void withdraw(Path gone) {
        FedInput input = FedInput.of(gone, false);
        for (String uri :
                record.flatMap(fed -> fed.get(gone)).map(Fed::documents).orElse(List.of())) withdraw(input, uri);
        read.put(input, Optional.empty());
    }

    private void withdraw(FedInput input, String uri) {
        add(new Sent(input, new Text(uri, Optional.of("text"), ""), true, Optional.empty()));
    }

    private static Optional<Stamp> stamp(FedInput input) {
        if (input.standard()) return Optional.empty();
        try {
            return Optional.of(Stamp.of(Files.readAttributes(input.path(), BasicFileAttributes.class)));
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    private void add(Sent document) {
        batched.add(document);
        batchBytes += document.text().text().length();
        if (batchBytes >= MAX_REQUEST_BYTES || batched.size() >= MAX_REQUEST_DOCUMENTS) sendBatch();
    }

    /** Sends what has not gone yet, and writes down which files are fed. */
    void send() {
        sendBatch();
        record.ifPresent(FedFiles::save);
    }

    private void sendBatch() {
        if (!batched.isEmpty()) {
            record.ifPresent(this::noteAsSent);
            List<Sent> again = new ArrayList<>();
            String asked = api.preferred();
            JsonNode results = post(batched, true);
            resent = !api.preferred().equals(asked);
            for (int i = 0; i < batched.size(); i++) {
                // a node of an older build
                if (results.path(i).path("reason").asText().startsWith("unknown field 'last'"))
                    again.add(batched.get(i));
                else settle(batched.get(i), results.path(i));
            }
            if (!again.isEmpty()) results = post(again, false);
            for (int i = 0; i < again.size(); i++) settle(again.get(i), results.path(i));
            batched.clear();
            batchBytes = 0;
        }
        settleFiles();
    }

    private JsonNode post(List<Sent> documents, boolean withLast) {
        ObjectNode body = NodeApi.JSON.createObjectNode();
        ArrayNode entries = body.putArray("documents");
        documents.forEach(document -> entries.add(document.entry(withLast)));
        return api.post("/darm/ingest", body, TIMEOUT).path("results");
    }

    /** So a file that is deleted before its acknowledgement is withdrawn all the same. */
    private void noteAsSent(FedFiles files) {
        Map<FedInput, List<Sent>> byFile = batched.stream()
                .filter(document -> !document.withdrawal() && !document.input().standard())
                .collect(Collectors.groupingBy(Sent::input));
        byFile.forEach((input, sent) -> {
            Optional<Fed> before = files.get(input.path());
            Set<String> known = new LinkedHashSet<>(before.map(Fed::documents).orElse(List.of()));
            Map<String, LastReceipt> last =
                    new HashMap<>(before.map(Fed::receipts).orElse(Map.of()));
            for (Sent document : sent) {
                if (known.add(document.uri())) firstSent.add(document.uri());
                last.computeIfPresent(
                        document.uri(), (_, one) -> one.sending(document.text().text(), Instant.now()));
            }
            files.put(input.path(), new Fed(stamp(input).orElse(FedFiles.UNREAD), List.copyOf(known), false, last));
        });
        files.save();
    }

    /** After a {@link #send} that failed: says nothing of the files that it was for, which are to be read again. */
    void dropUnsent() {
        for (FedInput input : read.keySet()) {
            skipped.remove(input.uri());
            readInPart.remove(input.uri());
            leftOut.remove(input.uri());
            putOff.remove(input.path());
        }
        read.clear();
    }

    private void settle(Sent document, JsonNode result) {
        String reason = result.path("reason").asText("");
        FedInput input = document.input();
        String status = result.path("status").asText("").toUpperCase(Locale.ROOT);
        if (status.equals("UNCHANGED") && resent && firstSent.contains(document.uri())) status = "ACCEPTED";
        switch (status) {
            case "ACCEPTED" -> {
                keep(document, result);
                (document.withdrawal() ? withdrawn : accepted).add(document.uri());
                if (!document.withdrawal()) taken.accept(document.text());
                if (result.hasNonNull("warning"))
                    warnings.put(document.uri(), result.get("warning").asText());
                readInPart(input, reason);
            }
            case "UNCHANGED" -> {
                keep(document, result);
                if (!document.withdrawal()) unchanged++;
                readInPart(input, reason);
            }
            case "OUTDATED" -> skipped.put(document.uri(), reason + " and stays; name this file to replace it");
            case "FAILED" -> failed.put(document.uri(), reason);
            default -> {
                boolean fedBefore = !firstSent.contains(document.uri())
                        && record.flatMap(fed -> fed.get(input.path()))
                                .filter(fed -> fed.documents().contains(document.uri()))
                                .isPresent();
                if (!fedBefore) neverTaken.add(document.uri());
                skipped.put(
                        document.uri(),
                        (reason.isEmpty() ? "the node said nothing of it" : reason) + (fedBefore ? STAYS : ""));
                if (input.named()) namedButSkipped++;
            }
        }
    }

    private void keep(Sent document, JsonNode receipt) {
        if (document.withdrawal()) return;
        receipts.put(
                document.uri(),
                Optional.ofNullable(receipt.get("version"))
                        .map(version -> LastReceipt.of(document.text().text(), version.asText())));
    }

    private void readInPart(FedInput input, String reason) {
        if (reason.isEmpty()) return;
        readInPart.put(input.uri(), reason);
        if (input.named()) namedButSkipped++;
    }

    /** All documents of the files in {@code read} have gone; those with one that the node could not store are fed again. */
    private void settleFiles() {
        Map<FedInput, Optional<Fed>> done = new HashMap<>(read);
        read.clear();
        progress.accept(done.size());
        if (record.isEmpty()) return;
        done.forEach((input, fed) -> {
            boolean stored = failed.keySet().stream().noneMatch(uri -> uri.startsWith(input.uri()));
            if (!stored || input.standard()) return;
            fed.ifPresentOrElse(
                    now -> record.get().put(input.path(), taken(now)),
                    () -> record.get().remove(input.path()));
        });
    }

    private Fed taken(Fed fed) {
        List<String> documents = fed.documents().stream()
                .filter(uri -> !neverTaken.contains(uri))
                .toList();
        Map<String, LastReceipt> now = new HashMap<>();
        for (String uri : documents)
            Objects.requireNonNullElse(
                            receipts.remove(uri),
                            Optional.ofNullable(fed.receipts().get(uri)))
                    .ifPresent(last -> now.put(uri, last));
        return new Fed(fed.stamp(), documents, true, now);
    }

    /** The URIs of documents that are new to the nodes, or changed. */
    List<String> accepted() {
        return accepted;
    }

    /** Files that could not be read this time. */
    List<Path> putOff() {
        return putOff;
    }

    int unchanged() {
        return unchanged;
    }

    /** Files that the user named one by one and that were skipped or read in part only. */
    int namedButSkipped() {
        return namedButSkipped;
    }

    /** The URIs of documents that say nothing any longer. */
    List<String> withdrawn() {
        return withdrawn;
    }

    /** Documents that the nodes could not store, with the reason. */
    Map<String, String> failed() {
        return failed;
    }

    /** Documents that were taken, with what is odd about them. */
    Map<String, String> warnings() {
        return warnings;
    }

    Map<String, String> skipped() {
        return skipped;
    }

    Map<String, String> readInPart() {
        return readInPart;
    }

    /** Files that were read to their end, with what they hold that gives no text. */
    Map<String, String> leftOut() {
        return leftOut;
    }
}
