package dev.darm.ledger.consensus;

import dev.darm.ledger.block.RoundStatement;
import dev.darm.ledger.block.Vote;
import dev.darm.ledger.consensus.ModelMessages.Said;
import dev.darm.world.Effect;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * One random run of cores that are not reduced in any way: they live on from input to input, hear single messages in any
 * order, also of later rounds, and certificates, and only those timers ring that were set.
 */
final class ModelWalk {

    private final ModelMessages messages;
    private final Random random;
    private final List<ConsensusCore<String>> cores = new ArrayList<>();
    private final List<ModelNode> nodes = new ArrayList<>();
    private final Local[] locals;
    private final List<ConsensusInput<String>> pool = new ArrayList<>();
    private final List<Map<String, ConsensusInput<String>>> timers = new ArrayList<>();

    ModelWalk(ModelMessages messages, long seed) {
        this.messages = messages;
        this.random = new Random(seed);
        this.locals = new Local[messages.correct()];
        Arrays.fill(locals, Local.START);
        for (int node = 0; node < messages.correct(); node++) {
            cores.add(messages.core(node));
            nodes.add(new ModelNode(node, messages, (property, how) -> {}));
            timers.add(new LinkedHashMap<>());
            hear(node, new ConsensusInput.Begin<>(1));
        }
    }

    /** One step of somebody. */
    void step() {
        int node = random.nextInt(cores.size());
        int kind = random.nextInt(16);
        ConsensusInput<String> input = kind == 0
                ? timer(node)
                : kind == 1
                        ? new ConsensusInput.ValueReady<>(1, cores.get(node).round(), Local.word(value()))
                        : kind < 8 || pool.isEmpty() ? lie() : pool.get(random.nextInt(pool.size()));
        if (input != null) hear(node, input);
    }

    /** What the search makes of where each is now. */
    Local[] state() {
        return IntStream.range(0, locals.length)
                .mapToObj(node -> nodes.get(node).normal(locals[node]))
                .toArray(Local[]::new);
    }

    private @Nullable ConsensusInput<String> timer(int node) {
        List<ConsensusInput<String>> set = List.copyOf(timers.get(node).values());
        return set.isEmpty() ? null : set.get(random.nextInt(set.size()));
    }

    private int value() {
        return Local.FIRST + random.nextInt(messages.values());
    }

    /** What a Byzantine validator can say: an offer, a vote, or a certificate of its votes and those it heard. */
    private @Nullable ConsensusInput<String> lie() {
        int round = random.nextInt(messages.lastRound() + 1);
        if (messages.proposer(round) >= messages.correct() && random.nextBoolean()) {
            List<Said> offers = messages.offers(round);
            ConsensusInput<String> offer = messages.offer(offers.get(random.nextInt(offers.size())));
            return messages.fast().isPresent() && round > 0 ? admitted(offer, round) : offer;
        }
        if (messages.fast().isPresent() && round > 0 && random.nextInt(3) == 0)
            return new ConsensusInput.StatementHeard<>(lie(messages.correct(), round), List.of("a", "b"));
        Vote.Type type = random.nextBoolean() ? Vote.Type.PREVOTE : Vote.Type.PRECOMMIT;
        if (messages.fast().isPresent() && random.nextInt(3) == 0) type = Vote.Type.ENDORSE;
        int content = random.nextInt(3) == 0 ? Local.NIL : value();
        List<Vote> certificate = new ArrayList<>();
        for (int voter = messages.correct(); voter < ModelMessages.VALIDATORS; voter++)
            certificate.add(messages.signed(voter, type, round, content));
        if (random.nextInt(3) > 0)
            return new ConsensusInput.VoteHeard<>(certificate.get(random.nextInt(certificate.size())));
        for (ConsensusInput<String> said : pool) {
            if (said instanceof ConsensusInput.VoteHeard<String>(Vote vote)
                    && vote.type() == type
                    && vote.round() == round
                    && vote.block().equals(messages.id(content))) certificate.add(vote);
        }
        return new ConsensusInput.CertificateHeard<>(certificate);
    }

