package dev.darm.learning.reward;

import com.typesafe.config.Config;
import dev.darm.agent.Answer;
import dev.darm.agent.AnswerPolicy;
import dev.darm.agent.Conclusion;
import dev.darm.settings.Checked;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.random.RandomGenerator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The {@link AnswerPolicy} of a node. It rewards each answer, keeps the ways that led to it in a {@link MarkovGraph}, and where it may steer, moves each
 * fork's probabilities towards the action of greater value. Its states are a kind of question at a fork, so there are never more than 27. It begins
 * anew with each start.
 */
public final class RewardedPolicy implements AnswerPolicy {

    private static final Logger LOG = LoggerFactory.getLogger("dev.darm.reward");
    private static final Pattern KIND = Pattern.compile("\\b(who|what|when|where|which|why|how many|how)\\b");
    private static final int LOOKED_AT = 80;
    private static final double DISCOUNT = 0.99;
    /** Answers that may still get a thumb. */
    private static final int WAITING = 2_048;
    /** An action is compared with the other when both were taken so often. */
    private static final int LEAST_TIMES = 5;

    private static final int MOST_WRITERS = 64;
    /** Answers; between two sweeps each renews the values of its own states only. */
    private static final int SWEEP_EVERY = 256;

    /**
     * The keys {@code darm.learning.reward.*}.
     *
     * @param leastShare of the questions at a fork that go other ways than the best
     */
    public record Settings(boolean steer, double leastShare) {

        public static Settings of(Config darm) {
            Checked reward = Checked.section(darm, "learning").section("reward");
            return new Settings(reward.flag("steer"), reward.number("least-share", 0.01, 0.5));
        }
    }

    /**
     * A way from a state.
     *
     * @param value the reward to be expected from there on
     * @param share of the questions that take it now
     */
    public record Way(String state, String action, long times, double value, double share) {}

    /**
     * Whoever gives answers: the cache, quoting, a model, or teams.
     *
     * @param reward the mean of its answers
     * @param advantage beside the others; they got other questions, so it proves nothing
     */
    public record Writer(String name, long answers, double reward, double advantage) {}

    /** All that it has learned. */
    public record View(boolean steers, List<Way> ways, List<Writer> writers) {}

    private record Step(String state, String action) {}

    /** The ways from a state, the usual one first, and the share of the questions that each gets. */
    private record Choice(List<String> ways, double[] shares) {

        String likeliest() {
            int best = 0;
            for (int i = 1; i < shares.length; i++) if (shares[i] > shares[best]) best = i;
            return ways.get(best);
        }

        /** @param lot from 0 to below 1 */
        String drawn(double lot) {
            int way = 0;
            for (double upTo = shares[0]; upTo <= lot && way + 1 < shares.length; upTo += shares[way]) way++;
            return ways.get(way);
        }
    }

    private static final class Episode {
        final List<Step> steps = new ArrayList<>();
        /** Null until the answer is given. */
        @Nullable
        Tally writer;

        boolean answered;
        boolean sourced;
        double confidence;
        double right;
        double seconds;
        double memory;
        double credited;
        long times;

        double reward() {
            Reward reward = Reward.of(answered, confidence, right, seconds, memory);
            return (sourced ? reward : reward.withoutSources()).total();
        }
    }

    private static final class Tally {
        long answers;
        double sum;
    }

    private final Settings settings;
    private final RandomGenerator random;
    private final MarkovGraph<String> graph = new MarkovGraph<>(DISCOUNT);
    private final SortedMap<String, Choice> choices = new TreeMap<>();
    private final LinkedHashMap<String, Episode> episodes = new LinkedHashMap<>();
    private final SortedMap<String, Tally> writers = new TreeMap<>();
    private long answers;

    public RewardedPolicy(Settings settings, RandomGenerator random) {
        this.settings = settings;
        this.random = random;
    }

    @Override
    public synchronized double rewardOf(String answer) {
        Episode episode = episodes.get(answer);
        return episode == null ? 0 : episode.reward();
    }

    @Override
    public synchronized int states() {
        return graph.size();
    }

    @Override
    public synchronized boolean goesUsualWay(String answer, String question, Fork fork) {
        return chosen(answer, question, Checked.word(fork), List.of(fork.usual, fork.other))
                .equals(fork.usual);
    }

    @Override
    public synchronized String writer(String answer, String question, List<String> ways) {
        return chosen(answer, question, "writer", ways);
    }

    private String chosen(String answer, String question, String fork, List<String> ways) {
        Matcher kind = KIND.matcher(
                question.substring(0, Math.min(LOOKED_AT, question.length())).toLowerCase(Locale.ROOT));
        String state = (kind.find() ? kind.group() : "other") + ", " + fork;
        List<Step> steps = episode(answer).steps;
        if (!steps.isEmpty() && steps.getLast().state.equals(state)) {
            if (ways.contains(steps.getLast().action)) return steps.getLast().action;
            steps.removeLast();
        }
        Choice choice = choices.get(state);
        if (choice == null || !choice.ways.equals(ways)) {
            choice = new Choice(List.copyOf(ways), atFirst(ways.size()));
            choices.put(state, choice);
            graph.prune(state, ways);
        }
        String way = settings.steer ? choice.drawn(random.nextDouble()) : ways.getFirst();
        steps.add(new Step(state, way));
        return way;
    }

