package dev.darm.agent;

import dev.darm.memory.encoding.Change;
import dev.darm.memory.encoding.Ending;
import dev.darm.memory.encoding.Terms;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Tells whether a later sentence takes the place of an earlier one: "The key hangs in the hall" does of "… in the shed", but who is allergic to
 * penicillin may be to nuts as well. By words alone.
 */
final class OneValue {

    /** Words by which a sentence says that something is no longer as it was. */
    private static final Pattern CHANGED = Pattern.compile(
            "(?i)(?<!\\p{L})(?:no longer|any ?more|instead|moved|changed|switched|replaced|renamed|updated|(?:postponed|rescheduled) (?:to|until)|(?:raised|lowered|increased|reduced) (?:to|from)"
                    + "|nicht mehr|umgezogen|geändert|ya no)(?!\\p{L})");

    /** An amount that has gone to another, or what takes place each week to another day. */
    private static final Pattern GONE_TO = Pattern.compile(
            "(?<thing>[\\p{L} '-]{1,60}?) (?:has |have |will )?"
                    + "(?:(?:grown|grew|risen|rose|fallen|fell|dropped|shrunk|shrank|(?:gone|went) (?:up|down)"
                    + "|(?:was|were|is|been) (?:raised|increased|lowered|reduced|risen|fallen)) to \\p{Sc}?\\d|move[sd]? to \\p{Lu}\\p{Ll}++(?<=days))");

    private static final Pattern NOT_SO =
            Pattern.compile("(?i)\\b(?:if|unless|when|not|never|may|might|could|would|should)\\b");

    /** Words by which it says that something is new, which of a thing with many values may be one more. */
    private static final Pattern NEW = Pattern.compile(
            "(?i)(?<!\\p{L})(?:now|as of|since|new|jetzt|nun|neuerdings|seit|ahora|desde|désormais|maintenant|depuis)(?!\\p{L})");

    private static final Pattern NEW_FOR = Pattern.compile(
            " an? new (?!(?:date|day|time|place|location|venue|address|price|code|password|number|name|owner) )(\\p{L}++(?: \\p{L}++)??) (?:for|in|into|on|to) (?:the|my|our) ");
    private static final Pattern DOSE =
            Pattern.compile(".{1,60} takes? \\d.{0,8}(?:g|ml|units) .{1,60} at (\\d\\S*?(?: ?[ap]m)?)\\.?");
    private static final Pattern KEPT = Pattern.compile("(.{1,80} is )(?:in|on|under|behind) the \\D++");

    /** Behind an amount: that of which it is one, for whom it holds, or when it was so. */
    private static final Pattern AMOUNT_OF =
            Pattern.compile("\\d\\S*+ (?:\\p{L}++ )?(?<tie>of|for|in) (?:the |an? )?(?<what>[\\p{L}\\d]++)");

    /** Words behind which a thing has one value at a time. */
    private static final Set<String> EQUALS = Set.of(
            "is", "are", "was", "were", "=", "called", "named", "costs", "cost", "weighs", "ist", "sind", "war",
            "heißt", "kostet", "es", "son", "est", "sont", "coûte", "cuesta");

    private static final Set<String> SOMEWHERE = Set.of(
            "in", "on", "at", "to", "under", "behind", "by", "with", "im", "am", "an", "auf", "bei", "en", "dans",
            "sur", "chez");

    /** Verbs of what is in one place, or with one person, at a time. */
    private static final Set<String> STAYING = Set.of(
            "runs",
            "lives",
            "works",
            "stands",
            "sits",
            "hangs",
            "lies",
            "stays",
            "is",
            "are",
            "was",
            "were",
            "located",
            "place",
            "kept",
            "stored",
            "hosted",
            "parked",
            "belongs",
            "starts",
            "opens",
            "closes",
            "begins",
            "ends",
            "listens",
            "arrives",
            "leaves",
            "meets",
            "run",
            "live",
            "work",
            "meet",
            "start",
            "open",
            "close",
            "wohnt",
            "steht",
            "liegt",
            "hängt",
            "läuft",
            "beginnt",
            "vive",
            "trabaja",
            "habite",
            "travaille");

