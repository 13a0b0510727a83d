package dev.darm.ledger.consensus;

import dev.darm.codec.Hash;
import dev.darm.crypto.PublicKey;
import dev.darm.ledger.block.RoundStatement;
import dev.darm.ledger.block.Vote;
import dev.darm.ledger.consensus.ConsensusDriver.Machine;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;

/**
 * Runs the core and tells each of the others something near what it says: small-scope mutations as in ByzzFuzz (doi
 * 10.1145/3586053). A message is passed on as it is, withheld, late, of a round before or after, of another type, for another
 * value or nil, with another valid round; or an old one is said again, somebody else's too; or a certificate is made up of
 * votes that were heard and of those that the liars sign for it. On the fast path a statement claims nothing, or whatever the
 * votes and offers that were heard can be made to prove; and an offer is admitted by some of the statements that were heard
 * and by such ones.
 */
final class Mutator implements ConsensusDriver.Liar {

    private static final int MEMORY = 200;
    private static final long LATE_MS = 6_000;

    private final ConsensusDriver driver;
    private final Random random;
    private final List<PublicKey> liars;
    private final List<ConsensusOutput<String>> heard = new ArrayList<>();

    /** {@code liars} are the keys that lie together. */
    Mutator(ConsensusDriver driver, long seed, List<PublicKey> liars) {
        this.driver = driver;
        this.random = new Random(seed);
        this.liars = liars;
    }

    @Override
    public boolean hears(Machine self, ConsensusOutput<String> message) {
        if (heard.size() < MEMORY) heard.add(message);
        else heard.set(random.nextInt(MEMORY), message);
        return true;
    }

    @Override
    public void say(Machine self, ConsensusOutput<String> truth) {
        for (Machine to : driver.machines) {
            if (to == self) continue;
            switch (random.nextInt(8)) {
                case 0, 1 -> driver.send(self, to, truth);
                case 2 -> {}
                case 3 -> driver.after(random.nextLong(LATE_MS), () -> driver.send(self, to, truth));
                case 4 -> {
                    if (!heard.isEmpty()) driver.send(self, to, heard.get(random.nextInt(heard.size())));
                }
                case 5 -> driver.send(self, to, forged(truth));
                default -> driver.send(self, to, mutated(truth));
            }
        }
    }

    private ConsensusOutput<String> mutated(ConsensusOutput<String> truth) {
        return switch (truth) {
            case ConsensusOutput.Voted<String>(Vote vote) -> new ConsensusOutput.Voted<>(mutated(vote));
            case ConsensusOutput.Offered<String>(Offer<String> offer) -> new ConsensusOutput.Offered<>(mutated(offer));
            case ConsensusOutput.Stated<String> stated -> mutated(stated);
            default -> truth;
        };
    }

    private Vote mutated(Vote vote) {
        PublicKey key = liars.get(random.nextInt(liars.size()));
        if (driver.fast.isPresent() && random.nextInt(8) == 0)
            return Words.vote(Vote.Type.ENDORSE, vote.height(), vote.round(), someId(), key);
        return switch (random.nextInt(4)) {
            case 0 -> Words.vote(vote.type(), vote.height(), near(vote.round()), vote.block(), key);
            case 1 -> Words.vote(other(vote.type()), vote.height(), vote.round(), vote.block(), key);
            case 2 -> Words.vote(vote.type(), vote.height(), vote.round(), Optional.empty(), key);
            default -> Words.vote(vote.type(), vote.height(), vote.round(), someId(), key);
        };
    }

    private Offer<String> mutated(Offer<String> offer) {
        int round = random.nextInt(3) == 0 ? near(offer.round()) : offer.round();
        int validRound =
                random.nextInt(3) == 0 ? random.nextInt(round + 1) - 1 : Math.min(offer.validRound(), round - 1);
        String value = switch (random.nextInt(4)) {
            case 0 -> offer.value();
            case 1 -> "invalid";
            case 2 -> offer.value() + "'";
            default -> someValue(offer.value());
        };
        if (driver.fast.isEmpty())
            return new Offer<>(offer.height(), round, validRound, value, offer.validator(), Words.BLANK);
        return new Offer<>(
                offer.height(), round, -1, value, offer.validator(), Words.BLANK, because(offer.height(), round));
    }

    /** Statements for {@code round} that were heard, some left out, and one of each liar. */
    private List<RoundStatement> because(long height, int round) {
        if (round == 0) return List.of();
        List<RoundStatement> statements = new ArrayList<>();
        for (PublicKey liar : liars) statements.add(statement(height, round, liar));
        for (ConsensusOutput<String> message : heard) {
            if (message instanceof ConsensusOutput.Stated<String> stated
                    && stated.statement().height() == height
                    && stated.statement().round() == round
                    && random.nextInt(8) > 0) statements.add(stated.statement());
        }
        return statements;
    }