    private double[] atFirst(int ways) {
        double others = settings.steer ? settings.leastShare : 0;
        double[] shares = new double[ways];
        Arrays.fill(shares, others / (ways - 1));
        shares[0] = 1 - others;
        return shares;
    }

    private Episode episode(String answer) {
        Episode episode = episodes.computeIfAbsent(answer, _ -> new Episode());
        if (episodes.size() > WAITING) episodes.pollFirstEntry();
        return episode;
    }

    @Override
    public synchronized void earned(String answer, double reward) {
        Episode episode = episode(answer);
        episode.memory += reward;
        correct(episode);
    }

    @Override
    public synchronized void given(Answer answer) {
        Episode episode = episode(answer.id());
        episode.answered = !answer.abstained() && !answer.late();
        episode.sourced = !answer.sources().isEmpty();
        episode.seconds = answer.latencyMicros() / 1e6;
        credit(
                answer.id(),
                episode,
                answer.confidence(),
                answer.inference() == Answer.Inference.MODEL ? answer.by() : Checked.word(answer.inference()));
    }

    @Override
    public synchronized void given(String answer, Conclusion conclusion, double confidence) {
        Episode episode = episode(answer);
        episode.answered = !conclusion.output().isEmpty();
        episode.sourced = conclusion.sourced();
        episode.seconds = conclusion.seconds();
        credit(answer, episode, confidence, "teams");
    }

    private void credit(String answer, Episode episode, double confidence, String by) {
        episode.confidence = confidence;
        episode.right = confidence;
        episode.credited = episode.reward();
        String name = episode.answered ? by : "no answer";
        // a server says itself what its model is called
        Tally writer = writers.computeIfAbsent(
                writers.size() < MOST_WRITERS || writers.containsKey(name) ? name : "others", _ -> new Tally());
        writer.answers++;
        writer.sum += episode.credited;
        episode.writer = writer;
        List<Step> steps = episode.steps;
        for (int i = 0; i < steps.size(); i++) {
            boolean last = i == steps.size() - 1;
            episode.times = graph.observe(
                    steps.get(i).state,
                    steps.get(i).action,
                    last ? episode.credited : 0,
                    last ? null : steps.get(i + 1).state);
        }
        LOG.debug("{} {} in all", answer, episode.credited);
        if (!settings.steer) return;
        if (++answers % SWEEP_EVERY == 0) graph.sweep();
        steps.reversed().forEach(step -> improve(step.state));
    }

    @Override
    public synchronized void judged(String answer, boolean right) {
        Episode episode = episodes.get(answer);
        if (episode == null) return;
        episode.right = right ? 1 : 0;
        correct(episode);
    }

    private void correct(Episode episode) {
        if (episode.writer == null) return;
        double difference = episode.reward() - episode.credited;
        episode.credited += difference;
        episode.writer.sum += difference;
        if (!episode.steps.isEmpty())
            graph.correct(episode.steps.getLast().state, episode.steps.getLast().action, episode.times, difference);
    }

    private void improve(String state) {
        Choice before = Objects.requireNonNull(choices.get(state));
        // the answer may have gone a way that is offered no more
        graph.prune(state, before.ways);
        graph.backUp(state);
        SortedMap<String, MarkovGraph.Action> known = graph.actions(state);
        known.values().removeIf(action -> action.times() < LEAST_TIMES);
        if (known.size() < 2) return;
        double[] ofKnown = GroupAdvantage.of(
                known.values().stream().mapToDouble(MarkovGraph.Action::value).toArray());
        double[] advantages = new double[before.ways.size()];
        int next = 0;
        for (String way : known.keySet()) advantages[before.ways.indexOf(way)] = ofKnown[next++];
        double[] reference = atFirst(advantages.length);
        Choice after = new Choice(before.ways, GroupAdvantage.step(before.shares, advantages, reference, reference[1]));
        choices.put(state, after);
        if (!after.likeliest().equals(before.likeliest()))
            LOG.info("questions at \"{}\" mostly go the way \"{}\" now", state, after.likeliest());
    }

    public synchronized View view() {
        // a way has three forks at most
        graph.sweep();
        graph.sweep();
        List<Way> ways = new ArrayList<>();
        choices.forEach((state, choice) -> graph.actions(state).forEach((name, action) -> {
            int way = choice.ways.indexOf(name);
            if (way >= 0) ways.add(new Way(state, name, action.times(), action.value(), choice.shares[way]));
        }));
        double[] means = writers.values().stream()
                .mapToDouble(one -> one.sum / one.answers)
                .toArray();
        double[] advantages = GroupAdvantage.of(means);
        List<Writer> all = new ArrayList<>();
        writers.forEach(
                (name, one) -> all.add(new Writer(name, one.answers, means[all.size()], advantages[all.size()])));
        return new View(settings.steer, ways, all);
    }
}
