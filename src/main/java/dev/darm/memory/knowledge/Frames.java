package dev.darm.memory.knowledge;

import static dev.darm.memory.knowledge.TraitReader.lower;
import static dev.darm.memory.knowledge.TraitReader.words;

import dev.darm.memory.encoding.CommonWords;
import dev.darm.memory.knowledge.TraitValue.Read;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Reads a sentence whose grammar is not understood as a frame around one value: "Founded in _, Nettlecombe Press publishes maps". Two sentences of one frame
 * contradict each other where a word of it tells that there is only one such value. Part of the fourth version of the claim reader: what it makes of a text
 * must never change.
 */
final class Frames {

    /** The property of all traits that are frames. */
    static final String FRAME = "frame";

    private static final Set<String> OF_LIFE =
            words("born birth birthplace native died dies death founded established incorporated");
    private static final Set<String> OF_DAY = words("released launched founding birthday anniversary");
    private static final Set<String> OF_CODE =
            words("id identifier number code isbn sku uuid url ip symbol serial address hostname checksum fingerprint");
    private static final Set<String> OF_MEASURE = words("""
            weighs weigh weight costs cost price priced retails lasts last expires expire expiry lifetime valid occupies holds capacity size height length
            width depth measures latency timeout tall high long wide deep equals limit default defaults""");

    /** Words that leave room for another value. */
    private static final Set<String> LOOSE = words("""
            also too additionally or either may might can could would should usually often sometimes typically normally perhaps some many several each any
            another example e.g. like such supports support supported compatible requires needs not no never about around approximately roughly nearly
            almost least than over between instead try""");

    /** Words by which a sentence tells of some time, or of one of several. */
    private static final Set<String> PASSING = words("was were had did a an one");

    private static final Pattern ONE_OF_SEVERAL = Pattern.compile(
            "(?i)\\b(?:an?|one) (?!native).*\\b(?:born|died|founded|established|released|launched)\\b|\\b(?:founded|established|released|launched|incorporated) (?!in |on |at |by )");
    private static final Set<String> ADVERBIAL = words("in on at for under according");

    /** The words by which a date is that of the event, once it is taken out. */
    private static final Pattern DATED = Pattern.compile(
            "(?i)\\b(?:born|died|dies)\\b|(?:^|\\b(?:was|were) (?:\\w+ )?)(?:founded|established|incorporated|released|launched)\\b|\\b(?:birthday|birth|death|founding|anniversary)\\b[^,]{0,40} (?:is|was|falls|occurred|took place) (?:in|on) ");

    private static final Pattern NAME =
            Pattern.compile("(?<![\\p{L}\\p{N}'-])\\p{Lu}[\\p{L}.-]*+(?: \\p{Lu}[\\p{L}.-]*+)*+(?![\\p{N}'])");
    private static final Pattern PLACED = Pattern.compile(
            "(?i).*\\b(?:born|died|founded|established|incorporated|native|birthplace)\\b[^,]{0,20} (?:in|at|of|is) ");
    private static final Pattern SEAT = Pattern.compile(
            ".*\\bcapital\\b.*(?:\\bis|\\bbeen|\\bat|\\bcalled|\\bnamed|\\bremains|capital(?: city)?,?|(?:is|at) the (?:city|town) of) ");
    private static final Pattern SEAT_BEHIND =
            Pattern.compile("(?:,| is| serves as| remains| acts as) (?:the|\\S+'s) (?:\\w+ )?capital\\b.*");
    private static final Pattern PORT = Pattern.compile(
            "(?:(?i:\\bport)(?: (?:is|of|number|set|to|as|defaults)){0,3} |\\blistens on (?:\\S+:)?|localhost:)(\\d{2,5})(?![\\d.-])");
    private static final Pattern SERVING = Pattern.compile(
            "\\b(?:listen\\w*|runs?|running|serv\\w+|bind\\w*|bound|expos\\w+|accepts|answers|reach\\w+|available|has|the port|its port|'s port)\\b");
    private static final Pattern VERSION = Pattern.compile(
            "(?:^Version (?=\\S+ is the )|\\b(?:is|at|(?<=\\bis |\\bare )on|as|runs|running|reads) (?!\\w+ (?:on|in|with|for|from|since) )(?:[\\w-]+ ){0,2}?(?:version |(?=v\\d))|\\bversion\\b[^\\d]{0,40}? (?:is|as|reads) )(v?\\d[\\w.+-]*)");
    private static final Pattern CODE = Pattern.compile("(?<= )(?:[^\\s,]*[\\d@/][^\\s,]*|\\p{Lu}{2,6})(?=,? |$)");
    private static final Pattern AMOUNT =
            Pattern.compile("(?<!\\bto )(?<= )(?=[$\u20AC\u00A3]?\\d)|(?<=defaults to |set to |limited to )(?=\\d)");
    private static final Pattern PROPERTY = Pattern.compile(
            "\\b(?:a|an)(?= (?:\\S+ ){0,2}(?:weight|price|lifetime|capacity|size|height|length|width|depth|latency|timeout|limit|default) of | (?:day|week|month|year|hour|night)\\b)");
    private static final Pattern PAST = Pattern.compile(
            "(?<!\\bis |\\bare )\\b(?!priced|limited|pinned|registered|exposed|served|configured|installed|assigned|identified|listed|filed|fixed|hosted)\\p{Ll}{3,}ed\\b");

