package dev.darm.memory.encoding;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** A chat without times that was copied from a page: a nick stands alone in its line, and the lines below it are that one's messages. */
final class NickLines {

    private static final Pattern NICK = Pattern.compile("\\p{L}[\\p{L}\\d_-]{2,30}+(?:\\[m])?");

    /** No word looks like this, so it need not come again. */
    private static final Pattern PLAINLY_A_NICK = Pattern.compile(".*(?:_|\\[m])");

    /** Whole messages that come again as a nick does. */
    private static final Set<String> CALLS =
            StopWords.words("okay hello hey yeah yep yup nope lol haha thx thanks bye ack");

    private static final int FEWEST_TURNS = 12;

    /** Of so many lines one is a nick at least. */
    private static final int LINES_A_TURN = 5;

    private NickLines() {}

    /** As many lines as {@code written}, in the form {@code <nick> words}; empty where they are no such chat. */
    static Optional<List<String>> read(List<String> written) {
        if (written.isEmpty() || !NICK.matcher(written.getFirst()).matches()) return Optional.empty();
        Map<String, Long> counts = written.stream()
                .filter(NICK.asMatchPredicate())
                .collect(Collectors.groupingBy(line -> line, Collectors.counting()));
        counts.entrySet().removeIf(one -> !isANick(one.getKey(), one.getValue()));
        if (counts.size() < 2 || !counts.containsKey(written.getFirst())) return Optional.empty();
        List<String> lines = new ArrayList<>();
        String nick = "";
        int turns = 0;
        boolean awaited = false;
        for (String line : written) {
            // a message may be only the name of another
            awaited = !awaited && counts.containsKey(line);
            if (awaited) {
                nick = line;
                turns++;
            }
            lines.add(awaited || line.isBlank() ? "" : "<" + nick + "> " + line);
        }
        boolean talks = turns >= Math.max(FEWEST_TURNS, written.size() / LINES_A_TURN) && ChatPassages.is(lines);
        return talks ? Optional.of(lines) : Optional.empty();
    }

    private static boolean isANick(String word, long count) {
        String lower = word.toLowerCase(Locale.ROOT);
        return PLAINLY_A_NICK.matcher(word).matches() || count > 1 && !CommonWords.has(lower) && !CALLS.contains(lower);
    }
}
