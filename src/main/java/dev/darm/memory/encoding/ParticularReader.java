package dev.darm.memory.encoding;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Reads the {@link Particular} of a short sentence. The value is taken out, the wording of the property gives way to its name, and all other words must be the
 * same in two sentences, in any order. So "The east wing was built" and "The west wing was built" are on different things, and so is what it does not understand.
 */
final class ParticularReader {

    /** Among the terms of what is due or closes on a day. */
    static final String DUE = "ofdue";

    private static final int LONGEST = 160;
    private static final int MONTHS = 12;

    /** A property, and the ways to say it. */
    private record Wording(String name, Pattern words) {}

    private static final List<Wording> EVENTS = wordings("""
            expiry    expir(?:es|y|ation)|ends|end date|runs out|runs (?:until|through|to)|valid (?:until|through|till|to)|lapses|terminates|comes to an end|matures|last day
            due       (?:falls )?due|deadline|closing date|closes?
            finishing completed|completion|finished
            building  built|erected|construction
            opening   opened|inaugurated|inauguration|unveiled|unveiling|(?:official |grand )?opening
            blessing  dedicated|dedication
            closing   (?:closed|shut) down|closed (?=for good|permanently)|permanently closed|closure
            razing    demolished|demolition|(?:pulled|torn|knocked) down
            signing   signed|signing
            wedding   married|wedding|wed
            degree    graduated(?= from)|graduation(?= from)
            printing  published|publication|came out|(?<=first )edition
            founding  founded|founding|established
            charter   incorporated|incorporation
            birth     born|birth
            death     died|death|passed away
            launch    launched|launch
            """);

    private static final List<Wording> COUNTED = wordings("""
            inhabitants  inhabitants|residents|population|people live
            employees    employees|employs|workers|staff(?: members)?|headcount|workforce|people work
            members      members|membership
            floors       floors|store?ys?
            seats        seats(?:\\s+spectators)?|seating capacity
            """);

    private static final List<Wording> OFFICES = wordings("""
            ceo    ceo|chief executive(?: officer)?
            cfo    cfo|chief financial officer
            cto    cto|chief technology officer
            chair  chair(?:man|woman|person)?
            head   head ?teacher|headmaster|headmistress
            """);

    private static final List<Wording> SEATS = wordings("""
            headquarters  (?:main |global |world )?(?:headquarters|hq|head office|main office)|headquartered
            seat          (?:legal |county )?seat
            registered    registered office(?: address)?
            """);

    private static final String NAME = "(?<value>\\p{Lu}[\\p{L}'.-]*+(?: (?:van |von |de )?\\p{Lu}[\\p{L}'.-]*+){0,3})";

    private static final String OFFICE =
            "(?i:(?:sole )?owner|ceo|c[fto]o|chief \\w+ officer|chief executive|chair(?:man|woman|person)?|president|mayor"
                    + "|treasurer|secretary(?:-general)?|governor|rector|principal|dean|captain|head ?teacher|headmaster|headmistress|head coach|editor-in-chief|prime minister"
                    + "|(?:managing|executive|artistic) director|general manager)";

    /** All but the group {@code value} tells the office, and of what it is. */
    private static final List<Pattern> HOLDERS = patterns(
            "(?:(?:The|Our) )?(?:current )?" + OFFICE + " (?:of|at) .+?(?: is|:) " + NAME,
            "(?:.+'s?|(?:At|In) .+, the|The \\p{Lu}.+) (?:current )?" + OFFICE + "(?: is|:) " + NAME,
            "The (?:office|post) of " + OFFICE + " (?:of|at) .+? is held by " + NAME,
            NAME
                    + " (?:is(?: currently| now)?|(?:currently )?serves as|holds the (?:office|post) of) (?:the )?(?:current )?"
                    + OFFICE + " (?:of|at|in) .+",
            NAME + " (?:is|(?:currently )?serves as) .+'s? (?:current )?" + OFFICE,
            ".+ has " + NAME + " as its " + OFFICE,
            NAME + " chairs .+",
            ".+ is chaired by " + NAME);