    private final String text;
    private final List<Trait> found = new ArrayList<>(1);

    private Frames(String text) {
        this.text = text;
    }

    /** @param words of a sentence, without its full stop */
    static List<Trait> of(List<String> words) {
        List<String> plain = new ArrayList<>(words.size());
        boolean life = false;
        boolean day = false;
        boolean valued = false;
        boolean cued = false;
        for (String word : words) {
            String small = lower(word.endsWith(",") ? word.substring(0, word.length() - 1) : word);
            if (LOOSE.contains(small) && !word.equals("May")) return List.of();
            plain.add(small);
            life |= OF_LIFE.contains(small);
            day |= life || OF_DAY.contains(small);
            valued |= TraitReader.hasDigit(word) || OF_CODE.contains(small) || small.equals("capital");
            cued |= isCue(small);
        }
        if (!day && !(valued && cued) || TraitReader.isOrder(words) && !ADVERBIAL.contains(plain.getFirst()))
            return List.of();
        Frames frames = new Frames(String.join(" ", words));
        if (day && !ONE_OF_SEVERAL.matcher(frames.text).find()) frames.events(life);
        if (frames.found.isEmpty() && cued && frames.isLasting()) frames.states(plain);
        return frames.found;
    }

    /** Whether {@link #states} may find something by this word; most sentences have none, and are spared its expressions. */
    private static boolean isCue(String word) {
        return OF_MEASURE.contains(word)
                || OF_CODE.contains(word)
                || word.equals("capital")
                || word.equals("up")
                || word.endsWith("port")
                || word.endsWith("listens")
                || word.contains("localhost:")
                || word.contains("version")
                || word.length() > 1 && word.charAt(0) == 'v' && Character.isDigit(word.charAt(1));
    }

    private boolean isLasting() {
        String small = lower(text);
        String rest = small.contains("a ") || small.contains("an ")
                ? PROPERTY.matcher(small).replaceAll("")
                : small;
        return Stream.of(rest.split(" ")).noneMatch(PASSING::contains)
                && !(text.contains("ed") && PAST.matcher(text).find());
    }

    private void events(boolean life) {
        String opened = lower(text.substring(0, 1)) + text.substring(1);
        TraitValue.Dated.in(opened)
                .filter(date -> !opened.matches("\\d.*") && DATED.matcher(text).find())
                .ifPresent(date -> add(
                        text.charAt(0)
                                + date.rest().substring(Math.min(1, date.rest().length())),
                        "date",
                        date.value()));
        if (!life) return;
        for (Matcher name = NAME.matcher(text); name.find(); )
            if (PLACED.matcher(text).region(0, name.start()).matches()
                            && !text.substring(0, name.start()).matches("(?i).*birthplace of ")
                    || name.start() == 0 && text.startsWith(" is where ", name.end())) place(name);
    }

