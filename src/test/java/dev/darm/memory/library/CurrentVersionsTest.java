package dev.darm.memory.library;

import static org.assertj.core.api.Assertions.assertThat;

import dev.darm.codec.Hash;
import dev.darm.memory.claim.AgentSource;
import dev.darm.memory.claim.Asker;
import dev.darm.memory.claim.Document;
import dev.darm.memory.claim.Passage;
import dev.darm.memory.claim.SourceScope;
import dev.darm.memory.library.LibraryMessage.Entry;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import org.junit.jupiter.api.Test;

class CurrentVersionsTest {

    private static final Instant START = Instant.parse("2026-03-04T05:06:07Z");
    private static final List<String> THINGS = List.of("North gate", "mill", "Ada", "battery 7");

    private static String word(String agent, int number, String... things) {
        return new AgentSource(
                        agent,
                        "farm",
                        AgentSource.NONE,
                        AgentSource.number("2026-03-%02d".formatted(1 + number % 28), "n" + number, List.of(things)))
                .uri();
    }

    private static Entry entry(String uri, int time, boolean saysSomething) {
        List<Passage> passages =
                saysSomething ? List.of(new Passage(uri, 1, "", "said at " + time, Optional.empty())) : List.of();
        Document document = new Document(uri, START, passages);
        return new Entry(uri, document.content(), START.plusSeconds(time));
    }

    @Test
    void newerWordsForOtherUsersTakeNoPlaceFromOnesOwn() {
        CurrentVersions current = new CurrentVersions();
        String own = word("tom@ada", 1, "mill");
        current.note(entry(own, 1, true));
        for (int i = 2; i < 9; i++) current.note(entry(word("tom@bo", i, "mill"), i, true));
        Optional<Asker> ada = Asker.of(Optional.empty(), Optional.of("ada"));

        assertThat(current.about(List.of("mill"), ada, 2)).containsOnlyKeys(own);
        assertThat(current.about(List.of(), ada, 2)).containsOnlyKeys(own);
    }

    @Test
    void namesAreComparedWithoutCapitalsAndUnderscores() {
        CurrentVersions current = new CurrentVersions();
        String uri = word("ada@home", 1, "North_Gate", "mill");
        current.note(entry(uri, 1, true));

        assertThat(current.about(List.of("north gate"), Optional.empty(), 5)).containsOnlyKeys(uri);
        assertThat(current.about(List.of("MILL"), Optional.empty(), 5)).containsOnlyKeys(uri);
        assertThat(current.about(List.of("north"), Optional.empty(), 5)).isEmpty();
        assertThat(current.about(List.of("home"), Optional.empty(), 5)).isEmpty();
    }

    @Test
    void aWithdrawnWordIsGoneUntilItIsToldAgainWhateverTheOrderOfTheNews() {
        CurrentVersions current = new CurrentVersions();
        String uri = word("ada", 1, "mill");
        current.note(entry(uri, 2, false));
        current.note(entry(uri, 1, true));
        assertThat(current.about(List.of("mill"), Optional.empty(), 5)).isEmpty();
        assertThat(current.of(new SourceScope("agent:ada"))).isEmpty();
        assertThat(current.size()).isZero();

        current.note(entry(uri, 3, true));
        assertThat(current.about(List.of("mill"), Optional.empty(), 5)).containsOnlyKeys(uri);
        assertThat(current.of(new SourceScope("agent:ada"))).containsOnlyKeys(uri);
    }

    @Property(tries = 100)
    void aPartOfAWordStaysWithdrawnWhateverTheTimesAndTheOrderOfTheNews(@ForAll int seed) {
        Random random = new Random(seed);
        String uri = AgentSource.of(word("ada", 1, "mill"))
                .orElseThrow()
                .with(AgentSource.PART + "5e")
                .uri();
        Entry told = entry(uri, random.nextInt(4), true);
        List<Entry> news = new ArrayList<>(
                List.of(told, entry(uri, random.nextInt(4), true), entry(uri, random.nextInt(4), false)));
        Collections.shuffle(news, random);
        CurrentVersions current = new CurrentVersions();

        news.forEach(current::note);

        assertThat(current.about(List.of("mill"), Optional.empty(), 5)).isEmpty();
        assertThat(current.latest("ada", "farm", 5)).isEmpty();
        assertThat(current.isUnchanged(uri, told.content(), START.plusSeconds(86_400)))
                .isTrue();
    }

    @Test
    void whatAnAgentSaidLastIsKnownAlsoWhereItNamesNothing() {
        CurrentVersions current = new CurrentVersions();
        String first = word("ada", 9);
        String second = word("ada", 3);
        current.note(entry(first, 1, true));
        current.note(entry(second, 2, true));
        current.note(entry(word("bob", 5), 3, true));

        assertThat(current.latest("ada", "farm", 5).keySet()).containsExactly(second, first);
        assertThat(current.latest("ada", "farm", 1).keySet()).containsExactly(second);
        assertThat(current.latest("ada", "shop", 5)).isEmpty();

        current.note(entry(second, 4, false));
        current.note(entry(first, 5, true));
        assertThat(current.latest("ada", "farm", 5)).containsOnlyKeys(first);
    }

    /** What is found by the marks is what a look at each word would find, the newest first. */
    @Property(tries = 100)
    void aLookAtOneThingFindsWhatALookAtAllWouldFind(@ForAll int seed) {
        Random random = new Random(seed);
        CurrentVersions current = new CurrentVersions();
        TreeMap<String, Hash> told = new TreeMap<>();
        TreeMap<String, List<String>> about = new TreeMap<>();
        for (int time = 1; time <= 200; time++) {
            int number = random.nextInt(60);
            List<String> things = new ArrayList<>();
            for (int i = number % 3; i > 0; i--) things.add(THINGS.get((number + i) % THINGS.size()));
            String uri = word("ada", number, things.toArray(String[]::new));
            Entry entry = entry(uri, time, random.nextInt(3) > 0);
            current.note(entry);
            about.put(uri, things);
            if (entry.content().equals(entry(uri, time, false).content())) told.remove(uri);
            else told.put(uri, entry.content());
        }
        List<String> asked = THINGS.subList(0, random.nextInt(THINGS.size()));
        int most = 1 + random.nextInt(30);

        List<String> expected = told.keySet().stream()
                .filter(uri -> about.getOrDefault(uri, List.of()).stream()
                        .anyMatch(thing -> asked.isEmpty() || asked.contains(thing)))
                .sorted(Comparator.comparing(
                                (String uri) -> current.find(uri).orElseThrow().at())
                        .reversed())
                .limit(most)
                .toList();
        assertThat(current.about(asked, Optional.empty(), most).keySet()).containsExactlyElementsOf(expected);
        assertThat(told).containsAllEntriesOf(current.about(asked, Optional.empty(), most));
    }
}
