package dev.darm.swarm.answer;

import static java.util.Objects.requireNonNull;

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
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;

/** The side of the node that is asked: it reads the DHT, polls agents, takes the median, and passes feedback on. Times are monotonic nanoseconds. */
public final class PollCore {

    /** The surroundings of a poll. */
    public interface Hands {

        /** Has the DHT searched; the result comes to {@link #found}. */
        void find(long number, float[] vector, int most);

        /** Has an entry stored, and tells why it was not. */
        void store(DhtEntry entry, Consumer<Optional<String>> failure);

        void send(String node, PollMessage message);

        /** The date. */
        Instant now();
    }

    /** An agent's fitness counts up to so much above the reputation of its node. */
    private static final double BENEFIT_OF_DOUBT = 0.1;

    /** A node weighs at most this share of all others together. */
    private static final double MOST_BESIDE_OTHERS = 0.9;

    private static final double LEAST_WEIGHT = 0.001;
    private static final int MOST_OPEN = 4096;
    private static final String TOO_FEW = "too few devices of the DHT answered in time";

    /** @param found what is done with the result of its search */
    private record Open(Polled poll, Consumer<SwarmAnswer> answered, Consumer<SwarmRefusal> refused, Step found) {}

    private interface Step {
        void take(Open waiting, Dht.Found found, long now);
    }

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
    private Set<Long> forgotten = Set.of();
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
        lookUp(question, vector, now, answered, refused, this::poll);
    }

    /** Takes back the votes against the answers to a question, but not what agents learned by them; {@code done} is told as by {@link #judge}. */
    public void pardon(
            String question,
            Function<String, float[]> encoder,
            long now,
            Instant time,
            Consumer<Optional<SwarmRefusal>> done) {
        Step pardon = (waiting, found, later) -> {
            open.remove(found.request());
            List<DhtEntry> pardons = new ArrayList<>();
            for (Dht.Match match : found.matches())
                read(match)
                        .flatMap(response -> waiting.poll().pardon(match, response, encoder, time))
                        .ifPresent(pardons::add);
            if (!found.complete()) waiting.refused().accept(unavailable(TOO_FEW));
            else if (!pardons.isEmpty()) storeAll(pardons, done);
            else
                waiting.refused()
                        .accept(SwarmRefusal.Kind.UNKNOWN.because(
                                "no answer of the swarm to this question was voted down",
                                "the question as it was asked"));
        };
        QuestionVector vector = new QuestionVector(encoder.apply(question));
        lookUp(question, vector, now, none -> {}, refusal -> done.accept(Optional.of(refusal)), pardon);
    }

    private void storeAll(List<DhtEntry> entries, Consumer<Optional<SwarmRefusal>> done) {
        store(entries.getFirst(), failure -> {
            if (failure.isEmpty() && entries.size() > 1) storeAll(entries.subList(1, entries.size()), done);
            else done.accept(failure.map(why -> unavailable("the DHT did not store it: " + why)));
        });
    }

    /** From now on no answer is a sentence with one of these {@linkplain Lesson#mark marks}, and nothing is stored of such a sentence or question. */
    public void forgottenAre(Set<Long> marks) {
        forgotten = marks;
    }

    private boolean isForgotten(StoredResponse response) {
        return !forgotten.isEmpty() && response.marks().anyMatch(forgotten::contains);
    }

    private boolean isToBeKept(Polled poll) {
        return settings.remember() && (forgotten.isEmpty() || !isForgotten(poll.stored()));
    }

    private void lookUp(
            String question,
            QuestionVector vector,
            long now,
            Consumer<SwarmAnswer> answered,
            Consumer<SwarmRefusal> refused,
            Step found) {
        if (open.size() >= MOST_OPEN) {
            refused.accept(unavailable(MOST_OPEN + " questions are open already"));
            return;
        }
        Polled poll = new Polled(next++, question, vector, now);
        poll.storedBefore = stored;
        open.put(poll.number, new Open(poll, answered, refused, found));
        // as many again for what users said of each
        hands.find(poll.number, vector.values(), (settings.remember() ? 2 : 1) * settings.responses());
    }

    public void found(Dht.Found found, long now) {
        Open waiting = open.get(found.request());
        if (waiting != null) waiting.found().take(waiting, found, now);
    }

    /** Empty for an entry whose sentence is forgotten, and for one that cannot be read. */
    private Optional<StoredResponse> read(Dht.Match match) {
        if (match.value().length == 0) return Optional.empty();
        try {
            return Optional.of(ByteReader.readAll(match.value(), StoredResponse::read))
                    .filter(response -> !isForgotten(response));
        } catch (MalformedBytes e) {
            complaints.note("the DHT", Complaints.Kind.BAD_MESSAGE, String.valueOf(e.getMessage()));
            return Optional.empty();
        }
    }

    private void poll(Open waiting, Dht.Found found, long now) {
        Polled poll = waiting.poll();
        for (Dht.Match match : found.matches())
            read(match)
                    .ifPresent(response -> poll.add(
                            response,
                            match.similarity(),
                            new Polled.Vote(match.fitness(), match.written()),
                            settings.responses()));
        poll.dropRejected();
        poll.partial = !found.complete();
        if (poll.responses.isEmpty() && found.complete()) {
            open.remove(poll.number);
            waiting.answered().accept(new SwarmAnswer("", "", "", "", 0, 0, 0, 0, (now - poll.askedAt) / 1e6, false));
            return;
        }
        List<String> nodes = poll.responses.isEmpty() ? List.of() : broker.nodesToAsk(settings.nodes());
        if (nodes.isEmpty()) {
            close(waiting, now);
            return;
        }
        poll.seats = Math.ceilDiv(settings.agents(), nodes.size());
        poll.awaited.addAll(nodes);
        poll.slate = poll.slate(settings.networkWeight());
        PollMessage message = new PollMessage.Poll(poll.number, poll.vector, poll.slate, poll.seats);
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
            waiting.refused().accept(unavailable(poll.responses.isEmpty() ? TOO_FEW : "no agent answered in time"));
            return;
        }
        double[] weights = weights(poll);
        int agents = 0;
        for (List<PollMessage.Voice> voices : poll.voices.values()) agents += voices.size();
        poll.answer = requireNonNull(poll.slate).median(weights);
        double similarity = poll.similarity(poll.responses.get(poll.answer));
        poll.answered();
        String id = SwarmAnswer.id(self, poll.number);
        given.put(id, poll);
        if (given.size() > settings.awaitingFeedback()) given.pollFirstEntry();
        answers++;
        // nobody waits for it; where it fails, it is tried again with the next such answer
        if (isToBeKept(poll)) poll.unjudged(hands.now()).ifPresent(entry -> hands.store(entry, failure -> {}));
        Lesson lesson = poll.lesson();
        double agreement = weights[poll.answer] / Slate.sum(weights);
        waiting.answered()
                .accept(new SwarmAnswer(
                        id,
                        lesson.text(),
                        lesson.topic(),
                        lesson.headingWithout(forgotten),
                        similarity,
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
            for (PollMessage.Voice voice : voices) {
                own[voice.choice()] += Math.clamp(voice.fitness(), LEAST_WEIGHT, most);
                broker.claimed(node, voice.fitness());
            }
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
                                    + " answers of the swarm since the start of a node in reach, such as node-1-s4FZ0K2QA")
                    : SwarmRefusal.Kind.CONFLICT.because(
                            "the answer " + id + " has had its feedback",
                            "one for each answer; `./darm swarm feedback --undo` with the question takes a thumb down back");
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
        if (isToBeKept(poll)) store(poll, poll.entry(good, now), done);
        else done.accept(Optional.empty());
    }

    private void store(Polled poll, DhtEntry entry, Consumer<Optional<SwarmRefusal>> done) {
        store(entry, failure -> {
            poll.unstored = failure.isPresent();
            done.accept(failure.map(
                    why -> unavailable("the agents have the feedback, but the DHT did not store it: " + why)));
        });
    }

    private void store(DhtEntry entry, Consumer<Optional<String>> failed) {
        Written underWay = new Written(new Polled.Vote(entry.fitness(), entry.written()), Long.MAX_VALUE);
        written.putLast(entry.id(), underWay);
        if (written.size() > settings.awaitingFeedback()) written.pollFirstEntry();
        hands.store(entry, failure -> {
            written.replace(entry.id(), underWay, new Written(underWay.vote, ++stored));
            failed.accept(failure);
        });
    }

    private void reward(Polled poll, boolean good) {
        poll.good = good;
        judged++;
        if (good) liked++;
        var judgement = new PollMessage.Judgement(
                poll.number, poll.answer, good, poll.lesson().topic());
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
