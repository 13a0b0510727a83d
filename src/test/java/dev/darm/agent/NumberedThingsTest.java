package dev.darm.agent;

import static org.assertj.core.api.Assertions.assertThat;

import dev.darm.codec.Hash;
import dev.darm.memory.claim.SourceRef;
import dev.darm.memory.encoding.NumberedThings;
import dev.darm.memory.recall.Candidate;
import dev.darm.memory.recall.Question;
import dev.darm.memory.recall.Tier;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A number that tells which thing is meant is no value that a later sentence changes. */
class NumberedThingsTest {

    private static Candidate told(String text, int second) {
        return Corpus.candidate(
                Tier.LTM,
                "2027-01-03T09:01:%02dZ".formatted(second),
                text,
                new SourceRef("agent:kiln/-/-/2027-01-03-" + second, 1, Hash.ZERO));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        Server 1 runs Debian.                    | Server 2 runs Debian.                    | true
        Room 12 has a projector.                 | Room 14 has a projector.                 | true
        Ticket 101 is closed.                    | Ticket 102 is closed.                    | true
        Invoice 2041 was paid by Orla.           | Invoice 2042 was paid by Orla.           | true
        Port 80 is open on the router.           | Port 443 is open on the router.          | true
        Build 7 of Tern took 41 seconds.         | Build 8 of Tern took 43 seconds.         | true
        The backup of the host db1 starts at 2.  | The backup of the host db2 starts at 3.  | true
        Locker 3: spare cables                   | Locker 4: paint                          | true
        Server 1 runs Debian.                    | Server 2 now runs Alpine.                | true
        Room 12 is booked for the party.         | Room 14 is now booked for the party.     | false
        Room 12 is booked.                       | Room 14 is booked, not room 12.          | false
        Only Java 17 is supported.               | Only Java 21 is supported.               | false
        Currently 40 people are invited.         | Currently 50 people are invited.         | false
        The hall seats 80 invited guests.        | The hall seats 90 invited guests.        | false
        Server 1 has 8 disks.                    | Server 1 has 12 disks.                   | false
        The pool opens at 6 and closes at night. | The pool opens at 8 and closes at night. | false
        Tern uses port 80 and is public.         | Tern uses port 81 and is public.         | false
        Room 12 is the meeting room.             | Room 14 is the meeting room.             | false
        Version 3 runs on the kiln.              | Version 4 runs on the kiln.              | false
        Node 20 is required.                     | Node 22 is required.                     | false
        Rent 900 euros                           | Rent 950 euros                           | false
        """)
    void twoThingsAreBothTrueAndOfTwoValuesTheLater(String earlier, String later, boolean twoThings) {
        List<Ranker.Ranked> ranked =
                List.of(new Ranker.Ranked(told(earlier, 10), 1), new Ranker.Ranked(told(later, 11), 0));

        Revision revision = Revision.of(Question.of(earlier.split(" \\S*\\d")[0]), ranked);

        assertThat(NumberedThings.differ(later, earlier)).isEqualTo(twoThings);
        assertThat(revision.older().isEmpty()).isEqualTo(twoThings);
    }

    @Test
    void theNumberOfAQuestionIsNotFoundInTheTimeOfAnotherWord() {
        List<Candidate> shelves = IntStream.of(17, 25, 1, 3)
                .mapToObj(shelf -> told("Shelf " + shelf + " holds a jar of glaze.", shelf == 17 ? 5 : 17))
                .toList();

        for (int shelf : List.of(17, 25, 1, 3))
            assertThat(Extraction.of("What does shelf " + shelf + " hold?", shelves, Map.of(), 0.3))
                    .isInstanceOfSatisfying(Extraction.Supported.class, answer -> {
                        assertThat(answer.candidate().claim().text()).startsWith("Shelf " + shelf + " ");
                        assertThat(answer.before()).isEmpty();
                        assertThat(answer.also()).isEmpty();
                    });
        assertThat(Extraction.of("What does shelf 3 hold?", shelves.subList(1, 2), Map.of(), 0.5))
                .isInstanceOf(Extraction.Unsupported.class);
    }
}
