package dev.darm.swarm.answer;

import dev.darm.swarm.genome.Lineage;
import dev.darm.swarm.genome.Phenotypes;
import dev.darm.swarm.genome.QuestionVector;
import dev.darm.swarm.life.Colonies;
import dev.darm.swarm.life.Complaints;
import dev.darm.swarm.life.DivisionCore;
import dev.darm.swarm.life.Resident;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The side of a node that is polled: it draws a panel, runs the panel's networks as one batch, gathers the agents' choices, and rewards each by
 * what it really chose.
 */
public final class PanelCore {

    /** The surroundings of a panel. */
    public interface Hands {

        /** Has an agent choose; its choice comes to {@link #chose}. */
        void consult(Resident agent, Seat seat, float[] response, Slate slate);

        /** Tells an agent how much better than usual it did. */
        void teach(Resident agent, QuestionVector question, double advantage);

        void send(String node, PollMessage message);
    }

    /** A place on the panel for one question of one node. */
    public record Seat(String asker, long number, int index) {}

    private static final class Sitting {
        final QuestionVector question;
        final List<Resident> agents;
        final PollMessage.Voice[] voices;
        int awaited;

        Sitting(QuestionVector question, List<Resident> agents) {
            this.question = question;
            this.agents = agents;
            this.voices = new PollMessage.Voice[agents.size()];
            this.awaited = agents.size();
        }
    }

    private final Colonies colonies;
    private final DivisionCore divisions;
    private final Phenotypes phenotypes;
    private final Complaints complaints;
    private final int candidates;
    private final int mostKept;
    private final Hands hands;

    /** By the node that asked, and then by the number of its question, the oldest first. */
    private final Map<String, LinkedHashMap<Long, Sitting>> sittings = new TreeMap<>();

    public PanelCore(
            PollSettings settings,
            Colonies colonies,
            DivisionCore divisions,
            Phenotypes phenotypes,
            Complaints complaints,
            Hands hands) {
        this.colonies = colonies;
        this.divisions = divisions;
        this.phenotypes = phenotypes;
        this.complaints = complaints;
        this.candidates = settings.candidates();
        this.mostKept = settings.awaitingFeedback() * settings.nodes();
        this.hands = hands;
    }

    public void polled(String from, PollMessage.Poll poll) {
        if (poll.seats() < 1 || poll.seats() > PollSettings.MOST_AGENTS || of(from).containsKey(poll.number())) {
            complaints.note(
                    from,
                    Complaints.Kind.BAD_MESSAGE,
                    "a poll of " + poll.seats() + " agents; expected a new one, of 1 to " + PollSettings.MOST_AGENTS);
            return;
        }
        List<Resident> agents = colonies.ask(poll.question(), poll.seats(), candidates);
        if (agents.isEmpty()) {
            hands.send(from, new PollMessage.Voices(poll.number(), List.of()));
            return;
        }
        of(from).put(poll.number(), new Sitting(poll.question(), agents));
        makeRoom();
        List<Lineage> lineages = new ArrayList<>(agents.size());
        for (Resident agent : agents) lineages.add(agent.lineage());
        float[][] responses = phenotypes.respond(lineages, poll.question());
        for (int i = 0; i < responses.length; i++)
            hands.consult(agents.get(i), new Seat(from, poll.number(), i), responses[i], poll.slate());
        agents.forEach(divisions::divideIfDue);
    }

    private LinkedHashMap<Long, Sitting> of(String asker) {
        return sittings.computeIfAbsent(asker, none -> new LinkedHashMap<>());
    }

    /** The node that has asked most gives way, so that a busy one does not cost a quiet one its feedback. */
    private void makeRoom() {
        int kept = 0;
        LinkedHashMap<Long, Sitting> most = null;
        for (LinkedHashMap<Long, Sitting> ofOne : sittings.values()) {
            kept += ofOne.size();
            if (most == null || ofOne.size() > most.size()) most = ofOne;
        }
        if (most != null && kept > mostKept) most.pollFirstEntry();
    }

    public void chose(Seat seat, int choice) {
        Sitting sitting = of(seat.asker()).get(seat.number());
        if (sitting == null || seat.index() >= sitting.voices.length || sitting.voices[seat.index()] != null) return;
        Resident agent = sitting.agents.get(seat.index());
        sitting.voices[seat.index()] = new PollMessage.Voice(agent.lineage().id(), choice, agent.fitness());
        if (--sitting.awaited == 0)
            hands.send(seat.asker(), new PollMessage.Voices(seat.number(), List.of(sitting.voices)));
    }

    public void judged(String from, PollMessage.Judgement judgement) {
        Sitting sitting = of(from).remove(judgement.number());
        if (sitting == null || sitting.awaited > 0 || judgement.topic().length() > Lesson.LONGEST_TOPIC) {
            complaints.note(
                    from,
                    Complaints.Kind.BAD_FEEDBACK,
                    "feedback on an answer that is judged, too old, or from before this start");
            return;
        }
        String topic = judgement.topic().intern();
        for (int i = 0; i < sitting.voices.length; i++) {
            Resident agent = sitting.agents.get(i);
            if (!agent.lives()) continue;
            double reward = judgement.reward(sitting.voices[i].choice());
            hands.teach(agent, sitting.question, reward - agent.fitness());
            colonies.reward(agent, reward, topic);
        }
    }
}
