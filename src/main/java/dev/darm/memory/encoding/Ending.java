package dev.darm.memory.encoding;

import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The end of a state, told with another verb than the state itself: who moved no longer lives where they did, and who stopped drinking coffee
 * no longer drinks it; what was replaced no longer has its role. By words alone, and in English.
 */
public final class Ending {

    /** Up to six words for whom a sentence is about, and what may stand between them and its verb. */
    private static final String WHO = "((?:\\S++ ){1,6}?)(?:(?:has|have|is|are|am|just|recently|now|really) )*+";

    private static final Pattern MOVED = Pattern.compile(WHO + "(?:moved|relocated) (?:from (\\D+?) )?to (\\D++)");
    private static final Pattern NO_HOME = Pattern.compile(
            "(?:(?!in |for |with |and |to )\\S++ ){0,3}?(?:team|department|role|position|project|group|desk|shift|company|plan)\\b");
    private static final Pattern LIVES = Pattern.compile(WHO + "(?:lives?|living|resides?|based) in (.++)");
    private static final Pattern STOPPED = Pattern.compile(WHO + "(?:stopped|quit|gave up|given up) (\\S+ing\\b.*+)");
    private static final Pattern NO_LONGER =
            Pattern.compile(WHO + "(?:(?:had|went|ate|got|\\w+ed) .+ and (?:is |are )?)?no longer (.++)");
    private static final Pattern LEFT =
            Pattern.compile(WHO + "(?:left|quit|resigned from) (.+?)(?: (?:and|for|to join) .++)?");
    private static final Pattern WORKS = Pattern.compile(WHO + "(?:works?|working|employed) (?:at|for|by) (.++)");
    private static final Pattern OPEN = Pattern.compile(WHO + "(?:still )?(?:open|pending|in progress|in review)()");
    private static final Pattern DONE =
            Pattern.compile(WHO + "(?:was |were |been |got )?(?:merged|closed|fixed|resolved|done|finished)()");
    private static final Pattern MENDED = Pattern.compile(
            WHO
                    + "(?:was |were |been |got )?(?:fixed|repaired|mended|resolved|unblocked|back up|(?:works?|working|up) again)(?: now| today| yesterday)?()");
    private static final Pattern RELAPSED = Pattern.compile(WHO
            + "(?:leak(?:s|ing)?|drip(?:s|ping)?|fail(?:s|ed|ing)?|crash(?:es|ed|ing)?|hang(?:s|ing)?|broke|broken|(?:went |gone )?down|out of order|stuck|jammed|blocked|clogged|dead|offline"
            + "|(?:not|stopped) working|do(?:es)? not work) again(?: now| today)?()");
    private static final Pattern LIKES = Pattern.compile(WHO + "(?:loves?|likes?|enjoys?) (.++)");
    private static final Pattern DISLIKES = Pattern.compile(WHO + "(?:hates?|dislikes?) (.++)");

    private static final Pattern PASSED_ON = Pattern.compile(
            WHO + "(?:(?:sold|transferred) (?<sold>.+?)|handed (?:over (?<after>.+?)|(?<before>.+?) over)) to .++");

    /** The ways to tell that an {@code old} thing gave way to a {@code new} one; the last of the two runs on to the end of the sentence. */
    private static final List<Pattern> REPLACED = Stream.of(
                    ".*?\\b(?:replaced|swapped) (?<old>.+?) (?:with|by|for) (?<new>.++)",
                    "(?<old>.+?) (?:was|were|is|been|got) (?:now )?(?:replaced|superseded) (?:as .+? )?(?:with|by) (?<new>.++)",
                    ".*?\\b(?:switched|migrated|moved|changed|upgraded) .*?\\bfrom (?<old>.+?) to (?<new>.++)",
                    ".*?\\b(?:uses?|using) (?<new>.+?) instead of (?<old>.++)",
                    "(?<new>.+?) (?:took|taken|takes) over .*?\\bfrom (?<old>.++)",
                    "(?<new>.+?) (?:replaced|replaces) (?<old>.+?) as .++")
            .map(Pattern::compile)
            .toList();

    /** Terms that only tie a thing to its role: "we currently use". */
    private static final Set<String> TIES = Set.copyOf(Terms.of(
            "use using run project stack team owns leads chairs maintains manages responsible currently still now"));

    private static final Set<String> OF_REPLACING = Set.copyOf(
            Terms.of(
                    "replaced swapped superseded switched migrated moved changed upgraded took over instead got correction update finally today"));

