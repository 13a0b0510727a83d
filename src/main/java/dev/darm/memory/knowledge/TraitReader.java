package dev.darm.memory.knowledge;

import dev.darm.memory.claim.Claim;
import dev.darm.memory.encoding.CommonWords;
import dev.darm.memory.knowledge.TraitValue.Code;
import dev.darm.memory.knowledge.TraitValue.Dated;
import dev.darm.memory.knowledge.TraitValue.Measured;
import dev.darm.memory.knowledge.TraitValue.Named;
import dev.darm.memory.knowledge.TraitValue.Read;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Reads the {@link Trait}s of a short English sentence on a named thing, however it is worded. It is the fourth version of the claim reader: nodes must find
 * the same in a block for ever, so it uses no list of words but its own, and what it makes of a text must never change.
 */
final class TraitReader {

    private static final int LONGEST = 200;
    private static final int LONGEST_SUBJECT = 9;

    /** A second clause, an aside, a place before the sentence, a question. */
    private static final Pattern INVOLVED = Pattern.compile("[;()\\[\\]=?|]|: |[\\n\\t]|  ");

    /** Words that leave room for another value. */
    private static final Set<String> LOOSE = words("""
            also too additionally or either if when whenever unless while but although though because which who whose where whether might could would should
            must usually often sometimes typically normally may probably perhaps some many most several few all every each any only""");

    private static final Set<String> DENYING = words("not no never neither cannot can will");
    private static final Set<String> IDLE = words("currently now still today presently actually");

    /** Words with which no name begins. */
    private static final Set<String> UNNAMED = words("""
            a an another one this that these those it its they their them he his she her we our you your i my such both here there what other others none
            nothing nobody everything everyone something someone in on at to for from by with without of as after before since until during under over
            between and so then thus however otherwise instead do does did don't never not no always please yes see note use set let""");

    private static final Set<String> AFTER_ORDER = words("the a an your our its this to");
    private static final Set<String> JOINING = words("and a an that");

    private static final Set<String> VERBS = words("""
            is was were are has had have died passed came listens runs serves binds uses defaults weighs weighed costs cost lasts expires equals measures stands sells retails expire""");
    private static final Set<String> PAST = words("was were had weighed cost");

    /** Who says so, or what the subject is: "Quenby, a harbour town, is …". */
    private static final Pattern BY_THE_WAY = Pattern.compile(
            "^According to [^,]{1,40}, |^(?<name>\\p{Lu}\\p{L}*+(?: \\p{Lu}\\p{L}*+)*+), (?:an?|our) [^,]{1,40},(?= )");