    /** A Byzantine offer with statements of others from the pool and lies. */
    private ConsensusInput<String> admitted(ConsensusInput<String> offer, int round) {
        if (!(offer instanceof ConsensusInput.OfferHeard<String>(Offer<String> bare))) throw new AssertionError(offer);
        List<RoundStatement> statements = new ArrayList<>();
        for (int liar = messages.correct(); liar < ModelMessages.VALIDATORS; liar++) statements.add(lie(liar, round));
        for (ConsensusInput<String> said : pool) {
            if (said instanceof ConsensusInput.StatementHeard<String>(RoundStatement statement, var values)
                    && statement.round() == round
                    && random.nextInt(4) > 0) statements.add(statement);
        }
        return new ConsensusInput.OfferHeard<>(bare.with(statements));
    }

    /** A Byzantine statement with claims of votes in earlier rounds, and of proofs what the pool gives. */
    private RoundStatement lie(int liar, int round) {
        return new RoundStatement(
                1,
                round,
                claim(round, Vote.Type.ENDORSE),
                claim(round, Vote.Type.PREVOTE),
                messages.key(liar),
                Words.BLANK);
    }

    private Optional<RoundStatement.Claim> claim(int before, Vote.Type proof) {
        if (random.nextInt(3) == 0) return Optional.empty();
        int round = random.nextInt(before);
        int content = value();
        if (round == 0 && proof == Vote.Type.ENDORSE) {
            boolean offered = messages.proposer(0) >= messages.correct()
                    || pool.stream()
                            .anyMatch(said -> said instanceof ConsensusInput.OfferHeard<String>(var offer)
                                    && offer.round() == 0
                                    && offer.value().equals(Local.word(content)));
            return offered ? Optional.of(messages.claim(proof, 0, content)) : Optional.empty();
        }
        List<Vote> votes = new ArrayList<>();
        for (int liar = messages.correct(); liar < ModelMessages.VALIDATORS; liar++)
            votes.add(messages.signed(liar, proof, round, content));
        for (ConsensusInput<String> said : pool) {
            if (said instanceof ConsensusInput.VoteHeard<String>(Vote vote)
                    && vote.type() == proof
                    && vote.round() == round
                    && vote.block().equals(messages.id(content))) votes.add(vote);
        }
        return Optional.of(new RoundStatement.Claim(round, messages.hash(content), Optional.empty(), votes));
    }

    private void hear(int node, ConsensusInput<String> input) {
        ConsensusCore<String> core = cores.get(node);
        timers.get(node).values().remove(input);
        var effects = core.on(input, Instant.EPOCH);
        locals[node] = nodes.get(node).after(locals[node], null, effects, core);
        for (var effect : effects) {
            switch (effect) {
                case Effect.Schedule<ConsensusRecord<String>, ConsensusInput<String>, ConsensusOutput<String>>(
                        var key,
                        var delay,
                        ConsensusInput.TimedOut<String> timer) -> {
                    if (timer.timer() != ConsensusInput.Timer.PRECOMMIT || timer.round() < messages.lastRound())
                        timers.get(node).put(key, timer);
                }
                case Effect.Cancel<ConsensusRecord<String>, ConsensusInput<String>, ConsensusOutput<String>>(var key) ->
                    timers.get(node).remove(key);
                case Effect.Send<ConsensusRecord<String>, ConsensusInput<String>, ConsensusOutput<String>>(
                        var to,
                        var message) -> say(message);
                default -> {}
            }
        }
    }

    private void say(ConsensusOutput<String> message) {
        ConsensusInput<String> heard = switch (message) {
            case ConsensusOutput.Offered<String>(var offer) -> new ConsensusInput.OfferHeard<>(offer);
            case ConsensusOutput.Voted<String>(var vote) -> new ConsensusInput.VoteHeard<>(vote);
            case ConsensusOutput.Certified<String>(var votes) -> new ConsensusInput.CertificateHeard<>(votes);
            case ConsensusOutput.Stated<String> stated ->
                new ConsensusInput.StatementHeard<>(stated.statement(), stated.values());
            default -> throw new AssertionError("nobody sends " + message);
        };
        if (!pool.contains(heard)) pool.add(heard);
    }
}
