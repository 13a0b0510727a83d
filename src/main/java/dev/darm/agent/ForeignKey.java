package dev.darm.agent;

import dev.darm.memory.claim.LongTermEntry.Standing;
import dev.darm.memory.encoding.Terms;
import dev.darm.memory.encoding.Texts;
import dev.darm.memory.recall.Candidate;
import dev.darm.memory.recall.Found;
import dev.darm.memory.recall.Question;
import dev.darm.memory.recall.Question.Asks;
import dev.darm.memory.recall.Row;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A cell that names a row of another table, and so is a {@link Bridge} to it. "In which town is the supplier of the hinge?" names the row of the hinge and its column
 * {@code supplier_id}; the answer is the row of the suppliers that begins with that value. "Which parts does Holzkontor supply?" goes the way back, from the first cell of a row to
 * the rows that have it ({@code docs/decisions/0075-foreign-keys.md}).
 *
 * @param from the claim of the row that has {@code cell}
 * @param cells all of that row
 * @param name the words by which the question names that row, in lower case
 */
record ForeignKey(Question question, Candidate from, List<Row.Cell> cells, List<String> name, Row.Cell cell) {

    /** Words of a head that only say that its cells are keys. */
    private static final Set<String> KEY_WORDS = Set.of("id", "key", "code", "no", "nr", "num", "number", "ref");

    /** Words that ask for the row itself. */
    private static final Set<String> NAME_WORDS = Set.of("name", "called", "title");

    /** Verbs that say no more than that two things belong together, so no column need have them. */
    private static final Pattern LINKING = Pattern.compile(
            "(?i)host(?:s|ed)?|holds?|held|belong(?:s|ed)?|runs?|ran|play(?:s|ed)?|takes?|took|place|comes?|came|sells?|sold|located|based|assigned");

    /** Words that ask for another row than the one that is named, or for a past of which a table knows nothing. */
    private static final Pattern TURN = Kinds.anyOf(
            "(?i)not|never|no longer|other|another|else|besides|except|apart|former(?:ly)?|previous(?:ly)?|before|used to|without|\\p{L}+n['\u2019]t");

    private static final Pattern COUNTING = Kinds.anyOf("(?i)how many|total|sum|all|altogether|average");

    private static final Pattern HUMP = Pattern.compile("(?<=\\p{Ll})(?=\\p{Lu})");
    private static final Pattern ENDING = Pattern.compile("\\.\\p{L}{1,5}$");
    private static final Pattern NO_VALUE = Pattern.compile("(?i)null|none|n/a|\\W*");

    /** A longer cell is a text. In characters; chosen. */
    private static final int LONGEST_KEY = 40;

    /** Of more rows than these on the way back a search may have missed some. Chosen. */
    private static final int MOST_ROWS = 6;

    /** How likely the row of a key answers where it has the columns that are asked for. Chosen. */
    private static final double SUPPORT = 0.9;

    /** The step that a row offers which {@code text} names; none where {@code direct} is another claim on that name, or where rows of that name have different keys. */
    static Optional<Bridge> step(String text, Found.Context found, Extraction.Outcome direct) {
        Question question = found.question(text);
        if (question.text().length() > Bridge.MOST_CHARS || TURN.matcher(text).find()) return Optional.empty();
        List<String> words = Texts.lowerCaseWords(question.text());
        List<ForeignKey> all = found.candidates().stream()
                .filter(ForeignKey::isBelieved)
                .flatMap(one -> in(one, question, words))
                .toList();
        int longest = all.stream().mapToInt(one -> one.name.size()).max().orElse(0);
        boolean onward = all.stream().anyMatch(one -> one.name.size() == longest && !one.isOwn());
        List<ForeignKey> named = all.stream()
                .filter(one -> one.name.size() == longest && one.isOwn() != onward)
                .toList();
        if (named.stream().map(ForeignKey::cell).distinct().count() != 1) return Optional.empty();
        return Optional.of(named.getFirst())
                .filter(key -> !(direct instanceof Extraction.Supported answer) || key.goesBefore(answer.candidate()))
                .map(ForeignKey::bridge);
    }

    private static boolean isBelieved(Candidate one) {
        return one.standing() == Standing.HELD && !one.told();
    }

    /** The cells of {@code row} whose column the question has beside all of another cell. */
    private static Stream<ForeignKey> in(Candidate row, Question question, List<String> words) {
        List<Row.Cell> cells = cellsOf(row);
        List<ForeignKey> keys = new ArrayList<>();
        for (Row.Cell naming : cells) {
            List<String> name = Texts.lowerCaseWords(naming.value());
            int at = name.isEmpty() ? -1 : Collections.indexOfSubList(words, name);
            if (at < 0) continue;
            boolean telling = isANumber(name)
                    ? naming.equals(cells.getFirst()) && isBehindItsColumn(words.subList(0, at), naming, question)
                    : !Terms.carrying(naming.value()).isEmpty();
            if (!telling) continue;
            for (Row.Cell cell : cells) {
                ForeignKey key = new ForeignKey(question, row, cells, name, cell);
                if (!cell.equals(naming) && key.leadsAway()) keys.add(key);
            }
        }
        return keys.stream();
    }

