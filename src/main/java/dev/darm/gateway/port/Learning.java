package dev.darm.gateway.port;

import dev.darm.agent.Backlog;
import dev.darm.gateway.port.GatewayPort.LearningView;
import dev.darm.memory.recall.MeaningGap;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Words for the documents and claims that the fleet was fed and does not know yet. */
public final class Learning {

    static final LearningView NOTHING = new LearningView(0, 0, null);

    /**
     * All that may yet change a reply: the backlog of the fleet, that of this node's sentence encoder, and what the node may have missed.
     *
     * @param isolation the {@linkplain Isolation#note note} on the last
     */
    record Pending(LearningView learning, MeaningGap gap, Optional<String> isolation) {

        static final Pending NONE = new Pending(NOTHING, MeaningGap.NONE);

        Pending(LearningView learning, MeaningGap gap) {
            this(learning, gap, Optional.empty());
        }

        Pending with(Optional<String> note) {
            return new Pending(learning, gap, note);
        }

        /** By words alone a poor find may have a fair score, so an encoder that is gone is always told of. */
        static Pending despiteAFind(MeaningGap gap) {
            return gap.encoderGone() ? new Pending(NOTHING, gap) : NONE;
        }

        /** The reason of an abstention with this; that tells of an encoder which is gone by itself. Null when there is nothing to say. */
        @Nullable
        String behind(String given) {
            String reason =
                    isolation.map(note -> (closed(given) + " " + note).strip()).orElse(given);
            if (!isOver(learning) || gap.claims() == 0) return reason(reason, learning);
            return "%s Ask again later: %s."
                    .formatted(closed(reason), unread(gap.claims()))
                    .strip();
        }

        /** The same for a list of finds. */
        @Nullable
        String note() {
            return behind(
                    gap.encoderGone()
                            ? "Only the very words were looked for, for the sentence encoder does not answer (`./darm encoder`)."
                            : "");
        }
    }

    private Learning() {}

    private static String closed(String words) {
        return words.isEmpty() || words.endsWith(".") || words.endsWith("?") ? words : words + ".";
    }

    static LearningView view(Backlog.Waiting waiting) {
        return new LearningView(
                waiting.documents(),
                waiting.claims(),
                waiting.left().map(Duration::toSeconds).orElse(null));
    }

    static boolean isOver(LearningView learning) {
        return learning.documents() == 0 && learning.claims() == 0;
    }

    /** The reason of an abstention, with what may yet change it; null when there is nothing to say. */
    static @Nullable String reason(String reason, LearningView learning) {
        if (isOver(learning)) return reason.isEmpty() ? null : reason;
        String left = learning.secondsLeft() == null ? "later" : "in " + about(learning.secondsLeft());
        return "%s The nodes are still learning: %s. Ask again %s."
                .formatted(closed(reason), what(learning.documents(), learning.claims()), left)
                .strip();
    }

    /** Such as {@code 1 document to read, 20 claims to agree on}. */
    public static String what(int documents, int claims) {
        List<String> parts = new ArrayList<>();
        if (documents > 0) parts.add(Plural.of(documents, "document") + " to read");
        if (claims > 0) parts.add(Plural.of(claims, "claim") + " to agree on");
        return parts.isEmpty() ? "nothing" : String.join(", ", parts);
    }

    /** Words for {@code claims} that have no sentence vector yet; in lower case, and without a full stop. */
    public static String unread(long claims) {
        return "the sentence encoder still has %s to read; until then only their very words find them"
                .formatted(Plural.of(claims, "claim"));
    }

    /** The same where the encoder is {@code silent}, and so will not read them. */
    public static String unread(long claims, boolean silent) {
        return silent
                ? "no sentence encoder answers (./darm up starts it), so only the very words find "
                        + Plural.of(claims, "claim")
                : unread(claims);
    }

    /** A rough time, rounded up. */
    public static String about(long seconds) {
        if (seconds <= 90) return "about " + Math.max(1, seconds) + " s";
        long minutes = Math.ceilDiv(seconds, 60);
        return minutes <= 90 ? "about " + minutes + " min" : "about " + Math.ceilDiv(minutes, 60) + " h";
    }
}
