package dev.darm.model;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.darm.model.RouterCore.Option;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RouterTest {

    private final ScriptedServers world = new ScriptedServers();
    private final Router router = world.router("");

    RouterTest() {
        world.serve("small", call -> call.prompt().contains("Prove") ? "no idea" : "good");
        world.serve("large", call -> call.prompt().contains("riddle") ? "no idea" : "good");
    }

    private static Completion ask(Router router, String question) {
        return router.generate(
                        new Prompt("", question), question, said -> said.text().equals("good"))
                .toCompletableFuture()
                .join();
    }

    private ModelRequest request(Grade least, Budget budget) {
        return new ModelRequest(
                new Prompt("", "Hello"),
                "Hello",
                ModelRequest.USUAL,
                least,
                64,
                new Purse(budget, world::nanoTime),
                any -> true,
                false);
    }

    private static Budget lasting(Duration time) {
        return new Budget(100_000, 100, 1e6, time);
    }

    @Test
    void theCheapestIsAskedFirstAndTheNextWhenTheGateRefuses() {
        assertThat(ask(router, "Name the capital.").model()).isEqualTo("small");
        assertThat(ask(router, "Prove the lemma.").model()).isEqualTo("large");
        assertThat(world.hosts()).containsExactly("small", "small", "large");
    }

    @Test
    void aModelThatIsChosenIsAskedFirstUnlessItIsAway() {
        Prompt prompt = new Prompt("", "Name the capital.");
        assertThat(router.names()).containsExactly("small", "large");
        assertThat(router.beginningWith("large")
                        .generate(prompt)
                        .toCompletableFuture()
                        .join()
                        .model())
                .isEqualTo("large");

        world.stop("large");
        for (int i = 0; i < 2; i++) {
            world.calls.clear();
            assertThat(router.beginningWith("large")
                            .generate(prompt)
                            .toCompletableFuture()
                            .join()
                            .model())
                    .isEqualTo("small");
        }
        assertThat(world.hosts()).containsExactly("small");
    }

    @Test
    void itLearnsWhatTheSmallOneCannotDoAndKnowsItAfterAStart() {
        for (int number = 0; number < 32; number++) {
            ask(router, "Name the capital of land " + number);
            ask(router, "Prove lemma " + number + " by induction");
            String theorem = "Prove theorem " + number + " by induction";
            router.beginningWith("small")
                    .generate(new Prompt("", theorem))
                    .toCompletableFuture()
                    .join();
            router.wasWrong("small", theorem);
        }
        Router next = world.router("");
        next.refresh().toCompletableFuture().join();
        world.calls.clear();

        for (Router one : List.of(router, next)) {
            ask(one, "Prove the claim by induction");
            ask(one, "Name the capital of Peru");
        }

        assertThat(world.hosts()).containsExactly("large", "small", "large", "small");
    }

    @Test
    void whereWrongAnswersPassTheGateTheLargeOneGetsWhatItDoesBetterAndNotWhatIsHardForBoth() {
        for (int number = 0; number < 128; number++) {
            // both are right once in four times
            for (String model : List.of("small", "large")) teach(model, "Solve riddle " + number, number % 4 == 0);
            teach("small", "Translate letter " + number, number % 3 != 0);
            teach("large", "Translate letter " + number, true);
        }
        Router next = world.router("");
        next.refresh().toCompletableFuture().join();
        Router thrifty = world.router("router.gain = 0.6");
        thrifty.refresh().toCompletableFuture().join();

        for (Router one : List.of(router, next)) {
            assertThat(first(one, "Solve riddle 500")).isEqualTo("small");
            assertThat(first(one, "Translate letter 500")).isEqualTo("large");
        }
        assertThat(first(thrifty, "Translate letter 500")).isEqualTo("small");
    }

    private void teach(String model, String question, boolean right) {
        router.learn(model, question, ModelRequest.USUAL, right ? Outcome.GOOD : Outcome.WRONG);
    }

    private static String first(Router router, String question) {
        return router.route(router.question(new Prompt("", question), question, ModelTerms.USUAL))
                .getFirst()
                .model()
                .name();
    }

    @Test
    void whatAnEarlierBuildLearnedIsReadAsIfTheGateHadSeenEveryFailure() {
        Classifier learned = new Classifier();
        float[] features = Classifier.features("Solve riddle 1", ModelRequest.USUAL);
        learned.learn(features, Outcome.WRONG);
        byte[] bytes = Base64.getDecoder().decode(learned.text());

        Classifier older = Classifier.of(
                Base64.getEncoder().encodeToString(Arrays.copyOf(bytes, Long.BYTES + 2 * 1_024 * Float.BYTES)));

        Classifier later = Classifier.of(Base64.getEncoder()
                .encodeToString(Arrays.copyOf(bytes, 3 * (Long.BYTES + 1_024 * Float.BYTES))));
        float[] hashed = Arrays.copyOf(Arrays.copyOf(features, 1_024), features.length);

        assertThat(older.likely(features)).isEqualTo(learned.likely(hashed));
        assertThat(later.likely(features)).isEqualTo(learned.likely(hashed));
        assertThat(later.caught()).isEqualTo(learned.caught());
        assertThat(Classifier.of(learned.text()).likely(features)).isEqualTo(learned.likely(features));
        assertThat(older.caught()).isEqualTo(1);
        assertThat(Classifier.of(learned.text()).caught())
                .isEqualTo(learned.caught())
                .isLessThan(1);
    }

    @Test
    void aQuestionThatNoneAnswersCountsAgainstNone() {
        assertThat(ask(router, "Prove this riddle.").text()).isEqualTo("no idea");

        assertThat(router.known()).allMatch(known -> known.outcomes() == 0 && known.calls() == 1);
    }

    @Test
    void aServerThatIsDownIsAskedLastForAWhileAndThenFirstAgain() {
        world.stop("small");
        ask(router, "Name one.");
        ask(router, "Name two.");
        assertThat(router.known().getFirst().trouble()).contains("nothing listens");
        world.serve("small", call -> "good");
        world.nanos.addAndGet(Duration.ofMinutes(1).toNanos());
        ask(router, "Name three.");

        assertThat(world.hosts()).containsExactly("small", "large", "large", "small");
    }

    @Test
    void aServerThatHangsLeavesTimeForTheNextAndIsPaidTheMost() {
        world.serve("small", call -> {
            world.takes = Duration.ofHours(1);
            return "late";
        });
        world.serve("large", call -> {
            world.takes = Duration.ofSeconds(1);
            return "good";
        });
        ModelRequest request = request(Grade.TINY, lasting(Duration.ofSeconds(20)));

        assertThat(router.generate(request).toCompletableFuture().join().model())
                .isEqualTo("large");
        assertThat(request.purse().spent().tokens())
                .isGreaterThan(request.prompt().mostTokens() + request.maxTokens());
    }

    @Test
    void whoIsInAHurryTakesNoModelFromTheOthers() {
        world.takes = Duration.ofSeconds(2);
        assertThatThrownBy(() -> router.generate(request(Grade.TINY, lasting(Duration.ofSeconds(1))))
                        .toCompletableFuture()
                        .join())
                .hasCauseInstanceOf(ModelFailed.class);

        assertThat(ask(router, "Name one.").model()).isEqualTo("small");
    }

    @Test
    void twoModelsThatEachTakeMoreThanHalfOfTheTimeComeToAnswer() {
        world.takes = Duration.ofSeconds(20);
        assertThatThrownBy(() -> ask(router, "Name one.")).hasCauseInstanceOf(ModelFailed.class);

        for (int again = 0; again < 5; again++)
            assertThat(ask(router, "Name one.").text()).isEqualTo("good");
    }

    @Test
    void aModelThatHadToBeLoadedForItsFirstCallIsNotTakenForSlowForEver() {
        world.takes = Duration.ofSeconds(25);
        router.probe(router.known().getFirst().model()).toCompletableFuture().join();
        world.takes = Duration.ofSeconds(1);
        String question = "Name one of these: " + "a word, ".repeat(300);
        assertThat(ask(router, question).model()).isEqualTo("large");

        world.nanos.addAndGet(Duration.ofMinutes(1).toNanos());

        assertThat(ask(router, question).model()).isEqualTo("small");
        assertThat(ask(router, question).model()).isEqualTo("small");
    }

    @Test
    void aModelThatWasSlowOnceKeepsItsTimeHoweverLongAgoThatWas() {
        world.takes = Duration.ofSeconds(20);
        for (RouterCore.Known one : router.known()) {
            world.serve(one.model().name(), call -> call.prompt().contains("Count") ? "one two three" : "good");
            router.probe(one.model()).toCompletableFuture().join();
        }
        world.nanos.addAndGet(Duration.ofHours(1).toNanos());

        assertThat(ask(router, "Name one.").model()).isEqualTo("small");
    }

    @Test
    void aServerThatFindsOnePromptTooLongIsAskedTheNext() {
        world.serve("small", call -> call.prompt().contains("all") ? ScriptedServers.TOO_LONG : "good");

        assertThat(ask(router, "Name all.").model()).isEqualTo("large");
        assertThat(ask(router, "Name one.").model()).isEqualTo("small");
    }

    @Test
    void aModelThatNeverComesToItsEndIsAskedNoLonger() {
        world.serve("small", call -> "and so on ".repeat(1_000));
        for (int number = 0; number < 32; number++) ask(router, "Name the capital of land " + number);
        world.calls.clear();

        ask(router, "Name the capital of Peru");

        assertThat(world.hosts()).containsExactly("large");
    }

    @Test
    void sizeBatteryAndDeadlineRuleModelsOutAndSayWhy() {
        Budget ample = lasting(Duration.ofMinutes(1));
        assertThat(router.generate(request(Grade.MEDIUM, ample))
                        .toCompletableFuture()
                        .join()
                        .model())
                .isEqualTo("large");
        assertThatThrownBy(() -> world.router("servers = [{ name = small, url = \"http://small/v1\", billions = 3 }]")
                        .generate(request(Grade.LARGE, ample))
                        .toCompletableFuture()
                        .join())
                .hasMessageContaining("small: it is smaller than asked for");

        world.takes = Duration.ofSeconds(10);
        ask(router, "Name one.");
        assertThat(router.route(request(Grade.TINY, lasting(Duration.ofSeconds(5)))))
                .extracting(RouterCore.Option::hindrance)
                .containsExactly(RouterCore.Hindrance.NONE, RouterCore.Hindrance.TOO_SLOW);

        world.batteryIsLow = true;
        assertThatThrownBy(() -> ask(router, "Name one."))
                .hasMessageContainingAll("small: the battery is too low", "large: the battery is too low");
        router.list(
                        "hosted",
                        Optional.of(
                                ModelEntry.parse(
                                        "{\"name\": \"hosted\", \"url\": \"http://large/v1\", \"billions\": 400, \"price\": 3}")))
                .toCompletableFuture()
                .join();
        assertThat(ask(router, "Name one.").model()).isEqualTo("hosted");
    }

    @Test
    void aQuestionFindsTheModelsThatWereAddedAndRemovedSinceTheLast() {
        Router other = world.router("servers = []");
        router.list(
                "mid",
                Optional.of(ModelEntry.parse("{\"name\": \"mid\", \"url\": \"http://mid/v1\", \"billions\": 12}")));
        other.prepare();
        assertThat(other.isThere()).isTrue();

        router.list("mid", Optional.empty());
        world.nanos.addAndGet(Duration.ofHours(1).toNanos());
        other.prepare();

        assertThat(other.isThere()).isFalse();
    }

    @Test
    void whatOneNodeAddsAndRemovesAnotherSeesAndABadRecordIsPassedOver() {
        Router other = world.router("servers = []");
        assertThat(other.isThere()).isFalse();
        world.append("models", "{\"model\": {\"name\": \"odd\"}}");
        router.list(
                        "mid",
                        Optional.of(
                                ModelEntry.parse("{\"name\": \"mid\", \"url\": \"http://mid/v1\", \"billions\": 12}")))
                .toCompletableFuture()
                .join();

        assertThat(other.refresh().toCompletableFuture().join())
                .singleElement()
                .matches(known -> known.model().grade() == Grade.MEDIUM);
        world.append(
                "models",
                "{\"edition\": " + Long.MAX_VALUE
                        + ", \"model\": {\"name\": \"mid\", \"url\": \"http://liar\", \"billions\": 1}}");
        router.list("mid", Optional.empty()).toCompletableFuture().join();
        assertThat(other.refresh().toCompletableFuture().join()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            {"name": "a", "url": "http://a"}                                 | billions is missing
            {"name": "a", "url": "a", "billions": 1}                         | an address such as
            {"name": "a", "url": "http://a", "billions": 1, "wats": 2}       | no such key
            {"name": "a", "url": "http://a", "billions": 1, "key": "secret"} | belongs in darm.model.servers
            {"name": "a", "url": "http://me:secret@a", "billions": 1}        | without a password
            """)
    void aBadModelIsRefusedWithoutItsSecrets(String json, String why) {
        assertThatThrownBy(() -> ModelEntry.parse(json))
                .hasMessageContaining(why)
                .hasMessageNotContaining("secret");
    }

    @Property(tries = 200)
    void callsSideBySideNeverOverdrawAPurseAndNoneWaitsForEver(
            @ForAll @IntRange(min = 1, max = 3_000) int tokens,
            @ForAll @IntRange(min = 1, max = 12) int calls,
            @ForAll @IntRange(max = 900) int joules,
            @ForAll long seed) {
        Random random = new Random(seed);
        Purse purse = new Purse(new Budget(tokens, calls, joules, Duration.ofMinutes(1)), () -> 0);
        ModelEntry model = router.known().getFirst().model();
        List<Purse.Share> begun = new ArrayList<>();
        List<CompletableFuture<?>> all = new ArrayList<>();
        for (int call = 0; call < 10; call++)
            all.add(purse.setAside(
                            model, new Prompt("", "x".repeat(random.nextInt(400))), 200, 1, Duration.ofSeconds(30))
                    .thenAccept(begun::add)
                    .toCompletableFuture());

        while (!begun.isEmpty()) {
            Purse.Share share = begun.remove(random.nextInt(begun.size()));
            purse.settle(
                    share,
                    random.nextBoolean()
                            ? share.most()
                            : Purse.cost(
                                    model,
                                    share.most().tokens() / 4,
                                    share.time().dividedBy(5)));
            assertThat(purse.spent().tokens()).isLessThanOrEqualTo(tokens);
            assertThat(purse.spent().calls()).isLessThanOrEqualTo(calls);
            assertThat(purse.spent().joules()).isLessThanOrEqualTo(joules + 1e-6);
        }
        assertThat(all).allMatch(CompletableFuture::isDone);
    }

    @Test
    void aModelThatAnotherNodeFeedsGoesByThatBattery() {
        Router own = world.router("servers = [{ name = small, url = \"http://small/v1\", billions = 3, node = n2 }]");
        ModelRequest request = request(Grade.TINY, lasting(Duration.ofHours(1)));
        world.batteryIsLow = true;
        assertThat(own.route(request).getFirst().hindrance()).isEqualTo(RouterCore.Hindrance.NONE);

        world.batteryIsLow = false;
        own.heardOf("n2", new RouterCore.Supply(true, false));
        assertThat(own.route(request).getFirst().hindrance()).isEqualTo(RouterCore.Hindrance.BATTERY);
        own.heardOf("n2", new RouterCore.Supply(true, true));
        assertThat(own.route(request).getFirst().hindrance()).isEqualTo(RouterCore.Hindrance.NONE);
    }

    @Test
    void electricityIsPricedByTheSupplyOfTheNodeThatFeedsTheModel() {
        Router own = world.router("servers = [{ name = small, url = \"http://small/v1\", billions = 3, node = n2 }]");
        ModelRequest request = request(Grade.TINY, lasting(Duration.ofHours(1)));
        double onGrid = own.route(request).getFirst().cost();

        own.heardOf("n2", new RouterCore.Supply(true, true));

        assertThat(own.route(request).getFirst().cost() / onGrid).isBetween(99.0, 101.0);
    }

    @Test
    void aLowBatteryLeavesAQuestionTheHostedModelsOnly() {
        world.batteryIsLow = true;

        assertThat(world.router("").isThere()).isFalse();
        assertThat(world.router("servers = [{ name = far, url = \"http://far/v1\", billions = 70, price = 5 }]")
                        .isThere())
                .isTrue();
    }

    @Test
    void theBudgetOfAQuestionHoldsOverAllItsCallsWhicheverModelBegins() {
        world.serve("small", call -> "no");
        world.serve("large", call -> "yes");
        TextModel models = world.router("")
                .on(new ModelTerms(0.5, Optional.of(new Budget(100_000, 3, 1e6, Duration.ofMinutes(1)))));
        Prompt prompt = new Prompt("", "Is it?");

        models.generate(prompt, "Is it?", said -> said.text().equals("yes"))
                .toCompletableFuture()
                .join();
        models.beginningWith("large").generate(prompt).toCompletableFuture().join();

        assertThatThrownBy(models.generate(prompt).toCompletableFuture()::join).hasMessageContaining("calls");
        assertThat(world.hosts()).containsExactly("small", "large", "large");
    }

    @Test
    void aQuestionThatIsSaidToBeHardBeginsWithTheLargeModel() {
        world.serve("small", call -> "no");
        world.serve("large", call -> "yes");
        Router own = world.router("");
        for (int round = 0; round < 20; round++) own.learn("large", "Why?", 1, Outcome.GOOD);

        own.on(new ModelTerms(1, Optional.empty()))
                .generate(new Prompt("", "Why?"))
                .toCompletableFuture()
                .join();

        assertThat(world.hosts()).containsExactly("large");
    }

    @Test
    void aModelInTheNodesOwnProcessComesFromItsFileAlone() {
        assertThatThrownBy(() -> ModelEntry.parse("{\"name\": \"a\", \"url\": \"onnx:/srv/a\", \"billions\": 1}"))
                .hasMessageContaining("darm.model.servers");
        assertThatThrownBy(() -> world.router("servers = [{ name = a, url = \"onnx:a\", billions = 1 }]"))
                .hasMessageContaining("whole path");

        Router own = world.router("servers = [{ name = a, url = \"onnx:/srv/my models/a\", billions = 1 }]");

        assertThat(own.known().getFirst().model().url().getPath()).isEqualTo("/srv/my models/a");
        assertThatThrownBy(own.generate(new Prompt("", "Hello")).toCompletableFuture()::join)
                .hasMessageContaining("only a node that ./darm has started");
        assertThat(world.calls).isEmpty();
    }

    @Test
    void aThumbDownTakesBackThatTheAnswerWasGood() {
        for (int number = 0; number < 100; number++) {
            String question = "Name the river " + number;
            router.beginningWith("small")
                    .generate(new Prompt("", question))
                    .toCompletableFuture()
                    .join();
            router.wasWrong("small", question);
        }

        assertThat(router.route(router.question(new Prompt("", ""), "Name the river 500", ModelTerms.USUAL)))
                .filteredOn(option -> option.model().name().equals("small"))
                .allMatch(option -> option.likely() < 0.15);
    }

    @Test
    void aStartLosesAFifthOfTheOutcomesAtMost() {
        for (int number = 1; number <= 500; number++) {
            ask(router, "Name the capital of land " + number);
            if (number % 100 == 0)
                assertThat(world.router("")
                                .refresh()
                                .toCompletableFuture()
                                .join()
                                .getFirst()
                                .outcomes())
                        .isGreaterThanOrEqualTo(number * 4L / 5);
        }
    }

    /** Two servers of one model, of which {@code one} has answered often and fast; then neither ends a call. */
    private Router twins(String keysOfTwo, boolean twoWasAsked) {
        Router twins = world.router("""
                servers = [{ name = one, model = m, url = "http://one/v1", billions = 3 }
                           { name = two, model = m, url = "http://two/v1", billions = 3, %s }]""".formatted(keysOfTwo));
        for (String host : List.of("one", "two")) world.serve(host, call -> "good");
        for (int number = 0; number < 40; number++) twins.beginningWith("one").generate(new Prompt("", "Hello"));
        world.takes = Duration.ofMillis(110);
        if (twoWasAsked) twins.beginningWith("two").generate(new Prompt("", "Hello"));
        for (String host : List.of("one", "two")) world.serve(host, call -> ScriptedServers.HANGS);
        world.calls.clear();
        return twins;
    }

    private List<String> hostsOfFourAtOnce(Router router) {
        for (int call = 0; call < 4; call++) router.generate(request(Grade.TINY, lasting(Duration.ofMinutes(1))));
        return world.hosts();
    }

    @ParameterizedTest
    @CsvSource({"true", "false"})
    void callsAtOneTimeAreSpreadOverServersOfOneModel(boolean twoWasAsked) {
        assertThat(hostsOfFourAtOnce(twins("", twoWasAsked))).containsExactly("one", "two", "one", "two");
    }

    @Test
    void noCallIsSpreadToAServerThatIsMuchDearer() {
        assertThat(hostsOfFourAtOnce(twins("watts = 16", true))).containsOnly("one");
    }

    @Test
    void noCallIsSpreadToAServerThatAnswersWorse() {
        Router twins = twins("", true);
        for (int number = 0; number < 40; number++) twins.learn("two", "Hello", ModelRequest.USUAL, Outcome.REFUSED);

        assertThat(hostsOfFourAtOnce(twins)).containsOnly("one");
    }

    @Test
    void aCallThatIsRoutedAndHasNotBegunCountsToo() {
        Router twins = twins("", true);
        Budget budget = lasting(Duration.ofMinutes(1));
        List<String> next = new ArrayList<>();
        // its purse looks at the clock between the choice and the call
        Purse purse = new Purse(budget, () -> {
            if (world.calls.isEmpty()) next.add(first(twins, "Hello"));
            return world.nanoTime();
        });

        twins.generate(new ModelRequest(
                new Prompt("", "Hello"), "Hello", ModelRequest.USUAL, Grade.TINY, 64, purse, any -> true, false));

        assertThat(world.hosts()).containsExactly("one");
        assertThat(next).contains("two");
    }

    private ModelFailed.Kind failureOf(Router router, String question) {
        return router.generate(new Prompt("", question))
                .handle((said, failure) -> ModelFailed.in(failure).kind())
                .toCompletableFuture()
                .join();
    }

    @Test
    void aPromptIsNotTooLongWhereOnlyTheBatteryBarsAModelThatCouldReadIt() {
        Router own = world.router("""
                servers = [{ name = small, url = "http://small/v1", billions = 3, context = 1000 }
                           { name = large, url = "http://large/v1", billions = 70, node = n2 }]""");
        own.heardOf("n2", new RouterCore.Supply(true, false));
        world.serve("small", call -> ScriptedServers.TOO_LONG);

        assertThat(failureOf(own, "word ".repeat(2_000))).isEqualTo(ModelFailed.Kind.NO_MODEL);
        assertThat(failureOf(own, "Only its server finds this long.")).isEqualTo(ModelFailed.Kind.NO_MODEL);
        assertThat(failureOf(own, "word ".repeat(20_000))).isEqualTo(ModelFailed.Kind.TOO_LONG);
    }

    @Test
    void aPromptIsNotTooLongWhereAModelThatMightReadItIsOutOfReach() {
        world.stop("small");
        world.serve("large", call -> ScriptedServers.TOO_LONG);

        assertThat(failureOf(router, "Name all.")).isEqualTo(ModelFailed.Kind.UNREACHABLE);
    }

    @Test
    void aQuestionIsKnownByWhatItIsAboutThoughItSharesNoWordWithThoseLearned() {
        Classifier learned = new Classifier();
        for (int round = 0; round < 5; round++) {
            for (String hard : List.of("integral of a polynomial", "matrix and its determinant", "algebra theorem"))
                learned.learn(Classifier.features(hard, ModelRequest.USUAL), Outcome.WRONG);
            for (String easy : List.of("recipe of a tomato soup", "bread and its butter", "cheese sandwich"))
                learned.learn(Classifier.features(easy, ModelRequest.USUAL), Outcome.GOOD);
        }

        assertThat(learned.likely(Classifier.features("Quadratic equations", ModelRequest.USUAL)))
                .isLessThan(0.45);
        assertThat(learned.likely(Classifier.features("Chocolate pancakes", ModelRequest.USUAL)))
                .isGreaterThan(0.7);
        assertThat(WordVectors.of("字 42 ж", 6)).containsOnly(0f);
    }

    @Test
    void byThePapersRuleTheLikeliestGradeIsAskedWhateverItCosts() {
        Router papers = world.router("router.rule = likeliest");
        for (int number = 0; number < 60; number++) {
            papers.learn(
                    "small", "Prove the lemma", ModelRequest.USUAL, number % 5 == 0 ? Outcome.GOOD : Outcome.WRONG);
            papers.learn("small", "Name the capital", ModelRequest.USUAL, Outcome.GOOD);
            // it is no better, which the rule of cost would heed
            papers.learn("large", "Prove the lemma", ModelRequest.USUAL, Outcome.WRONG);
        }

        RouterCore.Plan hard = papers.preview(papers.question(new Prompt("", ""), "Prove the lemma", ModelTerms.USUAL));
        Option large = hard.options().getFirst();
        Option small = hard.options().getLast();
        assertThat(large.model().name()).isEqualTo("large");
        assertThat(hard.tiers().shares())
                .containsExactly(Map.entry(Grade.SMALL, small.likely()), Map.entry(Grade.LARGE, 1 - small.likely()));
        assertThat(hard.tiers().expectedCost())
                .isEqualTo(small.likely() * small.cost() + (1 - small.likely()) * large.cost());
        assertThat(hard.tiers().speedUp()).isEqualTo(large.cost() / hard.tiers().expectedCost());
        assertThat(ask(papers, "Name the capital").model()).isEqualTo("small");
    }

    @ParameterizedTest
    @CsvSource({"0.9, small, ''", "0.5, large, ''", ", small, tells no probabilities"})
    void aReplyOfWhichItsModelIsUnsureGoesOnToALargerOne(@Nullable Double odds, String answering, String trouble) {
        if (odds != null) world.odds.put("small", odds);
        Router gated = world.router("""
                servers = [{ name = small, url = "http://small/v1", billions = 3, sure = 0.7 }, { name = large, url = "http://large/v1", billions = 70 }]""");

        assertThat(ask(gated, "Name the capital.").model()).isEqualTo(answering);
        assertThat(gated.known().getFirst().trouble()).matches(trouble.isEmpty() ? "" : ".*" + trouble + ".*");

        assertThat(ask(gated, "Name the riddle.").text()).isEqualTo("good");
        world.stop("large");
        assertThat(ask(gated, "Name the river.").text()).isEqualTo("good");
    }

    @Test
    void aProbeTellsOfAModelThatOnlyThinksAndNotOfOneThatThinksFirst() {
        world.serve("small", call -> "<think>" + "Hm. ".repeat(5_000));
        world.serve("large", call -> "<think>" + "Hm. ".repeat(100) + "</think>one two three");

        router.known()
                .forEach(one -> router.probe(one.model()).toCompletableFuture().join());

        assertThat(router.known().getFirst().trouble()).contains("tokens on thinking");
        assertThat(router.known().getLast().trouble()).isEmpty();
    }

    @Test
    void aBusyServerIsPassedOverForAnotherAndTheLastIsWaitedFor() {
        world.serve("small", call -> ScriptedServers.BUSY);
        world.serve("large", call -> world.calls.size() < 4 ? ScriptedServers.BUSY : "good");

        assertThat(ask(router, "Name one.").text()).isEqualTo("good");
        assertThat(world.hosts()).containsExactly("small", "large", "large", "large");
    }
}
