package dev.darm.memory.recall;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.darm.codec.Hash;
import dev.darm.memory.encoding.Language;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.apache.lucene.index.DirectoryReader;
import org.apache.lucene.index.Term;
import org.apache.lucene.store.ByteBuffersDirectory;
import org.apache.lucene.store.Directory;
import org.apache.lucene.store.FilterDirectory;
import org.apache.lucene.store.IOContext;
import org.apache.lucene.store.IndexInput;
import org.apache.lucene.store.IndexOutput;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LexicalIndexTest {

    private final Directory directory = new ByteBuffersDirectory();
    private LexicalIndex index;

    @BeforeEach
    void open() throws IOException {
        index = new LexicalIndex(directory);
    }

    @AfterEach
    void close() throws IOException {
        index.close();
    }

    private static MemoryKey key(Tier tier, int number) {
        return new MemoryKey(tier, Hash.of("key " + number));
    }

    private List<MemoryKey> find(String text) throws IOException {
        return index.search(best(10, Question.of(text)), () -> {}).ranked().stream()
                .map(LexicalIndex.Ranked::key)
                .toList();
    }

    private double weightOf(String term) throws IOException {
        return Objects.requireNonNull(index.search(best(10, of(List.of(term), Language.ENGLISH)), () -> {})
                .weights()
                .get(term));
    }

    @Test
    void aPurgeLeavesNoWordOfOneAmongMany() throws IOException {
        for (int i = 0; i < 100; i++) index.put(key(Tier.LTM, i), i == 7 ? "The walrus." : "A buoy.", "", "a.md", i);
        assertThat(find("walrus")).hasSize(1);

        index.remove(key(Tier.LTM, 7));
        index.purge();

        try (DirectoryReader files = DirectoryReader.open(directory)) {
            assertThat(files.maxDoc()).isEqualTo(99);
        }
    }

    @Test
    void aWordOfMoreLettersThanAnyHasIsTakenForNoTypo() throws IOException {
        index.put(key(Tier.LTM, 1), "acgt".repeat(20), "", "a.md", 1);

        assertThat(find("acgt".repeat(20))).hasSize(1);
        assertThat(find("acgt".repeat(20) + "t")).isEmpty();
    }

    @Test
    void aWordIsFoundUnderItsOtherFormsInEveryField() throws IOException {
        index.put(key(Tier.STM, 1), "The collector evaluates alarms.", "", "a.md", 1);
        index.put(key(Tier.LTM, 2), "Nothing else here.", "Alarms", "b.md", 1);
        index.put(key(Tier.STM, 3), "Nothing else there.", "", "docs/alarm-rules.md", 1);
        index.put(key(Tier.STM, 4), "Nothing at all.", "", "c.md", 1);

        assertThat(find("evaluating")).containsExactly(key(Tier.STM, 1));
        assertThat(find("alarm")).containsExactlyInAnyOrder(key(Tier.STM, 1), key(Tier.LTM, 2), key(Tier.STM, 3));
        assertThat(find("whatever")).isEmpty();
    }

    @Test
    void damagedFilesOfTheLastRunAreNotInTheWay() throws IOException {
        Directory damaged = new ByteBuffersDirectory();
        for (String name : List.of("segments_3", "_0.cfs", "pending_segments_4")) {
            try (IndexOutput file = damaged.createOutput(name, IOContext.DEFAULT)) {
                file.writeString("not what Lucene wrote");
            }
        }

        try (LexicalIndex again = new LexicalIndex(damaged)) {
            again.put(key(Tier.STM, 1), "The collector evaluates alarms.", "", "a.md", 1);

            assertThat(again.search(best(10, of(List.of("collector"), Language.ENGLISH)), () -> {})
                            .ranked())
                    .hasSize(1);
            assertThat(damaged.listAll()).doesNotContain("segments_3", "pending_segments_4");
        }
    }

    /** The index keeps the words of what is gone for a while. */
    @Test
    void aWordTellsAsMuchAsBeforeWhenAClaimHasMoved() throws IOException {
        for (int i = 0; i < 5; i++) index.put(key(Tier.STM, i), "Relay " + i + " hums.", "", "a.md", 1);
        index.put(key(Tier.LTM, 5), "The cellar is dry.", "", "a.md", 1);
        double before = weightOf("relay");

        index.put(key(Tier.LTM, 0), "Relay 0 hums.", "", "a.md", 1);
        index.remove(key(Tier.STM, 0));

        assertThat(weightOf("relay")).isCloseTo(before, within(0.1));
    }

    @Test
    void theClaimThatHasMoreOfTheWordsAndTheRarerOnesIsFirst() throws IOException {
        for (int i = 0; i < 20; i++) index.put(key(Tier.STM, i), "Port " + i + " is open.", "", "a.md", 1);
        index.put(key(Tier.LTM, 99), "The gateway has a port.", "", "a.md", 1);

        assertThat(find("gateway port").getFirst()).isEqualTo(key(Tier.LTM, 99));
        LexicalIndex.Ranking ranking =
                index.search(best(3, of(List.of("port", "gateway", "unheard"), Language.ENGLISH)), () -> {});
        assertThat(ranking.weights().get("port")).isLessThan(ranking.weights().get("gateway"));
        assertThat(ranking.weights().get("gateway"))
                .isLessThan(ranking.weights().get("unheard"));
    }

    @Test
    void equalScoresStandInTheOrderOfTheirKeysLongTermFirst() throws IOException {
        index.put(key(Tier.STM, 1), "The buoy is red.", "", "a.md", 1);
        index.put(key(Tier.LTM, 2), "The buoy is red.", "", "a.md", 1);
        index.put(key(Tier.STM, 3), "The buoy is red.", "", "a.md", 1);

        List<MemoryKey> found = find("buoy");
        assertThat(found).isSorted().hasSize(3);
        assertThat(found.getFirst().tier()).isEqualTo(Tier.LTM);
    }

    @Test
    void whatIsPutAgainIsReplacedAndWhatIsRemovedIsGoneAtTheNextSearch() throws IOException {
        index.put(key(Tier.STM, 1), "The buoy is red.", "", "a.md", 1);
        assertThat(find("red")).hasSize(1);
        index.put(key(Tier.STM, 1), "The buoy is green.", "", "a.md", 1);
        assertThat(find("red")).isEmpty();
        assertThat(find("green")).hasSize(1);
        assertThat(index.size()).isEqualTo(1);

        index.remove(key(Tier.STM, 1));
        assertThat(find("green")).isEmpty();
    }

    @Test
    void openingTheIndexClearsWhatTheLastRunLeft() throws IOException {
        index.put(key(Tier.STM, 1), "The buoy is red.", "", "a.md", 1);
        assertThat(find("buoy")).hasSize(1);
        index.close();

        index = new LexicalIndex(directory);

        assertThat(find("buoy")).isEmpty();
        assertThat(index.size()).isZero();
    }

    private void reopen(String build) throws IOException {
        index.close();
        index = new LexicalIndex(directory, Optional.of(build));
    }

    private void keepThreeClaims() throws IOException {
        reopen("a");
        index.put(key(Tier.LTM, 1), "The buoy is red.", "Harbour", "a.md", 1);
        index.put(key(Tier.LTM, 2), "The walrus is asleep.", "Harbour", "a.md", 2);
        index.put(key(Tier.LTM, 3), "The ferry is late.", "Harbour", "a.md", 3);
        index.keep();
    }

    @Test
    void ofAKeptIndexOnlyWhatIsPutAgainStaysAndAsItIsNow() throws IOException {
        keepThreeClaims();
        reopen("a");
        assertThat(index.size()).isEqualTo(3);

        index.put(key(Tier.LTM, 1), "The buoy is red.", "Harbour", "a.md", 1);
        index.put(key(Tier.LTM, 3), "The ferry is late.", "Timetable", "a.md", 3);
        assertThat(index.sweep()).isTrue();
        index.purge();

        assertThat(find("harbour")).containsExactly(key(Tier.LTM, 1));
        assertThat(find("timetable")).containsExactly(key(Tier.LTM, 3));
        try (DirectoryReader files = DirectoryReader.open(directory)) {
            assertThat(files.docFreq(new Term(LexicalIndex.TEXT, "walrus"))).isZero();
        }
    }

    @Test
    void aPurgeAlsoTakesTheCopyThatACrashLeftInShortTermMemory() throws IOException {
        reopen("a");
        index.put(key(Tier.STM, 1), "The walrus is asleep.", "Harbour", "a.md", 1);
        index.keep();
        reopen("a");
        index.put(key(Tier.LTM, 1), "The walrus is asleep.", "Harbour", "a.md", 1);

        index.remove(key(Tier.LTM, 1));
        index.purge();

        try (DirectoryReader files = DirectoryReader.open(directory)) {
            assertThat(files.docFreq(new Term(LexicalIndex.TEXT, "walrus"))).isZero();
        }
    }

    @Test
    void whatWasRemovedIsIndexedWhenItComesBack() throws IOException {
        keepThreeClaims();
        reopen("a");

        index.remove(key(Tier.LTM, 1));
        index.put(key(Tier.LTM, 1), "The buoy is red.", "Harbour", "a.md", 1);
        index.sweep();
        index.put(key(Tier.LTM, 2), "The walrus is asleep.", "Harbour", "a.md", 2);

        assertThat(find("harbour")).containsExactlyInAnyOrder(key(Tier.LTM, 1), key(Tier.LTM, 2));
    }

    @Test
    void aKeptIndexWeighsAsOneThatIsMadeAnew() throws IOException {
        keepThreeClaims();
        double anew = weightOf("buoy");
        index.put(key(Tier.STM, 4), "The buoy is gone.", "", "a.md", 4);
        index.keep();
        index.remove(key(Tier.STM, 4));
        index.keep();

        reopen("a");

        assertThat(weightOf("buoy")).isEqualTo(anew);
    }

    @Test
    void whereTheDiskHasNoRoomBesideAKeptIndexItBeginsEmpty() throws IOException {
        keepThreeClaims();
        index.close();
        Directory full = new FilterDirectory(directory) {
            @Override
            public IndexOutput createOutput(String name, IOContext context) throws IOException {
                if (listAll().length > 0) throw new IOException("No space left on device");
                return super.createOutput(name, context);
            }
        };

        index = new LexicalIndex(full, Optional.of("a"));

        assertThat(index.size()).isZero();
    }

    @Test
    void theIndexOfAnotherBuildIsNotUsed() throws IOException {
        keepThreeClaims();

        reopen("b");

        assertThat(index.size()).isZero();
    }

    @Test
    void noFileOfAKeptIndexMayHaveAWrongBit() throws IOException {
        keepThreeClaims();
        index.close();

        for (String hurt : directory.listAll()) {
            Directory copy = new ByteBuffersDirectory();
            for (String name : directory.listAll())
                try (IndexInput from = directory.openInput(name, IOContext.DEFAULT);
                        IndexOutput to = copy.createOutput(name, IOContext.DEFAULT)) {
                    byte[] bytes = new byte[(int) from.length()];
                    from.readBytes(bytes, 0, bytes.length);
                    if (name.equals(hurt)) bytes[bytes.length / 2] ^= 1;
                    to.writeBytes(bytes, bytes.length);
                }
            try (LexicalIndex damaged = new LexicalIndex(copy, Optional.of("a"))) {
                assertThat(damaged.size()).as(hurt).isZero();
            }
        }
    }

    @Test
    void aWordWithoutEndOrAQuestionOfThousandsOfWordsDoesNoHarm() throws IOException {
        index.put(key(Tier.STM, 1), "x".repeat(100_000) + " buoy", "", "a.md", 1);
        assertThat(find("buoy")).hasSize(1);

        StringBuilder many = new StringBuilder("buoy");
        for (int i = 0; i < 5000; i++) many.append(" w").append(i);
        assertThat(find(many.toString())).hasSize(1);
        assertThat(index.search(best(5, of(List.of(), Language.ENGLISH)), () -> {})
                        .ranked())
                .isEmpty();
    }

    @Test
    void findsTheMessagesAroundOneThatMatchesButNotThoseOfAnotherChatOrDocument() throws IOException {
        String at = " \u203A 2026-05-01 09:0";
        index.put(key(Tier.STM, 1), "Ana: Off to bed.", "Ana" + at + "1", "chat.txt", 1);
        index.put(key(Tier.STM, 2), "Ana: Morning!", "Ana" + at + "2", "chat.txt", 4);
        index.put(key(Tier.STM, 3), "Ben: Hi.", "Ben" + at + "3", "chat.txt", 5);
        index.put(key(Tier.STM, 4), "Ana: Who has the key of the greenhouse?", "Ana" + at + "4", "chat.txt", 6);
        index.put(key(Tier.LTM, 5), "Ben: Carla, I think.", "Ben" + at + "5", "chat.txt", 9);
        index.put(key(Tier.STM, 6), "Ben: Or her brother.", "Ben" + at + "6", "chat.txt", 11);
        index.put(key(Tier.STM, 7), "Dan: No idea.", "Dan" + at + "5", "other.txt", 7);
        index.put(key(Tier.STM, 8), "Nobody knows.", "Notes", "chat.txt", 7);

        LexicalIndex.Ranking found = index.search(best(10, of(List.of("greenhous"), Language.ENGLISH)), () -> {});

        assertThat(found.ranked()).extracting(LexicalIndex.Ranked::key).containsExactly(key(Tier.STM, 4));
        assertThat(found.beside()).containsExactlyInAnyOrder(key(Tier.STM, 2), key(Tier.STM, 3), key(Tier.LTM, 5));
    }

    @Test
    void aShortStemIsMendedOnlyWhereADoubleLetterWasTypedOnce() throws IOException {
        index.put(key(Tier.LTM, 1), "Middle Red cuts wood by the post.", "", "a.md", 1);

        assertThat(find("Midle")).containsExactly(key(Tier.LTM, 1));
        assertThat(find("port")).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "waitng, waiting",
        "comunity, community",
        "manchster, Manchester",
        "grup, group",
        "wirte, write",
        "bougth, bought",
        "servise, service",
        "color, colour",
        "colour, color",
        "center, centre",
        "centre, center",
        "organized, organised",
        "organised, organized",
        "licenses, licences",
        "favorite, favourite",
        "keybpard, keyboard",
        "consumeables, consumables",
        "Pelwiness, Pelliness"
    })
    void aSlipIsMendedByItsLettersWhateverItDoesToTheStem(String typed, String meant) throws IOException {
        index.put(key(Tier.LTM, 1), "It is " + meant + ".", "", "a.md", 1);

        assertThat(find("What is " + typed)).containsExactly(key(Tier.LTM, 1));
    }

    @ParameterizedTest
    @CsvSource({
        "letters, latter",
        "printer, pointer",
        "remotely, remove",
        "upload, unload",
        "chair, chain",
        "grandpa, grandma",
        "black, back"
    })
    void aWordThatMemoryLacksIsNotTakenForAnother(String typed, String other) throws IOException {
        index.put(key(Tier.LTM, 1), "It is " + other + ".", "", "a.md", 1);

        assertThat(find("What is " + typed)).isEmpty();
    }

    @Test
    void aWordThatWasAskedForInVainIsFoundOnceMemoryHasIt() throws IOException {
        index.put(key(Tier.LTM, 1), "The pump is red.", "", "a.md", 1);
        assertThat(find("kettle")).isEmpty();

        index.put(key(Tier.LTM, 2), "The kettle is blue.", "", "a.md", 2);

        assertThat(find("kettle")).containsExactly(key(Tier.LTM, 2));
    }

    @Test
    void aGermanWordFindsItsCompoundsBehindItselfAndACompoundItsParts() throws IOException {
        List<String> claims = List.of(
                "Der Beitrag ist im Mai fällig.",
                "Der Jahresbeitrag ist im Mai fällig.",
                "Die Leiter ist im Mai fällig.");
        for (int at = 0; at < claims.size(); at++) index.put(key(Tier.LTM, at), claims.get(at), "", "a.md", at + 1);

        assertThat(index.search(best(10, of(List.of("beitrag"), Language.GERMAN)), () -> {})
                        .ranked())
                .extracting(LexicalIndex.Ranked::key)
                .containsExactly(key(Tier.LTM, 0), key(Tier.LTM, 1));
        assertThat(index.search(best(10, of(List.of("holzleit"), Language.GERMAN)), () -> {})
                        .ranked())
                .extracting(LexicalIndex.Ranked::key)
                .containsExactly(key(Tier.LTM, 2));
        assertThat(index.search(best(10, of(List.of("beitrag"), Language.ENGLISH)), () -> {})
                        .ranked())
                .hasSize(1);
    }

    @Test
    void aLongQuestionWhoseWordsAllHaveManyKinIsStillSearched() throws IOException {
        List<String> terms = new ArrayList<>();
        for (int word = 0; word < 130; word++) {
            String term = "lamp" + (char) ('a' + word % 13) + (char) ('a' + word / 13) + "k";
            terms.add(term);
            for (char end = 'a'; end < 'n'; end++)
                index.put(key(Tier.LTM, 100 * word + end), "Das ist der " + term + end + "ock.", "", "a.md", 1);
        }

        assertThat(index.search(best(10, of(terms, Language.GERMAN)), () -> {}).ranked())
                .hasSize(10);
    }

    /** A question that was asked in these very terms. */
    private static Question of(List<String> terms, Language language) {
        Map<String, String> words = new LinkedHashMap<>();
        terms.forEach(term -> words.put(term, term));
        return new Question("", "", language, Question.Asks.THING, words, Set.of());
    }

    private static RecallMessage.Search best(int depth, Question question) {
        return new RecallMessage.Search(1, question, depth, Optional.empty(), false);
    }
}
