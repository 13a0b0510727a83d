package dev.darm.memory.shortterm;

import static org.assertj.core.api.Assertions.assertThat;

import dev.darm.memory.claim.Memories;
import dev.darm.memory.claim.SourceRef;
import dev.darm.world.Effect;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DeduplicationTest {

    private static final MemorySettings SETTINGS = Memories.settings();
    private static final List<String> WORDINGS =
            List.of("Artery listens on port %d.", "Artery listens on the port %d", "artery listens on port %d!");

    private static void remember(StmCore core, List<StmCandidate> candidates) {
        for (Effect<StmEvent, StmRequest, StmReply> effect :
                core.on(new StmRequest.Remember(candidates, 1), Instant.EPOCH))
            if (effect instanceof Effect.Persist<StmEvent, StmRequest, StmReply>(StmEvent event)) core.apply(event);
    }

    /** Of each entry the documents that say it, in whichever words: the first wording to come is the one that is kept. */
    private static Set<Set<SourceRef>> statements(StmCore core) {
        return core.entries().stream()
                .map(entry -> Stream.concat(entry.sources().stream(), entry.echoes().stream())
                        .collect(Collectors.toSet()))
                .collect(Collectors.toSet());
    }

    @Property(tries = 200)
    void theOrderAndTheBatchesDoNotMatterAndASecondTimeChangesNothing(@ForAll long seed) {
        Random random = new Random(seed);
        List<StmCandidate> read = new ArrayList<>();
        for (int document = random.nextInt(4); document >= 0; document--)
            for (int port = 25_520; port < 25_523; port++)
                if (random.nextBoolean())
                    read.add(Memories.candidate(
                            WORDINGS.get(random.nextInt(WORDINGS.size())).formatted(port),
                            document + "-" + port + ".md"));
        StmCore atOnce = new StmCore(SETTINGS);
        StmCore shuffled = new StmCore(SETTINGS);

        remember(atOnce, read);
        Collections.shuffle(read, random);
        read.forEach(one -> remember(shuffled, List.of(one)));
        assertThat(statements(shuffled)).isEqualTo(statements(atOnce));

        List<StmEntry> before = List.copyOf(atOnce.entries());
        remember(atOnce, read);
        assertThat(List.copyOf(atOnce.entries())).isEqualTo(before);
    }

    @Test
    void aHundredThousandWordingsOfOneStatementTakeAFewPlaces() {
        List<String> fillers = List.of("", " the", " this", " that", " also", " just", " simply", " so", " very", " a");
        StmCore core = new StmCore(SETTINGS);
        for (int batch = 0; batch < 100; batch++)
            remember(
                    core,
                    IntStream.range(1_000 * batch, 1_000 * batch + 1_000)
                            .mapToObj(number -> {
                                StringBuilder text = new StringBuilder(
                                        "Artery, by which nodes of a cluster speak to each other, listens on");
                                for (int rest = number; rest > 0; rest /= 10) text.append(fillers.get(rest % 10));
                                return Memories.candidate(text + " port 25520.", number + ".md");
                            })
                            .toList());

        assertThat(core.entries())
                .hasSizeLessThan(100)
                .allMatch(entry -> entry.sources().size() + entry.echoes().size() <= 64);
    }

    @ParameterizedTest
    @CsvSource({
        "a.md, agent:bob/blog/-/1, 1",
        "agent:ada/shop/-/1, agent:bob/shop/-/1, 1",
        "agent:ada/shop/-/1, agent:bob/blog/-/1, 2",
        "agent:ada/shop/-/1, a.md, 2"
    })
    void anotherWordingIsAnEchoOnlyOfWhatItsOwnProjectIsShown(String first, String second, int entries) {
        StmCore core = new StmCore(SETTINGS);

        remember(
                core,
                List.of(
                        Memories.candidate(WORDINGS.get(0).formatted(25_520), first),
                        Memories.candidate(WORDINGS.get(1).formatted(25_520), second)));

        assertThat(core.entries()).hasSize(entries);
    }
}
