package dev.darm.learning;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import dev.darm.codec.ByteReader;
import dev.darm.codec.Hash;
import dev.darm.codec.Octets;
import dev.darm.learning.chain.AdapterCard;
import dev.darm.learning.chain.AdapterRecord;
import dev.darm.learning.chain.AdapterRegistry;
import dev.darm.learning.chain.Endorsement;
import dev.darm.learning.chain.Motion;
import dev.darm.learning.chain.Purpose;
import dev.darm.learning.chain.SignedUpdate;
import dev.darm.learning.file.AdapterFile;
import dev.darm.learning.file.Example;
import dev.darm.learning.train.Averaging;
import dev.darm.ledger.block.Payload;
import dev.darm.ledger.block.PayloadRules;
import dev.darm.memory.claim.LongTermEntry;
import dev.darm.neural.Llama;
import dev.darm.neural.Lora;
import dev.darm.neural.WeightMatrix;
import dev.darm.scenario.run.Poison;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Rounds of training among four heads, of which any may lie, and what the chain makes of their records. */
class RoundsTest {

    private final Heads heads = new Heads();

    private static AdapterCard.Training round(AdapterRegistry.Decided decided) {
        return decided.motion().adapter().flatMap(AdapterCard::training).orElseThrow();
    }

    private static List<String> trainers(AdapterRegistry.Decided decided) {
        return round(decided).parts().stream()
                .map(part -> part.update().trainer())
                .toList();
    }

    private AdapterFile file(AdapterRegistry.Decided decided) {
        return AdapterFile.read(
                heads.node("d").room.shelf().load(decided.motion().file()).orElseThrow());
    }

    private AdapterRegistry.Decided adopt(AdapterFile adapter) {
        return heads.await(heads.node("a")
                .learning
                .adopt(heads.node("a").room.shelf().put(adapter.bytes()), Purpose.NONE, heads.job));
    }

    @Test
    void aRoundIsDeployedWithEveryExampleNamedAndNoHeldOutClaimAmongThem() {
        AdapterRegistry.Decided first = heads.train();

        assertThat(heads.deployed()).isEqualTo(first.motion().file());
        assertThat(trainers(first)).isEqualTo(Heads.NAMES);
        assertThat(first.record().losses().gained()).isPositive();
        AdapterFile file = file(first);
        assertThat(file.examples())
                .doesNotContainAnyElementsOf(file.heldOut())
                .hasSize(64 - file.heldOut().size())
                .allMatch(one -> Objects.requireNonNull(heads.memory.get(one.commitment()))
                                .height()
                        == one.height());
    }

    @Test
    void aLaterRoundGoesOnFromTheDeployedAdapterAndReplaysWhatThatLearned() {
        AdapterRegistry.Decided first = heads.train();
        for (int i = 0; i < 64; i++) heads.know("shed.md", "Rake " + i + " hangs in the shed.");

        AdapterRegistry.Decided second = heads.train("shed.md");

        assertThat(round(second).parent()).isEqualTo(first.motion().file());
        assertThat(round(second).old()).isEqualTo(file(first).examples().size());
        assertThat(second.record().losses().oldBefore())
                .isCloseTo(first.record().losses().freshAfter(), within(1e-6));
    }

    @Test
    void aRoundsFactorsHaveSixteenBits() {
        Lora agreed = file(heads.train()).lora();

        assertThat(agreed.inSixteenBits()).isEqualTo(agreed);
    }

    @Test
    void aSumNamesWhatItsPartsHaveLearnedSoForgettingReachesIt() {
        AdapterFile garden = file(heads.train());
        heads.rollBack("base");
        for (int i = 0; i < 64; i++) heads.know("shed.md", "Rake " + i + " hangs in the shed.");
        AdapterFile shed = file(heads.train("shed.md"));
        AdapterFile sum = AdapterFile.sum(List.of(garden, shed));

        String kept = adopt(sum).motion().file().hex();
        heads.forget(garden.examples().getFirst());

        assertThat(sum.examples()).containsAll(shed.examples());
        assertThatThrownBy(() -> heads.await(heads.node("a").learning.deploy(kept, heads.job)))
                .hasMessageContaining("forgotten since");
    }