    private static final Pattern LEAD =
            Pattern.compile("((?:In|On|At|For|By|Under|During|Since|Until|Before|After) [^,]{1,40}), (?=\\S)");
    private static final Pattern EVENT = Pattern.compile(
            "(?:(?:is|was|were) (?:first |originally |officially )?(?:(?<birth>born(?: and raised)?)|(?<founding>founded|established|set up|incorporated)"
                    + "|(?<release>released|launched))|(?<death>died|passed away)|(?<out>came out)) (?=(?:in|on|at) )");
    private static final Pattern BORN_FIRST = Pattern.compile(
            "Born ((?:in|on|at) [^,]{1,60}), (\\p{Lu}[\\p{L}'.-]*+(?: \\p{Lu}[\\p{L}'.-]*+)++) \\p{Ll}");
    private static final Pattern PORT = Pattern.compile(
            "(?:(?:listens|runs|serves|binds|is (?:listening|running|served|bound|exposed|configured to listen)) (?:on|to|at)|uses|is on) (?:the )?(?<property>(?:\\w+ )?port)(?: number)? (?=\\d)");
    private static final Pattern VERSION = Pattern.compile(
            "(?:runs|uses|stands at|is (?:at|on|running|pinned to|pinned at))(?: on| at)? (?:(?<property>(?:[\\w-]+ )?version) |(?=v\\d))");
    private static final Pattern HAS = Pattern.compile(
            "(?:has|had|have) (?:the |its )?(?<property>(?:[\\p{L}-]+ ){0,2}?(?:capital|port|version|[iI][dD]|identifier|number|address|code|postcode|IP(?! address)))(?: (?:city|number))?(?: (?:at|in))? ");
    private static final Pattern HAS_OF =
            Pattern.compile("has an? (?<property>weight|mass|price|height|length|width|depth|lifetime) of ");
    private static final Pattern ONE_OF_MANY = Pattern.compile(
            "\\S+ (?:open|closed|free|blocked|forwarded|exposed|mapped|reserved|enabled|disabled|available|installed)\\b");
    private static final Pattern BUILDING = Pattern.compile(
            "^\\w+ (?:the )?(?:\\p{Lu}\\S* )*(?:Hospital|Clinic|Infirmary|Castle|Palace|House|Hall|Hotel|University|College|School|Street|Road)\\b");
    private static final Pattern HAS_AS = Pattern.compile("has (?<value>.{1,40}) as its (?<property>[\\p{L} ]{1,30})");
    private static final Pattern DEFAULT =
            Pattern.compile("(?:defaults to|has (?:the |a )?default(?: value)?(?: of)?) ");
    private static final Pattern MEASURE = Pattern.compile(
            "(?:(?<weight>weigh(?:s|ed))|(?<price>costs?|is priced at|sells for|retails (?:for|at))|(?<verb>lasts?|expires? (?:after|in)|has|had|have)|is|was|are|were|equals|measures|stands) (?:exactly )?");
    private static final Pattern OF_THING = Pattern.compile(
            "(?i:the) (?<property>(?:date|year|place) of (?:birth|death)|[^']{1,40}?) (?:of|for) (?<thing>.+)");
    private static final Pattern THINGS = Pattern.compile("(?<thing>.+?)(?:'s|(?<=s)') (?<property>[^']{1,40})");
    private static final Pattern KIND_BEFORE =
            Pattern.compile("\\b[Tt]he (?:host|server|machine|node|service|app) (?=\\p{Lu}|\\p{L}\\S*\\d)");
    private static final Pattern CALLING =
            Pattern.compile("^The (?!elder|younger|first|second)\\p{Ll}+ (?=\\p{Lu}\\S* \\p{Lu}[^']*$)");
    /** "The default branch is protected" names none. */
    private static final Pattern QUALITY = Pattern.compile(
            "\\p{Ll}+(?:ed|[ai]ble|ing|ly)\\b|(?:too|very|an?|set|kept|shown|good|fine|safe|wrong|slow|fast|small|large)\\b");

    private static final Pattern BEFORE_THING = Pattern.compile(" (?=(?:in|on|at|for) )");

    private static final Map<String, String> SAME = Map.ofEntries(
            Map.entry("capital city", "capital"),
            Map.entry("place of birth", "birth place"),
            Map.entry("birthplace", "birth place"),
            Map.entry("date of birth", "birth date"),
            Map.entry("year of birth", "birth date"),
            Map.entry("birth year", "birth date"),
            Map.entry("birthdate", "birth date"),
            Map.entry("birthday", "birth date"),
            Map.entry("place of death", "death place"),
            Map.entry("date of death", "death date"),
            Map.entry("year of death", "death date"),
            Map.entry("founding year", "founding date"),
            Map.entry("release year", "release date"),
            Map.entry("latest release", "latest version"),
            Map.entry("newest release", "latest version"),
            Map.entry("newest version", "latest version"),
            Map.entry("release", "version"),
            Map.entry("version number", "version"),
            Map.entry("port number", "port"),
            Map.entry("listening port", "port"),
            Map.entry("identifier", "id"),
            Map.entry("default value", "default"),
            Map.entry("ip", "ip address"),
            Map.entry("most recent version", "latest version"),
            Map.entry("wife", "spouse"),
            Map.entry("husband", "spouse"),
            Map.entry("cost", "price"),
            Map.entry("mass", "weight"),
            Map.entry("tall", "height"),
            Map.entry("high", "height"),
            Map.entry("long", "length"),
            Map.entry("wide", "width"),
            Map.entry("deep", "depth"));

    private static final Set<String> EXTENTS = words("height length width depth");
    private static final Set<String> MEASURED = words("price weight duration lifetime");
    private static final Set<String> CODES = words("port version id identifier number code hostname");
    private static final Set<String> LINES = words("address postcode");
    private static final Set<String> EVENTS = words("birth death founding release");

    private static final Map<String, String> NUMBERS = numbers(
            "two 2 three 3 four 4 five 5 six 6 seven 7 eight 8 nine 9 ten 10 eleven 11 twelve 12 fifteen 15 twenty 20 thirty 30 forty 40 fifty 50 sixty 60 ninety 90");

    /** People have several of these, unless one is the first. */
    private static final Set<String> CONTACTS = words("phone telephone mobile email e-mail mail");

