package dev.darm.agent;

import dev.darm.memory.claim.Headings;
import dev.darm.memory.claim.SaidAt;
import dev.darm.memory.encoding.Asking;
import dev.darm.memory.encoding.Deputies;
import dev.darm.memory.encoding.EverydayWords;
import dev.darm.memory.encoding.Language;
import dev.darm.memory.encoding.LatestReadings;
import dev.darm.memory.encoding.ReleaseNotes;
import dev.darm.memory.encoding.Terms;
import dev.darm.memory.recall.Candidate;
import dev.darm.memory.recall.NoteTemplates;
import dev.darm.memory.recall.Question;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Fit of claims to one question, by their words; {@link Clues} makes numbers of it. What the question asks for is told once for all of them. */
final class Fit {

    /** An entry of a log or a diary, perhaps behind its place: it begins with what was done. */
    private static final Pattern LOGGED =
            Pattern.compile("(?:[^:]{1,200}: )?(?:(?:I|We) (?:just |finally )?|(?=\\p{Lu}))"
                    + "(?i:\\p{L}{3,}ed|bought|sold|paid|built|sent|met|made|set|put|took|wrote|found|lost|won|gave|brought)"
                    + " (?!by |in |on |at |for |with |from |to )");

    /** How much like a definition "X is green" and "X reports" are. */
    private static final double SAYS_OF = 0.7;

    /** The same for "X is the oldest …". */
    private static final double SAYS_WHICH = 0.85;

    private static final double OPENS = 0.4;
    private static final Set<String> INDEFINITE = Set.of("a", "an", "one", "ein", "eine", "un", "une", "una");
    private static final Set<String> ARTICLES = Set.of(
            "a", "an", "the", "one", "ein", "eine", "der", "die", "das", "un", "une", "una", "le", "la", "el", "los",
            "las");
    private static final Set<String> DEFINING = Set.of(
            "is", "are", "was", "were", "mean", "denot", "ist", "sind", "war", "est", "sont", "es", "son", "fue");
    /** The options or the command that a line of a manual explains, with what they take. */
    private static final Pattern OPTION = Pattern.compile(
            "(?:--?[\\p{L}][\\w-]*(?:[=\\[ ]+(?:<[^>]*>|[\\p{Lu}_]+\\b|\\[[^]]*]))?\\]?(?:, | \\| | )?)++:? ?|[^:]{1,80}: (?=\\p{L})");

    private static final Pattern REMARK = Pattern.compile("^\\([^)]{1,40}\\) ?");

    /** All behind the first clause. */
    private static final Pattern CLAUSE = Pattern.compile("(?<=[^.]{12})[,.;:(].*$", Pattern.DOTALL);

    private static final Pattern UNDOING = Pattern.compile("(?i)(?:do not|don't|never|disables?|no longer|avoid)\\b");
    private static final Pattern CONDITION =
            Pattern.compile("(?i)(?:when|if|this|use|used|with|as)\\b.*", Pattern.DOTALL);
    private static final double LEAST_DONE = 0.5;
    private static final Pattern TITLE = Pattern.compile("[*_]{1,3}[^*_]{1,60}[*_]{1,3}[.:]?");
    private static final Pattern CONSEQUENCE = Pattern.compile(
            "^\\s*what (?:happens|if)\\b|(?:\\bif|^\\s*what\\b.{1,80}\\b(?:when|so that))\\b.{1,80}(?:n['’]t|\\b(?:can)?not|\\bno)\\b"
                    + "|\\bneeds?\\b.{1,80}\\bwithout\\b|\\bwithout paying\\b|\\bno (?:more|less|fewer) than\\b|^\\W*(?:comment|c[oó]mo) ");

    private static final Pattern CAUSE_OR_CURE = Kinds.anyOf(
            "warum|wieso|weshalb|pourquoi|por qu[eé]|(?:was|que|qu[eé]) .{1,30} (?:wenn|falls|si)(?: .{1,80})? (?:nicht|kein\\p{L}*|nie|pas|jamais|no|nunca)");

