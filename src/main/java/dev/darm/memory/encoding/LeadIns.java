package dev.darm.memory.encoding;

/** Sentences that end with a colon and lead in a list, a table or code. */
final class LeadIns {

    /** One with fewer words only announces: "The following settings must be made:". Chosen on manuals. */
    private static final int FEWEST_WORDS = 11;

    private LeadIns() {}

    /**
     * {@code paragraph}, where what it leads in is too long for one claim. A last sentence that says something itself gets an ellipsis behind its colon, for
     * {@link ClaimExtractor} leaves out what ends with one: "Create the file /etc/lamp.conf with these lines, and start the service anew: …".
     */
    static String alone(String paragraph) {
        String text = paragraph.stripTrailing();
        if (!text.endsWith(":")) return paragraph;
        String last = text.substring(Math.max(0, Math.max(text.lastIndexOf(". "), text.lastIndexOf(".\n"))));
        boolean quotes = last.endsWith(" wrote:") || last.endsWith("\nwrote:");
        return quotes || Assertion.words(last).size() < FEWEST_WORDS ? paragraph : text + " \u2026";
    }
}
