package dev.darm.memory.encoding;

import java.util.Collections;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Copies of a terminal between fences, written as the rest of the reader knows them: the prompt of root, a file that {@code cat} shows, and a remark below. */
final class ShellSessions {

    private static final int MOST_LINES = 150;

    /** Programs whose names begin no sentence. */
    private static final Pattern AS_ROOT = Pattern.compile(
            "# (?:(?:\\.|/[\\w/]{0,40}bin)/[\\w.-]++|apt-get|apt|cat|chmod|chown|cp|dd|dnf|dpkg|echo|expr|grep|ifconfig|iptables|journalctl|ls|lsblk|mkdir|mkfs[.\\w]*+|modprobe|mv|nano|pacman|rm|sed"
                    + "|systemctl|umount|useradd|usermod|vi|vim|yum|zfs|zpool) (?!(?:is|are|was|will|does|must|can|should|has|the|an?|on|for|it|settings) )\\S");

    private static final Pattern SHOWN = Pattern.compile("[$#] (?:sudo )?cat (?<file>[\\w~./-]{1,80})\\s*+");
    private static final Pattern SETTING = Pattern.compile("\\s*+(?:[#;].*+|\\[[^]]{1,80}]|[\\w.-]{1,80} ?=.*+)?");

    /** A caret points to what stands above it. */
    private static final Pattern REMARK = Pattern.compile("\\^ (?<words>\\p{L}.{0,200})");

    private ShellSessions() {}

    /** Changes those of {@code lines} from the index {@code from} on. */
    static void mend(List<String> lines, int from) {
        int open = from;
        String fence = "";
        for (int at = from; at < lines.size(); at++) {
            boolean within = !fence.isEmpty();
            fence = BlockMarks.fenceBehind(lines.get(at), fence);
            if (!within) open = at;
            if (!within || !fence.isEmpty() || at == open + 1 || at - open > MOST_LINES) continue;
            List<String> code = lines.subList(open + 1, at);
            String language = lines.get(open).strip().substring(3).strip();
            if (language.isEmpty() || ClaimExtractor.isForAShell(language, "")) {
                promptsOfRoot(code);
                shownFile(lines, open, code);
            }
            if (at + 1 < lines.size() && remark(lines, open, at + 1)) at++;
        }
    }

    /** The sign is a prompt where half of its lines are surely commands, and the other lines are what these print; else they are comments, or switched off. */
    private static void promptsOfRoot(List<String> code) {
        List<String> signed =
                code.stream().filter(line -> line.startsWith("# ")).toList();
        List<String> printed =
                code.stream().filter(line -> !line.startsWith("#")).toList();
        if (signed.size() < 2
                || !code.getFirst().startsWith("# ")
                || 2 * signed.stream().filter(ShellSessions::isOfRoot).count() < signed.size()
                || signed.stream().anyMatch(line -> line.length() < 3 || Character.isUpperCase(line.charAt(2)))
                || printed.stream().allMatch(String::isBlank)
                || printed.stream().anyMatch(ShellSessions::isNoOutput)) return;
        code.replaceAll(line -> line.startsWith("# ") ? "$" + line.substring(1) : line);
    }

    /** Settings would be left out, as all that commands print. */
    private static boolean isNoOutput(String line) {
        return ClaimExtractor.isForAShell("", line) || isOfRoot("# " + line) || line.indexOf('=') > 0;
    }

    private static boolean isOfRoot(String line) {
        return AS_ROOT.matcher(line).lookingAt();
    }

    /** Settings that {@code cat} prints are those of a section with the name of the file. */
    private static void shownFile(List<String> lines, int open, List<String> code) {
        Matcher shown = SHOWN.matcher(code.getFirst());
        if (code.size() <= ClaimExtractor.CODE_LINES
                || !shown.matches()
                || !code.stream().skip(1).allMatch(line -> SETTING.matcher(line).matches())) return;
        String mark = lines.get(open);
        lines.set(
                open, mark.substring(0, BlockMarks.indent(mark)) + mark.strip().substring(0, 3) + "ini");
        code.set(0, "[" + shown.group("file") + "]");
    }

    /** Moves the remark on line {@code at} before the code that begins on {@code open}, or it would lead in the next; whether there was one. */
    private static boolean remark(List<String> lines, int open, int at) {
        Matcher remark = REMARK.matcher(lines.get(at));
        if (!remark.matches() || at + 1 < lines.size() && !lines.get(at + 1).isBlank()) return false;
        int before = BlockMarks.beforeBlank(lines, open);
        String words = Texts.withoutClosing(remark.group("words"), ".: ");
        String lead = lines.get(before).stripTrailing();
        if (lead.endsWith(":")) {
            lines.set(before, Texts.withoutClosing(lead, ":") + " (" + words + "):");
            lines.set(at, "");
        } else {
            lines.set(at, words + ":");
            Collections.rotate(lines.subList(open, at + 1), 1);
        }
        return true;
    }
}
