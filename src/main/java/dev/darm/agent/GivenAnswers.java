package dev.darm.agent;

import dev.darm.codec.Hash;
import dev.darm.memory.claim.Salience;
import dev.darm.memory.knowledge.Skepticism;
import dev.darm.memory.recall.Recall;
import dev.darm.memory.shortterm.StmRequest;
import dev.darm.memory.shortterm.StmShard;
import dev.darm.metrics.Meter;
import dev.darm.model.TextModel;
import dev.darm.world.World;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** The latest answers of an agent, and what comes of a word on one of them. Not for two threads. */
final class GivenAnswers {

    /**
     * @param course that of its conclusion, with what it has earned
     * @param judged whether it has had a thumb
     * @param blamed whether its models have heard that it was wrong
     */
    private record OfTeam(Conclusion conclusion, Course course, boolean judged, boolean blamed) {}

    private final int most;
    private final Desk desk;
    private final EpisodicBuffer buffer;
    private final World world;
    private final Consumer<AgentNews> news;
    private final LinkedHashMap<String, GivenAnswer> answered = new LinkedHashMap<>();
    private final LinkedHashMap<String, OfTeam> ofTeams = new LinkedHashMap<>();

    GivenAnswers(int most, Desk desk, EpisodicBuffer buffer, World world, Consumer<AgentNews> news) {
        this.most = most;
        this.desk = desk;
        this.buffer = buffer;
        this.world = world;
        this.news = news;
    }

    Optional<Course> course(String id) {
        return Optional.ofNullable(answered.get(id))
                .map(GivenAnswer::course)
                .or(() -> Optional.ofNullable(ofTeams.get(id)).map(OfTeam::course));
    }

    /**
     * @param shown the same answer with its confidence calibrated
     * @param claims that it rests on; none for an abstention
     */
    void add(Answer answer, Answer shown, Course course, List<Hash> claims, Optional<TextModel> asked) {
        if (answered.size() >= most) answered.pollFirstEntry();
        boolean highStakes = desk.tuning().isOfHighStakes(answer.text());
        answered.put(answer.id(), GivenAnswer.of(answer, shown.confidence(), course, claims, highStakes, asked));
        desk.policy().given(shown);
        world.meters().set(Meter.POLICY_STATES, desk.policy().states());
        double confidence = answer.abstained() ? 0 : Math.clamp(shown.confidence(), 0, 1);
        buffer.put(episode(shown.id(), confidence, course, claims));
    }

    /** Returns {@code id}. */
    String keep(String id, Conclusion conclusion) {
        if (ofTeams.size() >= most) ofTeams.pollFirstEntry();
        Course course =
                conclusion.isCached() ? earning(id, conclusion.course(), Rewards.Part.CACHE_HIT) : conclusion.course();
        ofTeams.put(id, new OfTeam(conclusion, course, false, false));
        double confidence = course.belief().map(Skepticism.Belief::confidence).orElse(0.0);
        desk.policy().given(id, conclusion, confidence);
        buffer.put(episode(id, confidence, course, conclusion.output()));
        return id;
    }

    private Episode episode(String id, double confidence, Course course, List<Hash> claims) {
        double reward = desk.policy().rewardOf(id);
        long before = buffer.episodes().stream()
                .filter(one -> one.course().question().equalsIgnoreCase(course.question()))
                .count();
        boolean known = !claims.isEmpty()
                && buffer.episodes().stream().anyMatch(one -> one.output().equals(claims));
        Salience.Signals signals =
                new Salience.Signals(known ? 0 : 1, Math.clamp(reward, 0, 1), Salience.frequency(before), confidence);
        return new Episode(
                id,
                course,
                claims,
                reward,
                course.belief().orElse(new Skepticism.Belief(confidence, 1 - confidence)),
                world.now(),
                Salience.score(desk.tuning().weights(), signals));
    }

    Course earning(String id, Course course, Rewards.Part part) {
        desk.outcomes().tell(new Outcomes.Earned(new Rewards.Credit(id, part)));
        desk.policy().earned(id, part.hundredths / 100.0);
        return course.then(Course.Kind.REWARD, part.words());
    }

    /** The first word on an answer is its outcome; more of them do not count more. */
    private void judge(String id, GivenAnswer given, boolean good) {
        given.unjudged().ifPresent(said -> {
            desk.outcomes().tell(new Outcomes.Judged(said.raw(), said.shown(), good, given.highStakes()));
            if (!good && said.model().isPresent())
                said.asked()
                        .ifPresent(model -> model.wasWrong(
                                said.model().get(), given.course().question()));
            answered.put(id, given.judged(rewarded(id, given.course(), given.cached(), good)));
        });
    }

    /** Gives an answer the reward of its outcome, and returns its course with that. */
    private Course rewarded(String id, Course before, boolean cached, boolean good) {
        desk.policy().judged(id, good);
        Course course = cached && !good ? earning(id, before, Rewards.Part.CACHE_MISLED) : before;
        buffer.episode(id)
                .ifPresent(
                        episode -> buffer.put(episode.with(course, desk.policy().rewardOf(id))));
        return course;
    }

    /** The router has counted the answer as good from the start, so only a thumb down is news to it, whatever came before. */
    private void heed(String id, OfTeam kept, boolean good, boolean binding) {
        Conclusion conclusion = kept.conclusion;
        Course course = kept.judged ? kept.course : rewarded(id, kept.course, conclusion.isCached(), good);
        boolean blames = binding && !good && !kept.blamed;
        ofTeams.put(id, new OfTeam(conclusion, course, true, kept.blamed || blames));
        if (blames) conclusion.wasWrong().run();
        if (binding && conclusion.inCache()) tellRecall(course.question(), conclusion.output(), good);
    }

    private void tellRecall(String question, List<Hash> claims, boolean good) {
        desk.recall().tell(good ? new Recall.Accept(question, claims) : new Recall.Refuse(question, claims));
    }

    /** A thumb reinforces, or weakens, the claims that the answer rested on. One that points down also keeps them from answering that question again, until one points up. */
    boolean heed(String id, boolean good, boolean binding) {
        OfTeam ofTeam = ofTeams.get(id);
        if (ofTeam != null) {
            heed(id, ofTeam, good, binding);
            return true;
        }
        GivenAnswer given = answered.get(id);
        if (given == null || given.claims().isEmpty()) return false;
        judge(id, given, good);
        if (!binding) return true;
        List<Hash> claims = given.claims();
        tellRecall(given.course().question(), claims, good);
        desk.shortTerm()
                .tellAll(new StmShard.Reinforce(
                        claims, good ? StmRequest.Signal.APPROVED : StmRequest.Signal.DISAPPROVED));
        news.accept(new AgentNews.Judged(claims.stream().distinct().sorted().toList(), good));
        return true;
    }
}
