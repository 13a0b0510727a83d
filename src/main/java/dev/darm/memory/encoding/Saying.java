package dev.darm.memory.encoding;

import java.text.Normalizer;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A sentence as one holds it against another that may say otherwise: "The pool opens at 6" and "The pool opens at 8" give one thing two values.
 * By words alone, in English, German, French and Spanish, and for what people are told: nodes agree on nothing by it. Where two sentences may both
 * be true they do not disagree, for a right answer must not look doubtful.
 */
public final class Saying {

    private static final Pattern MARKS = Pattern.compile("\\p{M}+");
    private static final Pattern WORD =
            Pattern.compile("[\\p{L}\\p{N}](?:[\\p{L}\\p{N}._@/'-]*[\\p{L}\\p{N}])?|[:=](?=\\s|$)");

    private static final Pattern DAILY =
            Pattern.compile("\\b(?:daily|every day|each day|taglich|jeden tag|tous les jours|todos los dias)\\b");

    /** Words of no weight beside a value: "the price of the ticket is", "at 8 in the evening". */
    private static final Set<String> BESIDE_MONEY = StopWords.words("""
            cost costs price priced charge charges rate preis kostet kosten betragt prix coute coutent precio cuesta cuestan vale""");

    private static final Set<String> BESIDE_TIME = StopWords.words("""
            time times date hour hours clock morning afternoon evening night morgens vormittags nachmittags abends uhrzeit datum
            heure heures matin soir apres-midi hora horas tarde noche fecha place takes take findet finden statt lieu lugar tiene""");

    /** Words for one thing, the last of which stands for all. */
    private static final Map<String, String> SAME = Map.ofEntries(
            Map.entry("starts", "begin"),
            Map.entry("start", "begin"),
            Map.entry("begins", "begin"),
            Map.entry("beginnt", "anfang"),
            Map.entry("startet", "anfang"),
            Map.entry("ends", "end"),
            Map.entry("finishes", "end"),
            Map.entry("opens", "open"),
            Map.entry("opening", "open"),
            Map.entry("closes", "close"),
            Map.entry("closing", "close"),
            Map.entry("permitted", "allowed"),
            Map.entry("wi-fi", "wifi"),
            Map.entry("wlan", "wifi"));

    /** Words that deny another. */
    private static final Map<String, String> OPPOSITES = Map.ofEntries(
            Map.entry("forbidden", "allowed"),
            Map.entry("prohibited", "allowed"),
            Map.entry("banned", "allowed"),
            Map.entry("closed", "open"),
            Map.entry("disabled", "enabled"),
            Map.entry("excluded", "included"),
            Map.entry("verboten", "erlaubt"),
            Map.entry("geschlossen", "geoffnet"),
            Map.entry("interdit", "permis"),
            Map.entry("interdits", "permis"),
            Map.entry("ferme", "ouvert"),
            Map.entry("fermee", "ouverte"),
            Map.entry("prohibido", "permitido"),
            Map.entry("cerrado", "abierto"),
            Map.entry("cerrada", "abierta"));

    private static final Set<String> STATES = StopWords.words(
            "open closed offen geoffnet geschlossen ouvert ouverte ferme fermee abierto abierta cerrado cerrada");

    private static final Set<String> NOT = StopWords.words("""
            not no never cannot isn't aren't doesn't don't can't won't mustn't nicht kein keine keinen nie pas jamais nunca""");

    /** Words that are no part of what is denied: "dogs do not bark". */
    private static final Set<String> DO = StopWords.words("do does can ne n");

    private static final Set<String> BOUNDS = StopWords.words("""
            only just except without with before after until till unless if when while under over above below off out first last next
            own other others more less than nur ausser ohne mit vor nach bis wenn falls unter uber erste letzte seulement sauf sans avec avant apres
            jusqu'a jusqu si quand premier dernier solo salvo sin con antes despues hasta cuando primero ultimo""");

    /** Words that leave room for another value. */
    private static final Set<String> ROOM = StopWords.words("""
            about around approximately roughly nearly almost circa ca usually normally sometimes often mostly maybe perhaps might could would
            should or also too another second additionally extra including least most maximum minimum each either between average
            auch weitere weiterer zweite etwa ungefahr rund fast meistens manchmal oft vielleicht oder mindestens hochstens zwischen
            aussi environ presque souvent parfois peut-etre ou autre deuxieme moins entre tambien casi alrededor unos quizas otro otra segundo menos""");