    private final List<Trait> found = new ArrayList<>(1);
    private String lead = "";
    private boolean past;

    private TraitReader() {}

    static Set<String> words(String list) {
        return Set.of(list.strip().split("\\s+"));
    }

    private static Map<String, String> numbers(String list) {
        Map<String, String> numbers = new HashMap<>();
        String[] words = list.split(" ", -1);
        for (int at = 0; at < words.length; at += 2) numbers.put(words[at], words[at + 1]);
        return Map.copyOf(numbers);
    }

    /** The values that {@code claim} gives, and whether it is affirmed or denied; none where its form is not plain. */
    static List<Trait> read(Claim claim) {
        return claim.text().length() > LONGEST ? List.of() : new TraitReader().sentence(claim.text());
    }

    private List<Trait> sentence(String whole) {
        if (INVOLVED.matcher(whole).find()) return List.of();
        String text = whole.replace('\u2019', '\'')
                .replace("`", "")
                .replace(" any more", " anymore")
                .replace(" any longer", " anymore");
        if (text.endsWith(".") || text.endsWith("!")) text = text.substring(0, text.length() - 1);
        text = BY_THE_WAY.matcher(text).replaceFirst("${name}");
        Matcher leading = LEAD.matcher(text);
        if (leading.lookingAt()) {
            lead = leading.group(1);
            text = text.substring(leading.end());
        }
        List<String> words = new ArrayList<>();
        boolean denies = false;
        boolean loose = false;
        for (String word : text.split(" ", -1)) {
            String small = lower(word.endsWith(",") ? word.substring(0, word.length() - 1) : word);
            loose |= LOOSE.contains(small) && !word.startsWith("May");
            denies |= DENYING.contains(small) || small.endsWith("n't");
            if (!small.isEmpty() && !IDLE.contains(small)) words.add(NUMBERS.getOrDefault(word, word));
        }
        if (words.isEmpty()) return List.of();
        if (words.getFirst().equals("Our")) words.set(0, "The");
        if (!denies && !loose) values(words);
        if (!denies && found.isEmpty())
            found.addAll(Frames.of(
                    lead.isEmpty()
                            ? words
                            : Stream.concat(Stream.of((lead + ",").split(" ")), words.stream())
                                    .toList()));
        if (!loose) Denial.in(words).ifPresent(said -> found.add(new Trait(said.slot(), condition(""), said.value())));
        return List.copyOf(found);
    }

    private void values(List<String> words) {
        if (words.size() > 1 && words.getFirst().equals("Born")) {
            Matcher born = BORN_FIRST.matcher(String.join(" ", words));
            if (born.lookingAt()) event(born.group(2), "birth", born.group(1));
            return;
        }
        for (int at = 1; at < words.size() - 1 && at <= LONGEST_SUBJECT; at++) {
            if (words.get(at - 1).endsWith(",")) return;
            // "the cost of", "the Kettle runs are"
            if (!VERBS.contains(words.get(at))
                    || words.get(at + 1).equals("of")
                    || words.get(at + 1).equals("is")) continue;
            past = PAST.contains(words.get(at));
            predicate(
                    String.join(" ", words.subList(0, at)),
                    words.get(at),
                    String.join(" ", words.subList(at, words.size())));
            return;
        }
    }

    private void predicate(String subject, String verb, String said) {
        Matcher form = EVENT.matcher(said);
        if (form.lookingAt()) {
            String kind = EVENTS.stream()
                    .filter(one -> form.group(one) != null)
                    .findAny()
                    .orElse("release");
            event(subject, kind, said.substring(form.end()));
        } else if (form.usePattern(PORT).lookingAt()
                || form.usePattern(VERSION).lookingAt()
                || form.usePattern(HAS).lookingAt()) {
            String value = said.substring(form.end());
            // "has port 22 open" leaves room for more
            if (ONE_OF_MANY.matcher(value).lookingAt()) add(subject, "", new Read(new TraitValue.Unbinding(), ""));
            else property(subject, Objects.requireNonNullElse(form.group("property"), "version"), value);
        } else if (form.usePattern(HAS_OF).lookingAt()) {
            property(subject, form.group("property"), said.substring(form.end()));
        } else if (form.usePattern(HAS_AS).matches()) {
            property(subject, form.group("property"), form.group("value"));
        } else if (form.usePattern(DEFAULT).lookingAt()) {
            String value = said.substring(form.end());
            add(subject, "default", Measured.first(value).orElseGet(() -> Named.phrase(value)));
        } else if (said.startsWith("is married to ")) {
            property(subject, "spouse", said.substring("is married to ".length()));
        } else {
            String rest = said.substring(verb.length() + 1);
            boolean copula = verb.equals("is") || verb.equals("was") || said.startsWith("serves as ");
            if (said.startsWith("serves as ")) rest = rest.substring("as ".length());
            if (copula && (described(subject, rest) || isName(subject) && described(rest, subject))) return;
            if (form.usePattern(MEASURE).lookingAt()) measure(subject, form, said.substring(form.end()));
        }
    }

