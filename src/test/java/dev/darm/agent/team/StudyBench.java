package dev.darm.agent.team;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.darm.codec.Hash;
import dev.darm.model.Budget;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * The study of {@code ./darm team study} at its default hours and runs, before <em>modelled</em> servers whose figures are all chosen. Each kind of task has a rule, with which
 * in its prompt an agent is right more often; any other change of a prompt draws a tenth of its answers anew. The critic names the rule of the task that it is shown
 * in some of its turns, and else gives advice that is no use.
 */
final class StudyBench {

    private static final List<String> KINDS = List.of("prices", "dates", "weights", "names", "routes", "shares");
    private static final List<String> RULES = List.of(
            "Give prices in cents.",
            "Write dates with the year first, then the month.",
            "Turn all weights into grams before adding them.",
            "Put names with the family name last.",
            "Count routes in both directions, and leave out those that are closed.",
            "Round shares to whole per cent.");
    private static final List<String> ADVICE =
            List.of("Think hard.", "Read the task twice.", "Be exact.", "Work step by step.", "Trust no first guess.");

    private static final int TASKS = 360;
    private static final double RIGHT_WITHOUT = 0.4;
    private static final double RIGHT_WITH = 0.9;
    private static final double DRAWN_ANEW = 0.1;
    private static final double INSIGHT = 0.3;

    private static final Pattern CASE = Pattern.compile("[Tt]ask: Case (\\d+)");

    private final Random random = new Random(Long.getLong("seed", 1));

    public static void main(String[] args) throws JsonProcessingException {
        List<TeamTask> tasks = IntStream.range(0, TASKS)
                .mapToObj(number -> new TeamTask("Case " + number + " of " + KINDS.get(number % KINDS.size()), "7"))
                .toList();
        Team team = TeamBench.team(
                "layers = [{ name = one, agents = [{ name = a, role = clerk, prompt = \"Be brief.\" }] }]");
        List<Integer> hours = List.of(100, 500, 1_000);
        int runs = 3;
        StudyBench models = new StudyBench();
        try (TeamBench bench = new TeamBench("")) {
            for (String host : List.of("small", "large"))
                bench.world.serve(host, call -> {
                    bench.world.calls.clear();
                    return models.reply(call.prompt());
                });
            int calls = (int) ConvergenceStudy.calls(team, tasks, hours, runs, bench.workshop.settings());
            Budget budget = new Budget(Long.MAX_VALUE, calls, Double.MAX_VALUE, Duration.ofDays(7));
            Examination examination = new Examination(bench.runner, bench.workshop, budget, bench.cancellation);
            ConvergenceStudy.Report report = new ConvergenceStudy(team, tasks, examination, System.err::println)
                    .carryOut(hours, runs)
                    .toCompletableFuture()
                    .join();
            System.out.printf(
                    "modelled, within %,d calls:%n%s%n",
                    calls, new ObjectMapper().writerWithDefaultPrettyPrinter().writeValueAsString(report));
        }
    }

    private String reply(String prompt) {
        Matcher task = CASE.matcher(prompt);
        if (!task.find()) throw new IllegalArgumentException("a prompt without a task: " + prompt);
        String rule = RULES.get(Integer.parseInt(task.group(1)) % RULES.size());
        if (prompt.contains("You are the critic"))
            return "ADD: " + (random.nextDouble() < INSIGHT ? rule : ADVICE.get(random.nextInt(ADVICE.size())));
        double hardness = share(share("anew" + prompt) < DRAWN_ANEW ? prompt : task.group(1));
        return "ANSWER: " + (hardness < (prompt.contains(rule) ? RIGHT_WITH : RIGHT_WITHOUT) ? 7 : 3);
    }

    /** 0 to 1, the same for the same text. */
    private static double share(String text) {
        return Math.floorMod(Hash.of("drawn " + text).prefix(), 1_000) / 1e3;
    }
}
