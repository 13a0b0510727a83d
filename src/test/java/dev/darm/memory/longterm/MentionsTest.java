package dev.darm.memory.longterm;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.darm.codec.ByteReader;
import dev.darm.codec.ByteWriter;
import dev.darm.codec.Hash;
import dev.darm.memory.claim.Claim;
import dev.darm.memory.claim.LongTermEntry;
import dev.darm.memory.claim.Mention;
import dev.darm.memory.claim.SourceRef;
import dev.darm.memory.consolidation.Samples;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** A sentence that several notes say is one entry, which knows the headings and the date of each. */
final class MentionsTest {

    private static final Claim SHED = Claim.of("The spare key hangs in the shed.");

    private final LongTermMemoryCore core = new LongTermMemoryCore(Samples.rules(1000), 64, Duration.ofSeconds(1));
    private int height;

    private static Mention at(String uri, int line, String heading) {
        return new Mention(new SourceRef(uri, line, Hash.of(uri + line)), heading);
    }

    private LongTermEntry commit(NominationItem.Kind kind, Claim claim, List<Hash> targets, Mention... mentions) {
        Disclosure body = new Disclosure(Hash.of("salt " + height), ClaimBody.of(claim, List.of(mentions)));
        ConsolidationRecord record = ContestTest.record(kind, body, targets, 9900, 9900, 9900);
        core.on(new LongTermInput.BlockApplied(
                ++height, Samples.TIME.plusSeconds(height), List.of(record), List.of(body)));
        return core.find(claim.id()).orElseThrow();
    }

    private LongTermEntry promote(Mention... mentions) {
        return commit(NominationItem.Kind.PROMOTE, SHED, List.of(), mentions);
    }

    @Test
    void theLatestDocumentSpeaksForItUntilThatIsWithdrawn() {
        Mention monday = at("a.md", 1, "2026-03-02");
        Mention friday = at("z.md", 9, "Diary \u203A 2026-03-06");
        Mention thursday = at("z.md", 5, "Diary \u203A 2026-03-05");
        promote(monday, at("z.md", 2, "Diary \u203A 2026-03-09"));
        // the diary was edited
        LongTermEntry entry = promote(thursday, friday);
        assertThat(entry.mentions()).containsExactly(friday, thursday, monday);

        entry = commit(
                NominationItem.Kind.WITHDRAW, SHED, List.of(entry.commitment()), new Mention(thursday.source(), ""));

        assertThat(entry.mentions()).containsExactly(monday);
        assertThat(entry.standing()).isEqualTo(LongTermEntry.Standing.HELD);
    }

    @Test
    void anAgentThatRepeatsADocumentDoesNotMakeItNew() {
        promote(at("notes.md", 1, "2023-01-05"));

        assertThat(promote(at("agent:bob/shop/-/2026-06-21-cd34", 1, "2026-06-21 09:15"))
                        .heading())
                .isEqualTo("2023-01-05");
    }

    @Test
    void eachSideOfAContestNamesTheOther() {
        Hash old = promote(at("a.md", 1, "")).commitment();
        LongTermEntry fresh = commit(
                NominationItem.Kind.CHALLENGE, Claim.of("The spare key is lost."), List.of(old), at("b.md", 1, ""));

        assertThat(fresh.rivals()).containsExactly(old);
        assertThat(core.find(old).orElseThrow().rivals()).containsExactly(fresh.commitment());
    }

    @Test
    void ofMoreSourcesThanFitABodyHasTheLatestAndReadsBack() {
        ClaimBody body = ClaimBody.of(
                SHED,
                IntStream.rangeClosed(1, 9)
                        .mapToObj(day -> at(day + ".md", 1, "2026-03-0" + day))
                        .toList());

        assertThat(body.headings()).containsExactly("2026-03-06", "2026-03-07", "2026-03-08", "2026-03-09");
        assertThat(ClaimBody.read(new ByteReader(body.bytes()))).isEqualTo(body);
    }

    @Test
    void aDocumentIsInABodyWithAllItsPlacesOrWaits() {
        List<Mention> six = Stream.of("a.md", "b.md")
                .flatMap(uri -> IntStream.range(1, 4).mapToObj(line -> at(uri, line, "Rack " + line)))
                .toList();

        assertThat(ClaimBody.of(SHED, six).mentions()).isEqualTo(six.subList(0, 3));
    }

    @Test
    void aBodyHasOneFormOnly() {
        ByteWriter twice = new ByteWriter().u8(0x32).u8(2);
        SHED.write(twice);
        twice.list(List.of(at("a.md", 1, "").source(), at("b.md", 1, "").source()))
                .list(List.of("Keys", "Keys"), ByteWriter::text);

        assertThatThrownBy(() -> ClaimBody.read(new ByteReader(twice.toBytes())))
                .hasMessageContaining("written once");
    }
}
