package dev.darm.memory.claim;

import java.util.regex.Pattern;

/**
 * A document, a folder of documents, or an agent with all that it told: whatever has {@code name} as its URI or as the beginning of it.
 *
 * @param name such as {@code notes/garden.md}, {@code notes/}, {@code agent:alice} or {@code agent:alice/shop/monday}
 */
public record SourceScope(String name) {

    private static final Pattern FILE = Pattern.compile("[^/]\\.\\w{1,8}(?:#|$)");

    /** A part, a volume, or a mail of a mailbox, which may have no ending. */
    private static final Pattern PIECE =
            Pattern.compile("#(?:(?:part|volume)-\\d|(?:\\d{4}-\\d\\d-\\d\\d|undated)-\\p{XDigit}+(?:#|$))");

    /** Whether {@code uri} is it, a part of it, or lies in it. */
    public boolean covers(String uri) {
        if (!uri.startsWith(name)) return false;
        if (uri.length() == name.length() || name.isEmpty() || name.endsWith("/") || name.endsWith(":")) return true;
        char next = uri.charAt(name.length());
        // behind the name of a file stand its mails and volumes; the folder C# does not lie in the folder C
        return next == '/'
                || next == '#'
                        && (FILE.matcher(name).find()
                                || PIECE.matcher(uri.substring(name.length())).lookingAt());
    }
}
