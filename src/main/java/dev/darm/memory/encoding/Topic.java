package dev.darm.memory.encoding;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The thing that a question speaks of, so that the next one may say "it": "Who built the Ald bridge?", "How long is it?". By words alone, in English, German, French and Spanish.
 */
public final class Topic {

    /** Words with a capital that no "it" stands for. */
    private static final Pattern NO_TOPIC =
            Pattern.compile("I(?:['\u2019]\\p{Ll}+)?|(?:Mon|Tues|Wednes|Thurs|Fri|Satur|Sun)days?"
                    + "|January|February|March|July|September|October|November|December");

    /** Behind "the password": "for the NAS". */
    private static final Pattern SAYS_WHICH = Pattern.compile(" (?:of|for|to) (?:the |my |our |\\p{Lu})");

    private static final Pattern ON_TWO_WORDS = Pattern.compile(
            "(?i)(?:what|who|how much)(?:['\u2019]s| is| are| was| were) the [\\p{L}-]++ (?!(?:\\p{L}+(?:ed|ing)|worth|like)\\b)(\\p{L}++) ?\\??");

    private static final Pattern PRONOUN =
            Pattern.compile("(?i)(?<![\\p{L}'-])(it|they|them|he|she|him|this|that|its|their|his|her)(?![\\p{L}'-])");
    private static final Pattern PERSON = Pattern.compile("(?i)\\b(he|she|him|his|her)\\b");
    private static final Set<String> OWNING = Set.of("its", "their", "his", "her");
    private static final Pattern THE = Pattern.compile("(?i)(?<![\\p{L}'-])the ([\\p{L}\\p{N}-]+)");

    /** "What is the weight of the tent?" speaks of the tent. */
    private static final Pattern OF_A_THING = Pattern.compile(
            "(?i)what(?:['\u2019]s| is| are| was| were) the (?:[\\p{L}-]+ ){1,2}of (?=(?:the|my|our) )");

    /** Where the name of a program or a machine stands that has no capital: "which port does quillbase use?", "who runs basalt?". */
    private static final Pattern SMALL_NAME = Pattern.compile(
            "(?i)(?:\\b(?:does|did|can)|^(?:what|who|where)(?:['\u2019]s| is| was)|^who \\p{L}{2,}+(?= \\S+$)) (\\p{L}++(?:[.-]?[\\p{L}\\p{N}])*+)");

    /** A thing without an article that is all of a question: "when are pool sessions?". */
    private static final Pattern BARE_THING = Pattern.compile(
            "(?i:when|where|what time|how much)(?:['\u2019]s| is| are| was| were) ((?:\\p{Ll}++ ?){1,3})\\??");

    /** "What is its IP?" speaks of what the question before did. */
    private static final Pattern OWNED = Pattern.compile("\\b(?:its|their|his|her)(?: \\p{Lu}[\\p{L}\\p{N}-]*+){1,5}");

    private static final Pattern WHO_DOES = Pattern.compile(
            "(?i:who) ((?!(?:is|was|are|were|does|did|do)\\b)\\p{Ll}+ (?:\\p{Ll}{2,4} )?(?:the|our|my) [^?]{1,100})\\??");

    private static final Pattern AND_ANOTHER = Pattern.compile(
            "(?i:and|(?:and )?(?:what|how) about) (?:for |of )?(\\p{L}[\\p{L}\\p{N}.-]{1,40}?|\\p{Lu}\\p{L}{1,20} \\p{Lu}\\p{L}{1,20})(?:['\u2019]s)? ?\\??");

    private static final Pattern AND_A_THING = Pattern.compile(
            "(?i:and|(?:and )?(?:what|how) about) (?:for )?((?:the|an?|my|our)(?: [\\p{L}-]++){1,3}|\\p{Ll}++ \\p{Ll}++) ?\\??");

    /** A question that asks one thing of a thing, which another can take the place of; not "When is the pool closed?", whose last word would go too. */
    private static final Pattern ON_A_THING = Pattern.compile(
            "(?i)((?:when|where|what time|how much)(?:['\u2019]s| is| are) |how much (?:does|do) (?=.* cost\\W*$))"
                    + "(?:[\\p{L}-]++ ){0,3}?(?!(?:\\p{L}+ed|open|shut|due|paid|held|kept|sold|free|back|over)\\W*$)[\\p{L}-]++(| cost) ?\\??");