    /** The end of "We use tabs, not spaces", which denies nothing of the tabs. */
    private static final Pattern RATHER_THAN = Pattern.compile("(?:,? (?:and )?not| instead of| rather than) \\S++$");

    /** The end of "Oven uses npm as its package manager": who tells what took the place of npm need not say that again. */
    private static final Pattern AS_WHAT = Pattern.compile("(\\buses? (?:\\S++ ){1,3}?)as (?:its|their|our|the) .++");

    /** Words by which a replacement is none that was made. */
    private static final Pattern NOT_MADE =
            Pattern.compile("\\b(?:be|being|should|could|will|until|once|unless|whether|back)\\b");

    /** A sentence that fits one of the patterns above as the later has a word that begins with one of these, and most have none. */
    private static final List<String> VERBS = List.of(
            "moved",
            "relocated",
            "stopped",
            "quit",
            "gave",
            "given",
            "love",
            "like",
            "dislike",
            "enjoy",
            "hate",
            "replaced",
            "swapped",
            "handed",
            "sold",
            "transferred",
            "superseded",
            "switched",
            "migrated",
            "changed",
            "upgraded",
            "instead of",
            "no longer",
            "left",
            "resigned",
            "open",
            "merged",
            "closed",
            "fixed",
            "resolved",
            "done",
            "finished",
            "over ");

    private static final Literals ANY_VERB = Literals.of(VERBS.toArray(String[]::new));

    /** The same for {@link #RELAPSED} and {@link #MENDED}. */
    private static final Literals OF_TROUBLE = Literals.of(" again", "repaired", "mended", "unblocked", "back up");

    /** Words by which a sentence tells of no state that holds. */
    private static final Pattern UNSURE = Pattern.compile(
            "\\b(?:not|no|never|\\w+n t|if|when|would|might|may|almost|stopped|quit|gave up|given up|started|again|resumed)\\b");

    private Ending() {}

    /** Whether what {@code earlier} says is over when {@code later} is said after it. Of two opposite tastes or states each ends the other. */
    public static boolean ends(String later, String earlier) {
        return mayEnd(later)
                && (endsInAnyOrder(later, earlier)
                        || Offices.follows(Change.unlabelled(later), Change.unlabelled(earlier))
                        || passedOn(plain(later), plain(earlier))
                        || relapses(later, earlier)
                        || opposite(MENDED.matcher(plain(later)), RELAPSED.matcher(plain(earlier))));
    }

    /** Whether {@code later} tells that a thing is broken again which {@code earlier} calls mended. */
    public static boolean relapses(String later, String earlier) {
        return later.contains(" again") && opposite(RELAPSED.matcher(plain(later)), MENDED.matcher(plain(earlier)));
    }

    /** As {@link #ends}, where nothing tells which was said first. An election or a sale may then be history. */
    public static boolean endsWhenever(String later, String earlier) {
        return mayEnd(later) && endsInAnyOrder(later, earlier);
    }

    private static boolean endsInAnyOrder(String later, String earlier) {
        String now = plain(later);
        String before = plain(earlier);
        String chosen = plain(RATHER_THAN.matcher(earlier).replaceFirst(""));
        return moved(now, before)
                || Offices.ends(Change.unlabelled(later), Change.unlabelled(earlier))
                || SelfCorrections.takesBack(later, earlier)
                || stopped(STOPPED.matcher(now), before)
                || stopped(NO_LONGER.matcher(now), before)
                || !later.endsWith("?")
                        && (replaced(now, chosen)
                                || replaced(now, AS_WHAT.matcher(chosen).replaceFirst("$1")))
                || opposite(LEFT.matcher(now), WORKS.matcher(before))
                || opposite(DONE.matcher(now), OPEN.matcher(before))
                || opposite(OPEN.matcher(now), DONE.matcher(before))
                || opposite(LIKES.matcher(now), DISLIKES.matcher(before))
                || opposite(DISLIKES.matcher(now), LIKES.matcher(before));
    }

    /** Whether {@code sentence} has a verb by which it {@link #ends} anything at all. */
    public static boolean mayEnd(String sentence) {
        String lower = sentence.toLowerCase(Locale.ROOT);
        return hasAVerb(lower)
                || OF_TROUBLE.in(lower)
                        && (RELAPSED.matcher(plain(lower)).matches()
                                || MENDED.matcher(plain(lower)).matches())
                || Offices.changes(Change.unlabelled(sentence))
                || SelfCorrections.isOne(sentence);
    }