    /** One of several things, what was so once, and a day of something that has many. */
    private static final Pattern ONE_OF_MANY = Pattern.compile(
            "^One of | used to (?:have|be|cost) |^An? (?:payment|instal+ment) | (?:nightly|backup|snapshot) was ");

    private static final Set<String> POINTING = StopWords.words("""
            it its this that these those they their he she his her both such er sie es dies diese dieser dieses il elle ils elles cela ce c'est
            ella ellos ellas esto este esta some several many einige manche certains algunos""");

    private static final Set<String> INDEFINITE = StopWords.words("a an one ein eine einen einem einer un una une");

    /** Words for that which a price or an amount is for: "60 euros an hour". */
    private static final Set<String> MEASURES = StopWords.words("""
            hour day night week month year person piece litre liter kilo metre meter head minute stunde tag nacht woche monat jahr stuck
            hora dia noche semana mes ano persona heure jour nuit semaine mois an personne""");

    /** Ends of words for what happened once, of which there may be more: "paid 900 euros". */
    private static final Pattern HAPPENED = Pattern.compile(
            "\\p{L}{3,}(?<!e)ed|bought|sold|paid|went|came|saw|met|had|ate|drank|took|gave|made|sent|found|lost|won|spent|told|wrote|read|drove|flew"
                    + "|slept|got|ran|ge\\p{L}{3,}(?:t|en)|bezahlt|verkauft|ont|avons|ha|han|hemos|pagamos|compramos");

    /** Words for that which happens to one thing but once, whenever that was. */
    private static final Set<String> ONCE = StopWords.words("""
            born died founded built established married invented erected geboren gestorben gegrundet gebaut erbaut ne nee mort fondee fonde construite
            construit nacio murio fundada fundado construido construida""");

    private static final Set<String> IS = StopWords.words(
            "is are = : ist sind est sont es son called named heisst s'appelle llama costs kostet coute cuesta");

    private static final Set<String> ONE_IS = StopWords.words("is ist est es");

    private static final Set<String> IS_SO = StopWords.words("is are ist sind est sont es son");

    private static final Set<String> CALLED = StopWords.words("is ist est es called named heisst s'appelle llama");

    private static final Set<String> TITLES =
            StopWords.words("dr mr mrs ms miss prof frau herr mme monsieur madame senor senora don dona");

    private static final Set<String> DEFINITE =
            StopWords.words("the our der die das unser unsere le la el notre nuestro nuestra l");

    /** Things that come and go more than once a day. */
    private static final Set<String> SERVICES = StopWords.words("""
            bus buses train trains ferry ferries tram trams flight flights plane boat boats ship shuttle metro coach tour tours guided class lesson
            lessons show film screening mass service zug fahre bahn flug fuhrung kurs vorstellung navette bac bateau vol visite cours seance tren
            barco vuelo autobus visita clase sesion dose mg mcg ml alarm feeding meal break""");

    /** Words for that which has one time of day, and no second one. */
    private static final Set<String> AT_A_TIME = StopWords.words("""
            open opens opening close closes closing start starts begin begins end ends is ist est es takes offnet schliesst beginnt endet findet startet
            ouvre ferme commence finit lieu abre cierra empieza comienza termina""");

    /** Words for that which is another at each look, so that both were true. */
    private static final Set<String> CHANGING = StopWords.words("""
            reports reads shows measures currently today now temperature pressure balance level stock weather score humidity meldet zeigt misst
            temperatur druck stand indique affiche mesure temperatura indica muestra mide""");

    /** Words for that which is so on some days of each week: "opens on Friday at 8" leaves room for Saturday. */
    private static final Set<String> WEEKLY = StopWords.words("""
            open opens opening close closes closed meets meet practises trains comes visits works every each weekly offnet schliesst geoffnet
            trifft kommt jeden jede ouvre ferme ouvert chaque abre cierra abierto cada""");

