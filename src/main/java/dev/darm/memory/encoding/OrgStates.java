package dev.darm.memory.encoding;

import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The words before a task in one file of Org mode: the usual ones, and those that it declares (Org manual, 5.2.5). */
final class OrgStates {

    enum State {
        OPEN,
        /** Open by a word of the author's, which may say who does it, or how likely. */
        PENDING,
        DONE,
        /** Closed by a word of the author's, which may or may not mean that it was done. */
        ENDED,
        CANCELLED
    }

    private static final Pattern DECLARED = Pattern.compile("(?i)\\s*+#\\+(?:seq_|typ_)?to[d]o:\\s*+(\\S.{0,500}+)");

    /** The key for a state and what is logged with it, as in {@code WAIT(w@/!)}. */
    private static final Pattern KEY = Pattern.compile("\\([^()]*+\\)");

    private static final Pattern USUAL = Pattern.compile("TO[D]O|NEXT|DOING|WAITING");
    private static final Pattern CALLED_OFF = Pattern.compile("CANCELL?ED");

    private final Map<String, State> declared = new HashMap<>();

    OrgStates(List<String> lines) {
        boolean quoted = false;
        for (String line : lines) {
            if (!line.contains("#+")) continue;
            String mark = line.strip().toLowerCase(Locale.ROOT);
            quoted = mark.startsWith("#+begin_") || quoted && !mark.startsWith("#+end_");
            if (quoted) continue;
            Matcher sequence = DECLARED.matcher(line);
            if (sequence.matches())
                declare(List.of(
                        KEY.matcher(sequence.group(1)).replaceAll("").strip().split("\\s+")));
        }
    }

    /** Those behind the bar are closed; without a bar the last is, unless that is known as an open one. */
    private void declare(List<String> words) {
        int closed = words.indexOf("|");
        if (closed < 0) closed = words.size() - (USUAL.matcher(words.getLast()).matches() ? 0 : 1);
        for (int at = 0; at < words.size(); at++)
            if (!words.get(at).equals("|")) declared.put(words.get(at), at < closed ? State.PENDING : State.ENDED);
    }

    /** Empty where the first {@code word} of a headline is only that. */
    Optional<State> of(String word) {
        State own = declared.get(word);
        if (own != State.ENDED && USUAL.matcher(word).matches()) return Optional.of(State.OPEN);
        if (own != State.PENDING && word.equals("DONE")) return Optional.of(State.DONE);
        if (own != State.PENDING && CALLED_OFF.matcher(word).matches()) return Optional.of(State.CANCELLED);
        return Optional.ofNullable(own);
    }
}
