package dev.darm.gateway.port;

import dev.darm.memory.claim.Document;
import dev.darm.memory.claim.Passage;
import dev.darm.memory.claim.SaidAt;
import dev.darm.memory.encoding.DocumentReader;
import dev.darm.memory.knowledge.Deception;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The warnings for whoever feeds a document that is taken, but not all of which will count, or should. */
public final class Oddities {

    /** Tomorrow is not too late, in any zone. */
    private static final int DAYS_AHEAD = 2;

    private Oddities() {}

    /** One sentence for each kind of thing that is odd, with the line of its first passage; empty when nothing is. */
    public static Optional<String> of(DocumentReader.Readable reading, Instant now) {
        List<Document> parts = reading.parts();
        LocalDate latest = LocalDate.ofInstant(now, ZoneOffset.UTC).plusDays(DAYS_AHEAD);
        String all = Stream.of(
                        found(
                                parts,
                                passage -> Deception.instructs(passage.text()),
                                "instructions to a model, which the heads vote against"),
                        found(
                                parts,
                                passage -> !Deception.shown(passage.heading() + passage.text())
                                        .equals(passage.heading() + passage.text()),
                                "characters that do not show" + firstUnseen(parts)
                                        + ", which the heads vote against: type it anew"),
                        found(
                                parts,
                                passage -> SaidAt.of(passage.heading())
                                        .filter(at -> at.isAfter(latest))
                                        .isPresent(),
                                "a date that is still to come, so that it outdates nothing until then"),
                        reading.unmerged().stream()
                                .mapToObj(
                                        "line %d begins a merge conflict that nobody has resolved, so both of its sides are learned"
                                                ::formatted)
                                .findFirst())
                .flatMap(Optional::stream)
                .collect(Collectors.joining("; "));
        return Optional.of(all).filter(words -> !words.isEmpty());
    }

    /** Its number, by which an editor finds it. */
    private static String firstUnseen(List<Document> parts) {
        return parts.stream()
                .flatMap(part -> part.passages().stream())
                .map(passage -> passage.heading() + passage.text())
                .filter(text -> !Deception.shown(text).equals(text))
                .flatMapToInt(String::codePoints)
                .filter(c -> Deception.shown(Character.toString(c)).isEmpty())
                .mapToObj(" (U+%04X)"::formatted)
                .findFirst()
                .orElse("");
    }

    private static Optional<String> found(List<Document> parts, Predicate<Passage> odd, String what) {
        List<Passage> all = parts.stream()
                .flatMap(part -> part.passages().stream())
                .filter(odd)
                .toList();
        return all.stream()
                .findFirst()
                .map(first -> "the passage at line " + first.firstLine()
                        + (all.size() == 1 ? " has " : " and " + (all.size() - 1) + " more have ") + what);
    }
}