    @Test
    void aRoundThatGoesBackInMemoryIsTestedOnWhatItLearns() {
        for (String subject : List.of("shed", "pond"))
            for (int i = 0; i < 600; i++) heads.know(subject + ".md", "Thing " + i + " is in the " + subject + ".");
        TrainingSet set = heads.node("a").room.trainingSet();
        Set<Example> learned = Set.copyOf(
                heads.await(set.choose(entry -> entry.claim().text().contains("pond"), _ -> true, Set.of(), 600))
                        .fresh());

        TrainingSet.Choice choice = heads.await(set.choose(_ -> true, _ -> true, learned, 400));

        assertThat(choice.heldOut())
                .hasSize(TrainingSet.HELD_OUT)
                .filteredOn(one -> Objects.requireNonNull(heads.memory.get(one.commitment()))
                        .claim()
                        .text()
                        .contains("pond"))
                .hasSizeLessThan(3);
    }

    @Test
    void aRollbackThatNamesNoBaseIsOfTheOneThatHasAnAdapter() {
        heads.train();

        heads.await(heads.node("a").learning.rollBack("", "", heads.job));

        assertThat(heads.deployed()).isEqualTo(Hash.ZERO);
    }

    @Test
    void theRankOfTheFirstTrialFitsEveryBase() {
        Llama deep = Llama.untrained(new Llama.Shape(128, 17, 2, 256, 16), 1);

        assertThat(Lora.untrained(deep.shape().projections(), RoundPlan.highestRank(deep, 64), 1)
                        .parameters())
                .isBetween(550_000L, 600_000L);
    }

    @Test
    void aFileThatCannotBeHadIsAskedForMoreAndMoreSeldom() {
        LackingFiles lacking = new LackingFiles();
        lacking.want(Hash.of("file"), "b");
        int tries = 0;
        for (Instant now = Instant.EPOCH; now.getEpochSecond() < 86_400; now = now.plusSeconds(10)) {
            Optional<LackingFiles.Lack> next = lacking.next(_ -> false, now);
            if (next.isEmpty()) continue;
            lacking.failed(next.get(), now);
            tries++;
        }

        assertThat(tries).isBetween(24, 40);
        lacking.tryAgain();
        assertThat(lacking.next(_ -> false, Instant.ofEpochSecond(86_400))).isPresent();
    }

    @Test
    void ofFeedbackWhatAnyNodeGotAThumbUpForIsLearned() {
        List<Hash> claims = heads.memory.values().stream()
                .filter(entry -> !TrainingSet.isHeldOut(entry))
                .map(LongTermEntry::commitment)
                .limit(9)
                .toList();
        heads.node("b").approved.judged(claims.subList(0, 4), true);
        heads.node("d").approved.judged(claims.subList(4, 9), true);
        heads.node("d").approved.judged(claims.subList(8, 9), false);
        NodeAdapters.Order order = new NodeAdapters.Order(
                heads.base().file().hex(), List.of(), true, 1, Optional.of(3), Optional.of(2), false, "");

        AdapterRegistry.Decided decided =
                heads.await(heads.node("a").learning.train(order, heads.job)).getFirst();

        assertThat(file(decided).examples())
                .extracting(Example::commitment)
                .containsExactlyInAnyOrderElementsOf(claims.subList(0, 8));
    }

    @Test
    void aHeadWithoutEnergyIsDoneWithoutAndTwoEndTheRound() {
        heads.dark.add("c");
        Hash deployed = heads.train().motion().file();
        assertThat(heads.progress).contains("without c: it has no energy to spare");

        heads.dark.add("d");
        assertThatThrownBy(heads::train).hasMessageContainingAll("too few heads have trained", "d: it has no energy");
        assertThat(heads.deployed()).isEqualTo(deployed);
    }

    @ParameterizedTest
    @CsvSource({
        "boast, its share was",
        "none, on 0 examples",
        "rank, of rank 3",
        "base, another base",
        "nan, found NaN",
        "cut, cut short",
        "hash, another file than it signed",
        "name, another file than it signed"
    })
    void aBadUpdateIsLeftOutWithItsReason(String fault, String reason) {
        heads.tampering = (from, said) ->
                from.equals("d") && said instanceof LearningMessage.Trained trained ? spoiled(trained, fault) : said;

        assertThat(trainers(heads.train())).containsExactly("a", "b", "c");
        assertThat(heads.progress).anyMatch(line -> line.startsWith("without d") && line.contains(reason));
    }