    private void states(List<String> plain) {
        if (plain.contains("capital"))
            for (Matcher name = NAME.matcher(text); name.find(); )
                if (SEAT.matcher(text).region(0, name.start()).matches()
                        || name.start() == 0
                                && SEAT_BEHIND
                                        .matcher(text)
                                        .region(name.end(), text.length())
                                        .matches()) place(name);
        Matcher value = PORT.matcher(text);
        if (value.find() && SERVING.matcher(text).find()
                || value.usePattern(VERSION).find(0)) code(value.start(1), value.end(1));
        else if (!measure(plain)) identifier(plain);
    }

    /** The first amount behind the first word that measures. */
    private boolean measure(List<String> plain) {
        if (plain.stream().noneMatch(OF_MEASURE::contains) && !text.contains(" takes up ")
                || plain.contains("available")
                || plain.contains("comes")) return false;
        for (Matcher amount = AMOUNT.matcher(text); amount.find(); ) {
            String front = text.substring(0, amount.start());
            List<String> said = List.of(front.split(" "));
            boolean measured = said.stream().map(TraitReader::lower).anyMatch(OF_MEASURE::contains)
                    || front.endsWith(" takes up ");
            // the first number of "the size of Rack 2 is 40 cm" is part of a name
            if (!measured || !said.getLast().equals(lower(said.getLast()))) continue;
            Optional<Read> read = TraitValue.Measured.first(text.substring(amount.start()));
            if (read.isEmpty()) continue;
            add(front + "_ " + read.get().rest(), "amount", read.get().value());
            return !found.isEmpty();
        }
        return false;
    }

    /** The last code of the sentence, where it follows its kind or "is". */
    private void identifier(List<String> plain) {
        if (plain.stream().noneMatch(OF_CODE::contains) || TraitReader.isContact(plain)) return;
        for (Matcher code = CODE.matcher(text); code.find(); ) {
            List<String> said = List.of(lower(text.substring(0, code.start())).split(" "));
            boolean given = said.getLast().equals("is") && said.stream().anyMatch(OF_CODE::contains)
                    || OF_CODE.contains(said.getLast())
                            && said.stream()
                                    .anyMatch(Set.of("has", "under", "carries", "bears", "by", "assigned")::contains);
            if (given && !OF_CODE.contains(lower(code.group()))) code(code.start(), code.end());
        }
    }

    private void code(int from, int to) {
        TraitValue.Code.first(text.substring(from, to)).ifPresent(code -> add(around(from, to), "code", code.value()));
    }

    private void place(Matcher name) {
        TraitValue.Named.place(name.group()).ifPresent(place -> add(around(name.start(), name.end()), "place", place));
    }

    private String around(int from, int to) {
        return text.substring(0, from) + "_" + text.substring(to);
    }

    private void add(String frame, String kind, TraitValue value) {
        if (namesAThing(List.of(frame.split(" "))))
            found.add(new Trait(new Statement.Slot(lower(frame), FRAME), kind, value));
    }

    /** A name within the sentence will do, unless it begins by pointing elsewhere. */
    private static boolean namesAThing(List<String> frame) {
        String first = lower(frame.getFirst());
        if (frame.stream()
                        .map(TraitReader::lower)
                        .anyMatch(Set.of("it", "this", "these", "they", "you", "your", "i", "we")::contains)
                || Set.of("he", "she", "his", "her", "its", "their", "that", "my")
                        .contains(first)) return false;
        boolean common = OF_LIFE.contains(first) || OF_DAY.contains(first) || CommonWords.has(first);
        List<String> later = new ArrayList<>(frame);
        later.set(0, "the");
        later.removeIf(word -> !word.isEmpty() && !Character.isLetter(word.codePointAt(0)));
        return !common && TraitReader.isNamed(frame.subList(0, 1))
                || later.stream().anyMatch(word -> TraitReader.isNamed(List.of("the", word)));
    }
}