    /** Words by which a claim says no without "not". */
    private static final Pattern DENYING = Pattern.compile(
            "(?i)\\b(?:unable|incapable|avoid|absent|banned|forbidden|prohibited|disallowed|unsupported|unavailable|omitted|excluded|except|exception|exempt|exemption"
                    + "|refrain|discouraged|deprecated|d[eé]conseill[eé]e?s?|proscrire|absence|abgeraten|desaconsejad[oa]s?"
                    + "|nichts|niemals|niemand|aucune?|rien|nada|nadie|ning[uú]n[oa]?|befreit|verboten|untersagt|ausgenommen|interdite?s?|prohibid[oa]s?|exent[oa]s?)\\b");

    /** A name that is more than its words: {@code GREP_COLORS}, an option, or the sign or key that an entry explains. */
    private static final Pattern CODE = Pattern.compile(
            "\\w+_\\w+|^\\p{Punct}{1,3}(?=: )|(?<![\\w-])--\\w[\\w-]+|^-\\p{L}\\b|(?<=^`)[^`]{1,20}(?=`: )");

    /** How likely the reranker must find a claim for a rule of words to yield to it. Chosen on manuals. */
    private static final double VOUCHED = 0.9;

    /** The same for the rule on a negation in passing, which few answers repeat: "--non-encrypted" is "without encryption". */
    private static final double LIKELY = 0.7;

    private static final Pattern DEFINITION = Pattern.compile(
            "^\\s*\u00BF?(?:(?:what|who)(?:['’]s|\\s+(?:is|are|was|were|does))|(?:was|wer) (?:ist|sind|war)|qu'est-ce (?:que|qu')|qui est|qu\u00E9 (?:es|son)|qui\u00E9n (?:es|fue))\\s.*",
            Pattern.DOTALL);
    private static final Pattern WHAT_IT_DOES = Pattern.compile("\\s*what does (?:the |an? )?(.{1,60}) do\\W*");
    private static final Pattern WHO_HAS_THE_ROLE = Pattern.compile(
            "\\s*[Ww]ho(?: is|['\u2019]?s) (?:the|our|my) (?:current )?([\\p{Ll} -]{3,40}?)(?: now)?\\W*");

    private static final Pattern LIST_OF_ROLES = Pattern.compile(
            "(?:there (?:are|will be) \\S++ |the |these |our )?(?:\\S++ )?(?:roles|positions|offices|officers|posts)\\b(?! of)"
                    + "(?: (?:are|that|which)\\b[^:]{0,80})?: (.{1,2000}?)\\.?");

    private static final Pattern WHO_DOES =
            Pattern.compile("(?i)\\s*who (?!(?:is|are|was|has|have|does|do|did|can|may|must|should|will) )(\\p{L}++) ");

    /** Perhaps behind its place, and with a right or a duty behind it: "Those who own one are Ana and Ben" names them. */
    private static final Pattern WHOEVER_DOES = Pattern.compile(
            "(?i)(?:[^:]{1,200}: )?(?:(?:those|anyone|anybody|everyone|everybody) who|whoever) (\\p{L}++) [^,;:(]{0,80}?\\b(?:can|may|must|should|shall)\\b");

    /** A question that picks among things of its own, and does not point back at what was told. */
    private static final Pattern OF_ITS_OWN =
            Pattern.compile("(?i)which (?!.*\\b(?:this|that|it|its|these|those|them|they)\\b).*");

    /** So many words of its own a question behind a statement must have: "What should I look at first?" leans on what was told. */
    private static final int STANDS_ALONE = 4;

    /** Behind a role: what its holder does, or how one becomes it. */
    private static final Pattern DUTY = Pattern.compile(
            " (?:must|shall|should|(?:may|can|will)(?! be )|is (?:responsible|in charge|elected|appointed|chosen|expected|required)"
                    + "|(?!(?:is|was|means|denotes|refers|remains|stays|lives|determines)\\b)\\p{L}{2,}[^s\\W]s) ");

