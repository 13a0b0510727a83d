package dev.darm.agent;

import dev.darm.memory.encoding.Change;
import dev.darm.memory.encoding.CommonWords;
import dev.darm.memory.encoding.Language;
import dev.darm.memory.encoding.Texts;
import dev.darm.memory.recall.Question;
import java.util.Collections;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The kind of thing that a question asks for, and whether a claim has one: when a time, how many a number, who a name. */
final class Kinds {

    /** The result of looking for a thing of the kind. */
    enum Finding {
        /** The question asks for no kind that can be told by form. */
        ANY,
        THERE,
        MISSING
    }

    private enum Kind {
        TIME(Change.DAYS + """
            |(?:1\\d{3}|20\\d{2})s?|\\d{1,2}(?:st|nd|rd|th)?[ -]century|\\d{1,2}[:.]\\d{2}|\\d{4}-\\d{2}(?:-\\d{2})?|\\d{1,2}\\. jahrhundert
            |(?:mon|tues|wednes|thurs|fri|satur|sun)days|weekends?|weekdays
            |\\d{1,2}(?:[:.]\\d{2})? ?(?:[ap]\\.?m|o'clock|uhr)|(?<=\\bat )\\d{1,2}(?=\\.?$|, | (?:on|in|and|every|sharp)\\b)
            |daily|hourly|weekly|monthly|nightly|yearly|annually|tomorrow|today|midnight|noon
            |when|after|before|until|every|once|during
            |t\u00E4glich|w\u00F6chentlich|j\u00E4hrlich|morgen|heute|mittags?|wochenende|nachdem|bevor|w\u00E4hrend
            |\\d{1,2} ?h ?\\d{2}|(?<=(?:\u00E0|vers|d\u00E8s|de) )(?:\\d{1,2} ?h(?:eures?)?|midi)|(?<=\\ba las? )\\d{1,2}|(?<=\\b(?:am|zum|vom|ab|bis|den) )\\d{1,2}\\.\\d{1,2}\\.
            |demain|aujourd'hui|minuit|ma\u00F1ana|hoy|mediod\u00EDa|s\u00E1bados|domingos
            |si\u00E8cle|siglo|apr\u00E8s|pendant|despu\u00E9s|antes|durante"""),
        AGE("""
            (?:\\d+|[a-z]+)[ -](?:years?|months?|weeks?|days?|centuries)|(?:turn(?:s|ed)|is|was|am|now) (?:\\d{1,3}|two|three|four|five|six|seven|eight|nine|ten|eleven|twelve|\\p{L}+teen)(?=[.,;]|$| (?:and|in|on|now|today)\\b)
            |age(?:d|:| of)? \\d+|1\\d{3}|20\\d{2}"""),
        YEAR("(?:1\\d{3}|20\\d{2}|\\d{3,4} ?(?:bc|ad|bce|ce|v\\. chr|n\\. chr|av|a\\. ?c))"),
        NUMBER("""
            \\d+(?:[.,]\\d+){0,20}(?:(?!st|nd|rd|th|s)\\p{L}{1,3})?
            |one|two|three|four|five|six|seven|eight|nine|ten|eleven|twelve|thirteen|fourteen|fifteen|sixteen|seventeen|eighteen|nineteen
            |twenty|thirty|forty|fifty|sixty|seventy|eighty|ninety|hundred|thousand|million|billion|half|third|quarter|twice|once|dozen|several|no
            |zwei|drei|vier|f\u00FCnf|sechs|sieben|acht|neun|zehn|elf|zw\u00F6lf|hundert|tausend|millionen|milliarden|h\u00E4lfte|drittel|viertel|zweimal|einmal
            |deux|trois|quatre|cinq|sept|huit|neuf|dix|onze|douze|vingt|cent|mille|milliards?|moiti\u00E9|tiers
            |dos|tres|cuatro|cinco|seis|siete|ocho|nueve|diez|once|doce|veinte|cien|cientos|mil|millones|mitad|tercio"""),
        NAME(
                Pattern.compile(
                        "\\p{Lu}[\\p{L}'\u2019.-]*(?:\\s+(?:(?:of|the|de|van|von|and|del|du)\\s+)?\\p{Lu}[\\p{L}'\u2019.-]*)*+")),
        PLACE(
                Pattern.compile(
                        "(?<!\\p{L})(?:in|at|on|near|from|to|into|under|behind|beside|within|inside|outside|between|through|around|across|of"
                                + "|im|am|an|auf|aus|bei|hinter|neben|unter|\u00FCber|vor|zwischen|nach|dans|sur|sous|chez|\u00E0|au|derri\u00E8re|en|sobre|bajo|detr\u00E1s|junto)"
                                + "\\s+(?:(?:the|der|dem|den|das|die|le|la|les|el|los|las)\\s+)?(?!(?:"
                                + Change.DAYS
                                + "|(?<!at )\\d{1,2}(?:st|nd|rd|th|\\.)? (?:of )?(?:" + Change.MONTHS
                                + ")|\\d{4}-\\d\\d-\\d\\d|\\d{1,2}:\\d\\d"
                                + "|\\d{1,2}(?:[:.]\\d{2})? ?(?:am|pm|uhr|heures?)|noon|midnight)(?!\\p{L}))[\\p{L}\\d/~]|[\\w-]*/[\\w-]+")),