    private static final String PLACE =
            "(?<value>(?:\\d{1,4} )?\\p{Lu}[\\p{L}'.-]*+(?:,? (?:upon |am )?\\p{Lu}[\\p{L}'.-]*+){0,5})";

    private static final List<Pattern> PLACES = patterns(
            ".+?(?: (?:is|are)(?: located| based| situated| headquartered)?| (?:has|maintains|keeps) its [\\w ]{2,25}?) (?:in|at) "
                    + PLACE,
            "(?:[^:]+:|The .+ is) " + PLACE,
            PLACE + " (?:is home to|hosts|is where|is(?= the )) .+");

    /** Leaves room for another value, or tells of something that recurs. */
    private static final Pattern LOOSE = Pattern.compile(
            "[;?(]|^(?:He|She|They|His|Her|Their|Its?(?! was in| is in)|This|That)\\b|\\b(?i:not|no|never|if|unless|or|about|around|roughly|nearly|almost|approximately|over|under|than|least|most|between|before|after|since|by(?= \\d)"
                    + "|might|could|would|should|planned|expected|originally|to be|also|another|one of|some|each|every|last year|next year|again"
                    + "|nightly|daily|weekly|monthly|quarterly|yearly|annual|backups?|builds?|jobs?|newsletter|magazine|rent|invoice|bill|fair|festival|season|used to|today|tonight|tomorrow|left|free)\\b|n't");

    private static final Pattern PAST = Pattern.compile("\\b(?:was|were|had|former|previous|until|moved)\\b");

    /** A deed that somebody may do again: who completed the marathon, signed in or gave birth. */
    private static final Pattern DEED = Pattern.compile(
            "\\b(?:built|completed|finished|opened|signed|published|launched|founded) (?! *(?:in|on|at|by|for|to|with|its|\\p{Ll}+ly(?= +(?:in|on|at)\\b))\\b| *$)"
                    + "|\\b(?:completed|finished) by\\b|\\bsigned (?:in|on) (?:in|on|at)\\b|\\bg[ai]ve[ns]? birth\\b");

    /** A count is a state, and no way or gift from one to another. */
    private static final Pattern STATE =
            Pattern.compile("\\b(?:has|have|is|are|employs|seats(?= \\d)|live|work|stands)\\b|:");

    private static final Pattern DIRECTED = Pattern.compile("\\b(?:from|to|for)\\b");
    private static final Pattern INDEFINITE = Pattern.compile("\\b[Aa]n?\\b");
    private static final Pattern SLASHED = Pattern.compile("\\b(\\d\\d?)/(\\d\\d?)/(\\d{4})\\b");
    private static final Pattern YEAR =
            Pattern.compile("(?:^|(?<=\\b(?i:in|until|through) ))(?:1[0-9]|2[01])\\d\\d(?![\\w-])");

    private static final List<String> SMALL_NUMBERS = List.of(
            "two three four five six seven eight nine ten eleven twelve thirteen fourteen fifteen sixteen seventeen eighteen nineteen twenty"
                    .split(" "));

    private static final Pattern NUMBER =
            Pattern.compile("(?<![\\w.,-])(?:\\d{1,3}(?:,\\d{3}){1,3}|\\d{1,9}|(?i:" + String.join("|", SMALL_NUMBERS)
                    + "))(?![\\w]|[.,]\\d|-(?!store?y)| (?:hundred|thousand|million|billion))");

    /** Counts something of the thing, where no wording of {@link #COUNTED} tells so. */
    private static final Pattern HAS = Pattern.compile("\\b(?:has|have|[Tt]here are|[Nn]umber of)\\b");

    private static final Pattern WORD = Pattern.compile("[\\p{L}\\p{N}]+");

    /** They are in one wording and not in another. */
    private static final Set<String> IDLE = StopWords.words("""
            the a an our its s is are was were has have of in on at for as to with and it that there we got took place held date day year officially
            current currently now total all exactly number stands people located based situated hosts serves holds maintains keeps where by good permanently""");