    private static LearningMessage spoiled(LearningMessage.Trained trained, String fault) {
        byte[] honest = trained.file().toBytes();
        AdapterFile adapter = AdapterFile.read(honest);
        byte[] file = switch (fault) {
            case "rank" ->
                new AdapterFile(adapter.base(), Lora.nearest(adapter.lora().products(), 3)).bytes();
            case "base" -> new AdapterFile(AdapterFiles.builtIn(), adapter.lora()).bytes();
            case "nan" -> ByteBuffer.wrap(honest).putInt(honest.length - 4, -1).array();
            case "cut" -> Arrays.copyOf(honest, honest.length - 1);
            default -> honest;
        };
        int examples = fault.equals("boast")
                ? 1_000_000
                : fault.equals("none") ? 0 : trained.update().examples();
        SignedUpdate signed = SignedUpdate.sign(
                Heads.identity(fault.equals("name") ? "c" : "d"),
                trained.plan(),
                fault.equals("hash") ? Hash.of("other") : Hash.of(file),
                examples);
        return new LearningMessage.Trained(trained.plan(), signed, Octets.of(file));
    }

    @ParameterizedTest
    @CsvSource({
        "result, another adapter than the one proposed",
        "few, 3 heads or more",
        "twice, one each",
        "test, wrong side",
        "clip, averaging or clip"
    })
    void aProposerThatCheatsGetsNoEndorsements(String fault, String reason) {
        heads.tampering = (_, said) -> said instanceof LearningMessage.Examine asked ? cheated(asked, fault) : said;

        assertThatThrownBy(heads::train).hasMessageContainingAll("too few heads agree", reason);
        assertThat(heads.blocks).isEmpty();
    }

    private LearningMessage cheated(LearningMessage.Examine asked, String fault) {
        Motion motion = asked.motion();
        RoundPlan plan = asked.plan().orElseThrow();
        AdapterCard card = motion.adapter().orElseThrow();
        AdapterCard.Training round = card.training().orElseThrow();
        if (fault.equals("test")) {
            // on what it has learned an adapter is always good
            List<Example> learned = plan.fresh().subList(0, 5);
            List<SignedUpdate> updates =
                    round.parts().stream().map(AdapterCard.Part::update).toList();
            return examine(
                    motion,
                    heads.await(new Examiner(heads.node("a").room).averaged("a", plan, updates, learned)),
                    plan,
                    learned);
        }
        List<AdapterCard.Part> parts = switch (fault) {
            case "few" -> round.parts().subList(0, 2);
            case "twice" -> Collections.nCopies(3, round.parts().getFirst());
            default -> round.parts();
        };
        Hash file = fault.equals("result") ? round.parts().getFirst().update().file() : card.file();
        return examine(
                motion,
                new AdapterCard(
                        file,
                        card.rank(),
                        card.alpha(),
                        card.parameters(),
                        Optional.of(new AdapterCard.Training(
                                round.plan(),
                                round.parent(),
                                round.fresh(),
                                round.old(),
                                round.firstBlock(),
                                round.lastBlock(),
                                parts)),
                        card.purpose()),
                fault.equals("clip")
                        ? new RoundPlan(
                                plan.base(),
                                plan.parent(),
                                plan.rank(),
                                plan.hyperparameters(),
                                new Averaging(Averaging.Rule.MEAN, 999),
                                plan.seed(),
                                plan.trainers(),
                                plan.fresh(),
                                plan.old())
                        : plan,
                asked.heldOut());
    }

    private static LearningMessage examine(Motion motion, AdapterCard card, RoundPlan plan, List<Example> heldOut) {
        return new LearningMessage.Examine(
                new Motion(
                        motion.action(),
                        motion.base(),
                        true,
                        Optional.of(card),
                        motion.follows(),
                        motion.height(),
                        "a"),
                Optional.of(plan),
                heldOut);
    }

