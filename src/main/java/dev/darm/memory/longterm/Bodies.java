package dev.darm.memory.longterm;

import dev.darm.codec.ByteReader;
import dev.darm.codec.ByteWriter;
import dev.darm.codec.Hash;
import dev.darm.journal.RecordLog;
import dev.darm.memory.claim.ExtractedClaim;
import dev.darm.memory.claim.OwnWords;
import dev.darm.memory.claim.SourceRef;
import dev.darm.world.World;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import javax.crypto.Cipher;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.SecretKeySpec;

/**
 * The bodies beside the chain, by commitment: each encrypted with AES-256-GCM under a key of its own, the keys in {@link
 * BodyKeys} apart, so that forgetting a body is destroying 32 bytes (decision 0006). Used by one thread at a time.
 *
 * <p>A body counts only when both its records are there: a crash between the two leaves it absent, never half.
 */
public final class Bodies implements AutoCloseable {

    private static final int BODY_KIND = 0x3D;
    private static final int VERSION = 1;
    private static final int NONCE_BYTES = 12;
    private static final int TAG_BITS = 128;

    private final RecordLog bodies;
    private final BodyKeys keys;
    private final World world;
    private final Map<Hash, Long> bodyAt = new HashMap<>();

    /** Written since the last sync. */
    private final Map<Hash, Long> staged = new HashMap<>();

    private final Cipher cipher = cipher();

    private Bodies(RecordLog bodies, BodyKeys keys, World world) {
        this.bodies = bodies;
        this.keys = keys;
        this.world = world;
    }

    /** Reads the log and the keys, which it closes in the end; the log's records are numbered from what was kept. */
    public static Bodies open(RecordLog bodies, BodyKeys keys, World world) throws IOException {
        Bodies opened = new Bodies(bodies, keys, world);
        bodies.forEach(bodies.first(), (number, record) -> {
            ByteReader from = new ByteReader(record);
            from.expect("encrypted body", BODY_KIND, VERSION);
            opened.bodyAt.put(from.hash(), number);
        });
        return opened;
    }

    public int size() {
        return (int) bodyAt.keySet().stream().filter(keys::contains).count();
    }

    public boolean contains(Hash commitment) {
        return bodyAt.containsKey(commitment) && keys.contains(commitment);
    }

    /**
     * Writes the openings; they are durable, and found, after {@link #sync}. Those kept already cost nothing, those destroyed
     * stay so.
     */
    public void stage(List<Disclosure> disclosures) throws IOException {
        for (Disclosure disclosure : disclosures) {
            Hash commitment = disclosure.commitment();
            if (contains(commitment) || staged.containsKey(commitment) || keys.isDestroyed(commitment)) continue;
            byte[] key = world.secret(BodyKeys.KEY_BYTES);
            byte[] nonce = world.secret(NONCE_BYTES);
            byte[] sealed = crypt(Cipher.ENCRYPT_MODE, key, nonce, commitment, disclosure.bytes());
            keys.append(commitment, key);
            staged.put(
                    commitment,
                    bodies.append(new ByteWriter()
                            .u8(BODY_KIND)
                            .u8(VERSION)
                            .hash(commitment)
                            .raw(nonce)
                            .bytes(sealed)
                            .toBytes()));
        }
    }

    /** Makes what was staged durable: one sync of each log, however much it was. */
    public void sync() throws IOException {
        if (staged.isEmpty()) return;
        keys.sync();
        bodies.sync();
        bodyAt.putAll(staged);
        staged.clear();
    }

    /** The opening of {@code commitment}; throws {@link IOException} when it was tampered with. */
    public Optional<Disclosure> find(Hash commitment) throws IOException {
        Optional<byte[]> key = keys.find(commitment);
        Long body = bodyAt.get(commitment);
        if (key.isEmpty() || body == null) return Optional.empty();
        ByteReader record = new ByteReader(bodies.read(body));
        record.expect("encrypted body", BODY_KIND, VERSION);
        record.hash();
        byte[] opened = crypt(Cipher.DECRYPT_MODE, key.get(), record.raw(NONCE_BYTES), commitment, record.bytes());
        return Optional.of(ByteReader.readAll(opened, Disclosure::read));
    }

    /** Makes these bodies unreadable for good, by destroying their keys; see {@link BodyKeys}. */
    public void destroy(List<Hash> commitments, Instant at) throws IOException {
        sync();
        List<BodyKeys.Doomed> doomed = new ArrayList<>();
        for (Hash commitment : commitments)
            if (!keys.isDestroyed(commitment))
                doomed.add(new BodyKeys.Doomed(
                        commitment, at.toEpochMilli(), find(commitment).map(Disclosure::body)));
        keys.destroy(doomed);
    }

    /** When {@code claim} was last forgotten from the document that it was read in. */
    Optional<Instant> forgottenAt(ExtractedClaim claim) {
        return forgottenAt(claim.claim().id(), claim.source());
    }

    /** The same for a claim that had its {@link OwnWords}, whatever stood before them. */
    Optional<Instant> wordsForgottenAt(ExtractedClaim claim) {
        return forgottenAt(OwnWords.id(claim), claim.source());
    }

    private Optional<Instant> forgottenAt(Hash claimId, SourceRef source) {
        return keys.forgottenAt(claimId, source).stream()
                .mapToObj(Instant::ofEpochMilli)
                .findAny();
    }

    /** The time by which the claim of {@code body} had been forgotten from one of its documents; empty unless it was from all. */
    Optional<Instant> forgottenAt(ClaimBody body) {
        long first = Long.MAX_VALUE;
        for (SourceRef source : body.sources()) {
            OptionalLong at = keys.forgottenAt(body.claim().id(), source);
            if (at.isEmpty()) return Optional.empty();
            first = Math.min(first, at.getAsLong());
        }
        return Optional.of(Instant.ofEpochMilli(first));
    }

    /** See {@link BodyKeys#marks}. */
    Optional<Marks> marks(Hash commitment) {
        return keys.marks(commitment);
    }

    /** See {@link BodyKeys#adopt}. */
    void adopt(List<Marks> given) throws IOException {
        sync();
        keys.adopt(given);
    }

    /** How many bodies were forgotten. */
    public int destroyed() {
        return keys.destroyedCount();
    }

    @Override
    public void close() throws IOException {
        try (bodies) {
            keys.close();
        }
    }

    private static Cipher cipher() {
        try {
            return Cipher.getInstance("AES/GCM/NoPadding");
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("every JDK has AES-GCM", e);
        }
    }

    /** The commitment is authenticated with the text, so that a record cannot be passed off as another's. */
    private byte[] crypt(int mode, byte[] key, byte[] nonce, Hash commitment, byte[] text) throws IOException {
        try {
            cipher.init(mode, new SecretKeySpec(key, "AES"), new GCMParameterSpec(TAG_BITS, nonce));
            cipher.updateAAD(commitment.toBytes());
            return cipher.doFinal(text);
        } catch (GeneralSecurityException e) {
            throw new IOException("the body of " + commitment + " does not open: " + e.getMessage(), e);
        }
    }
}
