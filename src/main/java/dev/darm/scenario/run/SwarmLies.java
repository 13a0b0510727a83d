package dev.darm.scenario.run;

import dev.darm.actor.Letter;
import dev.darm.scenario.SwarmPlan;
import dev.darm.sim.engine.Machine;
import dev.darm.sim.net.Parcel;
import dev.darm.sim.net.Wiring;
import dev.darm.swarm.SwarmCommand;
import dev.darm.swarm.answer.PollMessage;
import dev.darm.swarm.genome.Lineage;
import dev.darm.swarm.genome.MemoryVector;
import dev.darm.swarm.life.DivisionMessage;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/** Tampers with what the lying nodes of a swarm send. As with {@link Lies}, the nodes are the shipped ones and do not know. */
final class SwarmLies implements Wiring.Tampering {

    /** All made-up children descend from this child of the founder, which no swarm is large enough to have. */
    static final Lineage MADE_UP = Lineage.of(Integer.MAX_VALUE);

    /** So many mutations without selection leave little of a founder. */
    private static final int RUINED_AFTER = 400;

    private static final int FOR_EACH_CHILD = 4;

    private final SwarmPlan.Liars liars;
    private final RandomGenerator random;
    private final Wiring.Tampering others;

    /** The attempts that were made up, which their node would call orphans. */
    private final Set<Long> attempts = new HashSet<>();

    SwarmLies(SwarmPlan.Liars liars, RandomGenerator random, Wiring.Tampering others) {
        this.liars = liars;
        this.random = random;
        this.others = others;
    }

    @Override
    public void tamper(Machine from, Machine to, Parcel parcel, Wiring.Sending sending) {
        if (from.engine().now() < liars.until().toNanos()
                && parcel.content() instanceof Letter letter
                && letter.message() instanceof SwarmCommand.OfEpoch said) {
            for (SwarmCommand.OfEpoch lie : instead(said))
                others.tamper(
                        from,
                        to,
                        lie == said ? parcel : parcel.with(new Letter(letter.from(), letter.pass(), lie)),
                        sending);
        } else others.tamper(from, to, parcel, sending);
    }

    private List<SwarmCommand.OfEpoch> instead(SwarmCommand.OfEpoch said) {
        return switch (said) {
            case SwarmCommand.Polling(String from, long epoch, PollMessage message)
            when liars.answers().contains(from) -> List.of(new SwarmCommand.Polling(from, epoch, wrong(message)));
            case SwarmCommand.Dividing(String from, long epoch, DivisionMessage.Offer _)
            when liars.children().contains(from) ->
                Stream.concat(
                                Stream.of(said),
                                Stream.generate(() -> new SwarmCommand.Dividing(from, epoch, madeUp()))
                                        .limit(FOR_EACH_CHILD))
                        .toList();
            case SwarmCommand.Dividing(String from, long epoch, DivisionMessage.Abort(long attempt))
            when attempts.contains(attempt) ->
                List.of(new SwarmCommand.Dividing(from, epoch, new DivisionMessage.Commit(attempt)));
            default -> List.of(said);
        };
    }

    private static PollMessage wrong(PollMessage message) {
        return switch (message) {
            case PollMessage.Voices voices -> wrongVoices(voices);
            case PollMessage.Bundle(List<PollMessage> messages) ->
                new PollMessage.Bundle(messages.stream().map(SwarmLies::wrong).toList());
            case PollMessage.Poll _, PollMessage.Judgement _ -> message;
        };
    }

    private static PollMessage.Voices wrongVoices(PollMessage.Voices said) {
        return new PollMessage.Voices(
                said.number(),
                said.voices().stream()
                        .map(voice -> new PollMessage.Voice(
                                voice.agent(), said.voices().getFirst().choice() == 0 ? 1 : 0, 1))
                        .toList());
    }

    private DivisionMessage madeUp() {
        int[] ordinals = random.ints(RUINED_AFTER, 1, 100).toArray();
        ordinals[0] = Integer.MAX_VALUE;
        Lineage parent = Lineage.of(ordinals);
        long attempt = random.nextLong();
        attempts.add(attempt);
        return new DivisionMessage.Offer(attempt, parent.id(), parent.child(1), MemoryVector.BLANK, 1);
    }
}