    /** Whether it is the key of its own row, so that the way leads back. */
    private boolean isOwn() {
        return cell.equals(cells.getFirst());
    }

    /** Whether the question asks about the thing of the cell, and not for the cell or for more of its own row. */
    private boolean leadsAway() {
        if (cell.value().length() > LONGEST_KEY
                || NO_VALUE.matcher(cell.value()).matches()) return false;
        if (!(isOwn() ? isKeyColumn() : isAskedAbout())) return false;
        List<String> left = left();
        return left.isEmpty() ? !isOwn() && isKeyColumn() : !hasAll(heads(cells), left);
    }

    /** Whether the question has the thing of the column, and not its word for a key. */
    private boolean isAskedAbout() {
        List<String> thing = thing(cell.head(), question);
        return hasAll(termsBesideTheName(), thing)
                // "partName" is of the part itself
                && !thing.equals(ownThing())
                && words(cell.head()).stream()
                        .filter(KEY_WORDS::contains)
                        .noneMatch(Texts.lowerCaseWords(question.text())::contains);
    }

    private boolean isNoName() {
        return isKeyColumn() || Question.hasDigit(cell.value());
    }

    private boolean isKeyColumn() {
        return words(cell.head()).stream().anyMatch(KEY_WORDS::contains);
    }

    /** A sentence that answers stays the answer, and so does another row on the name. */
    private boolean goesBefore(Candidate answer) {
        return answer.claim().equals(from.claim())
                || !cellsOf(answer).isEmpty()
                        && (isANumber(name)
                                || !Texts.lowerCaseWords(answer.claim().text()).containsAll(name));
    }

    /** Whether {@code direct} stays where the rows of the key are no answer: a name in the cell may be what is asked for, a bare key is not. */
    boolean leaves(Extraction.Outcome direct) {
        return direct instanceof Extraction.Supported && !isKeyColumn();
    }

    private Bridge bridge() {
        Set<String> description = new TreeSet<>(question.words().keySet());
        List<String> left = left();
        left.forEach(description::remove);
        // both spellings of the head, for the other table may have either
        String search = Stream.of(
                        Stream.of(cell.head(), cell.value()),
                        words(cell.head()).stream(),
                        isOwn() ? words(file(from)).stream() : Stream.<String>empty(),
                        left.stream().map(question.words()::get))
                .flatMap(some -> some)
                .distinct()
                .collect(Collectors.joining(" "));
        return new Bridge(from, description, cell.value(), search, false, Optional.of(this));
    }

    /** The rows among {@code found} that the key leads to; no answer unless they have a column for each word that is left to ask. */
    Extraction.Outcome rows(Found.Context found) {
        List<String> left = left();
        List<Candidate> rows = found.candidates().stream()
                .filter(ForeignKey::isBelieved)
                .filter(one -> isOwn() ? refersToIt(one, left) : isItsRow(one, left))
                .toList();
        if (rows.isEmpty() || rows.size() > 1 && !isOwn())
            return new Extraction.Unsupported(List.of(), Extraction.NOT_SURE, List.of(), 0);
        Candidate row = rows.getFirst();
        List<String> said = new ArrayList<>(heads(cellsOf(row)));
        if (isOwn()) said.addAll(title(row));
        boolean complete = !isOwn()
                || rows.size() <= MOST_ROWS
                        && !COUNTING.matcher(question.text()).find();
        boolean asksForTheRow = EnumSet.of(Asks.THING, Asks.WHO, Asks.WHERE).contains(question.asks());
        if (!complete || !(left.isEmpty() ? asksForTheRow : hasAll(said, left)))
            return new Extraction.Unsupported(
                    List.of(),
                    Extraction.NOT_SURE,
                    Stream.concat(rows.stream().limit(2), Stream.of(from)).toList(),
                    0);
        List<Candidate> others = rows.subList(1, rows.size());
        return new Extraction.Supported(
                row, SUPPORT, row.confidence() * SUPPORT, Optional.empty(), others, List.of(), 0);
    }

