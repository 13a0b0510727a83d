package dev.darm.model;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Two cheap models that are often plausibly wrong, and a dear one that is not. */
class SecondOpinionTest {

    private static final String SERVERS = """
            servers = [
              { name = wren, url = "http://wren/v1", billions = 3, price = 0.1, watts = 0 }
              { name = owl, url = "http://owl/v1", billions = 8, price = 0.2, watts = 0 }
              { name = eagle, url = "http://eagle/v1", billions = 70, price = 10, watts = 0 }]
            """;

    private final ScriptedServers world = new ScriptedServers();
    private final Router router = world.router(SERVERS);

    SecondOpinionTest() {
        for (int number = 0; number < 200; number++) {
            String sum = "Add up " + number;
            router.learn("wren", sum, ModelRequest.USUAL, number % 10 < 7 ? Outcome.GOOD : Outcome.WRONG);
            router.learn("owl", sum, ModelRequest.USUAL, number % 10 < 8 ? Outcome.GOOD : Outcome.WRONG);
            router.learn("eagle", sum, ModelRequest.USUAL, number % 20 < 19 ? Outcome.GOOD : Outcome.WRONG);
        }
        answers("7", "7", "9");
    }

    private void answers(String wren, String owl, String eagle) {
        world.serve("wren", call -> wren);
        world.serve("owl", call -> owl);
        world.serve("eagle", call -> eagle);
    }

    private ModelRequest request(int calls) {
        Purse purse = new Purse(new Budget(100_000, calls, 1e6, Duration.ofMinutes(5)), world::nanoTime);
        return new ModelRequest(
                new Prompt("", "Add up 7"),
                "Add up 7",
                ModelRequest.USUAL,
                Grade.TINY,
                64,
                purse,
                said -> !said.text().equals("no idea"),
                false);
    }

    private String ask(int calls) {
        world.calls.clear();
        return router.generate(request(calls)
                        .comparedBy(said -> Optional.of(said.text()).filter(text -> !text.equals("TOOL"))))
                .toCompletableFuture()
                .join()
                .text();
    }

    @Test
    void theDearModelIsAskedOnlyWhereTheCheapOnesDiffer() {
        assertThat(ask(40)).isEqualTo("7");
        assertThat(world.hosts()).containsExactly("owl", "wren");

        answers("8", "7", "9");
        assertThat(ask(40)).isEqualTo("9");
        assertThat(world.hosts()).containsExactly("owl", "wren", "eagle");
    }

    @Test
    void answersThatCannotBeComparedGoToTheDearModelAtOnce() {
        router.generate(request(40)).toCompletableFuture().join();

        assertThat(world.hosts()).containsExactly("eagle");
    }

    @Test
    void aCallOfAToolNeedsNoWitnessAndWhatTheGateRefusesNone() {
        answers("8", "TOOL", "9");
        assertThat(ask(40)).isEqualTo("TOOL");
        assertThat(world.hosts()).containsExactly("owl");

        answers("8", "no idea", "9");
        assertThat(ask(40)).isEqualTo("9");
        assertThat(world.hosts()).containsExactly("owl", "eagle");
    }

    @Test
    void aTightBudgetIsNotSpentOnWitnesses() {
        assertThat(ask(3)).isEqualTo("9");
        assertThat(world.hosts()).containsExactly("eagle");
    }

    @Test
    void theFirstAnswerStandsWhenTheArbiterHasNone() {
        for (String none : List.of("no idea", "TOOL")) {
            answers("8", "7", none);
            assertThat(ask(40)).isEqualTo("7");
            assertThat(world.hosts()).endsWith("eagle");
        }
        world.stop("eagle");
        assertThat(ask(40)).isEqualTo("7");
    }

    @Test
    void whereTheTwoAlwaysDifferNoWitnessIsPaidForLong() {
        answers("in these words", "in those words", "in yet others");
        int witnesses = 0;
        for (int question = 0; question < 100; question++) {
            ask(40);
            if (world.hosts().contains("wren")) witnesses++;
        }

        assertThat(witnesses).isBetween(1, 25);
    }

    @Test
    void anAnswerOfManyTimesTheUsualLengthIsNotWorthTheDearModel() {
        for (int usual = 0; usual < 20; usual++) ask(40);
        String essay = "It is 7. ".repeat(28).strip();
        answers("8", essay, "9");

        assertThat(ask(40)).isEqualTo(essay);
        assertThat(world.hosts()).containsExactly("owl");
    }

    @Test
    void whoIsOverruledByTwoHasBeenWrongAndTheTallyShowsWhatItCost() {
        long before = wrongOfWren();
        ask(40);
        answers("8", "7", "9");
        ask(40);
        assertThat(wrongOfWren()).as("three answers tell nothing").isEqualTo(before);

        answers("8", "7", "7");
        ask(40);

        assertThat(wrongOfWren()).isEqualTo(before + 1);
        assertThat(router.known()).extracting(RouterCore.Known::answers).containsExactly(0L, 1L, 2L);
        RouterCore.Tally tally = router.tally();
        assertThat(List.of(tally.requests(), tally.escalated())).containsExactly(3L, 2L);
        assertThat(tally.cost() / tally.dearest()).isBetween(0.3, 0.8);
    }

    private long wrongOfWren() {
        RouterCore.Option wren = router.route(request(40)).stream()
                .filter(one -> one.model().name().equals("wren"))
                .findFirst()
                .orElseThrow();
        return Math.round((1 - wren.usually()) * (2 + router.known().getFirst().outcomes()) - 1);
    }
}
