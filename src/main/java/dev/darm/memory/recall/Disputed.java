package dev.darm.memory.recall;

import dev.darm.codec.Hash;
import dev.darm.memory.claim.LongTermEntry;
import dev.darm.memory.encoding.Ending;
import dev.darm.memory.encoding.HeadingScope;
import dev.darm.memory.encoding.Saying;
import java.util.LinkedHashMap;
import java.util.OptionalLong;

/**
 * The entries of which memory holds another value too: "The pool opens at 6" where another source says 8. A cache would tell the one as if it were
 * sure, so these are looked for anew each time. An entry is compared with what lies near it when it is to answer, and later with what has come since.
 */
final class Disputed {

    private static final int NEAR = 30;

    private static final int REMEMBERED = 10_000;

    /** @param changes of memory until then */
    private record Verdict(long changes, String heading, boolean disputed) {}

    private final Holdings holdings;

    /** By commitment; the longest unasked gives way. */
    private final LinkedHashMap<Hash, Verdict> verdicts = new LinkedHashMap<>(16, 0.75f, true);

    Disputed(Holdings holdings) {
        this.holdings = holdings;
    }

    boolean contains(LongTermEntry entry) {
        Verdict before = verdicts.get(entry.commitment());
        if (before != null && before.changes == holdings.changes()) return before.disputed;
        boolean disputed = compare(
                entry,
                before == null || before.disputed || !before.heading.equals(entry.heading())
                        ? OptionalLong.empty()
                        : OptionalLong.of(before.changes));
        // without its vector it was compared with nothing
        if (holdings.vector(entry.commitment()).isPresent())
            verdicts.put(entry.commitment(), new Verdict(holdings.changes(), entry.heading(), disputed));
        if (verdicts.size() > REMEMBERED) verdicts.pollFirstEntry();
        return disputed;
    }

    private boolean compare(LongTermEntry entry, OptionalLong since) {
        String text = entry.claim().text();
        return Saying.of(text).isSure()
                && holdings.near(entry, NEAR, since).stream()
                        .anyMatch(other -> Ending.ends(other.claim().text(), text)
                                || HeadingScope.disagree(
                                        entry.heading(),
                                        text,
                                        other.placeBeside(entry.heading()),
                                        other.claim().text()));
    }
}
