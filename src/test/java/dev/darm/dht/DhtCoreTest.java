package dev.darm.dht;

import static dev.darm.dht.DhtSamples.KEYS;
import static dev.darm.dht.DhtSamples.START;
import static dev.darm.dht.DhtSamples.remembered;
import static dev.darm.dht.DhtSamples.sentences;
import static dev.darm.dht.DhtSamples.taught;
import static dev.darm.dht.DhtSamples.vector;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.darm.codec.Hash;
import dev.darm.dht.Dht.Found;
import dev.darm.dht.Dht.Match;
import dev.darm.dht.DhtMessage.Branches;
import dev.darm.dht.DhtMessage.Copies;
import dev.darm.dht.DhtMessage.Roll;
import dev.darm.dht.DhtMessage.Seen;
import dev.darm.dht.DhtMessage.Write;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DhtCoreTest {

    private static final String QUESTION = "Who looks after Pelwick?";
    private static final List<DhtEntry> SOME = taught(sentences(10));
    private static final List<Hash> OF_PELWICK =
            sentences(1).stream().map(Hash::of).toList();
    private static final DhtEntry ASKED = remembered("asked", QUESTION, 1, START);
    private static final int KEY = KEYS.keysOf(ASKED)[0];

    private static DhtNet net(String settings, int nodes, int devicesEach) {
        return new DhtNet(KEYS, settings, nodes).startAll(devicesEach);
    }

    private static List<Hash> ids(Found found) {
        assertThat(found.complete()).as("complete").isTrue();
        return found.matches().stream().map(Match::id).toList();
    }

    @Test
    void aQuestionFindsTheSentencesOfItsPlaceInOneHopAndAboutTwoCalls() {
        DhtNet net = net("", 4, 25);
        List<DhtEntry> all = taught(sentences(500));
        assertThat(net.put("n0", all)).isEmpty();

        int found = 0;
        for (int i = 0; i < 500; i++) {
            List<Hash> ids = ids(net.find("n1", "Who looks after " + DhtSamples.place(i) + "?"));
            for (DhtEntry entry : all.subList(4 * i, 4 * i + 4)) if (ids.contains(entry.id())) found++;
        }

        assertThat(found).isGreaterThan(1800);
        assertThat(net.core("n1").statistics().hops()).isEqualTo(500);
        assertThat(net.core("n1").statistics().calls()).isBetween(500L, 1000L);
    }

    @Test
    void aSmallTableIsSearchedExactly() {
        DhtNet net = new DhtNet(DhtSamples.keys(sentences(50)), "", 5).startAll(1);
        List<DhtEntry> all = taught(sentences(50));
        net.put("n0", all);

        for (int i = 0; i < 100; i++) {
            float[] question = vector("Which long winding road leads north towards " + DhtSamples.place(i) + "shire?");
            SoughtVector sought = new SoughtVector().set(PackedVector.of(question));
            List<Double> exact = all.stream()
                    .map(entry -> (double) sought.cosine(entry.vector()))
                    .filter(cosine -> cosine >= 0.09999)
                    .sorted(Comparator.reverseOrder())
                    .limit(8)
                    .toList();
            assertThat(net.find("n" + i % 5, question).matches())
                    .map(Match::similarity)
                    .isEqualTo(exact);
        }
    }

    @ParameterizedTest
    @CsvSource({"1,1,1", "1,2,2", "2,1,2", "1,9,3", "2,9,3"})
    void fewDevicesKeepAsManyCopiesAsTheyCan(int nodes, int devicesEach, int copies) {
        DhtNet net = net("", nodes, devicesEach);

        assertThat(net.put("n0", SOME)).isEmpty();

        assertThat(ids(net.find("n0", QUESTION))).containsAll(OF_PELWICK);
        assertThat(net.copies(SOME)).containsExactly(copies);
    }

    @Test
    void aNodeWithoutAClusterAnswersFromWhatItHoldsAndSaysThatItMayLackSomething() {
        DhtNet net = net("", 3, 4);
        net.put("n0", SOME);
        net.pass(10);
        List.of("n1", "n2").forEach(net::stop);
        net.step("n0", core -> core.clusterIs(Set.of()));

        Found found = net.find("n0", QUESTION);

        assertThat(found.complete()).isFalse();
        assertThat(found.matches()).map(Match::id).containsAll(OF_PELWICK);
    }

    @Test
    void whenANodeGoesTheOthersAreNotSentWhatTheyHoldUnderOtherKeys() {
        DhtNet net = net("", 4, 1);
        List<DhtEntry> all = taught(sentences(500));
        net.put("n0", all);
        net.pass(10);
        long[] sent = {0};
        net.loses = (to, message) -> {
            if (message instanceof DhtMessage.Copies copies)
                sent[0] += copies.entries().size();
            return false;
        };

        net.stop("n3");
        net.pass(60);

        assertThat(net.copies(all)).containsExactly(3);
        assertThat(sent[0]).isLessThan(all.size() / 10);
    }

    @Test
    void aNodeThatHasNotHeardTheOthersPromisesNothing() {
        DhtNet net = new DhtNet(KEYS, "", 3);
        net.start("n0", 9);

        assertThat(net.find("n0", QUESTION).complete()).isFalse();
        assertThat(net.now()).isBefore(START.plusSeconds(1));
        assertThat(net.put("n0", SOME).orElseThrow()).contains("2 nodes are silent");
        assertThat(net.find("n0", QUESTION).complete()).isFalse();

        net.after(3_000_000_000L, () -> net.start("n1", 9));
        assertThat(net.put("n0", SOME)).isEmpty();
        assertThat(net.disk("n1")).hasSameSizeAs(SOME);
    }

    @Property(tries = 4)
    void anAcknowledgedWriteSurvivesTheLossOfAllButOneOfItsQuorum(
            @ForAll long seed, @ForAll @IntRange(min = 2, max = 3) int quorum) {
        Random random = new Random(seed);
        DhtNet net = net("write-quorum = " + quorum, 5, 2);
        net.loses = (to, message) -> message instanceof Write && random.nextInt(3) == 0;
        Optional<String> failure = net.put("n0", List.of(ASKED));
        while (failure.isPresent()) failure = net.put("n0", List.of(ASKED));

        List<String> holders = net.holders(ASKED, KEY);
        Collections.shuffle(holders, random);
        for (String device : holders.subList(0, quorum - 1)) net.stop(device.substring(0, 2));

        assertThat(ids(net.find(holders.getLast().substring(0, 2), QUESTION))).containsExactly(ASKED.id());
        net.pass(300);
        assertThat(net.holders(ASKED, KEY)).hasSize(3);
    }

    @Property(tries = 4)
    void afterChurnCrashesAndLostMessagesEachEntryHasJustItsReplicas(
            @ForAll long seed, @ForAll @IntRange(min = 1, max = 5) int nodes) {
        Random random = new Random(seed);
        DhtNet net = net("", nodes, 4);
        net.loses = (to, message) -> random.nextInt(10) == 0;
        List<DhtEntry> acknowledged = new ArrayList<>();

        for (DhtEntry entry : SOME.subList(0, 20)) {
            String node = "n" + random.nextInt(nodes);
            if (net.put(node, List.of(entry)).isEmpty()) acknowledged.add(entry);
            net.toggle(node + "/" + random.nextInt(4));
            net.pass(random.nextDouble(0.05));
            if (random.nextInt(10) > 0) continue;
            net.stop(node);
            net.start(node, 4);
        }
        net.loses = (to, message) -> false;
        for (String node : net.cluster) net.step(node, core -> core.devicesAre(DhtSamples.devices(node, 4)));
        net.pass(400);

        assertThat(net.copies(acknowledged)).containsExactly(3);
    }

    @Test
    void newOwnersCountForNoQuorumAndOldOnesDropNothingUntilTheHandOffIsDone() {
        DhtNet net = net("", 3, 1);
        net.put("n0", SOME);
        net.loses = (to, message) -> message instanceof Copies;

        for (String node : List.of("n3", "n4", "n5")) net.start(node, 30);
        net.pass(10);

        assertThat(net.find("n3", QUESTION).complete()).isFalse();
        assertThat(net.copies(SOME)).containsExactly(3);

        net.loses = (to, message) -> false;
        net.pass(10);

        assertThat(ids(net.find("n3", QUESTION))).containsAll(OF_PELWICK);
        assertThat(net.copies(SOME)).containsExactly(3);
        assertThat(net.disk("n0")).hasSizeLessThan(SOME.size());
    }

    @Test
    void aShelfOfManyPagesIsHandedOffWhole() {
        DhtNet net = net("", 1, 1);
        List<DhtEntry> many = IntStream.range(0, Shelf.DEPTH + 50)
                .mapToObj(i -> DhtEntry.of(
                        Hash.of("" + i), new float[] {1, i < Shelf.DEPTH ? 1 : 0}, new byte[200], 1, START, 0.1, true))
                .toList();
        net.put("n0", many);

        net.start("n1", 1);
        net.pass(1);

        assertThat(net.copies(many)).containsExactly(2);
        assertThat(net.find("n0", new float[] {1}).matches()).hasSize(8).allMatch(match -> match.similarity() > 0.99);
    }

    @Test
    void aDeviceThatIsOffGivesNothingAndReturnsWithWhatItHad() {
        DhtNet net = net("", 3, 5);
        net.put("n0", List.of(ASKED));
        net.pass(1);
        List<String> holders = net.holders(ASKED, KEY);

        holders.forEach(net::toggle);
        assertThat(net.find("n0", QUESTION).matches()).isEmpty();
        net.toggle(holders.getFirst());
        net.pass(5);

        assertThat(net.holders(ASKED, KEY)).hasSize(3);
    }

    private static DhtNet withAWriteThatMissedOneNode() {
        DhtNet net = net("", 3, 1);
        net.put("n0", SOME);
        net.loses = (to, message) -> to.equals("n2") && message instanceof Write;
        net.put("n0", List.of(ASKED));
        net.pass(5);
        assertThat(net.holders(ASKED, KEY)).hasSize(2);
        return net;
    }

    @Test
    void aFindRepairsTheCopyThatItSawBehind() {
        DhtNet net = withAWriteThatMissedOneNode();

        assertThat(ids(net.find("n2", QUESTION))).startsWith(ASKED.id());
        net.pass(3);

        assertThat(net.holders(ASKED, KEY)).hasSize(3);
    }

    @Test
    void antiEntropyCopiesOnlyWhatDiffersAndThenFallsQuiet() {
        DhtNet net = withAWriteThatMissedOneNode();
        List<DhtMessage> sent = new ArrayList<>();
        net.loses = (to, message) -> !sent.add(message);

        net.pass(60);
        assertThat(net.holders(ASKED, KEY)).hasSize(3);
        assertThat(sent)
                .filteredOn(Copies.class::isInstance)
                .flatMap(message -> ((Copies) message).entries())
                .containsExactly(ASKED);

        sent.clear();
        net.pass(60);
        assertThat(sent).hasSize(9).hasOnlyElementsOfTypes(Roll.class, Branches.class);
    }

    @Test
    void antiEntropyWaitsWhileAllBatteriesAreLow() {
        DhtNet net = withAWriteThatMissedOneNode();
        net.sparing.addAll(net.cluster);

        net.pass(300);
        assertThat(net.holders(ASKED, KEY)).hasSize(2);

        net.sparing.clear();
        net.pass(60);
        assertThat(net.holders(ASKED, KEY)).hasSize(3);
    }

    @Test
    void theLaterWriteWinsWhicheverComesFirstAlsoUnderAnotherVector() {
        DhtNet net = net("", 4, 2);
        net.put("n0", List.of(remembered("asked", QUESTION, 0.25, START.plusSeconds(1))));
        net.put("n1", List.of(ASKED));
        assertThat(net.find("n2", QUESTION).matches()).map(Match::fitness).containsExactly(0.25);

        net.put("n1", List.of(remembered("asked", "Something else", 0.5, START.plusSeconds(2))));
        net.pass(200);

        assertThat(ids(net.find("n2", QUESTION))).isEmpty();
        assertThat(ids(net.find("n2", "Something else"))).containsExactly(ASKED.id());
    }

    @Test
    void evictionTakesTheUnfitFirstAndNothingLiveOrPinned() {
        DhtNet net = net("capacity = 2, lifetime = 100 s", 3, 1);
        DhtEntry pinned = DhtEntry.of(Hash.ZERO, vector(QUESTION), new byte[1], 0, START, 0.9, true);
        DhtEntry unfit = remembered("unfit", QUESTION, 0.1, START.plusSeconds(1));
        DhtEntry late = remembered("late", QUESTION, 1, START.plusSeconds(1));
        assertThat(net.put("n0", List.of(ASKED, unfit, pinned))).isEmpty();

        assertThat(net.put("n0", List.of(late)).orElseThrow()).contains("full of live entries");
        net.pass(20);
        assertThat(net.put("n0", List.of(late))).isEmpty();
        net.pass(300);

        assertThat(ids(net.find("n1", QUESTION))).containsExactlyInAnyOrder(pinned.id(), ASKED.id(), late.id());
        assertThat(net.holders(unfit, KEY)).isEmpty();
    }

    @Test
    void ofUnfitEntriesAKeyKeepsTheLatestFewAndAllOwnersTheSame() {
        DhtNet net = net("unfit-capacity = 3", 3, 1);
        List<DhtEntry> unfit = IntStream.range(0, 10)
                .mapToObj(i -> remembered("unfit " + i, QUESTION, 0, START.minusSeconds(100 - i)))
                .toList();
        net.put("n0", List.of(ASKED));
        net.loses = (to, message) -> to.equals("n2") && message instanceof Write;
        for (DhtEntry entry : unfit.subList(5, 10))
            assertThat(net.put("n0", List.of(entry))).isEmpty();
        net.pass(30);
        net.loses = (to, message) -> false;
        net.put("n2", unfit.subList(0, 5));

        net.pass(200);

        for (String node : net.cluster)
            assertThat(net.disk(node).keySet())
                    .containsExactlyInAnyOrder(
                            ASKED.id(),
                            unfit.get(7).id(),
                            unfit.get(8).id(),
                            unfit.get(9).id());
    }

    @Test
    void rememberedQuestionsAreFoundOnlyFromCloseByAndLeaveRoomForSentences() {
        DhtNet net = net("", 3, 1);
        net.put("n0", SOME);
        net.put(
                "n0",
                IntStream.range(0, 100)
                        .mapToObj(i -> remembered("" + i, QUESTION, 1, START))
                        .toList());

        assertThat(ids(net.find("n1", QUESTION))).hasSize(8).containsAll(OF_PELWICK);
        assertThat(net.find("n1", "Who looks after Ashwick?").matches())
                .isNotEmpty()
                .allMatch(Match::pinned);
    }

    @Test
    void unfitEntriesTakeThePlaceOfNoOtherThatIsAsNear() {
        for (int vote = 0; vote < 10; vote++) {
            DhtNet net = net("unfit-capacity = 40", 3, 1);
            DhtEntry voted = remembered("vote " + vote, QUESTION, 0.25, START);
            net.put("n0", SOME);
            net.put(
                    "n0",
                    IntStream.range(0, 40)
                            .mapToObj(i -> remembered("unfit " + i, QUESTION, 0, START))
                            .toList());
            net.put("n0", List.of(voted));

            assertThat(ids(net.find("n1", QUESTION)))
                    .hasSize(8)
                    .contains(voted.id())
                    .containsAll(OF_PELWICK);
        }
    }

    private static String withoutTheKey(DhtNet net) {
        return net.cluster.stream()
                .filter(node -> net.core(node).host().owned(KEY).isEmpty())
                .findFirst()
                .orElseThrow();
    }

    @Test
    void ofAKeyThatIsNotAtHandOneOwnerSearchesAndAnotherVouchesByItsDigest() {
        DhtNet net = net("", 4, 1);
        net.put("n0", List.of(ASKED));
        net.pass(1);
        List<Seen> replies = new ArrayList<>();
        net.loses = (to, message) -> message instanceof Seen seen && !replies.add(seen);

        assertThat(ids(net.find(withoutTheKey(net), QUESTION))).containsExactly(ASKED.id());

        assertThat(replies).map(seen -> seen.neighbours().size()).containsExactlyInAnyOrder(1, 0);
        assertThat(net.core(withoutTheKey(net)).statistics().hops()).isEqualTo(1);
    }

    @Property(tries = 30)
    void aDigestCountsForNothingUntilItsShelfWasSearchedWhoeverIsBehindAndWhateverIsLost(@ForAll long seed) {
        Random random = new Random(seed);
        DhtNet net = net("", 4, 1);
        String asker = withoutTheKey(net);
        String behind = net.core(asker).host().nodesOf(KEY).get(random.nextInt(3));
        net.loses = (to, message) -> to.equals(behind) && message instanceof Write;
        assertThat(net.put(asker, List.of(ASKED))).isEmpty();
        net.loses = (to, message) -> message instanceof Write
                || message instanceof Copies
                || message instanceof Seen && random.nextInt(4) == 0;

        List<Found> complete = Stream.generate(() -> net.find(asker, QUESTION))
                .limit(12)
                .filter(Found::complete)
                .toList();

        assertThat(net.holders(ASKED, KEY)).hasSize(2);
        assertThat(complete)
                .isNotEmpty()
                .allSatisfy(found -> assertThat(ids(found)).containsExactly(ASKED.id()));
    }

    @Test
    void queriesThatAreAskedTogetherShareTheirMessagesAndFindWhatEachFindsAlone() {
        DhtNet net = net("", 4, 25);
        net.put("n0", taught(sentences(300)));
        net.pass(1);
        List<Dht.Query> queries = new ArrayList<>();
        for (int i = 0; i < 30; i++)
            queries.add(new Dht.Query(i, vector("Who looks after " + DhtSamples.place(i) + "?"), i == 7 ? 0 : 8));
        List<DhtMessage> sent = new ArrayList<>();
        net.loses = (to, message) -> !sent.add(message);

        List<List<Found>> replies = net.findEach("n1", queries);

        assertThat(replies).hasSize(1);
        List<Found> together = replies.getFirst().stream()
                .sorted(Comparator.comparing(Found::request))
                .toList();

        assertThat(sent).hasSize(6).hasOnlyElementsOfType(DhtMessage.Bundle.class);
        assertThat(together).map(Found::request).doesNotHaveDuplicates().hasSize(30);
        assertThat(together.get(7)).as("refused").isEqualTo(new Found(7, List.of(), false));
        for (int i = 8; i < 30; i++)
            assertThat(ids(together.get(i)))
                    .isNotEmpty()
                    .isEqualTo(ids(net.find("n1", queries.get(i).vector())));

        net.loses = (to, message) -> to.equals("n3");
        List<List<Found>> besideASilentNode = net.findEach("n1", queries);

        assertThat(besideASilentNode).hasSize(2);
        assertThat(besideASilentNode.getFirst())
                .as("those that did not call it")
                .hasSizeGreaterThan(1);
        assertThatThrownBy(() -> new DhtMessage.Bundle(List.of(new DhtMessage.WantRoll())))
                .hasMessageContaining("not a WantRoll");
    }

    @Test
    void aHotKeyIsCopiedToWhoAsksSparesItsOwnersTheSearchAndIsNeverStale() {
        DhtNet net = net("hot-finds = 10", 4, 1);
        net.put("n0", List.of(ASKED));
        String asker = withoutTheKey(net);
        for (int i = 0; i < 10; i++) net.find(asker, QUESTION);
        net.pass(60);

        assertThat(net.holders(ASKED, KEY)).hasSize(4);
        net.loses = (to, message) ->
                message instanceof Seen seen && !seen.neighbours().isEmpty();
        assertThat(ids(net.find(asker, QUESTION))).containsExactly(ASKED.id());

        net.loses = (to, message) -> false;
        net.put("n0", List.of(remembered("asked", QUESTION, 0.5, net.now())));
        assertThat(net.find(asker, QUESTION).matches()).map(Match::fitness).containsExactly(0.5);
        net.pass(60);
        assertThat(net.disk(asker)).isEmpty();
    }

    @Test
    void badInputIsRefusedCountedAndLoggedOnceAPeer() {
        DhtNet net = net("", 3, 1);

        for (int i = 0; i < 3; i++)
            net.step("n0", core -> core.heard("n1", 2, new Write(1, List.of(KEY), List.of(ASKED))));
        net.step("n0", core -> core.heard("n2", 1, new Roll(true, List.of("n21/7"), List.of(), 0)));
        assertThat(net.find("n0", new float[] {Float.NaN}).complete()).isFalse();
        net.pass(2);

        assertThat(net.core("n0").statistics()).isEqualTo(new Dht.Statistics(3, 0, 0, 0, 0, 5, 0));
        assertThat(net.warnings)
                .satisfiesExactly(
                        line -> assertThat(line).contains("n1", "epoch 2"),
                        line -> assertThat(line).contains("n21/7"),
                        line -> assertThat(line).contains("NaN"));
    }

    @Test
    void aScanGivesEachEntryOnceInTheOrderOfIds() {
        DhtNet net = net("", 1, 5);
        net.put("n0", SOME);
        Shelves shelves = net.core("n0").host().shelves;
        List<DhtEntry> sorted =
                SOME.stream().sorted(Comparator.comparing(DhtEntry::id)).toList();

        assertThat(shelves.scan(Optional.empty(), 30)).isEqualTo(sorted.subList(0, 30));
        assertThat(shelves.scan(Optional.of(sorted.get(29).id()), 30)).isEqualTo(sorted.subList(30, 40));
    }
}
