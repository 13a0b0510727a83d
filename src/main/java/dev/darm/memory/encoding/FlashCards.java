package dev.darm.memory.encoding;

import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The marks by which a line of a note is a card to learn from, read as the whole text: a gap is its answer, without its number and its hint. */
final class FlashCards {

    /** A span of code, which stays; a gap of Anki; one of Logseq; one of Obsidian's Spaced Repetition; and the mark between a question and its answer. */
    private static final Pattern MARK = Pattern.compile("`[^`]*+`"
            + "|\\{\\{c\\d{1,3}::(?<anki>[^{}]{1,300}?)(?:::[^{}:]{0,200})?}}"
            + "|\\{\\{cloze (?<logseq>[^{}]{1,300})}}"
            + "|==(?=\\S[^=]{0,300}?;;)(?:\\d{1,2};;)?(?<obsidian>[^=;]{1,300}+)(?:;;[\\p{L}\\p{N}][^=;]{0,200}+)?(?<=\\S)=="
            + "|(?<=\\p{L})\\?(?::{2,3}+ ?| :{2,3}+ )(?=[\\p{L}\\p{N}])");

    private FlashCards() {}

    static String plain(String line) {
        if (!line.contains("::") && !line.contains(";;") && !line.contains("{{cloze ")) return line;
        return MARK.matcher(line).replaceAll(mark -> Matcher.quoteReplacement(text(mark)));
    }

    private static String text(MatchResult mark) {
        for (int group = 1; group <= mark.groupCount(); group++)
            if (mark.group(group) != null) return mark.group(group);
        return mark.group().startsWith("`") ? mark.group() : ": ";
    }
}
