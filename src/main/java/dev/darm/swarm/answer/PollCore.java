package dev.darm.swarm.answer;

import dev.darm.codec.ByteReader;
import dev.darm.codec.Hash;
import dev.darm.codec.MalformedBytes;
import dev.darm.dht.Dht;
import dev.darm.dht.DhtEntry;
import dev.darm.swarm.genome.QuestionVector;
import dev.darm.swarm.life.Complaints;
import dev.darm.swarm.life.ResourceBroker;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** The side of the node that is asked: it reads the DHT, polls agents, takes the median, and passes feedback on. Times are monotonic nanoseconds. */
public final class PollCore {

    /** The surroundings of a poll. */
    public interface Hands {

        /** Has the DHT searched; the result comes to {@link #found}. */
        void find(long number, float[] vector, int most);

        /** Has an entry stored, and tells why it was not. */
        void store(DhtEntry entry, Consumer<Optional<String>> failure);

        void send(String node, PollMessage message);
    }

    /** An agent's fitness counts up to so much above the reputation of its node. */
    private static final double BENEFIT_OF_DOUBT = 0.1;

    /** A node weighs at most this share of all others together. */
    private static final double MOST_BESIDE_OTHERS = 0.9;

    private static final double LEAST_WEIGHT = 0.001;
    private static final int MOST_OPEN = 4096;

    private record Open(Polled poll, Consumer<SwarmAnswer> answered, Consumer<SwarmRefusal> refused) {}

    /** @param number among the words that this node has stored; above all while it is on its way */
    private record Written(Polled.Vote vote, long number) {}

    private final String self;
    private final PollSettings settings;
    private final ResourceBroker broker;
    private final Complaints complaints;
    private final Hands hands;
    private final LinkedHashMap<Long, Open> open = new LinkedHashMap<>();
    private final LinkedHashMap<String, Polled> given = new LinkedHashMap<>();
    private final LinkedHashMap<Hash, Written> written = new LinkedHashMap<>();
    private long stored;
    private long next;
    private long answers;
    private long judged;
    private long liked;

    /** @param first the number of the first question, 0 or more; drawn, so that no id of an earlier start comes again */
    public PollCore(
            String self, long first, PollSettings settings, ResourceBroker broker, Complaints complaints, Hands hands) {
        this.self = self;
        this.next = first;
        this.settings = settings;
        this.broker = broker;
        this.complaints = complaints;
        this.hands = hands;
    }

    /** Exactly one of the two consumers is called, at the first {@link #tick} after the deadline at the latest. */
    public void ask(
            String question,
            QuestionVector vector,
            long now,
            Consumer<SwarmAnswer> answered,
            Consumer<SwarmRefusal> refused) {
        if (open.size() >= MOST_OPEN) {
            refused.accept(unavailable(MOST_OPEN + " questions are open already"));
            return;
        }
        Polled poll = new Polled(next++, question, vector, now);
        poll.storedBefore = stored;
        open.put(poll.number, new Open(poll, answered, refused));
        // as many again for what users said of each
        hands.find(poll.number, vector.values(), (settings.remember() ? 2 : 1) * settings.responses());
    }

    public void found(Dht.Found found, long now) {
        Open waiting = open.get(found.request());
        if (waiting == null) return;
        Polled poll = waiting.poll();
        for (Dht.Match match : found.matches()) {
            try {
                poll.add(
                        ByteReader.readAll(match.value(), StoredResponse::read),
                        match.similarity(),
                        new Polled.Vote(match.fitness(), match.written()),
                        settings.responses());
            } catch (MalformedBytes e) {
                complaints.note("the DHT", Complaints.Kind.BAD_MESSAGE, String.valueOf(e.getMessage()));
            }
        }
        poll.dropRejected();
        poll.partial = !found.complete();
        if (poll.responses.isEmpty() && found.complete()) {
            open.remove(poll.number);
            waiting.answered().accept(new SwarmAnswer("", "", "", 0, 0, 0, 0, (now - poll.askedAt) / 1e6, false));
            return;
        }
        List<String> nodes = poll.responses.isEmpty() ? List.of() : broker.nodesToAsk(settings.nodes());
        if (nodes.isEmpty()) {
            close(waiting, now);
            return;
        }
        poll.seats = Math.ceilDiv(settings.agents(), nodes.size());
        poll.awaited.addAll(nodes);
        PollMessage message =
                new PollMessage.Poll(poll.number, poll.vector, poll.slate(settings.networkWeight()), poll.seats);
        for (String node : nodes) hands.send(node, message);
    }

    public void heard(String from, PollMessage.Voices said, long now) {
        Open waiting = open.get(said.number());
        if (waiting == null || !waiting.poll().awaited.remove(from)) return;
        Polled poll = waiting.poll();
        if (!areSound(from, said.voices(), poll)) broker.earned(from, 0);
        else if (!said.voices().isEmpty()) poll.voices.put(from, said.voices());
        if (poll.awaited.isEmpty()) close(waiting, now);
    }

    private boolean areSound(String from, List<PollMessage.Voice> voices, Polled poll) {
        for (PollMessage.Voice voice : voices) {
            if (voices.size() > poll.seats || voice.choice() < 0 || voice.choice() >= poll.responses.size()) {
                complaints.note(
                        from,
                        Complaints.Kind.BAD_MESSAGE,
                        "%d voices, one for response %d; expected up to %d, for one of %d"
                                .formatted(voices.size(), voice.choice(), poll.seats, poll.responses.size()));
                return false;
            }
            if (!complaints.isFitness(from, voice.fitness())) return false;
        }
        return true;
    }