    /** So are these, which elsewhere name a part: "The Brixa office has 25 employees". */
    private static final Pattern IDLE_PHRASE = Pattern.compile(
            "\\b(?:(?:office|post)(?= of +(?:of\\w+|" + OFFICE
                    + "))|home(?= to)|first(?= +of(?:founding|building))|(?<=offloors  )building|(?:[Cc]onstruction|building)(?= (?:of|was) .*offinishing))\\b");

    private static final Set<String> TITLES =
            StopWords.words("dr mr mrs ms prof sir van von de upon am street road lane");

    private static final Set<String> COUNTRIES = Stream.concat(
                    Stream.of(Locale.getISOCountries())
                            .map(code -> Locale.of("", code).getDisplayCountry(Locale.ENGLISH)),
                    Stream.of("England", "Scotland", "Wales", "UK", "USA", "US", "Holland"))
            .collect(Collectors.toUnmodifiableSet());

    private ParticularReader() {}

    private static List<Wording> wordings(String table) {
        return table.lines()
                .map(line -> line.split(" +", 2))
                .map(row -> new Wording(row[0], Pattern.compile("(?i)\\b(?:" + row[1] + ")\\b")))
                .toList();
    }

    private static List<Pattern> patterns(String... forms) {
        return Stream.of(forms).map(Pattern::compile).toList();
    }

    /** False for a sentence that is too long, or has code. */
    static boolean mayHaveOne(String text) {
        return text.length() <= LONGEST && text.indexOf('`') < 0;
    }

    static Optional<Particular> read(String sentence) {
        String text = Saying.plain(sentence).replaceFirst("\\.$", "");
        if (LOOSE.matcher(text).find()) return Optional.empty();
        Optional<Particular> dated = dated(text);
        if (dated.isPresent() || PAST.matcher(text).find()) return dated;
        return holder(text).or(() -> seat(text)).or(() -> counted(text));
    }

    private static Optional<Particular> dated(String text) {
        List<NamedDate> dates = NamedDate.in(text);
        if (dates.size() > 1) return Optional.empty();
        Matcher slashed = SLASHED.matcher(text);
        if (dates.isEmpty() && slashed.find()) {
            int one = Integer.parseInt(slashed.group(1));
            int two = Integer.parseInt(slashed.group(2));
            int year = Integer.parseInt(slashed.group(3));
            // nobody knows which day "3/4/2026" is
            return event(
                    without(text, slashed.start(), slashed.end()),
                    Math.max(one, two) > MONTHS
                            ? new Particular.Day(year, Math.min(one, two), Math.max(one, two))
                            : new Particular.Day(year, 0, 0));
        }
        if (dates.isEmpty())
            return only(YEAR, text)
                    .flatMap(year -> event(
                            without(text, year.start(), year.end()),
                            new Particular.Day(Integer.parseInt(year.group()), 0, 0)));
        NamedDate date = dates.getFirst();
        return event(
                without(text, date.from(), date.to()),
                new Particular.Day(date.year(), date.month().getValue(), date.day()));
    }

    /** Who opened "a branch" may open another. */
    private static Optional<Particular> event(String rest, Particular.Day day) {
        return named(rest, EVENTS)
                .filter(said ->
                        !INDEFINITE.matcher(said).find() && !DEED.matcher(rest).find())
                .flatMap(said -> of(said, day));
    }

    private static Optional<Particular> holder(String text) {
        return matching(HOLDERS, text).flatMap(form -> {
            String rest =
                    without(text, form.start("value"), form.end("value")).replaceFirst(" chair(?:s|ed) ", " chair ");
            List<String> name = words(form.group("value"));
            return name.isEmpty() || !isName(form.group("value"))
                    ? Optional.empty()
                    : of(named(rest, OFFICES).orElse(rest), new Particular.Person(name));
        });
    }

