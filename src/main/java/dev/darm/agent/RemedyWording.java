package dev.darm.agent;

import dev.darm.memory.claim.Headings;
import dev.darm.memory.recall.Candidate;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The English wordings that tell which part of a {@link HelpTopic} a sentence is. */
enum RemedyWording {
    ORDER(
            "(?:^|[,:] )(?:(?:then|first|please|just|simply|always) )?(?:try|run|use|set|check|make|ensure|(?:re|un)?install|update|upgrade|downgrade|add|remove|delete|restart|reboot"
                    + "|enable|disable|change|increase|lower|reduce|verify|confirm|open|edit|switch|pass|clear|move|turn|replace|create|configure|rebuild|wait|contact|go|start|stop|put|copy|press|hold|clean|unplug|(?:re|dis)?connect|call|reset|close|select|click|tighten) "),
    CURE(
            "\\b(?:to (?:fix|solve|resolve|avoid|prevent|work around)|(?:fixed|solved|resolved) by|solution|workaround|the fix|(?:fix|solve|resolve)s? (?:this|it|the))\\b"),
    ADVICE(
            "\\b(?:you(?:'ll| will| may| might)? (?:can|need|should|must|have to)|make sure|(?<!\\bi )needs? to|must be|we recommend|requires?)\\b"),
    CAUSE(
            "\\b(?:because|cause[sd]?|due to|the (?:reason|cause|culprit)|means|indicates|(?:happens?|occurs?) (?:when|if)|likely|probably|usually|typically)\\b"),
    SYMPTOM(
            "\\b(?:you(?: may| might| will| are|'re)? (?:see|get|encounter|receiv|notic|run into|experienc)|following (?:error|message|warning)|something like|like this|similar to|fails? with|(?:may|might) (?:fail|not|break))"),
    MESSAGE("(?:error|exception|warning|fatal|failed)[:\\]]|traceback|^`[^`]*`$"),
    YES_OR_NO("^(?:yes|no|not|unfortunately|sure|currently)\\b"),
    ASIDE(
            "^(?:however|also|note|see|for (?:more|example|details)|alternatively|otherwise|but|or|and|then|after|once|this will|if (?:that|this|it|not))\\b"),
    ANNOUNCEMENT("\u2026$"),
    NO_SENTENCE("^(?!.*: ).*[^.!)]$"),
    CODE("`|: [a-z$./][^ ]* ");

    private static final Pattern AS_SYMPTOM = labelled(HelpTopic.SYMPTOM);
    private static final Pattern AS_REMEDY = labelled(HelpTopic.REMEDY);

    private final Pattern form;

    RemedyWording(String form) {
        this.form = Pattern.compile(form, Pattern.DOTALL);
    }

    private static Pattern labelled(String labels) {
        return Pattern.compile("(?im)(?:^|\u203A |[:;] )(?:" + labels + ")(?::|$| \u203A)");
    }

    /** @param words as {@link #ownWords} gives them */
    boolean isIn(String words) {
        return form.matcher(words).find();
    }

    /** The part that a sentence plays. */
    enum Role {
        /** It tells a cause, or what to do. */
        HELPS,
        /** It only tells the trouble. */
        REPEATS,
        UNKNOWN
    }

    static Role roleOf(Candidate claim) {
        if (isLabelledARemedy(claim)) return Role.HELPS;
        String words = ownWords(claim);
        if (MESSAGE.isIn(words) || isLabelledASymptom(claim)) return Role.REPEATS;
        if (Stream.of(ORDER, CURE, ADVICE, CAUSE).anyMatch(one -> one.isIn(words))) return Role.HELPS;
        return SYMPTOM.isIn(words) ? Role.REPEATS : Role.UNKNOWN;
    }

    /** The text of {@code claim} in lower case, without the headings that were written before it. */
    static String ownWords(Candidate claim) {
        String text = claim.claim().text();
        for (String heading : Headings.split(claim.heading()))
            if (text.startsWith(heading + ": ") || text.startsWith(heading + " / "))
                text = text.substring(heading.length() + 2).stripLeading();
        return text.toLowerCase(Locale.ROOT);
    }

    static boolean isLabelledASymptom(Candidate claim) {
        return AS_SYMPTOM.matcher(claim.heading() + "\n" + claim.claim().text()).find();
    }

    static boolean isLabelledARemedy(Candidate claim) {
        return AS_REMEDY.matcher(claim.heading() + "\n" + claim.claim().text()).find();
    }
}