    /** Ends of verbs that tell of something that happened once: two payments are both true. */
    private static final Pattern HAPPENED = Pattern.compile(
            "\\p{L}{2,}ed|bought|sold|paid|went|came|saw|met|had|ate|drank|took|gave|made|sent|found|lost|won|spent|told|wrote|read|drove|flew|slept|got");

    private static final Set<String> ARTICLES = Set.of("the", "der", "die", "das", "dem", "el", "la", "le", "host");

    private static final Set<String> INDEFINITE = Set.of("a", "an", "one", "ein", "eine", "einen", "un", "una", "une");

    /** Somebody in a role that one has at a time. */
    private static final Pattern HOLDER = Pattern.compile(
            "(?!Maybe |Perhaps |Sometimes |\\p{L}{4,}[tbsure]ly )(?<name>\\p{Lu}\\p{L}++(?: \\p{Lu}\\p{L}++)?) (?<role>(?:owns|leads|chairs|heads|is in charge of|is) (?:the|our) .++)");

    /** A number of things that somebody has, and what follows it. */
    private static final Pattern HAVING = Pattern.compile(
            "(?<!\\p{L})(?:has|have|owns?|keeps?|contains?|needs?|hat|haben|besitzt|tienen?|possède) (?:now )?\\d\\S*+ (.++)");

    /** Before an amount of which a thing has one, though the article says "a". */
    private static final Pattern MEASURE = Pattern.compile(
            " (?:has|have) an? (?:\\p{L}++ )?(?:capacity|size|limit|quota|budget|price|weight|height|length|width|depth|area|range|voltage|speed|salary|population|timeout) of$");

    /** Units of which one thing may be given in several. */
    private static final Pattern UNIT =
            Pattern.compile("\\p{L}{1,2}|[kmgt](?:ib|wh|hz)|(?:second|minute|hour|day|week|month|year)s?|now");

    private static final Pattern SPACE = Pattern.compile("[\\s,;:.!?“”\"()]+");

    private static final Pattern ADDING =
            Pattern.compile("(?i)[^,;]+ (?:(?:also|auch|aussi|también) |(?:too|as well)[.!]?$)");

    /** Words behind which a thing may have many values at once. */
    private static final Set<String> OF_MANY = Set.of(
            "supports",
            "accepts",
            "exposes",
            "blocks",
            "blocked",
            "depends",
            "fixes",
            "duplicates",
            "compatible",
            "allergic",
            "intolerant",
            "speaks",
            "likes",
            "loves",
            "enjoys",
            "knows");

    /** Pairs of which one undoes the other in a sentence that is otherwise the same. */
    private static final Set<Set<String>> OTHER_BOUNDS = Set.of(
            Set.of("least", "most"), Set.of("mindestens", "h\u00F6chstens"), Set.of(">=", "<="), Set.of(">", "<"));

    /** These do so only in a habit or an order: a hotel has rooms with a balcony and without one. */
    private static final Set<Set<String>> WITH_OR_WITHOUT =
            Set.of(Set.of("with", "without"), Set.of("mit", "ohne"), Set.of("avec", "sans"), Set.of("con", "sin"));

    private static final Pattern HABIT_OR_ORDER = Pattern.compile(
            "^(?:run|build|start|deploy|serve)\\b|\\b(?:always|takes?|drinks?|prefers?|trinkt|trinke|nimmt|nehme|prends?|boit|bois|toma|tomo|bebe|bebo)\\b");

    private static final Pattern VERSIONED = Pattern.compile(
            "(?<thing>(?:The|Our|My) [\\p{L} -]{1,60} (?:is|runs|runs on|uses) \\p{Lu}[\\p{L}.]{1,30}) (?<version>\\d{1,4}(?:\\.\\d{1,4}){0,3})\\.?");

    private OneValue() {}

