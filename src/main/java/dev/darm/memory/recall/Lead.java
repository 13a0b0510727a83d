package dev.darm.memory.recall;

import dev.darm.memory.claim.Headings;
import dev.darm.memory.claim.SourceRef;
import dev.darm.memory.encoding.FileTitle;
import dev.darm.memory.encoding.Subject;
import dev.darm.memory.encoding.Terms;
import java.util.Collection;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The first sentence of a document that bears the name of a program. It says what that is, mostly without naming it ("Fetches packages from a registry."), while
 * all other sentences stand under the same name.
 */
final class Lead {

    /** Badges and a table of contents may stand before it. */
    private static final int LAST_LINE = 60;

    private static final Pattern ASKS =
            Pattern.compile("(?i)what (?:is \\S+?(?: (?:used )?for| about)?|does \\S+ do)\\s*\\??\\s*");

    /** A title that is one name, perhaps with a remark: "wick", "`wick` - a trimmer", "wick(1)". */
    private static final Pattern TITLE = Pattern.compile("`?([^\\s`(:]{2,60})`?(?:$|[(:]| [-\u2013\u2014(])");

    private static final Pattern README = Pattern.compile("(?i)(?:^|/)readme[^/]*$");
    private static final Pattern OPENS = Pattern.compile("(?i)about|description|overview|introduction|what is .*");

    private Lead() {}

    /** The names of which a claim at this place may be the lead, as {@link #key} gives them; empty for most claims. */
    static List<String> of(String uri, String heading, int line) {
        if (line > LAST_LINE) return List.of();
        List<String> own = Headings.split(heading);
        // a manual page has its line of NAME for that
        if (ManualEntry.PAGE.matcher(Headings.outermost(heading)).matches()) return List.of();
        // a note on somebody begins with anything
        if (!FileTitle.namesAProgram(Headings.outermost(heading))
                && !README.matcher(uri).find()) return List.of();
        if (own.size() > 2 || own.size() == 2 && !OPENS.matcher(own.getLast()).matches()) return List.of();
        return Subject.headings(uri, heading).stream()
                .limit(1)
                .map(TITLE::matcher)
                .filter(Matcher::lookingAt)
                // a package is called with its scope or without
                .flatMap(title -> Stream.of(
                        title.group(1), title.group(1).substring(title.group(1).lastIndexOf('/') + 1)))
                .map(name -> key(Terms.informative(name)))
                .filter(key -> !key.isEmpty())
                .distinct()
                .toList();
    }

    /** The terms of a name as one. */
    static String key(Collection<String> terms) {
        return String.join(" ", terms);
    }

    /** Those of {@code candidates} that stand at the beginning of a document on what {@code question} asks for; none unless it asks what one name is. */
    static List<Candidate> among(Question question, List<Candidate> candidates) {
        if (!ASKS.matcher(question.text()).matches()) return List.of();
        String name = key(question.terms());
        return candidates.stream()
                .filter(one -> {
                    SourceRef source = one.sources().getFirst();
                    return of(source.uri(), one.heading(), source.line()).contains(name);
                })
                .toList();
    }
}