        /** An option, a command or code: how something is done. */
        WAY(Pattern.compile("(?:^|[\\s(])--?[\\p{L}][\\w-]*|`[^`]+`|^[^.]{0,80}: [a-z][\\w.-]+ [\\w./-]+"));

        private final Pattern form;

        Kind(Pattern form) {
            this.form = form;
        }

        /** @param words alternatives, each a word of its own */
        Kind(String words) {
            this(anyOf(words));
        }
    }

    private static final Pattern WAY_ASKED = anyOf("""
            how (?:do|can|could|should|would) (?:i|we|you|one)|how to|(?:what|which) (?:option|flag|switch|command|parameter|argument)
            |wie kann (?:ich|man)|mit welche[mrn]? (?:option|befehl|schalter)|comment (?:puis-je|faire pour)|quelle (?:option|commande)|c\u00F3mo (?:puedo|se puede)""");
    private static final Pattern YEAR_ASKED = anyOf("""
            (?:what|which) (?:year|decade|century)|in what year|(?:in )?welche[mns]? (?:jahr|jahrzehnt|jahrhundert)
            |quelle (?:ann\u00E9e|d\u00E9cennie)|quel si\u00E8cle|qu\u00E9 (?:a\u00F1o|d\u00E9cada|siglo)""");
    private static final Pattern AGE_ASKED = anyOf("how old");
    private static final Pattern TIME_ASKED = anyOf("""
            when|(?:what|which) (?:date|day|month|time|season)|how long ago
            |wann|welche[mnsr]? (?:datum|tag|monat|uhrzeit)|um wie viel uhr|quand|quel(?:le)? (?:date|jour|mois|heure)|cu\u00E1ndo|qu\u00E9 (?:fecha|d\u00EDa|mes|hora)""");

    /** "Which port is used when none is given?" asks for no time; "Who left, and when?" and "What about when it opens?" do. */
    private static final Pattern WHEN_SO = Pattern.compile("^(\\W*+(?:what|which|how|why|where|who)\\b[^.?!]{0,200}?)"
            + "(?<!,|\\b(?:and|or|about|since|until|from|by|know|knows|say|says|me|us|date|time|day|year|moment))"
            + " when (?!(?:is|are|was|were|do|does|did|will) )(?=\\S+ \\S)");