    private static final Pattern NO_NAME = Pattern.compile(
            "(?i).+(?:ed|ing|[ia]ble|ful|ous|ive|al|ant|ent)|(?:any|some|every|no)(?:one|body)|people|new|wrong|right|next|due|left|best");

    private static final Pattern NO_THING = Pattern.compile(
            "(?i)next|last|previous|other|first|second|one|time|date|price|cost|address|location|place|\\p{L}*day|week|weekend|month|year"
                    + "|tomorrow|morning|afternoon|evening|night|venue|number|hours|including|excluding");

    private static final Pattern EMPTY_IT = Pattern.compile("(?i)it (?:takes?|costs?) to (?!.*\\b(?:it|there)\\b)");

    private static final Pattern GERMAN_PRONOUN = Pattern.compile(
            "(?U)\\b(?:er|sie|ihn|ihm|(?:sein|ihr)(?:e[nmrs]?)?(?= \\p{Lu})|(?<![Gg]ibt |[Gg]ab )es(?! gibt))\\b");
    private static final Pattern FRENCH_PRONOUN =
            Pattern.compile("(?U)(?<!y a-t-|faut-)\\b(?:ils?|elles?)\\b(?! y a| faut)");
    private static final Pattern FRENCH_OWNER = Pattern.compile("(?U)(?<!le )\\b(?:son|sa|ses|leurs?)\\b");
    private static final Pattern SPANISH_PRONOUN = Pattern.compile("(?U)\\b(?:sus?|\u00E9l|ella|ellos|ellas)\\b");

    private static final Set<String> DEFINITE = StopWords.words("the my our le la les el los las");

    private static final int MOST_WORDS = 5;

    private Topic() {}

    /**
     * {@code question} with the words that it leaves to the ones before it.
     *
     * @param before the questions before it, the latest last
     */
    public static String resolve(String question, List<String> before) {
        Language language = Language.of(question);
        if (language != Language.ENGLISH) return withTopic(question, language, before);
        Optional<String> again = askedAgain(question, before).or(() -> askedOfAnother(question, before));
        if (again.isPresent()) return again.get();
        String named = withModifiers(question, before);
        // "she" stays who she was, whatever thing was asked about meanwhile
        Optional<String> topic = PERSON.matcher(named).find()
                ? person(before.stream().filter(Topic::namesItsPerson).toList())
                : latest(before);
        if (topic.isEmpty()) return named;
        Matcher pronoun = PRONOUN.matcher(named);
        if (pronoun.find() && !isBoundWithin(named, pronoun)) {
            boolean owning = OWNING.contains(pronoun.group(1).toLowerCase(Locale.ROOT));
            // "that" before a noun is no pronoun, and "this morning" speaks of no earlier question
            String word = pronoun.group(1).toLowerCase(Locale.ROOT);
            boolean alone = !word.equals("this") && !word.equals("that")
                    || pronoun.end() >= named.stripTrailing().length() - 1;
            if (alone)
                return named.substring(0, pronoun.start())
                        + topic.get().replaceFirst("['\u2019]s$", "")
                        + (owning ? "'s" : "")
                        + named.substring(pronoun.end());
        }
        return Terms.informative(named).isEmpty() ? named + " (" + topic.get() + ")" : named;
    }

    /** After "Who built the bridge?" it is who was asked for, and not the bridge. */
    private static Optional<String> person(List<String> before) {
        Matcher who = WHO_DOES.matcher(before.isEmpty() ? "" : before.getLast().strip());
        return who.matches() ? Optional.of("the person who " + who.group(1)) : latest(before);
    }