    /** Of these a thing has one, so that any two words for it differ. */
    private static final Set<String> PROPERTIES = StopWords.words("""
            password passphrase passcode pin code port capital colour color theme currency nickname username login owner treasurer chair chairman
            chairwoman headmaster landlord caretaker insurer favourite favorite surname hostname host address extension version kennwort passwort
            hauptstadt farbe besitzer besitzerin lieblingsfarbe vermieter hausmeister benutzername adresse durchwahl capitale couleur proprietaire
            number phone telephone nummer telefonnummer telefon numero tresorier tresoriere contrasena clave color dueno duena propietario tesorero tesorera puerto""");

    /** Places with a number. */
    private static final Set<String> NUMBERED =
            StopWords.words("room gate platform track floor raum zimmer gleis stock salle quai etage sala anden piso");

    /** Of these a thing may have several, whatever the article. */
    private static final Set<String> SHARED = StopWords.words("""
            author founder editor member friend winner parent guest speaker teacher player autor grunder mitglied auteur fondateur membre
            fundador miembro next best same last other""");

    private static final Set<String> STAYS = StopWords.words("""
            is hangs lies stands sits lives stays kept stored parked liegt hangt steht ist wohnt est se trouve esta cuelga""");

    /** Places of which one is not within another. */
    private static final Set<String> ROOMS = StopWords.words("""
            hall shed cellar attic garage kitchen office garden bathroom bedroom barn basement loft workshop library gym canteen car boat
            flur schuppen keller dachboden kuche buro garten badezimmer scheune werkstatt auto cave grenier cuisine bureau jardin voiture
            salon sotano atico cocina garaje oficina jardin coche""");

    private static final Set<String> VAGUE = StopWords.words("""
            long short secret wrong right new old empty required optional safe weak strong valid free full known unknown available
            here there ready broken fine good bad easy hidden""");

    private static final int LONGEST_NAME = 4;

    /** Of a text with more characters nobody can tell by its words what it gives a value to. */
    static final int LONGEST = 400;

    /** The latest: a question holds ten claims against each other. */
    private static final LatestReadings<String, Saying> LATEST = new LatestReadings<>(128, Saying::new);

    private static final Saying NOTHING = new Saying("");

    private final String text;

    /** In lower case and without accents; a colon is one. */
    private final List<String> words = new ArrayList<>();

    /** Which of them are written large. */
    private final List<Boolean> names = new ArrayList<>();

    private final Givens values;

    /** Those beside the values that tell what it speaks of. */
    private final Set<String> terms;

    /** The small words that limit what is said, such as "without" and "until". */
    private final Set<String> bounds = new TreeSet<>();

    /** Whether it says that something is not so. */
    private final boolean denied;

    /** Whether it leaves room for other values: it asks, guesses, or tells one of several. */
    private final boolean open;

    /** Whether it tells one of perhaps several things. */
    private final boolean several;

    private Saying(String text) {
        this.text = text;
        String plain = plain(text);
        Language language = Language.of(text);
        Matcher word = WORD.matcher(plain);
        while (word.find()) {
            words.add(word.group().toLowerCase(Locale.ROOT));
            names.add(Character.isUpperCase(word.group().codePointAt(0)));
        }
        turn();
        this.values = Givens.of(plain);
        boolean denied = false;
        StringBuilder rest = new StringBuilder();
        Matcher left = WORD.matcher(DAILY.matcher(values.words()).replaceAll(" "));
        while (left.find()) {
            String one = left.group();
            if (NOT.contains(one)) denied = !denied;
            else if (BOUNDS.contains(one)) bounds.add(one);
            String opposite = OPPOSITES.get(one);
            if (opposite != null) denied = !denied;
            boolean light = NOT.contains(one)
                    || DO.contains(one)
                    || values.named().containsKey("money") && BESIDE_MONEY.contains(one)
                    || BESIDE_TIME.contains(one) && tellsTime(values);
            if (!light)
                rest.append(opposite == null ? SAME.getOrDefault(one, one) : opposite)
                        .append(' ');
        }
        this.denied = denied;
        this.terms = new TreeSet<>(Terms.informativeStems(rest.toString(), language));
        this.open = isOpen();
        this.several = isOneOfSeveral(language);
    }

    /** {@code text} without accents. */
    static String plain(String text) {
        if (Texts.ascii(text)) return text;
        return MARKS.matcher(Normalizer.normalize(text, Normalizer.Form.NFKD))
                .replaceAll("")
                .replace('\u2019', '\'')
                .replace("\u00DF", "ss");
    }

