package dev.darm.scenario.run;

import dev.darm.memory.claim.SourceScope;
import dev.darm.memory.recall.MemoryFilter;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** However notes are edited, emptied and put back, at whichever nodes and while the heads still vote: in the end long-term memory says what they say. */
@Tag("simulated")
class RandomEditsSimTest {
    private static final int NOTES = 30;
    private static final int EDITS = 150;
    private static final List<String> HEADINGS = List.of("North", "South");
    private static final int THINGS = 3;

    /** Under either of two headings it may have a sentence of its own, one that it shares with another note, and one that contradicts what it said before. */
    private static final class Note {
        final int number;
        final List<String> history = new ArrayList<>();
        final TreeSet<String> says = new TreeSet<>();

        Note(int number) {
            this.number = number;
        }

        String uri() {
            return "n" + number + ".md";
        }

        void edit(Fleet fleet, Random random) {
            StringBuilder text = new StringBuilder("Depot D%d is a shed.\n\n".formatted(number));
            says.clear();
            int[] places = random.ints(THINGS, -1, HEADINGS.size()).toArray();
            for (int place = 0; place < HEADINGS.size(); place++) {
                text.append("# ").append(HEADINGS.get(place)).append("\n\n");
                for (int thing = 0; thing < places.length; thing++) {
                    if (places[thing] != place) continue;
                    String sentence = switch (thing) {
                        case 0 -> "Depot D%d stores ladders.".formatted(number);
                        case 1 -> "Depots D%d and D%d store kayaks.".formatted(number & ~1, number | 1);
                        default -> "D%d listens on port %d.".formatted(number, 8001 + random.nextInt(3));
                    };
                    text.append(sentence).append("\n\n");
                    says.add(HEADINGS.get(place) + ": " + sentence);
                }
            }
            String node = "n" + (1 + random.nextInt(4));
            FourNodes.feed(fleet, node, uri(), says.isEmpty() ? "" : text.toString());
            history.add("%d ms at %s: %s".formatted(fleet.engine().now() / 1_000_000, node, says));
        }
    }

    static IntStream seeds() {
        return IntStream.rangeClosed(1, Boolean.getBoolean("darm.thorough") ? 8 : 1);
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void memorySaysWhatTheNotesSay(int seed) {
        FourNodes.run(fleet -> {
            Random random = new Random(seed);
            List<Note> notes = IntStream.range(0, NOTES).mapToObj(Note::new).toList();
            for (int edit = 0; edit < EDITS; edit++) {
                notes.get(random.nextInt(NOTES)).edit(fleet, random);
                fleet.engine()
                        .runUntil(
                                () -> false,
                                fleet.engine().now()
                                        + Duration.ofMillis(random.nextInt(20, 200))
                                                .toNanos());
            }
            // a claim that the heads have refused rests for five minutes
            FourNodes.pass(fleet, Boolean.getBoolean("darm.thorough") ? 420 : 60);

            SoftAssertions.assertSoftly(all ->
                    notes.forEach(note -> all.assertThat(held(fleet, note).toString())
                            .as("%s", note.history)
                            .isEqualTo(note.says.toString())));
        });
    }

    private static List<String> held(Fleet fleet, Note note) {
        return PortCalls.of(
                        fleet,
                        fleet.node("n" + (1 + note.number % 4)),
                        port -> port.memory(
                                "", 100, MemoryFilter.of(Optional.of(new SourceScope(note.uri())), Optional.empty())))
                .stream()
                .filter(found -> found.height() != null
                        && !"WITHDRAWN".equals(found.standing())
                        && !found.text().endsWith(" a shed."))
                .flatMap(found -> found.sources().stream()
                        .filter(source -> source.uri().equals(note.uri()))
                        .map(source -> source.heading() + ": " + found.text()
                                + ("HELD".equals(found.standing()) ? "" : " " + found.standing())))
                .sorted()
                .toList();
    }
}