    /** Before it may stand the number and the title of its clause. */
    private static final Pattern LAID_DOWN = Pattern.compile(
            "(?<title>[^:]{1,120}: )?[\\d. ]{0,12}+(?:\\(?\\w{1,3}\\) )?The (?<role>[\\p{L} -]{3,40}?) (?:shall|must) (?!(?:\\p{Ll}+ly )?(?:be|remain) (?!responsible|in charge))");

    private static final Pattern CALLED = Pattern.compile("\\b(?:named?|called)\\b");
    private static final Pattern ARTICLE = Pattern.compile("^(?:the|an?) ");
    private static final Pattern DOING = Pattern.compile(
            " (?!(?:is|was|has|does|needs|likes|loves|hates|wants|says|thinks|lives)\\b)\\p{L}{2,}[^s\\W]s ");
    private static final Pattern YES_OR_NO = Pattern.compile(
            "^\\s*\u00BF?(?:ist|sind|hat|haben|kann|gibt|est-ce|(?<=\u00BF)(?:es|son|hay|puedo)|is|are|was(?! (?:ist|sind|war|hat|macht))|were|do|does|did|can|could|may|must|shall|should|will|would|has|have|had|wo(?=n['’]t))(?:n?['’]t)?\\b.*",
            Pattern.DOTALL);

    /** "Isn't it open?", "Is it open or not?", "invoice no. 4711". */
    private static final Pattern DENIES_NOTHING =
            Pattern.compile("(?i)^\\s*\\p{L}+n['’]t\\b|\\bor not\\b|\\bno\\. ?(?=\\d)");

    /** The words by which a question only says what kind of thing it wants: "What time is lunch?" */
    private static final Set<String> OF_KINDS = Set.copyOf(Terms.english("time day date cost price"));

    private static final Pattern WHICH_RELEASE = Pattern.compile("\\b(?:which|what)(?: \\S+)? (?:version|release)\\b");

    private static final Pattern POINTING = Pattern.compile("\\bthis (\\p{L}++)");

    private static final Pattern MONEY =
            Pattern.compile("(?i)\\p{Sc}|\\d ?(?:euros?|eur|dollars?|usd|francs?|chf|gbp|cents?)\\b");

    private static final Pattern TITLED = Pattern.compile("[^:./]{1,60}: \\p{Lu}[^:;]*$");

    private static final Pattern BLANK = Pattern.compile("(?<!\\w)_{4,}+(?!\\w)");

    private static final int TITLE_TERMS = 5;

    /** Words beyond the question's own that may stand between its terms without loss. */
    private static final int SLACK = 6;
    /** Stems count as forms of one word when they share so many first letters, and so much of the longer. */
    private static final int NEAR_LETTERS = 5;

    private static final double NEAR_SHARE = 0.75;
    private static final Pattern PRONOUN = Pattern.compile(
            "^(it|its|this|that|these|those|they|their|he|she|both|each|such)\\b", Pattern.CASE_INSENSITIVE);

    private static final LatestReadings<Question, Fit> LATEST = new LatestReadings<>(16, Fit::new);

    private final Question question;
    private final Kinds kinds;
    private final List<Transfer> transfers;
    private final ContactDetails details;
    private final Optional<Acronym> acronym;
    private final boolean negated;
    private final boolean yesOrNo;
    private final boolean definition;
    private final boolean asksWhichRelease;

    /** The words for who or what does something, where the question asks what; else empty. */
    private final String doer;

    /** The role of which the question asks who has it; else empty. */
    private final String role;

    /** The terms of the verb of which the question asks who does it; else empty. */
    private final Optional<List<String>> deed;

    /** Where a statement stands before the question, the terms that only the question has; else none. */
    private final Set<String> beyondThePremise = new HashSet<>();

    /** That of the latest questions: the ranker, the revision of its best claim and the steps beyond it all want the same. */
    static Fit of(Question question) {
        return LATEST.of(question);
    }

