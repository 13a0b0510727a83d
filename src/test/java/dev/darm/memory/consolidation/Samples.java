package dev.darm.memory.consolidation;

import dev.darm.codec.ByteReader;
import dev.darm.codec.Hash;
import dev.darm.crypto.SigningKey;
import dev.darm.ledger.block.RuleSections;
import dev.darm.memory.claim.Claim;
import dev.darm.memory.claim.Memories;
import dev.darm.memory.claim.SourceRef;
import dev.darm.memory.claim.Triple;
import dev.darm.memory.knowledge.CommitStages;
import dev.darm.memory.knowledge.Contradiction;
import dev.darm.memory.knowledge.KnowledgeSettings;
import dev.darm.memory.longterm.ChangedRules;
import dev.darm.memory.longterm.ClaimBody;
import dev.darm.memory.longterm.Disclosure;
import dev.darm.memory.longterm.FetchedPassage;
import dev.darm.memory.longterm.Growth;
import dev.darm.memory.longterm.HighStakes;
import dev.darm.memory.longterm.ItemVote;
import dev.darm.memory.longterm.MemoryRules;
import dev.darm.memory.longterm.Nomination;
import dev.darm.memory.longterm.NominationItem;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;

/** Values for tests, the same each time. */
public final class Samples {

    public static final Instant TIME = Instant.parse("2026-01-02T03:04:05.678Z");

    /** As configured by default. */
    public static final Contradiction CONTRADICTION =
            KnowledgeSettings.of(Memories.darm("knowledge")).contradiction();

    /** Of a chain that never changes its rules. */
    static final ChangedRules NO_CHANGES = new ChangedRules() {
        @Override
        public Optional<String> lack(RuleSections changed) {
            return Optional.of("any change");
        }

        @Override
        public MemoryRules read(RuleSections changed) {
            throw new AssertionError("rules that are not known are not read: " + changed);
        }
    };

    private Samples() {}

    /** The rules of the seed, with this window. */
    public static MemoryRules rules(long ballotWindow) {
        return rules(ballotWindow, new Growth(5_000, 200));
    }

    public static MemoryRules rules(long ballotWindow, Growth growth) {
        return new MemoryRules(
                6_700,
                HighStakes.NONE,
                1,
                ballotWindow,
                10,
                Duration.ofDays(7),
                true,
                true,
                false,
                false,
                new CommitStages(6000, 3500, true),
                growth,
                CONTRADICTION);
    }

    /** Those of the seed, but that a source is one evidence-vote, of which {@code contestVotes} decide. */
    public static MemoryRules rulesOfSources(int contestVotes) {
        MemoryRules seed = rules(1000);
        return new MemoryRules(
                seed.tau(),
                seed.highStakes(),
                1,
                1000,
                contestVotes,
                seed.contestPeriod(),
                true,
                true,
                true,
                true,
                seed.stages(),
                seed.growth(),
                CONTRADICTION);
    }

    public static SigningKey key(int number) {
        byte[] secret = new byte[SigningKey.LENGTH];
        Arrays.fill(secret, (byte) number);
        return SigningKey.ofSecret(secret);
    }

    static ClaimBody body(String text) {
        return new ClaimBody(
                Claim.of(text), List.of(new SourceRef("docs/a.md", 3, Hash.of("passage"))), "Ports › Defaults");
    }

    public static Disclosure disclosure(String text) {
        return new Disclosure(Hash.of("salt of " + text), body(text));
    }

    static Nomination nomination(SigningKey key, String name, Disclosure... disclosures) {
        List<NominationItem> items = new ArrayList<>();
        for (Disclosure disclosure : disclosures)
            items.add(new NominationItem(NominationItem.Kind.PROMOTE, disclosure.commitment(), 7000, List.of()));
        return new Nomination(name, key.publicKey(), TIME, 12, items);
    }

    static ItemVote yes(Disclosure disclosure, int score) {
        return ItemVote.yes(
                score,
                disclosure.body().sources().stream()
                        .map(source -> FetchedPassage.of(disclosure, source))
                        .toList());
    }

    static ConsolidatorEvent readEvent(byte[] stored) {
        ByteReader reader = new ByteReader(stored);
        String manifest = reader.text();
        byte[] bytes = reader.bytes();
        reader.end();
        return (ConsolidatorEvent) ByteReader.readAll(
                bytes,
                Objects.requireNonNull(new ConsolidationStored().readers().get(manifest), manifest)::apply);
    }

    public static Disclosure random(Random random) {
        Claim claim = random.nextBoolean()
                ? Claim.of("claim " + random.nextInt())
                : Claim.of(new Triple("s" + random.nextInt(), "is", "o" + random.nextInt()));
        List<SourceRef> sources = new ArrayList<>();
        for (int i = 0; i <= random.nextInt(ClaimBody.MAX_SOURCES); i++)
            sources.add(new SourceRef("u" + i, random.nextInt(100), Hash.of("p" + random.nextInt())));
        return new Disclosure(Hash.of("s" + random.nextInt()), new ClaimBody(claim, sources, "h" + random.nextInt(9)));
    }
}
