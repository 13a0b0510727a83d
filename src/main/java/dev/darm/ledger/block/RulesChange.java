package dev.darm.ledger.block;

import dev.darm.codec.ByteReader;
import dev.darm.codec.ByteWriter;
import dev.darm.codec.Canonical;
import dev.darm.codec.Hash;
import dev.darm.codec.MalformedBytes;
import dev.darm.crypto.PublicKey;
import dev.darm.crypto.SigningKey;
import java.util.List;
import java.util.Optional;

/**
 * A change of the rules of the chain, in force from a height on. Blocks below it are judged and read by the rules of then, for ever.
 *
 * <p>Validators with more than two thirds of the power must approve it, each by its own decision. It replaces the rules decided last
 * and no others, so it can be used once; those that it replaces before they are in force never are.
 *
 * @param base what it replaces, see {@link RulesHistory#last}
 * @param from the height of the first block under the new rules
 * @param rules all of them, not only those that differ
 * @param approvals signatures over {@link #signedBytes}, in the order of their keys, one a key
 */
public record RulesChange(Hash base, long from, RuleSections rules, List<Approval> approvals) implements Canonical {

    private static final int KIND = 0x2F;
    private static final int VERSION = 1;
    private static final String DOMAIN = "darm ledger rules 1";

    public RulesChange {
        if (from < 2)
            throw new IllegalArgumentException("new rules are in force from height 2 on at the earliest, not " + from);
        approvals = Approval.inOrder(approvals);
    }

    /** The change that nobody approves yet. */
    public static RulesChange of(RulesHistory history, long from, RuleSections rules) {
        return new RulesChange(history.last(), from, rules, List.of());
    }

    /** This with the approval of {@code key}. */
    public RulesChange approve(String chainId, SigningKey key) {
        return new RulesChange(base, from, rules, Approval.with(approvals, key, signedBytes(chainId)));
    }

    /** This with those approvals of {@code other} that {@code validators} have given to just this change. */
    public RulesChange withApprovalsOf(RulesChange other, ValidatorSet validators, String chainId) {
        if (!other.id().equals(id())) return this;
        byte[] message = signedBytes(chainId);
        List<Approval> all = approvals;
        for (Approval approval : other.approvals)
            if (validators
                    .find(approval.key())
                    .filter(member -> approval.signature().verifies(member.key(), message))
                    .isPresent()) all = Approval.with(all, approval);
        return new RulesChange(base, from, rules, all);
    }

    /** The change in a payload of kind {@link Payload#RULES_CHANGE}. */
    public static RulesChange of(Payload payload) throws MalformedBytes {
        return ByteReader.readAll(payload.content(), RulesChange::read);
    }

    public Payload payload() {
        return new Payload(Payload.RULES_CHANGE, bytes());
    }

    public static RulesChange read(ByteReader from) {
        from.expect("change of the rules", KIND, VERSION);
        Hash base = from.hash();
        long height = from.i64();
        RuleSections rules = RuleSections.read(from);
        List<Approval> approvals = from.list(Approval::read);
        return from.valid(() -> new RulesChange(base, height, rules, approvals));
    }

    @Override
    public void write(ByteWriter to) {
        to.u8(KIND).u8(VERSION);
        writeContent(to);
        to.list(approvals);
    }

    private void writeContent(ByteWriter to) {
        to.hash(base).i64(from);
        rules.write(to);
    }

    /** The bytes that an approval signs. */
    public byte[] signedBytes(String chainId) {
        ByteWriter to = new ByteWriter().text(DOMAIN).text(chainId);
        writeContent(to);
        return to.toBytes();
    }

    /** Equal for changes that differ in their approvals alone. */
    public Hash id() {
        ByteWriter to = new ByteWriter();
        writeContent(to);
        return Hash.of(to.toBytes());
    }

    /** The power of the validators that approve. */
    public long power(ValidatorSet validators) {
        return Approval.power(approvals, validators);
    }

    /** Why this must not stand in the block of {@code height} under {@code validators}, behind {@code history}; empty when it may. */
    public Optional<String> refusal(RulesHistory history, ValidatorSet validators, String chainId, long height) {
        if (!base.equals(history.last()))
            return Optional.of("the change replaces the rules " + base + ", not " + history.last() + " decided last");
        if (from <= height)
            return Optional.of(
                    "the change is in force from height " + from + " on, but this is height " + height + " already");
        byte[] message = signedBytes(chainId);
        for (Approval approval : approvals) {
            Optional<PublicKey> enrolled = validators.find(approval.key()).map(ValidatorSet.Member::key);
            if (enrolled.isEmpty())
                return Optional.of("the key " + approval.key() + " that approves is no validator's");
            if (!approval.signature().verifies(enrolled.get(), message))
                return Optional.of("the approval of " + approval.key() + " does not verify");
        }
        long power = power(validators);
        return power >= validators.quorumPower()
                ? Optional.empty()
                : Optional.of("power " + power + " of " + validators.totalPower() + " approves, but the change needs "
                        + validators.quorumPower());
    }
}
