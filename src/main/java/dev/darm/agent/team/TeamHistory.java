package dev.darm.agent.team;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.typesafe.config.ConfigException;
import dev.darm.codec.Hash;
import dev.darm.memory.claim.Salience;
import dev.darm.model.RecordBook;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The versions of a team and the signals of its critic, as the records of its branch hold them. The version of the highest number counts, and of two that nodes made
 * apart from each other that of the higher id. Versions are never merged, so none has more agents than its maker allowed.
 *
 * @param versions the oldest first
 * @param signals of all training on the file that the current version has come from, the oldest first
 */
public record TeamHistory(String name, List<Version> versions, List<Signal> signals) {

    private static final Logger LOG = LoggerFactory.getLogger(TeamHistory.class);
    private static final ObjectMapper JSON = new ObjectMapper();

    /** The reason of a rollback, which alone names the version that it brought back. */
    private static final Pattern BACK = Pattern.compile("back to version (\\d{1,9})");

    /** The beginning of the names of the teams' branches. */
    public static final String BRANCHES = "teams/";

    /** The ways in which a version comes about. */
    public enum Origin {
        /** Somebody wrote it. */
        FILE,
        CRITIC,
        SPAWNED,
        DISSOLVED,
        ROLLBACK,
        /** Its file was changed in the budget or the use of the cache alone. */
        BUDGET
    }

    /**
     * @param number from 1
     * @param why for people
     * @param quality on the held-out tasks of its training, 0 to 1; absent where it had none
     * @param tasks names those tasks, for qualities on others do not compare; empty likewise
     * @param record that holds it, signed by its author
     */
    public record Version(
            int number,
            Origin origin,
            String why,
            OptionalDouble quality,
            String tasks,
            Team team,
            RecordBook.Written record) {}

    /**
     * A round of training: a change that the critic wished for, and what came of it. Every round leaves one.
     *
     * @param task that had gone wrong
     * @param change as the critic wrote it; empty when there was none
     * @param state the hash of the team with that change
     * @param spawned whether the round tried a new layer
     */
    record Signal(String task, String change, String state, boolean kept, boolean spawned) {}

    /** A record that is no version and no signal is passed over, and the log says so. */
    public static CompletionStage<TeamHistory> read(RecordBook book, String name) {
        return book.read(BRANCHES + name).thenApply(records -> {
            List<Version> versions = new ArrayList<>();
            List<Signal> signals = new ArrayList<>();
            Map<Integer, List<Signal>> signalsByVersion = new HashMap<>();
            for (RecordBook.Written record : records)
                try {
                    JsonNode said = JSON.readTree(record.text());
                    if (said.has("team")) {
                        Version version = version(name, said, record);
                        versions.add(version);
                        signals = version.origin == Origin.FILE
                                ? new ArrayList<>()
                                : broughtBack(version)
                                        .map(signalsByVersion::get)
                                        .orElse(signals);
                        signalsByVersion.put(version.number, signals);
                    } else
                        signals.add(new Signal(
                                said.path("task").asText(),
                                said.path("change").asText(),
                                said.path("state").asText(),
                                said.path("kept").asBoolean(),
                                said.path("spawned").asBoolean()));
                } catch (JsonProcessingException | ConfigException | IllegalArgumentException e) {
                    LOG.warn(
                            "the record {} of {} is no version of the team {}: {}",
                            record.id(),
                            record.author(),
                            name,
                            e.getMessage());
                }
            // or a node that lies could write one that no other ever follows
            versions.removeIf(version -> version.number > records.size());
            versions.sort(Comparator.comparingInt(Version::number).thenComparing(version -> version.record.id()));
            return new TeamHistory(name, List.copyOf(versions), List.copyOf(signals));
        });
    }