    private Fit(Question question) {
        this.question = question;
        this.kinds = Kinds.askedFor(question);
        this.details = new ContactDetails(question.text());
        this.acronym = Acronym.askedBy(question.text());
        this.transfers = Transfer.askedBy(question.text());
        this.negated = negated(question.turns())
                && negated(
                        Question.turning(DENIES_NOTHING.matcher(question.text()).replaceAll(" ")));
        this.yesOrNo = asksYesOrNo(question.text());
        this.definition = DEFINITION.matcher(lower(question.text())).matches();
        this.asksWhichRelease = WHICH_RELEASE.matcher(lower(question.text())).find();
        Matcher does = WHAT_IT_DOES.matcher(lower(question.text()));
        this.doer = does.matches() ? does.group(1) : "";
        Matcher who = WHO_HAS_THE_ROLE.matcher(question.text());
        this.role = who.matches() ? who.group(1) : "";
        Matcher whoDoes = WHO_DOES.matcher(question.text());
        this.deed = whoDoes.lookingAt() ? Optional.of(Terms.english(whoDoes.group(1))) : Optional.empty();
        Asking parts = Asking.of(question.text());
        if (!parts.told().isEmpty() && OF_ITS_OWN.matcher(parts.asked()).matches()) {
            beyondThePremise.addAll(informative(parts.asked()));
            informative(parts.told()).forEach(beyondThePremise::remove);
        }
    }

    /** Whether {@code claim} has a thing of the kind that the question asks for. */
    Kinds.Finding kind(String claim) {
        return kinds.find(claim);
    }

    /** The same, where the date of a log counts: it tells when somebody "Accepted the hedge plan". */
    Kinds.Finding kind(Candidate candidate) {
        return isDatedByItsLog(candidate)
                ? Kinds.Finding.THERE
                : kinds.find(candidate.claim().text());
    }

    private boolean isDatedByItsLog(Candidate candidate) {
        return kinds.asksWhen()
                && LOGGED.matcher(candidate.claim().text()).lookingAt()
                && candidate.said().isPresent();
    }

    /**
     * Whether a claim can be an answer at all: it is no question, no title and no blank of a form, it does not say the plain when the question asks
     * for the negated, and it says something that the question does not say already.
     */
    boolean mayAnswer(Candidate candidate) {
        String text = candidate.claim().text();
        if (!states(text) || NoteTemplates.leaveOpen(candidate, question)) return false;
        if (negated
                && !negated(Question.turning(text))
                && !DENYING.matcher(text).find()
                && !asksForACauseOrACure()
                && !(negatesInPassing() && candidate.likely().orElse(0) >= LIKELY)) return false;
        if (yesOrNo) return true;
        if (onlyRepeatsThePremise(text) || onlySpeaksOfWhoever(text)) return false;
        if (tellsOnlyOfTheRole(text) || details.areLackingIn(text)) return false;
        // "old" is no term, so all on that name would answer
        if (kinds.asksHowOld() && kind(text) == Kinds.Finding.MISSING && !isVouchedFor(candidate)) return false;
        return saysMore(withoutItsSpeaker(candidate))
                || kinds.asksForAWay() && kind(text) == Kinds.Finding.THERE
                || isDatedByItsLog(candidate)
                || isOfItsRelease(candidate)
                || isNamedByItsHeading(candidate)
                || kinds.isToldInSmallWords(text);
    }

    /** Whether {@code text} is no question, no title and no blank of a form. */
    boolean states(String text) {
        return !onlyAsks(text)
                && !isLeftBlank(text)
                && !TITLE.matcher(text.strip()).matches();
    }

    /** Whether it ends with a question, and what it states before that has no more of the words that are asked for: a message may tell first, and ask then. */
    private boolean onlyAsks(String text) {
        if (!text.strip().endsWith("?")) return false;
        Asking parts = Asking.of(text);
        return shared(parts.told()) <= shared(parts.asked());
    }

    private long shared(String text) {
        return informative(text).stream()
                .distinct()
                .filter(question.words()::containsKey)
                .count();
    }

    /** Whether it is a line of a form that nobody has filled in, not even with a figure. */
    private static boolean isLeftBlank(String text) {
        return text.contains("____") && BLANK.matcher(text).find() && !Question.hasDigit(text);
    }