    /** The latest whole question, put to the name that is all of {@code question}: "And Orrby?". */
    private static Optional<String> askedAgain(String question, List<String> before) {
        Optional<String> name = onlyName(question);
        int last = before.size() - 1;
        while (last >= 0 && onlyName(before.get(last)).isPresent()) last--;
        if (name.isEmpty() || last < 0) return Optional.empty();
        String whole = resolve(before.get(last), before.subList(0, last));
        return latest(List.of(whole))
                .map(topic -> topic.replaceFirst("['\u2019]s(?: .*)?$", ""))
                .filter(whole::contains)
                .map(topic -> whole.replace(topic, name.get()));
    }

    /** The same for a thing without a name: "How much is the tractor?", "And the trolley?". */
    private static Optional<String> askedOfAnother(String question, List<String> before) {
        return onlyThing(question)
                .flatMap(thing -> before.reversed().stream()
                        .filter(earlier -> onlyThing(earlier).isEmpty())
                        .findFirst()
                        .filter(whole -> !PRONOUN.matcher(whole).find())
                        .map(whole -> ON_A_THING.matcher(whole.strip()))
                        .filter(Matcher::matches)
                        .map(whole -> whole.group(1) + thing + whole.group(2) + "?"));
    }

    /** "And next week?" and "And the one before?" ask on about the same. */
    private static Optional<String> onlyThing(String question) {
        return Optional.of(AND_A_THING.matcher(question.strip()))
                .filter(Matcher::matches)
                .map(and -> and.group(1))
                .filter(thing -> Texts.words(thing.replaceFirst("(?i)^(?:the|an?|my|our) ", "")).stream()
                        .noneMatch(word -> StopWords.isFunction(word)
                                || NO_THING.matcher(word).matches()));
    }

    private static Optional<String> onlyName(String question) {
        Matcher and = AND_ANOTHER.matcher(question.strip());
        if (!and.matches()) return Optional.empty();
        String name = and.group(1);
        boolean plain = !name.contains(" ")
                && (CommonWords.has(name.toLowerCase(Locale.ROOT))
                        || Terms.informative(name).isEmpty());
        // a day, a year or a "VAT" is a further thing to know of the same
        boolean further =
                !NamedDate.in(name).isEmpty() || name.chars().noneMatch(Character::isLowerCase) || name.endsWith("day");
        return plain || further ? Optional.empty() : Optional.of(name);
    }

    private static boolean namesItsPerson(String question) {
        Matcher person = PERSON.matcher(question);
        return !person.find() || isBoundWithin(question, person);
    }

    /** The pronoun stays where it is, for its case and gender would not fit. Spanish needs none. */
    private static String withTopic(String question, Language language, List<String> before) {
        boolean namesNothing = phrases(question).isEmpty();
        boolean refers = switch (language) {
            case GERMAN -> GERMAN_PRONOUN.matcher(question).find();
            case FRENCH ->
                FRENCH_OWNER.matcher(question).find()
                        || namesNothing && FRENCH_PRONOUN.matcher(question).find();
            case SPANISH, ENGLISH -> SPANISH_PRONOUN.matcher(question).find() || namesNothing;
        };
        return latest(before)
                .filter(topic -> refers && !question.contains(topic))
                .map(topic -> question + " (" + topic + ")")
                .orElse(question);
    }

    /** Whether the pronoun means nothing, as in "how long does it take to", or a name that stands before it in the question. */
    private static boolean isBoundWithin(String question, Matcher pronoun) {
        return EMPTY_IT.matcher(question)
                        .region(pronoun.start(), question.length())
                        .lookingAt()
                || OWNING.contains(pronoun.group(1).toLowerCase(Locale.ROOT))
                        && Texts.words(question.substring(0, pronoun.start())).stream()
                                .skip(1)
                                .anyMatch(word -> word.length() > 1 && large(word));
    }

    /** {@code question} with the date behind "yesterday", "tomorrow" or "last Friday", as {@code today} is one. */
    public static String dated(String question, LocalDate today) {
        return new NoteDate(Optional.of(today), false).resolve(question);
    }

