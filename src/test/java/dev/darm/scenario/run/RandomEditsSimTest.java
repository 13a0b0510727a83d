package dev.darm.scenario.run;

import dev.darm.memory.recall.MemoryFilter;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** However notes are edited, emptied and put back, at whichever nodes and while the heads still vote: in the end memory says what they say. */
@Tag("simulated")
class RandomEditsSimTest {
    private static final int NOTES = 30;
    private static final int EDITS = 150;
    private static final List<String> HEADINGS = List.of("North", "South");
    private static final List<String> THINGS = List.of("ladders", "kayaks");

    /** A note with up to two sentences, each under one of two headings. */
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
            int[] places = random.ints(THINGS.size(), -1, HEADINGS.size()).toArray();
            for (int place = 0; place < HEADINGS.size(); place++) {
                text.append("# ").append(HEADINGS.get(place)).append("\n\n");
                for (int thing = 0; thing < places.length; thing++) {
                    if (places[thing] != place) continue;
                    String sentence = "Depot D%d stores %s.".formatted(number, THINGS.get(thing));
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
        Random random = new Random(seed);
        List<Note> notes = IntStream.range(0, NOTES).mapToObj(Note::new).toList();
        FourNodes.run(fleet -> {
            for (int edit = 0; edit < EDITS; edit++) {
                notes.get(random.nextInt(NOTES)).edit(fleet, random);
                fleet.engine()
                        .runUntil(
                                () -> false,
                                fleet.engine().now()
                                        + Duration.ofMillis(random.nextInt(20, 200))
                                                .toNanos());
            }
            FourNodes.pass(fleet, 60);

            SoftAssertions.assertSoftly(all -> notes.forEach(note ->
                    all.assertThat(held(fleet, note)).as("%s", note.history).containsExactlyElementsOf(note.says)));
        });
    }

    private static List<String> held(Fleet fleet, Note note) {
        return PortCalls.of(
                        fleet,
                        fleet.node("n" + (1 + note.number % 4)),
                        port -> port.recall("Depot D" + note.number, 10, true, MemoryFilter.NONE))
                .found()
                .stream()
                .filter(found -> found.text().contains(" stores "))
                .flatMap(found -> found.sources().stream()
                        .filter(source -> source.uri().equals(note.uri()))
                        .map(source -> source.heading() + ": " + found.text()))
                .sorted()
                .toList();
    }
}