    /** Reads "the capital of Merowland" or "Merowland's capital"; false when {@code description} is no such thing. */
    private boolean described(String description, String value) {
        Matcher form = OF_THING.matcher(description);
        if (!form.matches() && !form.usePattern(THINGS).matches()) return false;
        return property(form.group("thing"), form.group("property"), value);
    }

    /** False when nothing tells that a thing has only one of this. */
    private boolean property(String thing, String words, String value) {
        String plain = lower(words).replaceFirst("^(?:current|official|national(?= capital)|state(?= capital)) ", "");
        String property = SAME.getOrDefault(plain, plain);
        List<String> parts = List.of(property.split(" "));
        String head = parts.getLast();
        boolean ofEvent = parts.size() == 2 && EVENTS.contains(parts.getFirst());
        if (parts.stream().anyMatch(UNNAMED::contains) || isContact(parts)) return false;
        past &= !ofEvent;
        Optional<Read> read;
        if (ofEvent && head.equals("date")) read = Dated.in(value);
        else if (ofEvent && head.equals("place") || property.equals("capital")) read = place(value);
        else if (property.equals("spouse"))
            read = Optional.of(value).filter(TraitReader::isName).map(Named::phrase);
        else if (CODES.contains(head))
            read = Code.first(value)
                    .filter(code -> isCode(value.split(" ", 2)[0])
                            && (code.rest().isEmpty() || hasDigit(value.split(" ", 2)[0])));
        else if (LINES.contains(head))
            read = Optional.of(value)
                    .filter(line -> hasDigit(line) || line.contains("@"))
                    .map(TraitReader::line);
        else if (parts.getFirst().equals("default"))
            read = Measured.first(value)
                    .or(() -> Optional.of(value)
                            .filter(any -> !QUALITY.matcher(value).lookingAt())
                            .map(Named::phrase));
        else if (MEASURED.contains(head) || EXTENTS.contains(head)) read = Measured.first(value);
        else return false;
        read.ifPresent(one -> add(thing, property, one));
        return read.isPresent();
    }

    static boolean isContact(List<String> words) {
        return words.stream().anyMatch(CONTACTS::contains) && !words.contains("primary");
    }

    /** No plain word: "has port forwarding" names no port. */
    private static boolean isCode(String word) {
        return hasDigit(word) || word.matches("\\p{Lu}{2,}|.+[.@/_].+");
    }

    /** A host has an address of each version of IP. */
    private static Read line(String value) {
        String[] parts = BEFORE_THING.split(value, 2);
        if (parts[0].contains(" ")) return Named.phrase(value);
        return new Read(
                new Code(lower(parts[0])),
                (parts[0].contains(":") ? "with colons " : "") + (parts.length > 1 ? parts[1] : ""));
    }

    /** A place that begins {@code value}; a time behind it is its condition: "Oskett until 1920". */
    private static Optional<Read> place(String words) {
        String value = words.replaceFirst("^(?:called|named|the (?:city|town|village) of) (?=\\S)", "");
        if (!Character.isUpperCase(value.codePointAt(0))) return Optional.empty();
        return Named.place(value)
                .map(place ->
                        new Read(place, hasDigit(value) ? Named.phrase(value).rest() : ""));
    }