    /** Whether {@code term} of the question names no more than the kind of thing that {@code candidate} has. */
    boolean namesItsKind(String term, Candidate candidate) {
        if (!OF_KINDS.contains(term) || kind(candidate) != Kinds.Finding.THERE) return false;
        return term.matches("cost|price")
                ? MONEY.matcher(candidate.claim().text()).find()
                : lower(question.text()).matches("(?:\\w+ )?(?:what|which) " + term + " .*")
                        && Kinds.tellsThe(term, candidate.claim().text());
    }

    /** Whether a claim holds after what the question wants before, or above what it wants below. A yes or no may follow from that. */
    boolean isOnTheOtherSide(String claim) {
        return !yesOrNo && Cases.takeOtherSides(question.text(), claim) || goesTheOtherWay(claim);
    }

    private boolean goesTheOtherWay(String claim) {
        return transfers.stream().anyMatch(one -> one.isReversedIn(claim));
    }

    /** "The treasurer keeps the books" does not tell who the treasurer is. */
    boolean tellsOnlyOfTheRole(String text) {
        return opensWith(text, role, DUTY) && kind(text) == Kinds.Finding.MISSING
                || onlyListsTheRole(text)
                || isOnItsDeputy(text)
                || laysDownItsDuty(text);
    }

    private boolean isOnItsDeputy(String text) {
        return !role.isEmpty() && Deputies.aloneHave(role, lower(text));
    }

    /** Statutes name nobody, whatever they write with a capital: "5.2 Treasurer: The Treasurer shall keep the books of the Club." */
    private boolean laysDownItsDuty(String text) {
        if (role.isEmpty()) return false;
        Matcher duty = LAID_DOWN.matcher(text);
        if (!duty.lookingAt() || !duty.group("role").equalsIgnoreCase(role)) return false;
        String title = duty.group("title") == null ? "" : lower(duty.group("title"));
        return title.replaceAll("(?:\\p{L}+ )?" + Pattern.quote(role), "")
                .chars()
                .noneMatch(Character::isLetter);
    }

    /** "The offices are: President; Treasurer; Secretary" names nobody. */
    private boolean onlyListsTheRole(String text) {
        if (role.isEmpty()) return false;
        Matcher list = LIST_OF_ROLES.matcher(lower(text));
        if (!list.matches()) return false;
        // "Chair, Ivo; Treasurer, Ines" is parted by its semicolons
        String items = list.group(1);
        return List.of(items.split(items.contains(";") ? "; (?:and )?" : ", (?:and )?| and "))
                .contains(role);
    }

    /** "Those who own a share may use it" does not tell who owns one. */
    private boolean onlySpeaksOfWhoever(String text) {
        if (deed.isEmpty()) return false;
        Matcher said = WHOEVER_DOES.matcher(text);
        return said.lookingAt() && deed.get().equals(Terms.english(said.group(1)));
    }

    /** Whether it has words of what is told before the question, and none of a question that could stand alone: "I see a logo. Which command updates the boot loader?" */
    private boolean onlyRepeatsThePremise(String text) {
        if (beyondThePremise.size() < STANDS_ALONE) return false;
        return shared(text) > 1 && informative(text).stream().noneMatch(beyondThePremise::contains);
    }

    /** "Added themes" tells by its heading which version did. */
    boolean isOfItsRelease(Candidate candidate) {
        return asksWhichRelease && ReleaseNotes.version(candidate.heading()).isPresent();
    }

    /** "This mode takes no input" tells which mode does so, below the heading "Throw mode". */
    private boolean isNamedByItsHeading(Candidate candidate) {
        Matcher pointing = POINTING.matcher(lower(candidate.claim().text()));
        String heading = lower(Headings.innermost(candidate.heading()));
        return lower(question.text()).startsWith("which ")
                && pointing.find()
                && heading.endsWith(" " + pointing.group(1))
                && saysMore(heading);
    }

    /** "Can I go without a key?" and "Why does it not start?" may have a plain answer; "Which doors are not locked?" has none. */
    private boolean negatesInPassing() {
        return yesOrNo
                || question.asks() == Question.Asks.WHY
                || question.asks() == Question.Asks.HOW
                || CONSEQUENCE.matcher(lower(question.text())).find();
    }

