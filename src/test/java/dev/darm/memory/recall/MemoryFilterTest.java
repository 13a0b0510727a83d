package dev.darm.memory.recall;

import static org.assertj.core.api.Assertions.assertThat;

import dev.darm.codec.Hash;
import dev.darm.memory.claim.Asker;
import dev.darm.memory.claim.Claim;
import dev.darm.memory.claim.ExtractedClaim;
import dev.darm.memory.claim.LongTermEntry;
import dev.darm.memory.claim.LongTermEntry.Standing;
import dev.darm.memory.claim.SourceRef;
import dev.darm.memory.claim.SourceScope;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class MemoryFilterTest {

    private static final Instant SPRING = Instant.parse("2026-03-20T00:00:00Z");
    private static final Instant SUMMER = Instant.parse("2026-06-21T00:00:00Z");
    private static final String ALICE = "agent:alice/shop/-/2026-03-21-ab12";

    private Bench bench;

    @BeforeEach
    void open() throws IOException {
        bench = new Bench();
    }

    @AfterEach
    void close() throws IOException {
        bench.close();
    }

    private static SourceRef source(String uri) {
        return new SourceRef(uri, 1, Hash.of(uri));
    }

    private LongTermEntry agreed(String text, Standing standing, Instant at, String... uris) throws IOException {
        List<SourceRef> sources =
                List.of(uris).stream().map(MemoryFilterTest::source).toList();
        LongTermEntry entry = new LongTermEntry(Hash.of(text), Claim.of(text), sources, "", 0.9, 0.5, 7, standing, at);
        bench.learn(entry);
        return entry;
    }

    private List<String> found(
            String source, String project, @Nullable Tier tier, @Nullable Standing standing, @Nullable Instant since)
            throws IOException {
        MemoryFilter filter = new MemoryFilter(
                Optional.of(source).filter(name -> !name.isEmpty()).map(SourceScope::new),
                Optional.of(project).filter(name -> !name.isEmpty()),
                Optional.ofNullable(tier),
                Optional.ofNullable(standing),
                Optional.ofNullable(since),
                Optional.empty(),
                Optional.empty());
        return ((Found.Context) bench.look("Which lamp hangs in the hall?", filter))
                .candidates().stream().map(one -> one.claim().text()).toList();
    }

    @Test
    void whoAsksForOneProjectAndUserHearsNothingThatWasToldForAnother() throws IOException {
        agreed("The lamp in the hall is green.", Standing.HELD, SPRING, "agent:ina/attic/-/2026-01-01-1");
        agreed("The lamp in the hall is yellow.", Standing.HELD, SPRING, "agent:tom/cellar/-/2026-01-02-1");
        agreed("The lamp in the hall is old.", Standing.HELD, SPRING, "agent:tom@ada/-/-/2026-01-02-2");
        agreed("The lamp in the hall is ugly.", Standing.HELD, SPRING, "agent:tom@bo/cellar/-/2026-01-02-3");
        agreed("The lamp in the hall is heavy.", Standing.HELD, SPRING, "house/lamps.md");
        MemoryFilter forCellar = new MemoryFilter(
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Asker.of(Optional.of("cellar"), Optional.of("ada")));

        assertThat(((Found.Context) bench.ask("Which lamp hangs in the hall?", forCellar)).candidates())
                .extracting(one -> one.claim().text())
                .containsExactlyInAnyOrder(
                        "The lamp in the hall is yellow.",
                        "The lamp in the hall is old.",
                        "The lamp in the hall is heavy.");
    }

    @Test
    void whoAsksForOneUserIsNotToldWhoElseSaidTheSame() throws IOException {
        String own = "agent:tom@ada/-/-/2026-01-02-2";
        agreed(
                "The lamp in the hall is old.",
                Standing.HELD,
                SPRING,
                "agent:ina@bo/attic/-/2026-01-03-1",
                own,
                "hall.md");

        Found found = bench.look(
                "Which lamp hangs in the hall?", MemoryFilter.of(Asker.of(Optional.empty(), Optional.of("ada"))));

        assertThat(((Found.Context) found).candidates().getFirst().sources())
                .extracting(SourceRef::uri)
                .containsExactlyInAnyOrder(own, "hall.md");
    }

    @Test
    void aWordForAnotherProjectIsTheOtherSideOfAContestAndNoCandidate() throws IOException {
        LongTermEntry attic =
                agreed("The lamp in the hall is green.", Standing.HELD, SPRING, "agent:ina/attic/-/2026-01-01-1");
        LongTermEntry cellar =
                agreed("The lamp in the hall is yellow.", Standing.HELD, SPRING, "agent:ina/cellar/-/2026-01-02-1");
        bench.learn(attic.contestedBy(List.of(cellar.commitment())));
        bench.learn(cellar.contestedBy(List.of(attic.commitment())));
        String question = "Which lamp hangs in the hall?";
        bench.tell(new RecallMessage.Answered(question, attic.commitment()));

        assertThat(((Found.Context)
                                bench.ask(question, MemoryFilter.of(Asker.of(Optional.of("attic"), Optional.empty()))))
                        .candidates())
                .singleElement()
                .extracting(Candidate::claim, Candidate::standing, Candidate::counterpart)
                .containsExactly(
                        attic.claim(),
                        Standing.CONTESTED,
                        Optional.of(cellar.contestedBy(List.of(attic.commitment()))));
        assertThat(((Found.Context) bench.look(question, MemoryFilter.NONE)).candidates())
                .extracting(Candidate::standing)
                .containsExactly(Standing.CONTESTED, Standing.CONTESTED);
    }

    @ParameterizedTest
    @ValueSource(ints = {20, 200})
    void whatIsToldForOneUserIsFoundHoweverMuchOthersWereTold(int others) throws IOException {
        bench.close();
        bench = new Bench("a", Bench.settings("darm.recall.depth = 5, darm.recall.top-k = 5"));
        bench.encoderFails(true);
        for (int i = 0; i < others; i++)
            agreed(
                    "Lamp " + i + " hangs in the hall.",
                    Standing.HELD,
                    SPRING,
                    "agent:tom@user" + i + "/-/-/2026-01-02-" + i);
        agreed(
                "A heavy lamp of green glass was bought last year.",
                Standing.HELD,
                SPRING,
                "agent:tom@ada/-/-/2026-01-01-1");
        MemoryFilter forAda = new MemoryFilter(
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Asker.of(Optional.empty(), Optional.of("ada")));

        assertThat(((Found.Context) bench.look("Which lamp hangs in the hall?", forAda)).candidates())
                .extracting(one -> one.claim().text())
                .containsExactly("A heavy lamp of green glass was bought last year.");
    }

    /** The first search finds fifty here: enough that are admitted where each second is, too few where each fiftieth is. */
    @ParameterizedTest
    @ValueSource(ints = {2, 50, 399})
    void theBestOfWhatIsAdmittedAreFoundHoweverManyGoBeforeThem(int each) throws IOException {
        bench.close();
        bench = new Bench("a", Bench.settings("darm.recall.depth = 5, darm.recall.top-k = 5"));
        bench.encoderFails(true);
        for (int i = 0; i < 200; i++) agreed("Pear " + i + " is ripe.", Standing.HELD, SPRING, "notes/pears.md");
        List<String> admitted = new ArrayList<>();
        for (int i = 1; i <= 400; i++) {
            // the index tells short texts apart by their length, so the first of all are the best
            String text = "Lamp " + i + " hangs in the hall" + " wing".repeat(i / each) + ".";
            agreed(text, Standing.HELD, SPRING, (i % each == 0 ? "notes/" : "house/") + i + ".md");
            if (i % each == 0) admitted.add(text);
        }

        assertThat(found("notes/", "", null, null, null))
                .containsExactlyInAnyOrderElementsOf(admitted.subList(0, Math.min(5, admitted.size())));
    }

    @Test
    void aClaimThatHundredsOfBetterOnesGoBeforeIsFoundInItsSource() throws IOException {
        for (int i = 0; i < 300; i++)
            agreed(
                    "In the hall hangs lamp number " + i + ", which is blue.",
                    Standing.HELD,
                    SPRING,
                    "house/" + i + ".md");
        agreed("A lamp is in the cellar.", Standing.HELD, SPRING, "notes/cellar.md", "house/all.md");

        assertThat(found("", "", null, null, null)).doesNotContain("A lamp is in the cellar.");
        assertThat(found("notes/", "", null, null, null)).containsExactly("A lamp is in the cellar.");
        assertThat(found("notes/cellar.md", "", null, null, null)).containsExactly("A lamp is in the cellar.");
        assertThat(found("notes/cell", "", null, null, null)).isEmpty();

        // by its words alone
        bench.encoderFails(true);
        assertThat(found("notes/", "", null, null, null)).containsExactly("A lamp is in the cellar.");
    }

    @Test
    void eachFieldLimitsAndAllOfThemTogether() throws IOException {
        agreed("The lamp in the hall is green.", Standing.HELD, SPRING, ALICE);
        agreed("The lamp in the hall is red.", Standing.CONTESTED, SUMMER, "agent:bob/shop/-/2026-06-21-cd34");
        agreed("The lamp in the hall hums.", Standing.HELD, SUMMER, "agent:alice/farm/-/2026-06-21-ef56");
        bench.remember(new ExtractedClaim(
                Claim.of("The lamp in the hall flickers."),
                source("agent:carol/shop/-/2026-06-22-aa11"),
                "",
                0.9,
                0.1));

        assertThat(found("agent:alice", "", null, null, null))
                .containsExactlyInAnyOrder("The lamp in the hall is green.", "The lamp in the hall hums.");
        assertThat(found("", "shop", null, null, null)).hasSize(3);
        assertThat(found("agent:alice", "shop", null, null, null)).containsExactly("The lamp in the hall is green.");
        assertThat(found("", "", Tier.STM, null, null)).containsExactly("The lamp in the hall flickers.");
        assertThat(found("", "", null, Standing.CONTESTED, null)).containsExactly("The lamp in the hall is red.");
        assertThat(found("", "", Tier.LTM, null, SUMMER))
                .containsExactlyInAnyOrder("The lamp in the hall is red.", "The lamp in the hall hums.");
    }
}