    private static Version version(String name, JsonNode said, RecordBook.Written record) {
        OptionalDouble quality =
                said.has("quality") ? OptionalDouble.of(said.path("quality").asDouble()) : OptionalDouble.empty();
        quality.ifPresent(value -> Salience.requireFraction("a quality", value));
        Team team = Team.of(said.path("team"));
        if (!team.name().equals(name)) throw new IllegalArgumentException("it is of the team " + team.name());
        return new Version(
                said.path("number").asInt(),
                Origin.valueOf(said.path("origin").asText()),
                said.path("why").asText(),
                quality,
                said.path("tasks").asText(),
                team,
                record);
    }

    public Optional<Version> current() {
        return versions.isEmpty() ? Optional.empty() : Optional.of(versions.getLast());
    }

    public Optional<Version> version(int number) {
        return versions.reversed().stream().filter(one -> one.number == number).findFirst();
    }

    /** The versions that the current one has come from, itself first. A rollback stands for what it brought back, so those that it rejected are not among them. */
    private List<Version> descent() {
        List<Version> descent = new ArrayList<>();
        int next = Integer.MAX_VALUE;
        for (Version one : versions.reversed()) {
            if (one.number > next) continue;
            Optional<Integer> back = broughtBack(one);
            if (back.isEmpty()) descent.add(one);
            next = back.orElse(one.number - 1);
        }
        return descent;
    }

    private static Optional<Integer> broughtBack(Version version) {
        Matcher back = BACK.matcher(version.why);
        return version.origin == Origin.ROLLBACK && back.matches()
                ? Optional.of(Integer.parseInt(back.group(1))).filter(number -> number < version.number)
                : Optional.empty();
    }

    /** The number of the version that a rollback goes to: the one that the current one has come from, so that a second rollback goes further. 0 where there is none. */
    public int previous() {
        return descent().stream().skip(1).map(Version::number).findFirst().orElse(0);
    }

    /** The latest version by which training has dissolved a layer on the way from the file to the current one. */
    Optional<Version> dissolution() {
        return descent().stream()
                .takeWhile(one -> one.origin != Origin.FILE)
                .filter(one -> one.origin == Origin.DISSOLVED)
                .findFirst();
    }

    /** The history with {@code written} as a new version, unless the current one has come from a file with its layers: then what training has made of them stays. */
    public CompletionStage<TeamHistory> withFile(RecordBook book, Team written) {
        boolean known = descent().stream()
                .filter(one -> one.origin == Origin.FILE)
                .limit(1)
                .anyMatch(one -> one.team.layers().equals(written.layers()));
        if (!known) return with(book, written, Origin.FILE, "as it was written", OptionalDouble.empty(), "");
        Version now = versions.getLast();
        return now.team.budget().equals(written.budget()) && now.team.cache() == written.cache()
                ? CompletableFuture.completedStage(this)
                : with(
                        book,
                        written.with(now.team.layers()),
                        Origin.BUDGET,
                        "version " + now.number + " with the budget and cache of its file",
                        now.quality,
                        now.tasks);
    }

    /** The history with {@code earlier} as its newest version once more. */
    public CompletionStage<TeamHistory> backTo(RecordBook book, Version earlier) {
        return with(
                book,
                earlier.team,
                Origin.ROLLBACK,
                "back to version " + earlier.number,
                earlier.quality,
                earlier.tasks);
    }

    CompletionStage<TeamHistory> with(
            RecordBook book, Team team, Origin origin, String why, OptionalDouble quality, String tasks) {
        ObjectNode record = JSON.createObjectNode()
                .put("number", current().map(Version::number).orElse(0) + 1)
                .put("origin", origin.name())
                .put("why", why);
        quality.ifPresent(value -> record.put("quality", value).put("tasks", tasks));
        return append(book, record.set("team", team.json()));
    }

    CompletionStage<TeamHistory> with(RecordBook book, Signal signal) {
        return append(book, JSON.valueToTree(signal));
    }

    private CompletionStage<TeamHistory> append(RecordBook book, JsonNode record) {
        return book.append(BRANCHES + name, record.toString()).thenCompose(done -> read(book, name));
    }

    static String state(Team team) {
        return Hash.of(team.json().path("layers").toString()).hex();
    }
}