    @Test
    void aHeadThatHasJustStartedWaitsAWhileForTheOthers() {
        heads.aloneFor = 5;
        heads.await(heads.node("a").learning.gathered(heads.job));
        assertThat(heads.train().motion().file()).isEqualTo(heads.deployed());

        heads.aloneFor = 1_000;
        heads.await(heads.node("a").learning.gathered(heads.job));
        assertThatThrownBy(heads::train).hasMessageContaining("are in reach, and 3 must train");
    }

    @Test
    void theBlockNamesTierAndTaskAndALaterRoundKeepsTheTask() {
        heads.task = "beds";
        heads.train();
        heads.task = "";
        heads.train();

        assertThat(heads.blocks)
                .extracting(block ->
                        AdapterRecord.of(block).motion().adapter().orElseThrow().purpose())
                .containsExactly(Purpose.tiny("beds"), Purpose.tiny("beds"));
        assertThatThrownBy(() -> Purpose.tiny("two\nlines")).hasMessageContaining("printable");
        assertThat(Purpose.tiny("joined\u200d, and not yet in Unicode: \u0378").task())
                .isNotEmpty();
    }

    @Test
    void anImportedAdapterIsKeptAndDeployedOnlyIfItGains() {
        AdapterRegistry.Decided good = heads.train();
        AdapterRegistry.Decided bad =
                adopt(new AdapterFile(heads.base(), Poison.of(file(good).lora())));

        assertThatThrownBy(() -> heads.await(
                        heads.node("b").learning.deploy(bad.motion().file().hex(), heads.job)))
                .hasMessageContaining("gains nothing on held-out claims");
        assertThat(heads.deployed()).isEqualTo(good.motion().file());
    }

    @Test
    void trainingGoesOnFromAnImportedAdapterOfSomeMatrices() {
        SortedMap<String, WeightMatrix> products = file(heads.train()).lora().products();
        heads.rollBack("base");
        products.keySet().removeIf(name -> name.contains("attn_k"));
        Hash imported = adopt(new AdapterFile(heads.base(), Lora.nearest(products, 1)))
                .motion()
                .file();
        heads.await(heads.node("a").learning.deploy(imported.hex(), heads.job));

        assertThat(round(heads.train()).parent()).isEqualTo(imported);
    }

    @Test
    void whatIsForgottenIsNeverDeployedAgainAndTheNextRoundBeginsWithoutIt() {
        AdapterRegistry.Decided first = heads.train();
        AdapterRegistry.Decided second = heads.train();
        Example gone = file(first).examples().getFirst();
        heads.forget(gone);

        assertThatThrownBy(() -> heads.rollBack(""))
                .hasMessageContaining("1 of its examples were forgotten since, the first of block " + gone.height());
        assertThat(heads.deployed()).isEqualTo(second.motion().file());

        AdapterRegistry.Decided anew = heads.train();
        assertThat(round(anew).parent()).isEqualTo(Hash.ZERO);
        assertThat(file(anew).examples()).doesNotContain(gone);
    }

    @Test
    void aClaimThatIsForgottenDuringARoundEndsIt() {
        heads.tampering = (_, said) -> {
            if (said instanceof LearningMessage.Examine asked)
                heads.forget(asked.plan().orElseThrow().fresh().getFirst());
            return said;
        };

        assertThatThrownBy(heads::train).hasMessageContaining("forgotten since");
        assertThat(heads.blocks).isEmpty();
    }

    @Test
    void aRecordThatATombstoneHasOvertakenHasNoEffect() {
        heads.tampering = (from, said) -> {
            if (from.equals("d") && said instanceof LearningMessage.Endorsed)
                heads.commit(new Payload(Payload.TOMBSTONE, new byte[0]));
            return said;
        };

        assertThatThrownBy(heads::train).hasMessageContaining("forgotten while the heads examined it");
        assertThat(heads.deployed()).isEqualTo(Hash.ZERO);
    }

    @Test
    void anExampleMustNameItsOwnBlock() {
        heads.tampering = (_, said) -> {
            if (!(said instanceof LearningMessage.Train(RoundPlan plan))) return said;
            List<Example> misplaced = plan.fresh().stream()
                    .map(one -> new Example(one.height() + 1, one.commitment()))
                    .toList();
            return new LearningMessage.Train(new RoundPlan(
                    plan.base(),
                    plan.parent(),
                    plan.rank(),
                    plan.hyperparameters(),
                    plan.averaging(),
                    plan.seed(),
                    plan.trainers(),
                    misplaced,
                    plan.old()));
        };

        assertThatThrownBy(heads::train).hasMessageContaining("does not say the example");
    }