    private static final Pattern NUMBER_ASKED = anyOf("""
            how (?:many|much|long|often|far|large|big|old|fast|high|deep|small|tall|wide|heavy|hot|cold)
            |(?:what|which)(?: \\w+)? (?:number|percentage|percent|proportion|fraction|amount|size|length|height|width|depth|temperature|population|port|version|rate|cost|price|score|age|distance|speed|limit|capacity)
            |wie ?viele?|wie (?:lange?|oft|weit|gro\u00DF|hoch|tief|alt|schnell|teuer|schwer|breit|warm|kalt)|welche[rn]? (?:anzahl|anteil|prozentsatz|preis|gr\u00F6\u00DFe|temperatur)
            |combien|quel(?:le)? (?:nombre|pourcentage|\u00E2ge|taille|prix|longueur|hauteur)
            |cu\u00E1nt[oa]s?|qu\u00E9 (?:n\u00FAmero|porcentaje|cantidad|edad|tama\u00F1o|precio)""");
    private static final Pattern COST_ASKED = anyOf("""
            what (?:does|do|did|will|would) [^.?!]{1,120}(?<! (?:the|its|their|a|of|on|total|annual|extra)) cost(?=\\W*+$| (?:per|a|an|for|at|in|on|with|now|today|if|when|to)\\b)
            |was koste(?:t|n|te)|que co\u00FBte(?:nt)?|qu\u00E9 cuestan?""");
    private static final Pattern NO_COST = anyOf("free|nothing|kostenlos|kostenfrei|nichts|gratis|gratuit[aeo]?s?");
    private static final Pattern NAME_ASKED = anyOf("""
            who(?:m|se)?
            |(?:what|which) (?:person|player|actor|singer|writer|author|scientist|king|queen|president|company|organi[sz]ation|team|university|school|country|city|state|band|group|agency|river|language)
            |name of|named?|called
            |wer|wen|wem|wessen|welche[rsnm]? (?:person|spieler|k\u00F6nig|firma|unternehmen|organisation|universit\u00E4t|land|stadt|fluss|sprache)|wie hei\u00DFt|wie hie\u00DF
            |qui|quel(?:le)? (?:personne|joueur|roi|entreprise|organisation|universit\u00E9|pays|ville|fleuve|langue)|s'appelle
            |qui\u00E9n(?:es)?|qu\u00E9 (?:persona|jugador|rey|empresa|organizaci\u00F3n|universidad|pa\u00EDs|ciudad|r\u00EDo|idioma)|se llama""");
    private static final Pattern PLACE_ASKED = anyOf("""
            where|(?:what|which) (?:place|location|region|area|folder|directory|file)|wo|wohin|woher|welche[mnr]? (?:ort|gegend|ordner|datei)
            |o\u00F9|d\u00F3nde|ad\u00F3nde""");

    private static final Pattern CLOCK =
            anyOf("\\d{1,2}(?::\\d{2}|(?:[:.]\\d{2})? ?(?:[ap]\\.?m|o'clock))|noon|midnight");
    private static final Pattern DAY = anyOf(
            "(?:mon|tues|wednes|thurs|fri|satur|sun)days?|\\d{4}-\\d{2}-\\d{2}|\\d{1,2}(?:st|nd|rd|th)? (?:of )?(?:"
                    + Change.MONTHS + ")|(?:" + Change.MONTHS + ") \\d{1,2}(?:st|nd|rd|th)?");
    private static final Pattern IN_MAY = Pattern.compile("(?<=\\b(?:in|of|until|since|from|is) )May\\b");
    private static final Pattern FEW =
            Pattern.compile("(?<=\\b(?:has|have|had|is|are|was|were|only|just) )(?:one|no|none)\\b");

    private static final Pattern OWN = Pattern.compile("(?<=\\b(?:their|your|his|her|its) )own\\b");

    /** Only then does "their own" tell which: "The club has its own boat" does not. */
    private static final Set<String> DENYING = Set.of("not", "never", "cannot");

    private static final Set<String> WHO = Set.of("wer", "qui", "qui\u00E9n", "quien");
    private static final Pattern NAME_ALONE = Pattern.compile("\\p{Lu}\\p{Ll}+");
    private static final Pattern INFLECTED = Pattern.compile(".*(?:ing|ed|ly|[^aiosu]s)");

    private final Language language;
    private final Set<String> asked;
    private final boolean asksForAWay;
    private final boolean asksForACost;
    private final Optional<Kind> kind;

    private Kinds(
            Language language, Set<String> asked, boolean asksForAWay, boolean asksForACost, Optional<Kind> kind) {
        this.language = language;
        this.asked = asked;
        this.asksForAWay = asksForAWay;
        this.asksForACost = asksForACost;
        this.kind = kind;
    }

    /** Tells what {@code question} asks for, once for all claims. */
    static Kinds askedFor(Question question) {
        String text = question.text().toLowerCase(Locale.ROOT);
        boolean asksForAWay = asksForAWay(text);
        boolean asksForACost = COST_ASKED.matcher(text).find();
        return new Kinds(
                question.language(),
                Set.copyOf(Texts.lowerCaseWords(text)),
                asksForAWay,
                asksForACost,
                asksForAWay ? Optional.of(Kind.WAY) : kind(text, asksForACost));
    }