    /** "The router" is "the old Orrby router" when a question before named that one. */
    private static String withModifiers(String question, List<String> before) {
        if (namesACompound(question)) return question;
        Matcher the = THE.matcher(question);
        while (the.find()) {
            String noun = the.group(1).toLowerCase(Locale.ROOT);
            if (StopWords.isFunction(noun)) continue;
            int end = the.end();
            boolean goesOn = end + 1 < question.length()
                    && question.charAt(end) == ' '
                    && Character.isUpperCase(question.charAt(end + 1));
            if (goesOn
                    || SAYS_WHICH
                            .matcher(question)
                            .region(end, question.length())
                            .lookingAt()) continue;
            for (int i = before.size() - 1; i >= 0; i--) {
                Optional<String> longer = phrases(before.get(i)).stream()
                        .filter(phrase -> phrase.toLowerCase(Locale.ROOT).endsWith(" " + noun))
                        .filter(phrase -> Texts.words(phrase).size() > 2)
                        .findFirst();
                if (longer.isEmpty()) continue;
                String whole = question.substring(0, the.start()) + longer.get() + question.substring(end);
                // who asks the same again without a word has left that out on purpose
                boolean again = Terms.of(whole).equals(Terms.of(before.get(i)));
                return again || Deputies.areIn(longer.get()) ? question : whole;
            }
        }
        return question;
    }

    /** "How much is the key deposit?" is on no key. */
    private static boolean namesACompound(String question) {
        Matcher two = ON_TWO_WORDS.matcher(question.strip());
        return two.matches() && !StopWords.isFunction(two.group(1));
    }

    private static Optional<String> latest(List<String> before) {
        for (int i = before.size() - 1; i >= 0; i--) {
            Optional<String> other = onlyName(before.get(i));
            if (other.isPresent()) return other;
            List<String> phrases =
                    phrases(OWNED.matcher(OF_A_THING.matcher(before.get(i)).replaceFirst(""))
                            .replaceAll(""));
            if (!phrases.isEmpty()) return Optional.of(phrases.getFirst());
            Matcher bare = BARE_THING.matcher(before.get(i).strip());
            if (bare.matches()
                    && Texts.words(bare.group(1)).stream()
                            .noneMatch(word -> StopWords.isFunction(word) || StopWords.isGeneric(word))
                    && !NO_NAME.matcher(bare.group(1)).matches())
                return Optional.of(bare.group(1).strip());
            Optional<String> small = SMALL_NAME
                    .matcher(before.get(i))
                    .results()
                    .map(name -> name.group(1))
                    .filter(name -> !Terms.informative(name, Language.ENGLISH).isEmpty()
                            && !NO_NAME.matcher(name).matches())
                    .findFirst();
            if (small.isPresent() && !PRONOUN.matcher(before.get(i)).find()) return small;
        }
        return Optional.empty();
    }

    /** The things that a question names: names first, then what "the" begins. */
    private static List<String> phrases(String question) {
        List<String> names = new ArrayList<>();
        List<String> things = new ArrayList<>();
        List<String> words = Texts.words(question.replaceAll("[?!.,;:]+(?=\\s|$)", ""));
        for (int i = 0; i < words.size(); i++) {
            boolean name = i > 0 && large(words.get(i));
            boolean thing = DEFINITE.contains(words.get(i).toLowerCase(Locale.ROOT));
            if (!name && !thing) continue;
            int end = i + 1;
            while (end < words.size() && end - i < MOST_WORDS && goesOn(words, end, thing)) end++;
            if (thing && end == i + 1) continue;
            String phrase = String.join(" ", words.subList(i, end));
            boolean named = words.subList(i, end).stream().anyMatch(Topic::large);
            (named ? names : things).add(phrase);
            i = end - 1;
        }
        names.addAll(things);
        return names;
    }

    /** Whether the phrase holds the word at {@code at}: no small word, and no verb at its end. */
    private static boolean goesOn(List<String> words, int at, boolean thing) {
        String word = words.get(at);
        if (large(word) || Character.isDigit(word.codePointAt(0))) return true;
        String lower = word.toLowerCase(Locale.ROOT);
        if (!thing || StopWords.isFunction(lower) || StopWords.isGeneric(lower)) return false;
        return at + 1 < words.size() || !Assertion.verb(lower);
    }

    private static boolean large(String word) {
        return Character.isUpperCase(word.codePointAt(0))
                && !NO_TOPIC.matcher(word).matches();
    }
}