    @Test
    void listsOfAnImportThatAreTheWrongWayRoundStopNoTraining() {
        AdapterFile trained = file(heads.train());
        heads.rollBack("base");
        Hash imported = adopt(new AdapterFile(trained.base(), trained.lora(), trained.heldOut(), trained.examples()))
                .motion()
                .file();
        heads.await(heads.node("a").learning.deploy(imported.hex(), heads.job));

        assertThat(round(heads.train()).parent()).isEqualTo(imported);
    }

    @Test
    void aNodeThatOnlySaysItIsAtWorkKeepsNobodyFromAFile() {
        Hash file = heads.node("c").room.shelf().put(new byte[] {1, 2, 3});
        heads.tampering = (from, said) -> from.equals("a") ? new LearningMessage.AtWork() : said;

        assertThat(heads.await(heads.node("b").room.files().get(file, "a"))).containsExactly(1, 2, 3);
    }

    @Test
    void noCardNamesTheHashThatStandsForNoAdapter() {
        assertThatThrownBy(() -> new AdapterCard(Hash.ZERO, 1, 2, 3, Optional.empty(), Purpose.NONE))
                .hasMessageContaining("stands for none");
    }

    @Test
    void aRollbackLeadsBackStepByStepAndAnOldRecordCountsNoSecondTime() {
        AdapterRegistry.Decided first = heads.train();
        AdapterRegistry.Decided second = heads.train();

        heads.rollBack("");
        heads.commit(second.record().payload());
        assertThat(heads.deployed()).isEqualTo(first.motion().file());
        assertThatThrownBy(() -> heads.rollBack(second.motion().file().hex()))
                .hasMessageContaining("was not deployed before the present one");

        heads.rollBack("");
        assertThat(heads.deployed()).isEqualTo(Hash.ZERO);
        assertThatThrownBy(() -> heads.rollBack("")).hasMessage("no adapter is deployed for small");
        AdapterRegistry registry = heads.node("c").room.registry();
        assertThat(ByteReader.readAll(registry.bytes(), AdapterRegistry::read).history())
                .hasSize(4)
                .isEqualTo(registry.history());
    }

    @Test
    void theLedgerTakesOnlyWhatMoreThanTwoThirdsSignedForThisChain() {
        AdapterRecord record = heads.train().record();
        List<Endorsement> all = record.endorsements();
        PayloadRules rules = AdapterRecord.rules(Heads.CHAIN);
        Motion other = new Motion(Motion.Action.ROLL_BACK, heads.base(), true, Optional.empty(), Hash.ZERO, 0, "a");

        assertThat(rules.refuse(new AdapterRecord(record.motion(), all.subList(0, 3)).payload(), heads.seats))
                .isEmpty();
        assertThat(rules.refuse(new AdapterRecord(record.motion(), all.subList(0, 2)).payload(), heads.seats))
                .hasValue("heads with a power of 2 agree, 3 must");
        assertThat(rules.refuse(new AdapterRecord(other, all).payload(), heads.seats))
                .isPresent();
        assertThat(AdapterRecord.rules("another").refuse(record.payload(), heads.seats))
                .isPresent();
        byte[] bytes = record.bytes();
        for (int at = 0; at < bytes.length; at += 5) {
            byte[] damaged = bytes.clone();
            damaged[at] ^= (byte) 0x81;
            assertThat(rules.refuse(new Payload(Payload.ADAPTER, damaged), heads.seats))
                    .as("byte %d", at)
                    .isPresent();
        }
    }

    @Test
    void aDamagedFileIsNotUsedAndIsFetchedFromWhoHasItWhole() throws IOException {
        Hash file = heads.train().motion().file();
        for (String name : List.of("a", "b"))
            heads.node(name).room.world().disk().replace("adapters/" + file.hex(), new byte[100]);

        assertThat(heads.await(heads.node("b").learning.verify(file))).isEqualTo(NodeAdapters.FileState.MENDED);
        assertThat(heads.await(heads.node("b").learning.verify(file))).isEqualTo(NodeAdapters.FileState.VERIFIED);
    }
}
