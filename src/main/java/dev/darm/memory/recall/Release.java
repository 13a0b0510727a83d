package dev.darm.memory.recall;

import dev.darm.memory.claim.Document;
import dev.darm.memory.claim.Headings;
import dev.darm.memory.encoding.Literals;
import dev.darm.memory.encoding.ReleaseNotes;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A release in a changelog, as a claim below it knows it.
 *
 * @param title its heading
 */
record Release(String document, String title, String version) {

    private static final Literals MAY_BE_A_CHANGELOG = Literals.of("change", "release", "news", "history");

    /** In the name of the file or in its title: a manual has sections on versions too. */
    private static final Pattern OF_A_CHANGELOG =
            Pattern.compile("(?i)(?<!\\p{L})(?:change.?log|changes|release.?notes|releases|news|history)(?!\\p{L})");

    /** Only a changelog is known to mean a release by {@code 2.0} or {@code v3 Aurora}; "3.1 The Romans" is none even there. */
    private static final Pattern BARE = Pattern.compile(
            "(?:\\S++ )??\\[?(?:v(?<marked>\\d[\\w.+~-]*+).*|(?<bare>\\d++\\.\\d[\\w.+~-]*+)]?(?: ?[-(\\[,:\u2013].*)?)");

    private static final Pattern TO_COME = Pattern.compile(
            "(?i)\\b(?:unreleased|not (?:yet )?released|planned|upcoming|in (?:development|progress)|tb[ad]|snapshot)\\b");

    private static final Pattern PART =
            Pattern.compile("(\\d{1,9})|(~|(?i:alpha|beta|rc|pre|dev|next|[abm](?=\\d))(?!\\p{L}))|\\p{L}++");

    private static final int LONGEST_TITLE = 200;

    /** Empty unless {@code heading} is that of a release in a changelog, and one that is out. */
    static Optional<Release> of(String heading, String uri) {
        if (!MAY_BE_A_CHANGELOG.in(uri) && !MAY_BE_A_CHANGELOG.in(heading)) return Optional.empty();
        String name = uri.substring(uri.lastIndexOf('/') + 1);
        if (!OF_A_CHANGELOG.matcher(name + " " + Headings.outermost(heading)).find()) return Optional.empty();
        return Headings.split(heading).stream()
                .filter(part -> part.length() <= LONGEST_TITLE)
                .flatMap(part -> version(part).map(version -> new Release(Document.whole(uri), part, version)).stream())
                .findFirst()
                .filter(_ -> !TO_COME.matcher(heading).find());
    }

    private static Optional<String> version(String title) {
        return ReleaseNotes.version(title)
                .or(() -> Optional.of(BARE.matcher(title))
                        .filter(Matcher::matches)
                        .map(found -> found.group(found.group("marked") == null ? "bare" : "marked")));
    }

    /** A text by which higher versions sort behind lower ones: 2.10 behind 2.9, 3.0 behind 3.0-rc1, and 1.1.1w behind 1.1.1. */
    String order() {
        StringBuilder order = new StringBuilder();
        for (Matcher part = PART.matcher(version.contains(":") ? version : "0:" + version); part.find(); )
            order.append(
                    part.group(1) != null
                            ? String.format(Locale.ROOT, "n%09d", Integer.parseInt(part.group(1)))
                            : (part.group(2) != null ? "a" : "l") + part.group());
        return order.append('e').toString();
    }
}