    /** The saying of {@code text}; one that nothing can disagree with where that is too long for a sentence. */
    public static Saying of(String text) {
        return text.length() > LONGEST ? NOTHING : LATEST.of(text);
    }

    private static boolean tellsTime(Givens values) {
        return values.named().containsKey(Givens.TIME) || Givens.DAY.stream().anyMatch(values.named()::containsKey);
    }

    private boolean isOpen() {
        if (words.isEmpty() || text.strip().endsWith("?") || POINTING.contains(words.getFirst()) || has(ROOM))
            return true;
        if (ONE_OF_MANY.matcher(text).find()) return true;
        boolean happened =
                words.stream().anyMatch(word -> HAPPENED.matcher(word).matches());
        return happened && !has(ONCE) && !has(IS_SO);
    }

    /** "Tom is the treasurer" says "The treasurer is Tom". */
    private void turn() {
        int is = 0;
        while (is < words.size() && !ONE_IS.contains(words.get(is))) is++;
        boolean role = is > 0 && is <= LONGEST_NAME && is + 2 < words.size() && DEFINITE.contains(words.get(is + 1));
        if (!role || !isName(0, is)) return;
        Collections.rotate(words.subList(0, is + 1), 1);
        Collections.rotate(names.subList(0, is + 1), 1);
        Collections.rotate(words, -is - 1);
        Collections.rotate(names, -is - 1);
    }

    /** "Has a son of 5" and "supports Python 3", but not "60 euros an hour". */
    private boolean isOneOfSeveral(Language language) {
        for (int i = 1; i < words.size(); i++) {
            boolean measure = i + 1 < words.size() && MEASURES.contains(words.get(i + 1));
            // "a 8 heures" was "à 8 heures"
            boolean article = language == Language.ENGLISH || !words.get(i).equals("a");
            if (article && !measure && INDEFINITE.contains(words.get(i))) return true;
            if (names.get(i) && words.get(i - 1).equals("supports") && !words.contains("only")) return true;
        }
        return false;
    }

    /** Whether any sentence can disagree. */
    public boolean isSure() {
        return !open;
    }

    /** Whether both speak of the same and cannot both be true. */
    public boolean disagrees(Saying other) {
        if (open || other.open || words.equals(other.words) || !bounds.equals(other.bounds)) return false;
        if (denied != other.denied) return terms.equals(other.terms) && sameValues(other) && isLasting();
        if (several || other.several || swapsRoles(other)) return false;
        return !terms.isEmpty() && terms.equals(other.terms)
                ? otherValue(other)
                : !denied && sameValues(other) && otherName(other);
    }

    /** "Pia owes Rolf" and "Rolf owes Pia", or the way there and the way back. */
    private boolean swapsRoles(Saying other) {
        if (words.size() != other.words.size()) return false;
        List<Integer> places = new ArrayList<>();
        for (int at = 0; at < words.size(); at++)
            if (!words.get(at).equals(other.words.get(at)) && other.words.contains(words.get(at))) places.add(at);
        return places.size() == 2
                && places.getLast() - places.getFirst() > 1
                && words.get(places.getFirst()).equals(other.words.get(places.getLast()))
                && !isNumber(words.get(places.getFirst()));
    }

    /** Whether it tells more than that a door is open. */
    private boolean isLasting() {
        return terms.size() > 1 && (!values.named().isEmpty() || !has(STATES));
    }

    private boolean sameValues(Saying other) {
        return values.named().equals(other.values.named());
    }

    /** Whether they differ in one time, one price or one amount, and in nothing else that would tell two cases apart. */
    private boolean otherValue(Saying other) {
        Set<String> differ = new HashSet<>();
        Set<String> alone = new HashSet<>();
        Set<String> kinds = new TreeSet<>(values.named().keySet());
        kinds.addAll(other.values.named().keySet());
        for (String kind : kinds) {
            List<String> one = values.named().get(kind);
            List<String> two = other.values.named().get(kind);
            if (one == null || two == null) alone.add(kind);
            else if (one.size() != two.size()) return false;
            else for (int i = 0; i < one.size(); i++) if (!Givens.mayBeSame(one.get(i), two.get(i))) differ.add(kind);
        }
        if (differ.isEmpty()) return false;
        boolean once = has(ONCE) && other.has(ONCE);
        if (Givens.DAY.containsAll(differ) || differ.contains(Givens.TIME) && differ.size() > 1)
            return otherDay(other, differ, alone, once);
        if (differ.size() > 1 || !alone.isEmpty()) return false;
        if (has(CHANGING) || other.has(CHANGING)) return false;
        return !differ.contains(Givens.TIME) || has(AT_A_TIME) && !has(SERVICES) && !other.has(SERVICES);
    }

