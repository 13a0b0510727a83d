package dev.darm.agent;

import dev.darm.memory.claim.Headings;
import dev.darm.memory.claim.SaidAt;
import dev.darm.memory.recall.Candidate;
import dev.darm.memory.recall.Question;
import dev.darm.memory.recall.Trouble;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * A section of a FAQ, a runbook or a page for troubleshooting: one question or trouble, with all that is said to it.
 *
 * @param headings outermost first, without dates, and without labels such as "Symptom" and "Fix" and what stands below these
 * @param diagnoses whether the claim stands below a label that only troubles have
 */
record HelpTopic(String uri, List<String> headings, boolean diagnoses) {

    static final String SYMPTOM = "symptoms?|problem|issue|error(?: message)?|question|q|impact";
    static final String REMEDY =
            "(?:(?:possible|likely|common|root|quick) )?(?:causes?|reasons?|fix(?:es)?|solutions?)(?: \\d)?|resolution|workarounds?|remedy|action|mitigation|answer|a|meaning|explanation|how to fix(?: it)?|what to do";

    private static final Pattern LABEL =
            Pattern.compile("(?i)(?:" + SYMPTOM + "|" + REMEDY + "|diagnosis|note|warning|tip|example):?");

    private static final Pattern DIAGNOSIS =
            Pattern.compile("(?i)\u203A (?:symptoms?|cause|fix|workaround):?(?:$| \u203A)");

    private static final Pattern PAGE = Pattern.compile(
            "(?i)troubleshoot|(?<!\\p{L})faqs?(?!\\p{L})|asked.questions|(?:known|common).(?:issues|problems|errors|questions)|runbook");

    /** Below it stand opinions, and no answer. */
    private static final Pattern MOTION = Pattern.compile("(?i)\\b(?:should|shall) we\\b");

    static HelpTopic of(Candidate claim) {
        return of(claim.sources().getFirst().uri(), claim.heading());
    }

    static HelpTopic of(String uri, String heading) {
        List<String> headings = new ArrayList<>();
        for (String part : Headings.split(heading)) {
            if (!headings.isEmpty() && LABEL.matcher(part).matches()) break;
            if (!part.isBlank()
                    && SaidAt.of(part).filter(said -> said.time().equals(part)).isEmpty()) headings.add(part);
        }
        return new HelpTopic(uri, headings, DIAGNOSIS.matcher(heading).find());
    }

    /** Whether its page or a heading is of such a kind. */
    boolean helps() {
        return diagnoses
                || hasAQuestionOrTrouble()
                || PAGE.matcher(uri.substring(uri.lastIndexOf('/') + 1)).find()
                || headings.stream().anyMatch(PAGE.asPredicate());
    }

    /** An option of a manual is neither. */
    boolean hasAQuestionOrTrouble() {
        return hasAQuestion() || headings.stream().anyMatch(one -> !one.startsWith("-") && Trouble.isNamedBy(one));
    }

    /** Whether who asks {@code question} wants all that it says. */
    boolean isWantedBy(Question question) {
        return Trouble.mayBeToldBy(question) ? helps() : hasAQuestion() && !Trouble.asksForAFact(question);
    }

    /** Its own heading: the last that asks, or else the last. Those above it head other topics too, as the first does. */
    Optional<String> title() {
        List<String> inner = headings.stream().skip(1).toList().reversed();
        return inner.stream()
                .filter(one -> one.endsWith("?"))
                .findFirst()
                .or(() -> inner.stream().findFirst());
    }

    boolean hasAQuestion() {
        return headings.stream()
                .anyMatch(one -> one.endsWith("?") && !MOTION.matcher(one).find());
    }

    /** Whether both are one, or one lies right within the other: the lead-in of a list is a heading too. A whole page of topics is none. */
    boolean isOneWith(HelpTopic other) {
        if (headings.size() > other.headings.size()) return other.isOneWith(this);
        if (!uri.equals(other.uri) || !headings.equals(other.headings.subList(0, headings.size()))) return false;
        if (headings.size() == other.headings.size()) return true;
        return !headings.isEmpty()
                && !PAGE.matcher(headings.getLast()).find()
                && (headings.size() > 1 || hasAQuestion() || Trouble.isNamedBy(headings.getLast()))
                && hasAQuestion() == other.hasAQuestion();
    }
}