    private static Optional<Particular> seat(String text) {
        if (named(text, SEATS).isEmpty()) return Optional.empty();
        return matching(PLACES, text).flatMap(form -> {
            String place = form.group("value");
            return named(without(text, form.start("value"), form.end("value")), SEATS)
                    .filter(any -> !words(place).isEmpty())
                    .flatMap(rest -> of(rest, new Particular.Seat(words(place), COUNTRIES.contains(place))));
        });
    }

    private static Optional<Particular> counted(String text) {
        if (!STATE.matcher(text).find() || DIRECTED.matcher(text).find()) return Optional.empty();
        return only(NUMBER, text).flatMap(number -> {
            String rest = without(text, number.start(), number.end());
            int small = SMALL_NUMBERS.indexOf(number.group().toLowerCase(Locale.ROOT));
            long count = small >= 0 ? small + 2 : Long.parseLong(number.group().replace(",", ""));
            // in "Room 4 has a window" the number is part of a name
            if (number.start() > 1 && text.substring(0, number.start()).matches(".*\\b\\p{Lu}\\p{L}*+ "))
                return Optional.empty();
            return named(rest, COUNTED)
                    .or(() -> Optional.of(rest)
                            .filter(any -> HAS.matcher(rest).find()
                                    && !INDEFINITE.matcher(rest).find()
                                    && countsThings(text, number)))
                    .flatMap(said -> of(said, new Particular.Count(count)));
        });
    }

    /** Whether things are named behind the number, or it ends "the number of …": a port or a version is no count. */
    private static boolean countsThings(String text, MatchResult number) {
        return text.substring(number.end()).matches(" (?:\\p{Ll}+ )?\\p{Ll}{3,}s\\b.*") || text.contains("umber of ");
    }

    /** {@code text} with the name of the first property that it words in the place of all its wordings; empty where it words none. */
    private static Optional<String> named(String text, List<Wording> properties) {
        return properties.stream()
                .filter(one -> one.words.matcher(text).find())
                .findFirst()
                .map(one -> one.words.matcher(text).replaceAll(" of" + one.name + " "));
    }

    /** Empty unless {@code rest} has a name, by which it means the same in every document. */
    private static Optional<Particular> of(String rest, Particular.Given value) {
        List<String> words = WORD.matcher(IDLE_PHRASE.matcher(rest).replaceAll(""))
                .results()
                .map(MatchResult::group)
                .toList();
        Set<String> terms = new HashSet<>();
        boolean named = false;
        for (String word : words) {
            String small = word.toLowerCase(Locale.ROOT);
            // the A of "Block A" is no article, nor is IT a pronoun
            if (!IDLE.contains(small) || word.equals(word.toUpperCase(Locale.ROOT))) terms.add(small);
            named |= isName(word) && !word.matches(OFFICE);
        }
        return named ? Optional.of(new Particular(terms, value)) : Optional.empty();
    }

    private static boolean isName(String words) {
        return WORD.matcher(words)
                .results()
                .map(MatchResult::group)
                .anyMatch(word -> word.length() > 1
                        && Character.isUpperCase(word.charAt(0))
                        && !word.equals(word.toUpperCase(Locale.ROOT))
                        && !CommonWords.has(word.toLowerCase(Locale.ROOT)));
    }

    private static List<String> words(String name) {
        List<String> words = new ArrayList<>(WORD.matcher(name.toLowerCase(Locale.ROOT))
                .results()
                .map(MatchResult::group)
                .toList());
        words.removeAll(TITLES);
        return words;
    }

    private static Optional<MatchResult> only(Pattern sought, String text) {
        List<MatchResult> found = sought.matcher(text).results().limit(2).toList();
        return found.size() == 1 ? Optional.of(found.getFirst()) : Optional.empty();
    }

    private static Optional<Matcher> matching(List<Pattern> forms, String text) {
        return forms.stream()
                .map(form -> form.matcher(text))
                .filter(Matcher::matches)
                .findFirst();
    }

    private static String without(String text, int from, int to) {
        return text.substring(0, from) + " " + text.substring(to);
    }
}