    /** Whether {@code one} is of a table that the question names, and has this key in a column for such keys. */
    private boolean refersToIt(Candidate one, List<String> left) {
        List<String> own = thing(cell.head(), question);
        List<String> kind = own.isEmpty() ? title(from) : own;
        return !one.claim().equals(from.claim())
                && folder(one).equals(folder(from))
                && left.stream().anyMatch(term -> hasAll(title(one), List.of(term)))
                && cellsOf(one).stream()
                        .anyMatch(other -> other.value().equalsIgnoreCase(cell.value())
                                && hasAll(kind, thing(other.head(), question)));
    }

    private boolean isItsRow(Candidate one, List<String> left) {
        List<Row.Cell> its = cellsOf(one);
        // each database counts from 1
        if (its.isEmpty() || isNoName() && !folder(one).equals(folder(from))) return false;
        List<String> thing = thing(cell.head(), question);
        boolean titled = hasAll(title(one), thing);
        Row.Cell first = its.getFirst();
        List<String> own = thing(first.head(), question);
        if (!first.value().equalsIgnoreCase(cell.value())) return titled && own.equals(thing) && its.contains(cell);
        // a table of payments may begin with the supplier too, and one of the supplier's invoices with a bare "id"
        return own.isEmpty()
                ? titled
                        && its.stream()
                                .noneMatch(other -> other.head().equalsIgnoreCase(cell.head()) && !other.equals(first))
                : hasAll(own, thing) && (titled || hasAll(heads(its), left));
    }

    private static List<Row.Cell> cellsOf(Candidate one) {
        return Row.of(one.claim().text()).cells();
    }

    private static String folder(Candidate one) {
        String uri = one.sources().getFirst().uri();
        return uri.substring(0, uri.lastIndexOf('/') + 1);
    }

    /** Without its ending. */
    private static String file(Candidate one) {
        return ENDING.matcher(
                        one.sources().getFirst().uri().substring(folder(one).length()))
                .replaceFirst("");
    }

    /** The terms of the name of its file and of the headings above it. */
    private List<String> title(Candidate one) {
        return thing(
                file(one) + " " + one.heading() + " "
                        + Row.of(one.claim().text()).place(),
                question);
    }

    private List<String> termsBesideTheName() {
        List<String> terms = new ArrayList<>(question.words().keySet());
        terms.removeAll(Terms.informative(String.join(" ", name), question.language()));
        return terms;
    }

    /** The terms that the question has beside the row and the column. */
    private List<String> left() {
        List<String> said = new ArrayList<>(thing(cell.head(), question));
        // "the supplier of the product Hinge"
        said.addAll(ownThing());
        said.addAll(title(from));
        // "the race of 2009", and a last name in a column of its own
        for (Row.Cell other : cells)
            if (other.value().length() <= LONGEST_KEY)
                said.addAll(Terms.informative(other.value(), question.language()));
        return termsBesideTheName().stream()
                .filter(term -> !hasAll(said, List.of(term)))
                .filter(term -> !NAME_WORDS.contains(question.words().get(term)))
                .filter(term -> !LINKING.matcher(question.words().get(term)).matches())
                .toList();
    }

    private List<String> ownThing() {
        return thing(cells.getFirst().head(), question);
    }

    private List<String> heads(List<Row.Cell> row) {
        return row.stream()
                .flatMap(one -> Terms.informative(String.join(" ", words(one.head())), question.language()).stream())
                .flatMap(term -> term.equals("price") ? Stream.of(term, "cost") : Stream.of(term))
                .toList();
    }

    private static boolean isANumber(List<String> name) {
        return name.stream().flatMapToInt(String::chars).noneMatch(Character::isLetter);
    }

    /** A number names a row only behind the word for it: "order 12", "order no 12". */
    private static boolean isBehindItsColumn(List<String> before, Row.Cell cell, Question question) {
        return before.reversed().stream()
                .dropWhile(KEY_WORDS::contains)
                .limit(1)
                .anyMatch(word -> hasAll(thing(word, question), thing(cell.head(), question)));
    }

    /** The terms for what the cells of a column are of: "supplier" for {@code supplierID}; none for {@code id} and {@code Name}. */
    private static List<String> thing(String head, Question question) {
        return words(head).stream()
                .filter(word -> !KEY_WORDS.contains(word) && !NAME_WORDS.contains(word))
                .flatMap(word -> Terms.informative(word, question.language()).stream())
                .toList();
    }

    private static List<String> words(String head) {
        return Texts.lowerCaseWords(HUMP.matcher(head).replaceAll(" "));
    }

    /** Whether there are {@code wanted}, and each is among {@code terms}: "supplies" will do for "supplier". */
    private static boolean hasAll(Collection<String> terms, List<String> wanted) {
        return !wanted.isEmpty()
                && wanted.stream()
                        .allMatch(one ->
                                terms.stream().anyMatch(term -> Naming.same(one, term) || Naming.same(term, one)));
    }
}
