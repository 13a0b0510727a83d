package dev.darm.memory.encoding;

import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The first line of a manual page as {@code man} prints it, which has the name of the page at both ends. */
final class ManualTitle {

    /** A long name is partly overwritten by what stands in between. */
    private static final Pattern USUAL = Pattern.compile(
            "(?:(?<whole>[\\w.:+@-]{1,60}\\(\\d\\w{0,6}\\))(?=\\s{2,}+.*\\k<whole>\\s*$)|(?<cut>[\\p{Lu}\\d_.:+@-]{20})).{1,1000}?"
                    + "(?<name>\\k<whole>|\\k<cut>[\\w.:+@-]{0,40}\\(\\d\\w{0,6}\\))\\s*");

    /** A first line for which the first heading vouches: some generators leave the section out. */
    private static final Pattern ANY = Pattern.compile("\\S.{0,300}\\((?:\\d\\p{L}{0,6})?\\)");

    /** Characters that both ends have in common at least. */
    private static final int SHORTEST = 3;

    private ManualTitle() {}

    /** The name of the page, such as {@code LAMP(1)}, where the line at {@code at} is such a title. */
    static Optional<String> at(List<String> lines, int at) {
        Matcher usual = USUAL.matcher(lines.get(at));
        if (usual.matches()) return Optional.of(usual.group("name"));
        String line = lines.get(at).stripTrailing();
        if (!line.endsWith(")") || !ANY.matcher(line).matches() || !isFirst(lines, at)) return Optional.empty();
        int next = BlockMarks.behindBlank(lines, at + 1);
        return next < lines.size() && lines.get(next).stripTrailing().equals("NAME")
                ? repeated(line).map(name -> name.replace("()", ""))
                : Optional.empty();
    }

    /** Looks backwards, for it is asked of many lines, and a file may begin with many empty ones. */
    private static boolean isFirst(List<String> lines, int at) {
        return at == 0 || lines.get(BlockMarks.beforeBlank(lines, at)).isBlank();
    }

    /** The end of {@code line} that is most like its beginning: the name may have spaces, and none may stand around it. */
    private static Optional<String> repeated(String line) {
        char[] all = line.toCharArray();
        int best = 0;
        int most = SHORTEST - 1;
        for (int from = 1; from < all.length; from++) {
            int same = Arrays.mismatch(all, 0, all.length, all, from, all.length);
            if (same <= most) continue;
            most = same;
            best = from;
        }
        return best == 0 ? Optional.empty() : Optional.of(line.substring(best));
    }
}
