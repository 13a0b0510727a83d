package dev.darm.swarm.answer;

import dev.darm.codec.Hash;
import dev.darm.dht.Dht;
import dev.darm.dht.DhtEntry;
import dev.darm.swarm.genome.Lineage;
import dev.darm.swarm.genome.QuestionVector;
import dev.darm.swarm.life.Career;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** One question on the node that was asked, from its arrival until it is too old for feedback. */
final class Polled {

    /** A remembered answer counts for questions that are so similar to its own. */
    private static final double SAME_QUESTION = 0.9;

    /** One thumb moves a remembered answer's fitness by a quarter, and so its support by 2: more than a network can. */
    private static final double FEEDBACK_WEIGHT = 8;

    /** The fitness after one thumb down, or after two in a row for an answer that was liked before. */
    private static final double REJECTED = 0.25;

    /** An answer without a vote is dated back by this: so it replaces no vote, and is evicted before any. Its fitness is 0, which that of a vote never is. */
    private static final Duration WITHOUT_VOTE = Duration.ofDays(36_500);

    private static final Pattern WORD = Pattern.compile("[\\p{L}\\p{N}]+");

    /** Words that make no other question of one. Any other may, though its vector hardly has it: "to" and "from", "most" and "least". */
    private static final Set<String> IDLE = Set.of("a", "an", "the", "please");

    /** A vote as the DHT holds it. */
    record Vote(double fitness, Instant written) {}

    final long number;
    final String question;
    final QuestionVector vector;
    final long askedAt;
    final List<StoredResponse> responses = new ArrayList<>();
    final Set<String> awaited = new HashSet<>();
    final Map<String, List<PollMessage.Voice>> voices = new TreeMap<>();

    /** The last vote on each text as an answer to this question. */
    private final Map<String, Vote> remembered = new HashMap<>();

    private final List<String> keptWithoutVote = new ArrayList<>();
    private final Map<String, Double> similar = new HashMap<>();
    int seats;

    /** The index of the response that was given, among those of the slate. */
    int answer;

    /** The responses as the agents see them; null before the poll, and after the answer. */
    @Nullable
    Slate slate;

    /** The words of users that this node had stored when it was asked. */
    long storedBefore;

    /** Whether too few devices of the DHT answered. */
    boolean partial;

    /** The user's word; null until it came. */
    @Nullable
    Boolean good;

    /** Whether the DHT failed to take that word, so that it may be given again. */
    boolean unstored;

    Polled(long number, String question, QuestionVector vector, long askedAt) {
        this.number = number;
        this.question = question;
        this.vector = vector;
        this.askedAt = askedAt;
    }

    /** Takes in an entry that the DHT found, the nearest first. */
    void add(StoredResponse response, double similarity, Vote vote, int mostTaught) {
        String text = response.lesson().text();
        if (!response.question().isEmpty()) {
            if (!isAskedBy(response.question())) return;
            if (vote.fitness == 0) {
                keptWithoutVote.add(text);
                return;
            }
            remembered.merge(text, vote, (one, other) -> other.written.isAfter(one.written) ? other : one);
        } else if (similar.size() < mostTaught) similar.putIfAbsent(text, similarity);
        else return;
        for (StoredResponse known : responses) if (known.lesson().text().equals(text)) return;
        responses.add(response);
    }

    private boolean isAskedBy(String stored) {
        return stored.equals(beginning()) || words(stored).equals(words(beginning()));
    }

    /**
     * The version of an entry that takes back what users said against its answer; empty where it is on another question, or against nothing. It
     * has the vector of the words that were voted on, so that it comes to the devices that hold the vote.
     */
    Optional<DhtEntry> pardon(Dht.Match vote, StoredResponse response, Function<String, float[]> encoder, Instant now) {
        String asked = response.question();
        if (asked.isEmpty() || !isAskedBy(asked) || vote.fitness() == 0 || vote.fitness() >= Career.UNKNOWN_FITNESS)
            return Optional.empty();
        return Optional.of(DhtEntry.of(
                vote.id(),
                asked.equals(beginning()) ? vector.values() : encoder.apply(asked),
                vote.value(),
                Career.UNKNOWN_FITNESS,
                after(vote.written(), now),
                SAME_QUESTION,
                false));
    }