    /** A birth has a place and a date, and each is a trait. Something is released in many places, on a day for each. */
    private void event(String subject, String kind, String where) {
        past = false;
        // "the poet Radmila Jesenko" is "Radmila Jesenko"
        String thing = kind.equals("birth") || kind.equals("death")
                ? CALLING.matcher(subject).replaceFirst("")
                : subject;
        Optional<Read> date = Dated.in(where);
        String rest = date.map(Read::rest).orElse(where);
        boolean release = kind.equals("release");
        date.ifPresent(day -> add(thing, kind + " date", new Read(day.value(), release ? rest : "")));
        if (release || !rest.matches("(?:in|at|on) .*")) return;
        Named.place(rest.split(" (?:to|by|as|with|from|after|during|and) ", 2)[0])
                .or(() -> Optional.of(new TraitValue.Unbinding())
                        .filter(any -> rest.matches("\\w+ (?:his|her|their|an?) .*")))
                .ifPresent(place -> add(
                        thing,
                        kind + " place",
                        new Read(place, BUILDING.matcher(rest).find() ? "building" : "")));
    }

    private void measure(String thing, Matcher form, String value) {
        Optional<Read> amount = Measured.first(form.group("weight") == null ? value : value.replace(" pounds", " lb"));
        if (amount.isEmpty()) return;
        String rest = amount.get().rest().strip();
        String word = rest.split(" ", 2)[0];
        String property;
        if (form.group("weight") != null) property = "weight";
        else if (form.group("price") != null) property = "price";
        else if (form.group("verb") != null)
            property = form.group("verb").startsWith("ha")
                    ? "has"
                    : form.group("verb").startsWith("last") ? "duration" : "lifetime";
        else if (EXTENTS.contains(SAME.getOrDefault(word, ""))) {
            property = SAME.getOrDefault(word, "");
            rest = rest.substring(word.length());
        } else property = "is";
        add(thing, property, new Read(amount.get().value(), rest));
    }

    private void add(String thing, String property, Read read) {
        if (!isNamed(List.of(thing.split(" ")))) return;
        String condition = condition(read.rest());
        // "Job id is 7" is said of another job each day, but programs are often named by a common word
        boolean general =
                hasNoName(List.of(thing.split(" "))) && !property.endsWith("port") && !property.endsWith("version");
        TraitValue value = general || past && !hasDigit(condition) ? new TraitValue.Unbinding() : read.value();
        found.add(new Trait(new Statement.Slot(key(thing), property), condition, value));
    }

    /** "X's port" and "the port of X" are one thing. */
    private static String key(String thing) {
        Matcher owned = THINGS.matcher(thing);
        String words = owned.matches() ? owned.group("property") + " of " + owned.group("thing") : thing;
        return (" " + lower(KIND_BEFORE.matcher(words).replaceAll("")))
                .replace(" the ", " ")
                .strip();
    }

    private String condition(String rest) {
        return (" " + lower(lead + " " + rest))
                .replace(" the ", " ")
                .replace(",", "")
                .strip();
    }

    /**
     * Whether {@code subject} means the same in every document: it begins with a name, or has one behind "the". An abbreviation alone is none, for "the CPU"
     * is another in each.
     */
    static boolean isNamed(List<String> subject) {
        String first = lower(subject.getFirst());
        if (first.isEmpty()
                || UNNAMED.contains(first)
                || subject.stream().anyMatch(JOINING::contains)
                || isOrder(subject)) return false;
        if (!first.equals("the"))
            return subject.stream().anyMatch(TraitReader::isName) || subject.size() == 1 && hasDigit(first);
        return subject.stream()
                .skip(1)
                .anyMatch(word -> hasDigit(word) || isName(word) && !word.equals(word.toUpperCase(Locale.ROOT)));
    }

    /** "Run the server" begins with a capital, and with no name. */
    static boolean isOrder(List<String> words) {
        return words.size() > 1 && AFTER_ORDER.contains(words.get(1));
    }

    private static boolean isName(String words) {
        return !words.isEmpty()
                && (Character.isUpperCase(words.codePointAt(0))
                        || Character.isLetter(words.codePointAt(0)) && !words.contains(" ") && hasDigit(words))
                && !words.startsWith("The ")
                && !UNNAMED.contains(lower(words.split(" ", 2)[0]));
    }

    static boolean hasDigit(String text) {
        for (int at = 0; at < text.length(); at++) if (text.charAt(at) >= '0' && text.charAt(at) <= '9') return true;
        return false;
    }

    static String lower(String text) {
        return text.toLowerCase(Locale.ROOT);
    }

    /** Whether {@code subject} has no sign of a name but the capital with which each sentence begins. */
    static boolean hasNoName(List<String> subject) {
        String first = lower(subject.getFirst());
        return !first.equals("the")
                && CommonWords.has(first)
                && subject.stream().skip(1).allMatch(word -> word.equals(lower(word)) && !hasDigit(word));
    }
}
