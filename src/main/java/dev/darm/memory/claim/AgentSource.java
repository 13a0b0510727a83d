package dev.darm.memory.claim;

import java.net.URI;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A source that is the word of an agent and no document. Its URI is {@code agent:<agent>/<project>/<session>/<number>}; each thing that
 * an agent told has its own, so that it can be withdrawn by itself, and all words of an agent, or of a session, share a beginning.
 *
 * @param agent its name, as its token has it
 * @param project that it worked on; {@link #NONE} when it named none
 * @param session in which it said so; likewise
 * @param number that tells this word from its others; begins with the day, and ends with an {@code @} and the {@linkplain ThingName#mark mark}
 *     of each thing that it is about
 */
public record AgentSource(String agent, String project, String session, String number) {

    public static final String SCHEME = "agent:";

    /** The project or the session that was not named. */
    public static final String NONE = "-";

    /** Characters of the longest name. */
    public static final int LONGEST_NAME = 64;

    /** Stands before what is unique in the number of a {@linkplain #isPart part}; no signature and no hash has the point. */
    public static final String PART = "part.";

    private static final String MARK = "@";
    private static final int DAY_CHARS = 10;
    private static final Pattern NAME =
            Pattern.compile("[\\p{L}\\p{N}_][\\p{L}\\p{N}._@-]{0," + (LONGEST_NAME - 1) + "}");
    private static final Pattern URI = Pattern.compile(SCHEME + "([^/]+)/([^/]+)/([^/]+)/([^/#]+)(?:#.*)?");

    /** Describes what {@link #isName} takes. */
    public static final String A_NAME =
            "1 to " + LONGEST_NAME + " letters, digits and . _ @ -, beginning with a letter or digit";

    /** The word of an agent that goes by {@code uri}; empty for a document. */
    public static Optional<AgentSource> of(String uri) {
        if (!uri.startsWith(SCHEME)) return Optional.empty();
        Matcher parts = URI.matcher(uri);
        return parts.matches()
                ? Optional.of(new AgentSource(parts.group(1), parts.group(2), parts.group(3), parts.group(4)))
                : Optional.empty();
    }

    /**
     * Whether {@code uri} is one claim of a longer word, which stays when another of its claims is taken back. Nothing else is ever told at that address,
     * so its withdrawal is final.
     */
    public static boolean isPart(String uri) {
        return uri.contains(PART)
                && of(uri).filter(word -> word.unique().startsWith(PART)).isPresent();
    }

    /** Whether {@code name} may name an agent, a project or a session. */
    public static boolean isName(String name) {
        return NAME.matcher(name).matches();
    }

    /** The user for whom {@code agent} works: what its name has behind an {@code @}, as in {@code planner@ada}; empty when there is none. */
    public static Optional<String> user(String agent) {
        String name = WordSignature.unsigned(agent);
        int mark = name.indexOf(MARK);
        return Optional.of(name.substring(mark + 1)).filter(user -> mark >= 0 && isName(user));
    }

    /** The number of a word of {@code day} about {@code things}. */
    public static String number(String day, String unique, List<String> things) {
        StringBuilder number = new StringBuilder(day).append('-').append(unique);
        for (String thing : things) number.append(MARK).append(ThingName.mark(thing));
        return number.toString();
    }

    /** The marks of the things that it is about. */
    public List<String> marks() {
        List<String> parts = List.of(number.split(MARK));
        return parts.subList(1, parts.size());
    }

    /** The part of the number that tells this word from others of its day. */
    String unique() {
        return number.substring(Math.min(number.length(), DAY_CHARS + 1), beforeMarks());
    }

    /** The same word with {@code unique} in its number. */
    public AgentSource with(String unique) {
        return new AgentSource(agent, project, session, day() + "-" + unique + number.substring(beforeMarks()));
    }

    private int beforeMarks() {
        int mark = number.indexOf(MARK);
        return mark < 0 ? number.length() : mark;
    }

    /** The day on which it was said, such as {@code 2026-03-04}. */
    public String day() {
        return number.substring(0, Math.min(number.length(), DAY_CHARS));
    }

    public String uri() {
        return SCHEME + agent + "/" + project + "/" + session + "/" + number;
    }

    /** Whether only agents are among {@code sources}, and no document. */
    public static boolean all(List<SourceRef> sources) {
        for (SourceRef source : sources) if (!source.uri().startsWith(SCHEME)) return false;
        return true;
    }
}