    /** @param later the sentence that was said later; both speak of the same */
    static boolean replaces(String later, String earlier) {
        return Ending.nameTwoHolders(later, earlier)
                || goesOnFrom(later, earlier)
                || replacesPlainly(Change.unlabelled(later), Change.unlabelled(earlier));
    }

    /** "Membership has grown to 65" does from "We have 40 members", and "Youth membership …" does not: {@code earlier} must have each word for what has changed. */
    static boolean goesOnFrom(String later, String earlier) {
        Matcher gone = GONE_TO.matcher(later);
        if (!gone.lookingAt() || NOT_SO.matcher(gone.group("thing")).find()) return false;
        List<String> thing = Terms.informative(gone.group("thing").replace("embership", "embers"));
        return !thing.isEmpty() && Terms.english(earlier).containsAll(thing);
    }

    private static boolean replacesPlainly(String later, String earlier) {
        if (areDosesOfADay(later, earlier)
                || countOtherThings(later, earlier)
                || adds(later, earlier)
                || Change.isOnlyThoughtOf(later)) return false;
        List<String> now = words(later);
        List<String> before = words(earlier);
        int same = 0;
        while (same < Math.min(now.size(), before.size()) && now.get(same).equals(before.get(same))) same++;
        if (turnsRound(now, before, same)) return true;
        if (CHANGED.matcher(later).find() || hasAnotherHolder(later, earlier)) return !areOnOtherCases(now, before);
        if (areOnOtherCases(now, before) || areAmountsOfOtherThings(now, before)) return false;
        if (tellsOfSomethingElseNew(later, before)
                || tellsWhereInsteadOfWhat(later, earlier)
                || tellsWhereInsteadOfWhat(earlier, later)) return false;
        if (NEW.matcher(later).find())
            return now.contains("only")
                    || now.stream().filter(OF_MANY::contains).noneMatch(before::contains);
        // one of them only says more
        if (same == 0 || same == now.size() || same == before.size()) return false;
        String last = now.get(same - 1);
        if (now.subList(0, same).stream()
                        .anyMatch(word -> HAPPENED.matcher(word).matches())
                && now.subList(0, same).stream().noneMatch(EQUALS::contains)) return false;
        if (now.subList(0, same).stream().anyMatch(OF_MANY::contains) && !now.contains("only")) return false;
        // a brother may have another
        String lead = MEASURE.matcher(String.join(" ", now.subList(0, same))).replaceFirst("");
        if (words(lead).stream().anyMatch(INDEFINITE::contains)) return false;
        if (EQUALS.contains(last) || number(now.get(same)) && number(before.get(same))) return true;
        int place = behind(now, same);
        return place > 0
                && SOMEWHERE.contains(now.get(place))
                && STAYING.contains(now.get(place - 1))
                && isACircumstance(now, same) == isACircumstance(before, same);
    }

    /** "Takes her tea without sugar" and "… with sugar", whose first {@code same} words are equal. */
    private static boolean turnsRound(List<String> now, List<String> before, int same) {
        if (now.size() != before.size()
                || same + 1 >= now.size()
                || !now.subList(same + 1, now.size()).equals(before.subList(same + 1, now.size()))) return false;
        Set<String> pair = Set.of(now.get(same), before.get(same));
        return OTHER_BOUNDS.contains(pair)
                || WITH_OR_WITHOUT.contains(pair)
                        && HABIT_OR_ORDER
                                .matcher(String.join(" ", now.subList(0, same)))
                                .find();
    }

    /** Whether both give one thing the same product, in versions of which neither is a part of the other: "The database is Postgres 16", and "… 17". */
    static boolean nameTwoVersions(String text, String other) {
        Matcher one = VERSIONED.matcher(text);
        Matcher two = VERSIONED.matcher(other);
        if (!one.matches() || !two.matches() || !one.group("thing").equals(two.group("thing"))) return false;
        String first = one.group("version") + ".";
        String second = two.group("version") + ".";
        return !first.startsWith(second) && !second.startsWith(first);
    }