    /** The same in the languages that no reranker reads: "Warum geht die Heizung nicht?" */
    private boolean asksForACauseOrACure() {
        return question.language() != Language.ENGLISH
                && CAUSE_OR_CURE.matcher(lower(question.text())).find();
    }

    boolean asksForAWay() {
        return kinds.asksForAWay();
    }

    boolean asksYesOrNo() {
        return yesOrNo;
    }

    static boolean asksYesOrNo(String question) {
        return YES_OR_NO.matcher(lower(question)).matches();
    }

    /** Whether any word may be the answer, so that a capital in a claim says little. */
    boolean asksWhatItIsCalled() {
        return CALLED.matcher(lower(question.text())).find();
    }

    /** Whether the reranker is all but sure of it. */
    static boolean isVouchedFor(Candidate candidate) {
        return candidate.likely().orElse(0) >= VOUCHED;
    }

    /** Who says it tells nothing more, unless that is asked. */
    private String withoutItsSpeaker(Candidate candidate) {
        String text = candidate.claim().text();
        if (question.asks() != Question.Asks.THING) return text;
        List<String> headings = Headings.split(candidate.heading());
        String speaker = (headings.isEmpty() ? "" : headings.getFirst()) + ": ";
        boolean spoken = text.startsWith(speaker)
                && (headings.size() == 1
                        || candidate.said().filter(SaidAt::toTheMinute).isPresent());
        return spoken ? text.substring(speaker.length()) : text;
    }

    private boolean saysMore(String text) {
        for (String term : informative(text)) if (!question.words().containsKey(term)) return true;
        return CODE.matcher(text)
                .results()
                .anyMatch(code -> !lower(question.text()).contains(lower(code.group())));
    }

    /** The terms of a claim as a question in the same language would have them. */
    private List<String> informative(String text) {
        Language language = question.language();
        return language == Language.ENGLISH
                ? Terms.informative(text)
                : Terms.informative(EverydayWords.of(language).withoutIdle(text), language);
    }

    /** {@link #defines} where the question asks what something is, {@link #does} where it asks how something is done, −1 for the opposite {@link Transfer} and for what is beside a role, else 0. */
    double defined(Candidate candidate) {
        String text = candidate.claim().text();
        if (goesTheOtherWay(text) || isOnItsDeputy(text) || laysDownItsDuty(text)) return -1;
        if (kinds.asksForAWay()) return does(candidate);
        if (tellsTheDoing(text) || acronym.filter(one -> one.isSpeltOutIn(text)).isPresent()) return 1;
        return definition ? defines(text) : 0;
    }

    /** Whether the question is "What does Ada do?", and {@code text} is like "Ada keeps bees". */
    private boolean tellsTheDoing(String text) {
        return opensWith(text, doer, DOING);
    }

    /** Whether {@code text} begins, perhaps behind an article, with {@code subject} and then {@code verb}; never with an empty subject. */
    private static boolean opensWith(String text, String subject, Pattern verb) {
        if (subject.isEmpty()) return false;
        String said = ARTICLE.matcher(lower(text)).replaceFirst("");
        return said.startsWith(subject)
                && verb.matcher(said.substring(subject.length())).lookingAt();
    }

    /** 1 for "-t, --list List the contents of an archive" where that is all that is asked for; less the less, or the more, it does. */
    private double does(Candidate candidate) {
        String text = candidate.claim().text();
        Matcher option = OPTION.matcher(text);
        if (!option.lookingAt()) return 0;
        String done = REMARK.matcher(text.substring(option.end())).replaceFirst("");
        boolean undone = UNDOING.matcher(done).lookingAt() && !negated;
        if (undone || CONDITION.matcher(done).matches()) return 0;
        List<String> name = Terms.searchable(option.group());
        Set<String> place = new HashSet<>(Terms.of(candidate.heading()));
        return Math.max(does(name, place, CLAUSE.matcher(done).replaceAll("")), does(name, place, done));
    }