    /** The later version stands, and the last vote may have come through a node whose clock is ahead. */
    private static Instant after(Instant last, Instant now) {
        return Instant.ofEpochMilli(Math.max(now.toEpochMilli(), last.toEpochMilli() + 1));
    }

    /** Keeps of the responses only the one that was given: feedback needs no other, and thousands of polls wait for it. */
    void answered() {
        StoredResponse given = responses.get(answer);
        responses.clear();
        responses.add(given);
        similar.clear();
        slate = null;
    }

    /** The one that was given, once it is {@link #answered}. */
    Lesson lesson() {
        return responses.getFirst().lesson();
    }

    private static List<String> words(String question) {
        return WORD.matcher(question.toLowerCase(Locale.ROOT))
                .results()
                .map(MatchResult::group)
                .filter(word -> !IDLE.contains(word))
                .toList();
    }

    private String beginning() {
        return StoredResponse.beginningOf(question);
    }

    /** Leaves out what users rejected as an answer to this question, and what no slate has room for. */
    void dropRejected() {
        responses.removeIf(response -> fitness(response) <= REJECTED);
        while (responses.size() > Slate.MOST) responses.removeLast();
    }

    private double fitness(StoredResponse response) {
        Vote last = remembered.get(response.lesson().text());
        return last == null ? Career.UNKNOWN_FITNESS : last.fitness;
    }

    /** Of its text to the question; 0 for one that only feedback brought here. */
    double similarity(StoredResponse response) {
        return similar.getOrDefault(response.lesson().text(), 0.0);
    }

    Slate slate(double networkWeight) {
        List<Slate.Choice> choices = new ArrayList<>(responses.size());
        for (StoredResponse one : responses) {
            double support =
                    similarity(one) / networkWeight + FEEDBACK_WEIGHT * (fitness(one) - Career.UNKNOWN_FITNESS);
            choices.add(new Slate.Choice(one.embedding(), support));
        }
        return new Slate(List.copyOf(choices));
    }

    /** The same for all who ask this and get this answer. Two questions may have one vector. */
    Hash entryId() {
        byte[] words = Hash.of(String.join(" ", words(beginning()))).toBytes();
        return Hash.of(words, vector.bytes(), lesson().bytes());
    }

    /** Feedback on another poll has given this answer that vote since it was looked up. */
    void overtaken(Vote vote) {
        remembered.put(lesson().text(), vote);
    }

    /** The entry by which the DHT remembers this question and its answer until a user judges that; empty where it has one. Only the very same vector finds it, and behind all votes. */
    Optional<DhtEntry> unjudged(Instant now) {
        String text = lesson().text();
        if (remembered.containsKey(text) || keptWithoutVote.contains(text)) return Optional.empty();
        return Optional.of(
                DhtEntry.of(entryId(), vector.values(), stored().bytes(), 0, now.minus(WITHOUT_VOTE), 1, false));
    }

    /** The entry by which the DHT remembers this question, its answer and the user's word. */
    DhtEntry entry(boolean liked, Instant now) {
        double fitness = Math.max(Double.MIN_NORMAL, (fitness(responses.getFirst()) + (liked ? 1 : 0)) / 2);
        Vote last = remembered.get(lesson().text());
        Instant written = last == null ? now : after(last.written, now);
        return DhtEntry.of(entryId(), vector.values(), stored().bytes(), fitness, written, SAME_QUESTION, false);
    }

    /** The answer that was given, with this question. */
    StoredResponse stored() {
        StoredResponse given = responses.getFirst();
        long agent = voices.values().stream()
                .flatMap(List::stream)
                .filter(voice -> voice.choice() == answer)
                .max(Comparator.comparingDouble(PollMessage.Voice::fitness))
                .map(PollMessage.Voice::agent)
                .orElse(Lineage.FOUNDER.id());
        return new StoredResponse(given.lesson(), given.embedding(), agent, beginning());
    }
}