    private static boolean hasAVerb(String lower) {
        if (!ANY_VERB.in(lower)) return false;
        for (int at = 0; at < lower.length(); at++) {
            char first = lower.charAt(at);
            if (at > 0 && Character.isLetter(lower.charAt(at - 1))) continue;
            for (String verb : VERBS) if (verb.charAt(0) == first && lower.startsWith(verb, at)) return true;
        }
        return false;
    }

    /** Who sells a thing no longer owns it, but may still maintain it; who hands it over does neither. */
    private static boolean passedOn(String now, String before) {
        Matcher passed = PASSED_ON.matcher(now);
        if (!passed.matches()) return false;
        String who = passed.group(1);
        String thing = Stream.of("sold", "after", "before")
                .map(passed::group)
                .filter(Objects::nonNull)
                .findFirst()
                .orElseThrow();
        Stream<String> verbs = passed.group("sold") == null
                ? Stream.of("owns", "leads", "runs", "manages", "maintains")
                : Stream.of("owns");
        return before.equals(thing + " belongs to " + who.strip())
                || verbs.anyMatch(verb -> before.equals(who + verb + " " + thing));
    }

    private static boolean moved(String now, String before) {
        Matcher move = MOVED.matcher(now);
        Matcher home = LIVES.matcher(before);
        if (!ofOne(move, home) || NO_HOME.matcher(move.group(3)).lookingAt()) return false;
        Set<String> place = Set.copyOf(Terms.of(home.group(2)));
        return move.group(2) == null
                ? Terms.of(move.group(3)).stream().noneMatch(place::contains)
                : place.containsAll(Terms.of(move.group(2)));
    }

    private static boolean stopped(Matcher stop, String before) {
        if (!stop.matches()
                || !before.startsWith(stop.group(1))
                || UNSURE.matcher(before).find()) return false;
        List<String> habit = Terms.of(stop.group(2));
        List<String> does = Terms.of(before.substring(stop.group(1).length()).replaceFirst("^(?:is|are) ", ""));
        // "Mila's brother drinks coffee" begins alike
        return !habit.isEmpty() && does.containsAll(habit) && does.getFirst().equals(habit.getFirst());
    }

    /** The earlier must say no more than that the old thing has the role: its port or its price stay what they were. */
    private static boolean replaced(String now, String before) {
        if (UNSURE.matcher(now).find()
                || NOT_MADE.matcher(now).find()
                || UNSURE.matcher(before).find()) return false;
        Set<String> said = new HashSet<>(Terms.informative(before));
        said.removeAll(TIES);
        if (said.isEmpty() || !Terms.of(now).containsAll(said)) return false;
        return REPLACED.stream()
                .map(way -> way.matcher(now))
                .filter(Matcher::matches)
                .filter(way ->
                        saysNoMore(now.substring(0, way.start("new")) + " " + now.substring(way.end("new")), said))
                .anyMatch(way -> only("old", "new", way).anyMatch(said::contains)
                        && only("new", "old", way).limit(1).anyMatch(term -> !said.contains(term)));
    }

    /** Whether {@code rest} names nothing beyond what was {@code said}: what a competitor replaced, or the shop in its cache, ends nothing. */
    private static boolean saysNoMore(String rest, Set<String> said) {
        return Terms.informative(rest).stream()
                .allMatch(term -> said.contains(term) || TIES.contains(term) || OF_REPLACING.contains(term));
    }

    /** The terms of one group that the {@code other} has not. */
    private static Stream<String> only(String group, String other, Matcher way) {
        List<String> others = Terms.informative(way.group(other));
        return Terms.informative(way.group(group)).stream().filter(term -> !others.contains(term));
    }

    private static boolean opposite(Matcher one, Matcher other) {
        return ofOne(one, other) && one.group(2).equals(other.group(2));
    }

    private static boolean ofOne(Matcher one, Matcher other) {
        return one.matches()
                && other.matches()
                && one.group(1).equals(other.group(1))
                && !UNSURE.matcher(one.group(1)).find();
    }

    private static String plain(String sentence) {
        return String.join(" ", Texts.lowerCaseWords(sentence));
    }

    /** Whether two rows, as minutes list who was present, name two holders of one office: then the later has ended the term of the other. */
    public static boolean nameTwoHolders(String row, String other) {
        return Offices.areOfOneInRows(row, other);
    }
}