    private ConsensusOutput<String> mutated(ConsensusOutput.Stated<String> stated) {
        PublicKey key = liars.get(random.nextInt(liars.size()));
        RoundStatement truth = stated.statement();
        int round = random.nextInt(4) == 0 ? Math.max(1, near(truth.round())) : truth.round();
        return new ConsensusOutput.Stated<>(stated.proposer(), statement(truth.height(), round, key), stated.values());
    }

    private RoundStatement statement(long height, int round, PublicKey key) {
        return new RoundStatement(
                height,
                round,
                claim(height, round, Vote.Type.ENDORSE),
                claim(height, round, Vote.Type.PREVOTE),
                key,
                Words.BLANK);
    }

    /** A vote in a round before {@code round} for something that was heard, with all that speaks for it. */
    private Optional<RoundStatement.Claim> claim(long height, int round, Vote.Type proof) {
        List<RoundStatement.Claim> claims = new ArrayList<>();
        for (ConsensusOutput<String> message : heard) {
            if (message instanceof ConsensusOutput.Offered<String>(var offer)
                    && offer.height() == height
                    && offer.round() < round) claims.add(claim(offer, proof));
        }
        if (liars.contains(driver.proposers.proposer(height, 0)))
            claims.add(claim(new Offer<>(height, 0, -1, someValue("of v0"), liars.getFirst(), Words.BLANK), proof));
        if (claims.isEmpty() || random.nextInt(4) == 0) return Optional.empty();
        return Optional.of(claims.get(random.nextInt(claims.size())));
    }

    private RoundStatement.Claim claim(Offer<String> offer, Vote.Type proof) {
        Optional<Hash> id = Optional.of(Hash.of(offer.value()));
        if (offer.round() == 0 && proof == Vote.Type.ENDORSE)
            return new RoundStatement.Claim(0, id.get(), Optional.of(offer.signature()), List.of());
        List<Vote> votes = new ArrayList<>();
        for (PublicKey key : liars) votes.add(Words.vote(proof, offer.height(), offer.round(), id, key));
        for (ConsensusOutput<String> message : heard) {
            if (message instanceof ConsensusOutput.Voted<String>(Vote vote)
                    && vote.type() == proof
                    && vote.height() == offer.height()
                    && vote.round() == offer.round()
                    && vote.block().equals(id)
                    && !votes.contains(vote)) votes.add(vote);
        }
        return new RoundStatement.Claim(offer.round(), id.get(), Optional.empty(), votes);
    }

    /** Votes for the value of {@code truth} as they were heard, and those of the liars, until they look like a quorum. */
    private ConsensusOutput<String> forged(ConsensusOutput<String> truth) {
        if (!(truth instanceof ConsensusOutput.Voted<String>(Vote like))) return truth;
        List<Vote> votes = new ArrayList<>();
        for (PublicKey key : liars) votes.add(Words.vote(like.type(), like.height(), like.round(), like.block(), key));
        for (ConsensusOutput<String> message : heard) {
            if (message instanceof ConsensusOutput.Voted<String>(Vote vote)
                    && vote.height() == like.height()
                    && vote.type() == like.type()
                    && (random.nextInt(4) == 0 || near(vote, like))) votes.add(vote);
        }
        while (votes.size() < driver.validators.quorumPower()) votes.add(votes.get(random.nextInt(votes.size())));
        return new ConsensusOutput.Certified<>(votes);
    }

    private static boolean near(Vote vote, Vote like) {
        return vote.round() == like.round() && vote.block().equals(like.block());
    }

    private int near(int round) {
        return Math.max(0, round + (random.nextBoolean() ? 1 : -1));
    }

    private static Vote.Type other(Vote.Type type) {
        return type == Vote.Type.PREVOTE ? Vote.Type.PRECOMMIT : Vote.Type.PREVOTE;
    }

    private Optional<Hash> someId() {
        if (random.nextInt(3) == 0) return Optional.of(Words.INVALID);
        return Optional.of(Hash.of(someValue("of nobody")));
    }

    private String someValue(String otherwise) {
        List<String> values = new ArrayList<>();
        for (ConsensusOutput<String> message : heard) {
            if (message instanceof ConsensusOutput.Offered<String>(var offer)) values.add(offer.value());
        }
        return values.isEmpty() ? otherwise : values.get(random.nextInt(values.size()));
    }
}
