package dev.darm.ledger.block;

import dev.darm.codec.ByteReader;
import dev.darm.codec.ByteWriter;
import dev.darm.codec.Canonical;
import dev.darm.codec.Hash;
import dev.darm.codec.MalformedBytes;
import dev.darm.crypto.PublicKey;
import dev.darm.crypto.SigningKey;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * A change of one validator's seat: a new validator, another key or power for one, or its leave.
 *
 * <p>Who must approve it: more than two thirds of the power of the validators; or the holder of the seat alone, when its
 * power does not grow (it leaves, or takes another key). A key that is new in the seat approves as well, which shows that
 * somebody holds it. A change is for one {@linkplain #term term} of a set of validators and has no effect in any other, so it can be used once.
 *
 * @param base the term that it changes
 * @param name of the node whose seat it is, see {@link ValidatorSet#NAME}
 * @param seat the key and power from then on; empty when the node leaves
 * @param approvals signatures over {@link #signedBytes}, in the order of their keys, one a key
 */
public record SeatChange(Hash base, String name, Optional<Seat> seat, List<Approval> approvals) implements Canonical {

    private static final int KIND = 0x1D;
    private static final int VERSION = 1;
    private static final String DOMAIN = "darm ledger seat 1";

    /** A key and its power, 1 to {@link ValidatorSet#MAX_POWER}. */
    public record Seat(PublicKey key, int power) {}

    public SeatChange {
        ValidatorSet.requireName("validator name", name);
        seat.ifPresent(one -> new ValidatorSet.Member(name, one.key, one.power));
        approvals = Approval.inOrder(approvals);
    }

    /** The change that nobody approves yet: {@code name} gets a seat, or another key or power. */
    public static SeatChange seat(ValidatorSet base, String name, PublicKey key, int power) {
        return new SeatChange(base.hash(), name, Optional.of(new Seat(key, power)), List.of());
    }

    /** The change that nobody approves yet: {@code name} leaves. */
    public static SeatChange leave(ValidatorSet base, String name) {
        return new SeatChange(base.hash(), name, Optional.empty(), List.of());
    }

    /**
     * The base that a change of {@code validators} must name. Under {@link RuleSections#SEAT_TERMS} it stands for their term; else it is their hash, and
     * a change holds again whenever the same set comes back.
     *
     * @param changedAt the height of the block that made them the validators, 0 for the genesis
     * @param rules of the next block; empty for a genesis without sections
     */
    public static Hash term(ValidatorSet validators, long changedAt, Optional<RuleSections> rules) {
        return rules.flatMap(all -> all.find(RuleSections.SEAT_TERMS)).equals(Optional.of(List.of("true")))
                ? Hash.of(
                        new ByteWriter().hash(validators.hash()).i64(changedAt).toBytes())
                : validators.hash();
    }

    /** The same change, without approvals, for a {@link #term}. */
    public SeatChange in(Hash term) {
        return new SeatChange(term, name, seat, List.of());
    }

    /** Whether {@code validators} are as this wants them. */
    public boolean holdsIn(ValidatorSet validators) {
        return validators
                .find(name)
                .map(member -> new Seat(member.key(), member.power()))
                .equals(seat);
    }

    /** This with the approval of {@code key}. */
    public SeatChange approve(String chainId, SigningKey key) {
        return new SeatChange(base, name, seat, Approval.with(approvals, key, signedBytes(chainId)));
    }

    /** The change in a payload of kind {@link Payload#SEAT_CHANGE}. */
    public static SeatChange of(Payload payload) throws MalformedBytes {
        return ByteReader.readAll(payload.content(), SeatChange::read);
    }

    public Payload payload() {
        return new Payload(Payload.SEAT_CHANGE, bytes());
    }

    public static SeatChange read(ByteReader from) {
        from.expect("seat change", KIND, VERSION);
        Hash base = from.hash();
        String name = from.text();
        Optional<Seat> seat = from.bool() ? Optional.of(new Seat(PublicKey.read(from), from.i32())) : Optional.empty();
        List<Approval> approvals = from.list(Approval::read);
        return from.valid(() -> new SeatChange(base, name, seat, approvals));
    }

    @Override
    public void write(ByteWriter to) {
        to.u8(KIND).u8(VERSION);
        writeContent(to);
        to.list(approvals);
    }

    private void writeContent(ByteWriter to) {
        to.hash(base).text(name).bool(seat.isPresent());
        seat.ifPresent(one -> {
            one.key.write(to);
            to.i32(one.power);
        });
    }

    /** For people. */
    public String words() {
        return seat.map(one -> name + " with key " + one.key.hex() + " and power " + one.power)
                .orElse(name + " leaves");
    }

    /** The bytes that an approval signs. */
    public byte[] signedBytes(String chainId) {
        ByteWriter to = new ByteWriter().text(DOMAIN).text(chainId);
        writeContent(to);
        return to.toBytes();
    }

    /** The power of the validators that approve. */
    public long power(ValidatorSet validators) {
        return Approval.power(approvals, validators);
    }

    /** Why this does not change {@code validators}, whose term is {@code term}; empty when it does. */
    public Optional<String> refusal(ValidatorSet validators, Hash term, String chainId) {
        return hindrance(validators, term).or(() -> approvalRefusal(validators, chainId, validators.find(name)));
    }

    /** The same as far as no approval would help. */
    public Optional<String> hindrance(ValidatorSet validators, Hash term) {
        if (!base.equals(term))
            return Optional.of("the change is for the validators " + base + ", not " + term + " that decide now");
        Optional<ValidatorSet.Member> before = validators.find(name);
        if (seat.isEmpty() && before.isEmpty()) return Optional.of("the node " + name + " that leaves is no validator");
        if (seat.isEmpty() && validators.size() == 1) return Optional.of("the last validator cannot leave");
        if (holdsIn(validators)) return Optional.of("the seat of " + name + " is as the change wants it");
        Optional<ValidatorSet.Member> holder = seat.flatMap(one -> validators.find(one.key));
        if (holder.isPresent() && !holder.get().name().equals(name))
            return Optional.of("the key " + seat.get().key + " has the seat of "
                    + holder.get().name());
        if (before.isEmpty() && validators.size() == ValidatorSet.MAX_MEMBERS)
            return Optional.of("all " + ValidatorSet.MAX_MEMBERS + " seats are taken");
        return Optional.empty();
    }

    private Optional<String> approvalRefusal(
            ValidatorSet validators, String chainId, Optional<ValidatorSet.Member> before) {
        Set<PublicKey> signers = new HashSet<>();
        byte[] message = signedBytes(chainId);
        for (Approval approval : approvals) {
            Optional<ValidatorSet.Member> member = validators.find(approval.key());
            boolean enters = seat.isPresent() && seat.get().key.equals(approval.key());
            if (member.isEmpty() && !enters)
                return Optional.of("the key " + approval.key() + " that approves is no validator's");
            PublicKey enrolled = member.map(ValidatorSet.Member::key).orElseGet(() -> seat.orElseThrow().key);
            if (!approval.signature().verifies(enrolled, message))
                return Optional.of("the approval of " + approval.key() + " does not verify");
            signers.add(approval.key());
        }
        boolean newKey = seat.isPresent()
                && before.filter(member -> member.key().equals(seat.get().key)).isEmpty();
        if (newKey && !signers.contains(seat.get().key))
            return Optional.of("the new key of " + name + " does not approve");
        boolean own = before.isPresent()
                && signers.contains(before.get().key())
                && seat.map(Seat::power).orElse(0) <= before.get().power();
        long power = power(validators);
        if (!own && power < validators.quorumPower())
            return Optional.of("power " + power + " of " + validators.totalPower() + " approves, but the change needs "
                    + validators.quorumPower());
        return Optional.empty();
    }

    /** The validators after this change; its place in their order is kept, a new one comes last. */
    public ValidatorSet applyTo(ValidatorSet validators) {
        List<ValidatorSet.Member> members = new ArrayList<>();
        boolean found = false;
        for (ValidatorSet.Member member : validators.members()) {
            if (!member.name().equals(name)) {
                members.add(member);
                continue;
            }
            found = true;
            seat.ifPresent(one -> members.add(new ValidatorSet.Member(name, one.key, one.power)));
        }
        if (!found) seat.ifPresent(one -> members.add(new ValidatorSet.Member(name, one.key, one.power)));
        return new ValidatorSet(members);
    }
}