    /** "Takes 10 mg of it at 8:00" and "… at 13:00". */
    private static boolean areDosesOfADay(String later, String earlier) {
        Matcher now = DOSE.matcher(later);
        Matcher before = DOSE.matcher(earlier);
        return now.matches()
                && before.matches()
                && !now.group(1).equals(before.group(1))
                && !NEW.matcher(later).find();
    }

    /** "I bought a new filter for the boiler" leaves the boiler as it was. */
    private static boolean tellsOfSomethingElseNew(String later, List<String> before) {
        Matcher thing = NEW_FOR.matcher(later);
        return thing.find() && words(thing.group(1)).stream().noneMatch(before::contains);
    }

    /** "The password is on the fridge" and "the password is tulip42". */
    private static boolean tellsWhereInsteadOfWhat(String where, String what) {
        Matcher place = KEPT.matcher(where);
        return place.matches()
                && what.startsWith(place.group(1))
                && what.substring(place.group(1).length()).matches("\\S*\\d\\S*");
    }

    /** "Listens on port 80 in development" and "… on 443 in production". Where nothing else differs the case is the value: "runs on Linux", "runs on Windows". */
    private static boolean areOnOtherCases(List<String> now, List<String> before) {
        return Cases.differ(String.join(" ", now), String.join(" ", before))
                && before.stream().filter(word -> !now.contains(word)).count() > 1;
    }

    /** "10 mg of iron" and "50 mg of zinc", "8 euros for adults" and "5 euros for children", "was 64 kg in May" and "was 70 kg in June". */
    private static boolean areAmountsOfOtherThings(List<String> now, List<String> before) {
        Matcher one = AMOUNT_OF.matcher(String.join(" ", now));
        Matcher other = AMOUNT_OF.matcher(String.join(" ", before));
        return one.find()
                && other.find()
                && one.group("tie").equals(other.group("tie"))
                && !now.contains(other.group("what"))
                && !before.contains(one.group("what"))
                && (!one.group("tie").equals("in") || now.contains("was") && before.contains("was"));
    }

    /** Whether it says "too" or "also", and takes nothing back. */
    private static boolean adds(String later, String earlier) {
        return ADDING.matcher(later).lookingAt()
                && !ADDING.matcher(earlier).lookingAt()
                && Change.in(later).isEmpty();
    }

    /** Who works at night, or lives in a flat, may still do so in Bergen. */
    private static boolean isACircumstance(List<String> words, int from) {
        String word = words.get(from);
        return (INDEFINITE.contains(word) || word.equals("night") || word.equals("weekends"))
                && words.stream().skip(from).noneMatch(SOMEWHERE::contains);
    }

    /** "Has 2 sons" and "has 3 daughters". */
    private static boolean countOtherThings(String later, String earlier) {
        List<String> now = counted(later);
        List<String> before = counted(earlier);
        return !now.isEmpty() && !before.isEmpty() && Collections.disjoint(now, before) && !later.contains(" instead");
    }

    private static List<String> counted(String sentence) {
        Matcher having = HAVING.matcher(sentence);
        if (!having.find()) return List.of();
        return words(having.group(1)).stream()
                .filter(word -> !number(word) && !UNIT.matcher(word).matches())
                .flatMap(word -> Terms.informative(word).stream())
                .toList();
    }

    private static boolean hasAnotherHolder(String later, String earlier) {
        Matcher now = HOLDER.matcher(later);
        Matcher before = HOLDER.matcher(earlier);
        return now.matches()
                && before.matches()
                && words(now.group("role")).equals(words(before.group("role")))
                && Collections.disjoint(words(now.group("name")), words(before.group("name")));
    }

    /** The place of the last word before {@code end} that is no article. */
    private static int behind(List<String> words, int end) {
        int at = end - 1;
        while (at > 0 && ARTICLES.contains(words.get(at))) at--;
        return at;
    }

    private static boolean number(String word) {
        return word.chars().anyMatch(Character::isDigit);
    }

    private static List<String> words(String text) {
        return List.of(SPACE.split(text.strip().toLowerCase(Locale.ROOT)));
    }
}
