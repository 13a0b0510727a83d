package dev.darm.agent;

import static org.assertj.core.api.Assertions.assertThat;

import dev.darm.memory.claim.LongTermEntry;
import dev.darm.memory.claim.LongTermEntry.Standing;
import dev.darm.memory.claim.Passage;
import dev.darm.memory.encoding.ClaimExtractor;
import dev.darm.memory.recall.Bench;
import dev.darm.memory.recall.Found;
import dev.darm.memory.recall.RecallMessage;
import dev.darm.memory.recall.Tier;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.ShrinkingMode;
import org.junit.jupiter.api.Test;

/** The cache as a real agent fills it. */
class CacheLawsTest {

    private static final List<String> JOBS = List.of("wiki", "calendar", "mail", "archive", "shop");

    private static String name(int number) {
        return "Station " + (char) ('A' + number / 26) + "or" + (char) ('a' + number % 26) + "ek";
    }

    private static String question(int station) {
        return "Which port does " + name(station) + " listen on?";
    }

    private static LongTermEntry learn(AgentWithNotes agent, int station, int port) throws IOException {
        return agent.learn(station + "-" + port + ".md", name(station) + " listens on port " + port + ".")
                .getFirst();
    }

    /** Every second question asks by way of the station's job, so that the cache keeps a chain. */
    @Property(tries = 4, seed = "1", shrinking = ShrinkingMode.OFF)
    void whateverIsAskedAndSupersededInWhateverOrderOnlyWhatHoldsIsServed(@ForAll long seed) throws IOException {
        Random random = new Random(seed);
        try (AgentWithNotes agent = new AgentWithNotes(Optional.empty())) {
            List<LongTermEntry> held = new ArrayList<>();
            for (int station = 0; station < 5; station++) held.add(learn(agent, station, 1_000 + station));
            for (int station = 0; station < 5; station++)
                agent.learn("jobs.md", name(station) + " hosts the " + JOBS.get(station) + ".");
            int cached = 0;
            for (int step = 0; step < 200; step++) {
                int station = random.nextInt(held.size());
                LongTermEntry old = held.get(station);
                String question = random.nextBoolean()
                        ? question(station)
                        : "Which port does the machine that hosts the " + JOBS.get(station) + " listen on?";
                if (random.nextInt(5) == 0) {
                    boolean oldFirst = random.nextBoolean();
                    if (oldFirst) agent.memory.learn(old.withStanding(Standing.WITHDRAWN));
                    if (oldFirst)
                        assertThat(agent.ask(question).text())
                                .isNotEqualTo(old.claim().text());
                    held.set(station, learn(agent, station, 2_000 + step));
                    agent.memory.learn(old.superseded(held.get(station).commitment()));
                    continue;
                }
                Answer answer = agent.ask(question);
                assertThat(answer.text()).as(question).isEqualTo(old.claim().text());
                if (answer.tier().equals(Optional.of(Tier.RRC))) cached++;
            }
            assertThat(cached).isGreaterThan(20);
        }
    }

    /** DARM-ANN 6.0 §7.4 does not say what is asked. Here it is 100 questions, the n-th of them 1/n as often as the first. */
    @Test
    void aColdCacheAnswersFourOfFiveAfterTwoHundredQuestions() throws IOException {
        Random random = new Random(1);
        try (AgentWithNotes agent = new AgentWithNotes(Optional.empty())) {
            for (int station = 0; station < 100; station++) learn(agent, station, 1_000 + station);
            int[] hits = new int[3];
            for (int asked = 0; asked < 300; asked++) {
                int station = (int) Math.pow(101, random.nextDouble()) - 1;
                if (agent.ask(question(station)).tier().equals(Optional.of(Tier.RRC))) hits[asked / 100]++;
            }

            System.out.println("hits of each hundred questions: " + Arrays.toString(hits));
            assertThat(hits[0]).isLessThan(70);
            assertThat(hits[2]).isGreaterThanOrEqualTo(80);
        }
    }

    /** The cache has room for a quarter of memory, and its entries have gone stale. No other node knows a question on them. */
    @Test
    void aCycleOfReplayWarmsTheCacheForWhatIsAskedInTheWordsOfItsEntries() throws IOException {
        try (Bench memory = new Bench("a", Bench.settings("darm.recall.rrc { capacity = 40, shard.capacity = 10 }"))) {
            List<LongTermEntry> all = new ArrayList<>();
            for (int station = 0; station < 200; station++) {
                Passage said = new Passage(
                        "a.md",
                        station + 1,
                        "",
                        name(station) + " listens on port " + (1_000 + station) + ".",
                        Optional.empty());
                all.add(Corpus.entry(ClaimExtractor.extract(said).getFirst(), Standing.HELD)
                        .atLeast(0.97, 0, 3));
                memory.learn(all.get(station));
            }
            List<Integer> cold = new ArrayList<>();
            for (int station = 0; cold.size() < 20; station++)
                if (!(memory.ask(all.get(station).claim().text()) instanceof Found.Hit)) cold.add(station);
            memory.pass(Duration.ofDays(60));

            memory.tell(new RecallMessage.Replayed(
                    cold.stream().map(station -> all.get(station).commitment()).toList()));

            int questions = 0;
            for (int station : cold) {
                if (memory.ask(question(station)) instanceof Found.Hit) questions++;
                assertThat(memory.ask(all.get(station).claim().text())).isInstanceOf(Found.Hit.class);
            }
            System.out.println("of 20 new questions on what was replayed the cache answers " + questions);
        }
    }
}
