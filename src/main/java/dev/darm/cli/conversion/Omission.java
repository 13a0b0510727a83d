package dev.darm.cli.conversion;

/**
 * A part of a file that is not read, though somebody may take it for learned.
 *
 * @param which its number or name; empty where it has none
 */
record Omission(Kind kind, String which) implements Converted {

    private static final int LONGEST = 200;

    enum Kind {
        PICTURED_PAGE("page that is a picture", "pages that are pictures"),
        FORM("form whose fields cannot be read", "forms whose fields cannot be read"),
        HIDDEN_SHEET("hidden sheet", "hidden sheets"),
        HIDDEN_SLIDE("hidden slide", "hidden slides"),
        CHART("slide's chart", "slides' charts"),
        DISCARDED_MAIL("mail that is spam, a draft or deleted", "mails that are spam, drafts or deleted"),
        DELETED_NOTE("note that was deleted", "notes that were deleted"),
        WIKI_PAGE(
                "page of talk, of a user or of the wiki's machinery",
                "pages of talk, of users or of the wiki's machinery"),
        ATTACHMENT("attachment", "attachments");

        private final String one;
        private final String many;

        Kind(String one, String many) {
            this.one = one;
            this.many = many;
        }

        String words(int count) {
            return count + " " + (count == 1 ? one : many);
        }
    }

    /** Names come from strangers, and go to a terminal. */
    Omission {
        which = which.replaceAll("[\\p{C}\\s]+", " ").strip();
        if (which.length() > LONGEST) which = which.substring(0, LONGEST) + "…";
    }

    Omission(Kind kind, int number) {
        this(kind, String.valueOf(number));
    }

    /** The same, of an attached {@code file}. */
    Omission within(String file) {
        return new Omission(kind, which.isEmpty() ? file : which + " of " + file);
    }
}