    /** Answers the questions whose deadline is over, by the voices that came. */
    public void tick(long now) {
        while (!open.isEmpty()) {
            Open oldest = open.firstEntry().getValue();
            if (now - oldest.poll().askedAt < settings.deadline().toNanos()) return;
            close(oldest, now);
        }
    }

    private void close(Open waiting, long now) {
        Polled poll = waiting.poll();
        open.remove(poll.number);
        poll.awaited.forEach(broker::wasSilent);
        if (poll.voices.isEmpty()) {
            waiting.refused()
                    .accept(unavailable(
                            poll.responses.isEmpty()
                                    ? "too few devices of the DHT answered in time"
                                    : "no agent answered in time"));
            return;
        }
        double[] weights = weights(poll);
        int agents = 0;
        for (List<PollMessage.Voice> voices : poll.voices.values()) agents += voices.size();
        poll.answer = poll.slate(settings.networkWeight()).median(weights);
        String id = SwarmAnswer.id(self, poll.number);
        given.put(id, poll);
        if (given.size() > settings.awaitingFeedback()) given.pollFirstEntry();
        answers++;
        Lesson lesson = poll.responses.get(poll.answer).lesson();
        double agreement = weights[poll.answer] / Slate.sum(weights);
        waiting.answered()
                .accept(new SwarmAnswer(
                        id,
                        lesson.text(),
                        lesson.topic(),
                        poll.similarity(poll.responses.get(poll.answer)),
                        agreement,
                        agents,
                        poll.voices.size(),
                        (now - poll.askedAt) / 1e6,
                        poll.partial));
    }

    /** The weight behind each response. Of three nodes or more none outweighs the others, however fit it has become by never giving what users reject. */
    private double[] weights(Polled poll) {
        List<double[]> byNode = new ArrayList<>();
        poll.voices.forEach((node, voices) -> {
            double[] own = new double[poll.responses.size()];
            double most = broker.reputation(node) + BENEFIT_OF_DOUBT;
            for (PollMessage.Voice voice : voices)
                own[voice.choice()] += Math.clamp(voice.fitness(), LEAST_WEIGHT, most);
            byNode.add(own);
        });
        double all = Slate.sum(byNode.toArray(double[][]::new));
        double[] weights = new double[poll.responses.size()];
        for (double[] own : byNode) {
            double sum = Slate.sum(own);
            double scale = byNode.size() < 3 ? 1 : Math.min(1, MOST_BESIDE_OTHERS * (all - sum) / sum);
            for (int i = 0; i < own.length; i++) weights[i] += scale * own[i];
        }
        return weights;
    }

    /** Takes a user's word on an answer, once; {@code done} is told when the DHT holds it, or why not. */
    public void judge(String id, boolean good, Instant now, Consumer<Optional<SwarmRefusal>> done) {
        Polled poll = given.get(id);
        if (poll == null || poll.good != null && !(poll.unstored && poll.good == good)) {
            SwarmRefusal refusal = poll == null
                    ? SwarmRefusal.Kind.UNKNOWN.because(
                            "no answer has the id '" + id + "'",
                            "that of one of the last " + settings.awaitingFeedback()
                                    + " answers since the start of a node in reach")
                    : SwarmRefusal.Kind.CONFLICT.because(
                            "the answer " + id + " has had its feedback", "one for each answer");
            complaints.note(Complaints.CLIENT, Complaints.Kind.BAD_FEEDBACK, refusal.why());
            done.accept(Optional.of(refusal));
            return;
        }
        if (poll.good == null) {
            reward(poll, good);
            Written since = written.get(poll.entryId());
            if (since != null && since.number > poll.storedBefore) poll.overtaken(since.vote);
        }
        poll.unstored = false;
        if (settings.remember()) store(poll, poll.entry(good, now), done);
        else done.accept(Optional.empty());
    }

    private void store(Polled poll, DhtEntry entry, Consumer<Optional<SwarmRefusal>> done) {
        Written underWay = new Written(new Polled.Vote(entry.fitness(), entry.written()), Long.MAX_VALUE);
        written.putLast(entry.id(), underWay);
        if (written.size() > settings.awaitingFeedback()) written.pollFirstEntry();
        hands.store(entry, failure -> {
            written.replace(entry.id(), underWay, new Written(underWay.vote, ++stored));
            poll.unstored = failure.isPresent();
            done.accept(failure.map(
                    why -> unavailable("the agents have the feedback, but the DHT did not store it: " + why)));
        });
    }

    private void reward(Polled poll, boolean good) {
        poll.good = good;
        judged++;
        if (good) liked++;
        var judgement = new PollMessage.Judgement(
                poll.number,
                poll.answer,
                good,
                poll.responses.get(poll.answer).lesson().topic());
        poll.voices.forEach((node, voices) -> {
            double sum = 0;
            for (PollMessage.Voice voice : voices) sum += judgement.reward(voice.choice());
            broker.earned(node, sum / voices.size());
            hands.send(node, judgement);
        });
    }

    private static SwarmRefusal unavailable(String why) {
        return SwarmRefusal.Kind.UNAVAILABLE.because(why, "another try in a moment");
    }

    /** The answers that this node has given since its start. */
    public long answers() {
        return answers;
    }

    /** Of those, the ones that had feedback. */
    public long judged() {
        return judged;
    }

    /** Of those, the good ones. */
    public long liked() {
        return liked;
    }
}
