package dev.darm.cli.conversion;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jsoup.parser.Parser;

/** Subtitles, or the transcript of a meeting (WebVTT, SubRip), as running text: a sentence is whole again, and stands below the name of who said it. */
final class SubtitlesMarkdown {

    private static final String TIME = "(?:(\\d{1,3}):)?(\\d\\d?):(\\d\\d?)[.,]\\d{1,3}";
    private static final Pattern CUE = Pattern.compile("\\s*" + TIME + "\\s*-->\\s*" + TIME);

    /** As Teams and as Zoom name a speaker. */
    private static final Pattern VOICE = Pattern.compile("<v(?:\\.[^ >]{1,40})? ([^>]{1,80})>");

    private static final Pattern NAMED =
            Pattern.compile("((?:\\p{L}{1,4}\\. |[^:.!?\\s]{1,40} ){0,7}[^:!?\\s]{1,40}): (.*)");

    /** Tags, the times of single words, and sounds. */
    private static final Pattern MARK = Pattern.compile(
            "(?i)</?(?:[bciuv]|font|lang|ruby|rt|span)\\b[^<>]{0,100}>|<\\d[\\d:.]{4,12}>|\\{\\\\[^{}]{0,40}}"
                    + "|^\\[[^\\[\\]]{1,60}]$|\\[(?:music|applause|laughter|laughs|musik|musique|m\u00FAsica)]");

    /** Seconds of silence that end a paragraph. */
    private static final int PAUSE = 3;

    /** A paragraph ends with the first sentence that makes it so long; one of a machine that sets no full stops, with the first line. */
    private static final int LONG = 240;

    private record Line(long from, long to, String voice, String text) {}

    private final List<String> paragraphs = new ArrayList<>();
    private final StringBuilder open = new StringBuilder();
    private String speaker = "";
    private int sinceStop;

    private SubtitlesMarkdown() {}

    static void read(Path file, TextSink out) throws IOException, NotConverted {
        List<Line> lines = lines(PlainFile.read(file).lines().toList());
        // elsewhere words before a colon are no name
        boolean named = 2
                        * lines.stream()
                                .filter(line -> NAMED.matcher(line.text()).matches())
                                .count()
                > lines.size();
        SubtitlesMarkdown writing = new SubtitlesMarkdown();
        Line before = new Line(0, 0, "", "");
        for (Line line : lines) {
            String words = MARK.matcher(line.text()).replaceAll("").strip();
            if (words.isEmpty()) continue;
            // captions that roll up show each line again in the next cue
            if (!words.equals(before.text()) || !line.voice().equals(before.voice()) || line.from() > before.to())
                writing.take(line.voice(), words, named, line.from() - before.to() >= PAUSE);
            before = new Line(line.from(), line.to(), line.voice(), words);
        }
        writing.end();
        if (writing.paragraphs.isEmpty()) throw NotConverted.empty();
        out.markdown("", FrontMatter.NONE, String.join("\n\n", writing.paragraphs));
    }

    /** The lines of text in the cues. */
    private static List<Line> lines(List<String> all) {
        List<Line> lines = new ArrayList<>();
        long from = -1;
        long to = -1;
        String voice = "";
        for (String line : all) {
            Matcher cue = CUE.matcher(line);
            if (cue.lookingAt()) {
                // the number of a cue, where no empty line stood before it
                if (from >= 0 && !lines.isEmpty() && lines.getLast().text().matches("\\d+")) lines.removeLast();
                from = seconds(cue, 1);
                to = seconds(cue, 4);
                voice = "";
            } else if (line.isEmpty()) from = -1;
            else if (from >= 0 && !line.isBlank())
                for (String part : line.strip().split("(?=<v[ .])", -1)) {
                    Matcher named = VOICE.matcher(part);
                    if (named.lookingAt()) voice = named.group(1);
                    lines.add(new Line(from, to, voice, part));
                }
        }
        return lines;
    }

    private static long seconds(Matcher cue, int group) {
        long hours = cue.group(group) == null ? 0 : Long.parseLong(cue.group(group));
        return (hours * 60 + Long.parseLong(cue.group(group + 1))) * 60 + Long.parseLong(cue.group(group + 2));
    }

    private void take(String voice, String plain, boolean named, boolean afterPause) {
        Matcher name = NAMED.matcher(plain);
        boolean hasName = named && voice.isEmpty() && name.matches();
        String who = hasName ? name.group(1) : named && voice.isEmpty() ? speaker : voice;
        String words = Parser.unescapeEntities(hasName ? name.group(2) : plain, false);
        String own = words.replaceFirst("^(?:[-\u2013]|>>) ?(?=\\D)", "");
        boolean ended = sinceStop == 0;
        if (!who.equals(speaker)
                || !own.equals(words)
                || afterPause && (ended || Character.isUpperCase((own + " ").charAt(0)))
                || (ended ? open.length() > LONG : sinceStop > LONG && !own.matches(".*[.!?].*"))) end();
        speaker = who;
        open.append(open.isEmpty() ? "" : " ").append(own);
        int stop = Math.max(own.lastIndexOf('.'), Math.max(own.lastIndexOf('?'), own.lastIndexOf('!')));
        sinceStop = stop < 0 ? sinceStop + own.length() : own.length() - 1 - stop;
    }

    private void end() {
        String text = MarkdownText.line(MarkdownText.escaped(open.toString()));
        open.setLength(0);
        sinceStop = 0;
        if (text.isEmpty()) return;
        paragraphs.add(speaker.isEmpty() ? text : "> [!quote] " + MarkdownText.escaped(speaker) + "\n> " + text);
    }
}