    private double does(List<String> name, Set<String> place, String done) {
        List<String> said = Terms.informative(done);
        List<String> all = new ArrayList<>(said);
        all.addAll(name);
        int named = 0;
        int asked = 0;
        for (String term : question.terms()) {
            boolean there = all.stream().anyMatch(one -> one.equals(term) || near(term, one));
            if (there) named++;
            // the title of the manual says of which program
            if (there || !place.contains(term)) asked++;
        }
        double share = (double) named / Math.max(1, asked);
        return said.isEmpty() || share < LEAST_DONE ? 0 : share * Math.min(1, (double) named / said.size());
    }

    /** 1 for "(A) X is a …" where X is what the question asks for; less the less the claim looks like a definition. */
    private double defines(String text) {
        List<String> terms = Terms.of(text);
        Set<String> open = new HashSet<>(question.words().keySet());
        int start = terms.isEmpty() || !ARTICLES.contains(terms.getFirst()) ? 0 : 1;
        // a name such as "hd-idle" stands before its parts
        if (start + 1 < terms.size()
                && !open.contains(terms.get(start))
                && open.contains(terms.get(start + 1))
                && terms.get(start).startsWith(terms.get(start + 1))) start++;
        if (start == terms.size() || !open.contains(terms.get(start))) return 0;
        for (int i = start; i < terms.size(); i++) {
            open.remove(terms.get(i));
            if (!open.isEmpty()) continue;
            // "Lantern: A small library for wicks"
            if (i < TITLE_TERMS && titled(text, i + 1)) return 1;
            String next = i + 1 < terms.size() ? terms.get(i + 1) : "";
            String after = i + 2 < terms.size() ? terms.get(i + 2) : "";
            if (!DEFINING.contains(next)) return OPENS;
            if (next.equals("mean") || next.equals("denot") || INDEFINITE.contains(after)) return 1;
            return ARTICLES.contains(after) ? SAYS_WHICH : SAYS_OF;
        }
        return 0;
    }

    /** Whether {@code text} is a title of {@code terms} terms, a colon, and one phrase that says what it is. */
    private static boolean titled(String text, int terms) {
        int colon = text.indexOf(": ");
        return TITLED.matcher(text).matches()
                && !opensWithPronoun(text.substring(colon + 2))
                && Terms.of(text.substring(0, colon)).size() == terms;
    }

    /** 1 where the terms of the question that a claim has stand together, less the more words lie between them. */
    double closeness(List<String> said) {
        Set<String> wanted = new HashSet<>(said);
        wanted.retainAll(question.words().keySet());
        // no stretch of it is longer than all of it
        if (wanted.size() < 2 || said.size() <= wanted.size() + SLACK) return 1;
        int window = said.size();
        for (int from = 0; from < said.size(); from++) {
            if (wanted.contains(said.get(from))) window = Math.min(window, covering(said, from, wanted));
        }
        return Math.min(1, (double) (wanted.size() + SLACK) / window);
    }

    /** How many terms from {@code from} on it takes to meet all that are wanted; the list's length when they are not met. */
    private static int covering(List<String> said, int from, Set<String> wanted) {
        Set<String> open = new HashSet<>(wanted);
        for (int i = from; i < said.size(); i++) {
            if (open.remove(said.get(i)) && open.isEmpty()) return i - from + 1;
        }
        return said.size();
    }

    /** Whether two stems look like forms of one word: "replic" and "replica", "configur" and "config"; never numbers. */
    static boolean near(String one, String other) {
        int longer = Math.max(one.length(), other.length());
        int shared = 0;
        while (shared < Math.min(one.length(), other.length()) && one.charAt(shared) == other.charAt(shared)) shared++;
        return shared >= NEAR_LETTERS
                && shared >= NEAR_SHARE * longer
                && (one + other).chars().noneMatch(Character::isDigit);
    }

    /** Whether a claim leaves it to the sentences before it to say what it speaks of. */
    static boolean opensWithPronoun(String claim) {
        return PRONOUN.matcher(claim).lookingAt();
    }

    private static boolean negated(Set<String> turns) {
        return turns.stream().anyMatch(Question.NEGATIONS::contains);
    }

    private static String lower(String text) {
        return text.toLowerCase(Locale.ROOT);
    }
}
