package dev.darm.memory.longterm;

import dev.darm.codec.Hash;
import java.security.GeneralSecurityException;
import java.util.List;
import java.util.TreeSet;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/**
 * The trace of a forgotten body, by which its claim is known when one of its passages is read again, and which tells neither. A node that never had the body
 * gets it from one that had.
 *
 * @param secret of the node that made the marks
 * @param marks HMAC of claim and passage for each source, {@link ClaimBody#MAX_SOURCES} at most; none where that node could not open the body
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
        body.sources().forEach(source -> marks.add(mark(secret, body.claim().id(), source.passage())));
        return new Marks(commitment, secret, List.copyOf(marks));
    }

    static Hash mark(Hash secret, Hash claimId, Hash passage) {
        try {
            Mac mac = Mac.getInstance("HmacSHA256");
            mac.init(new SecretKeySpec(secret.toBytes(), "HmacSHA256"));
            mac.update(claimId.toBytes());
            return Hash.ofBytes(mac.doFinal(passage.toBytes()));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("every JDK has HmacSHA256", e);
        }
    }
}
