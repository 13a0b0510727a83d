package dev.darm.memory.encoding;

import dev.darm.memory.claim.Passage;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Lines of minutes that begin with who speaks. The name also goes before each later sentence that would lose it: "Olaf: Good. I will phone the roofer." */
final class SpeakerLines {

    /** A name beside a time, as a transcript has it. */
    static final String NAME =
            "\\p{Lu}[\\p{L}.'\u2019-]{1,20}+(?: (?:\\p{Lu}[\\p{L}.'\u2019-]{0,20}+|\\d{1,2}+(?!:\\d))){0,3}";

    /** Without a time, longer words before a colon are mostly something else. */
    private static final Pattern PLAIN_NAME =
            Pattern.compile("[ \\t]*+(?:[-*+] )?\\p{Lu}\\p{Ll}{1,20}(?: \\p{Lu}\\p{Ll}{1,20})?: ");

    /** A name in a chat, which may have no capital. */
    private static final String NICK = "\\p{Ll}[\\p{L}\\d_-]{2,30}+";

    static final String CLOCK = "\\d{1,2}:\\d\\d(?::\\d\\d)?";

    private static final String STAMP = "[\\[(]" + CLOCK + "[])]";

    private static final Pattern TURN = Pattern.compile("(?m)^(?<head>[ \\t]*+(?:[-*+] )?(?:" + STAMP + " )?(?<name>"
            + NAME + "|" + NICK + ")(?: " + STAMP + ")?: )(?<said>\\p{Lu}.{1,2000})$");

    static final Pattern OF_ONESELF = Pattern.compile("\\b(?:I|[Mm]y|me|[Ii]ch|[Mm]ein\\w{0,2}|[Jj]e|[Yy]o)\\b(?!/)");

    /** Words of an opinion, which is no fact without who holds it. */
    private static final Pattern OPINION =
            Pattern.compile("\\b(?:should|could|might|[Mm]aybe|[Pp]erhaps|sollten?|k\u00F6nnten?|[Vv]ielleicht)\\b");

    /** From here on the words may be somebody else's. */
    private static final Pattern OF_ANOTHER = Pattern.compile("\\p{Ll}: |[\"\u201C\u201E\u00AB]");

    private SpeakerLines() {}

    /** The names without a capital that begin several turns in {@code passages}; one that does so once may be any label. */
    static Set<String> nicksIn(List<Passage> passages) {
        Set<String> seen = new HashSet<>();
        return passages.stream()
                .flatMap(passage -> TURN.matcher(passage.text()).results())
                .map(turn -> turn.group("name"))
                .filter(name -> isANick(name) && !seen.add(name) && !CommonWords.has(name) && TermEntries.names(name))
                .collect(Collectors.toSet());
    }

    /** @param nicks those of its document */
    static Passage of(Passage passage, Set<String> nicks) {
        String text = passage.text();
        if (text.contains("```") || ChatPassages.isMessage(passage.heading())) return passage;
        String named = TURN.matcher(text)
                .replaceAll(turn -> Matcher.quoteReplacement(
                        isTurn(turn.group("head"), turn.group("name"), nicks)
                                ? turn.group("head") + named(turn.group("name"), turn.group("said"))
                                : turn.group()));
        return named.equals(text) || named.length() > Passage.MAX_CHARS ? passage : passage.withText(named);
    }

    private static boolean isTurn(String head, String name, Set<String> nicks) {
        if (isANick(name)) return nicks.contains(name);
        return head.indexOf(':') < head.length() - 2 || PLAIN_NAME.matcher(head).matches();
    }

    private static boolean isANick(String name) {
        return Character.isLowerCase(name.charAt(0));
    }

    private static String named(String speaker, String said) {
        StringBuilder all = new StringBuilder();
        List<Sentences.Span> sentences = Sentences.of(said.stripTrailing());
        int copied = 0;
        for (int at = 1; at < sentences.size(); at++) {
            Sentences.Span span = sentences.get(at);
            String sentence = said.substring(span.from(), span.to());
            if (OF_ANOTHER.matcher(said).region(0, span.to()).find()) break;
            // a question is no claim, so the name before it goes with it; "Myth" must not stand before what corrects
            // one
            boolean lost = (at == 1 && said.charAt(sentences.getFirst().to() - 1) == '?'
                            || OPINION.matcher(sentence).find())
                    && !isANick(speaker)
                    && !CommonWords.has(speaker.toLowerCase(Locale.ROOT));
            if (!lost && !OF_ONESELF.matcher(sentence).find()) continue;
            all.append(said, copied, span.from()).append(speaker).append(": ");
            copied = span.from();
        }
        return all.append(said, copied, said.length()).toString();
    }
}
