package dev.darm.memory.longterm;

import dev.darm.codec.Hash;
import dev.darm.memory.claim.Document;
import dev.darm.memory.claim.Mention;
import dev.darm.memory.claim.OwnWords;
import dev.darm.memory.claim.SourceRef;
import java.security.GeneralSecurityException;
import java.util.List;
import java.util.TreeSet;
import java.util.stream.Stream;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/**
 * The trace of a forgotten body, by which its claim is known when one of its documents is read again, and which tells neither. A node that never had the body
 * gets it from one that had.
 *
 * @param secret of the node that made the marks
 * @param marks HMAC of claim and document for each source (of claim and passage, where an earlier build made them) and the same of its {@link OwnWords}, {@link ClaimBody#MAX_SOURCES} at most; none where that node could not open the body
 */
public record Marks(Hash commitment, Hash secret, List<Hash> marks) {

    public Marks {
        if (marks.size() > ClaimBody.MAX_SOURCES)
            throw new IllegalArgumentException(
                    "a body has " + ClaimBody.MAX_SOURCES + " marks at most, not " + marks.size());
        marks = List.copyOf(marks);
    }

    static Marks of(Hash commitment, Hash secret, ClaimBody body) {
        TreeSet<Hash> marks = new TreeSet<>();
        body.sources().forEach(source -> marks.add(mark(secret, body.claim().id(), document(source))));
        for (Mention place : body.mentions())
            if (marks.size() < ClaimBody.MAX_SOURCES)
                marks.add(mark(secret, OwnWords.id(body.claim(), place.heading()), document(place.source())));
        return new Marks(commitment, secret, List.copyOf(marks));
    }

    /** The marks by which {@code claimId} may have been noted as forgotten from {@code source}. */
    static Stream<Hash> candidates(Hash secret, Hash claimId, SourceRef source) {
        return Stream.of(document(source), source.passage()).map(place -> mark(secret, claimId, place));
    }

    private static Hash document(SourceRef source) {
        return Hash.of(Document.text(source.uri()));
    }

    static Hash mark(Hash secret, Hash claimId, Hash place) {
        try {
            Mac mac = Mac.getInstance("HmacSHA256");
            mac.init(new SecretKeySpec(secret.toBytes(), "HmacSHA256"));
            mac.update(claimId.toBytes());
            return Hash.ofBytes(mac.doFinal(place.toBytes()));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("every JDK has HmacSHA256", e);
        }
    }
}