    private boolean otherDay(Saying other, Set<String> differ, Set<String> alone, boolean once) {
        Set<String> further = new HashSet<>(differ);
        further.addAll(alone);
        further.removeAll(Givens.DAY);
        further.remove(Givens.TIME);
        // the fair of this year, and that of the next
        if (!further.isEmpty() || differ.contains(Givens.YEAR) && !once) return false;
        // letters of two days say the same
        if (behindPlace().equals(other.behindPlace())) return false;
        if (values.recurring() || other.values.recurring() || has(SERVICES)) return false;
        return !differ.contains(Givens.WEEKDAY)
                || DEFINITE.contains(words.getFirst()) && !has(WEEKLY) && !other.has(WEEKLY);
    }

    private List<String> behindPlace() {
        int colon = words.lastIndexOf(":");
        return colon < 0 ? words : words.subList(colon, words.size());
    }

    private boolean has(Set<String> some) {
        return words.stream().anyMatch(some::contains);
    }

    /** Whether they are the same but for a name or a word, of which the thing has one. */
    private boolean otherName(Saying other) {
        int most = Math.min(words.size(), other.words.size());
        int before = 0;
        while (before < most && words.get(before).equals(other.words.get(before))) before++;
        // the title of a name, and the first digits of a number
        while (before > 0 && (TITLES.contains(words.get(before - 1)) || isNumber(words.get(before - 1)))) before--;
        int behind = 0;
        while (behind < most - before
                && words.get(words.size() - 1 - behind).equals(other.words.get(other.words.size() - 1 - behind)))
            behind++;
        int end = words.size() - behind;
        int otherEnd = other.words.size() - behind;
        if (before == end || before == otherEnd || end - before > LONGEST_NAME || otherEnd - before > LONGEST_NAME)
            return false;
        List<String> one = words.subList(before, end);
        List<String> two = other.words.subList(before, otherEnd);
        if (one.containsAll(two) || two.containsAll(one)) return false;
        if (before == 0) return false;
        boolean named = isProduct(before, end) && other.isProduct(before, otherEnd);
        List<String> first = words.subList(0, before);
        String last = first.getLast();
        boolean property = first.stream().anyMatch(PROPERTIES::contains);
        boolean numbers =
                one.stream().allMatch(Saying::isNumber) && two.stream().allMatch(Saying::isNumber);
        if (PROPERTIES.contains(last) || NUMBERED.contains(last) && has(ONE_IS))
            return before > 2 && one.size() == 1 && two.size() == 1;
        if (IS.contains(last) && property) return named || numbers || isWord(one) && isWord(two);
        if (CALLED.contains(last) && named && DEFINITE.contains(first.getFirst()))
            return first.stream().noneMatch(SHARED::contains);
        return first.stream().anyMatch(STAYS::contains)
                && !INDEFINITE.contains(first.getFirst())
                && behind == 0
                && ROOMS.contains(one.getLast())
                && ROOMS.contains(two.getLast());
    }

    /** A name, with or without a version behind it: "PostgreSQL 16". */
    private boolean isProduct(int from, int to) {
        return isName(from, to - from > 1 && isNumber(words.get(to - 1)) ? to - 1 : to);
    }

    private boolean isName(int from, int to) {
        for (int i = from; i < to; i++)
            if (!names.get(i) || DEFINITE.contains(words.get(i)) || INDEFINITE.contains(words.get(i))) return false;
        return true;
    }

    private static boolean isNumber(String word) {
        return Character.isDigit(word.charAt(0));
    }

    /** One word that can be the value of something: no "changed monthly", and no "long". */
    private static boolean isWord(List<String> words) {
        String word = words.getFirst();
        return words.size() == 1
                && !VAGUE.contains(word)
                && !HAPPENED.matcher(word).matches();
    }
}