    private static Optional<Kind> kind(String text, boolean asksForACost) {
        if (YEAR_ASKED.matcher(text).find()) return Optional.of(Kind.YEAR);
        if (AGE_ASKED.matcher(text).find()) return Optional.of(Kind.AGE);
        if (TIME_ASKED.matcher(WHEN_SO.matcher(text).replaceFirst("$1 ")).find()) return Optional.of(Kind.TIME);
        if (asksForACost || NUMBER_ASKED.matcher(text).find()) return Optional.of(Kind.NUMBER);
        if (PLACE_ASKED.matcher(text).find()) return Optional.of(Kind.PLACE);
        return NAME_ASKED.matcher(text).find() ? Optional.of(Kind.NAME) : Optional.empty();
    }

    /** Any of {@code alternatives} where no letter or digit touches it; line breaks between them do not count. */
    static Pattern anyOf(String alternatives) {
        return Pattern.compile("(?<![\\p{L}\\p{N}])(?:"
                + alternatives.replaceAll("\\n\\s*", "").strip() + ")(?![\\p{L}\\p{N}])");
    }

    /** Whether the question asks how something is done. */
    boolean asksForAWay() {
        return asksForAWay;
    }

    /** The same by its text alone, which is not cut into terms for that. */
    static boolean asksForAWay(String question) {
        return WAY_ASKED.matcher(question.toLowerCase(Locale.ROOT)).find();
    }

    boolean asksHowOld() {
        return kind.equals(Optional.of(Kind.AGE));
    }

    boolean asksWhen() {
        return kind.filter(one -> one == Kind.TIME || one == Kind.YEAR).isPresent();
    }

    /** Whether {@code claim} has a time of day, for the {@code noun} "time", and else a day. */
    static boolean tellsThe(String noun, String claim) {
        return (noun.equals("time") ? CLOCK : DAY)
                .matcher(claim.toLowerCase(Locale.ROOT))
                .find();
    }

    /** Whether {@code claim} answers by a word that elsewhere tells nothing: "in May", "has one child", "their own". */
    boolean isToldInSmallWords(String claim) {
        if (kind.isEmpty()) return !Collections.disjoint(asked, DENYING) && hasUnasked(OWN, claim);
        return switch (kind.get()) {
            case TIME -> hasUnasked(IN_MAY, claim);
            case NUMBER -> hasUnasked(FEW, claim);
            default -> false;
        };
    }

    private boolean hasUnasked(Pattern words, String claim) {
        return words.matcher(claim)
                .results()
                .anyMatch(word -> !asked.contains(word.group().toLowerCase(Locale.ROOT)));
    }

    Finding find(String claim) {
        if (kind.isEmpty()) return Finding.ANY;
        if (asksForACost && NO_COST.matcher(claim.toLowerCase(Locale.ROOT)).find()) return Finding.THERE;
        // who asks where it is had better hear that it is not
        if (kind.get() == Kind.PLACE && tellsThe("day", claim) && Change.callsOff(claim)) return Finding.THERE;
        Finding found = look(kind.get(), claim);
        // it may also be told in words
        return asksForAWay && found != Finding.THERE ? Finding.ANY : found;
    }

    /** Something of the kind counts that the question does not say itself. */
    private Finding look(Kind wanted, String claim) {
        boolean name = wanted == Kind.NAME;
        Matcher found = wanted.form.matcher(name ? claim : claim.toLowerCase(Locale.ROOT));
        while (found.find()) {
            if (name && found.start() == 0 && found.group().indexOf(' ') < 0 && !isNameAtTheStart(found.group()))
                continue;
            if (!asked.containsAll(Texts.lowerCaseWords(found.group()))) return Finding.THERE;
        }
        return Finding.MISSING;
    }

    /** Any sentence begins with a capital: "Henrik keeps the bees" does with a name, "Bees are kept" and "Configuring it takes long" do not. */
    private boolean isNameAtTheStart(String word) {
        String lower = word.toLowerCase(Locale.ROOT);
        if (language != Language.ENGLISH)
            return !Collections.disjoint(asked, WHO)
                    && NAME_ALONE.matcher(word).matches()
                    && !language.isFunction(lower);
        // only of English are the common words known
        return asked.contains("who")
                && NAME_ALONE.matcher(word).matches()
                && !CommonWords.has(lower)
                && !INFLECTED.matcher(lower).matches();
    }
}
