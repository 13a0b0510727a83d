package dev.darm.agent;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.darm.cli.conversion.Conversion;
import dev.darm.cli.conversion.ConversionLimits;
import dev.darm.cli.conversion.FileFormat;
import dev.darm.cli.conversion.NotConverted;
import dev.darm.codec.Hash;
import dev.darm.memory.claim.Document;
import dev.darm.memory.claim.ExtractedClaim;
import dev.darm.memory.claim.LongTermEntry;
import dev.darm.memory.claim.Mention;
import dev.darm.memory.claim.Passage;
import dev.darm.memory.encoding.ClaimExtractor;
import dev.darm.memory.encoding.DocumentReader;
import dev.darm.memory.encoding.Encoder;
import dev.darm.memory.longterm.ClaimBody;
import dev.darm.memory.recall.Bench;
import dev.darm.memory.recall.Found;
import dev.darm.memory.recall.MemoryFilter;
import dev.darm.memory.recall.Portion;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Questions on articles from a file in the form of SQuAD, of which three in four were fed: each fourth article is left out in turn, and what
 * it holds cannot be answered. A file with questions of its own that no article answers is fed as a whole. An article may be a document as people have
 * it: then it has its {@code text} and the {@code name} of the file beside the paragraphs that are asked about.
 *
 * <p>Instead of a file there may be a folder with documents in {@code docs} and {@code questions.json}: a list of {@code {"question", "right"}}, where what is right
 * matches that expression, in capitals or not; without one, the documents do not say it. A file that ends with {@code .txt} has {@link NotesWithQuestions}.
 */
final class Quiz {

    /** The day on which the questions are asked: after all documents were written. */
    private static final LocalDate TODAY = LocalDate.of(2027, 1, 1);

    /**
     * A question, and what recall gives for it.
     *
     * @param fed whether memory has the article, or the documents say it
     * @param right tells whether a claim answers
     * @param names tells whether an answer in words of its own does
     * @param best the same when a reranker has read the best two
     * @param unread the same before a reranker has read it
     * @param memory that was asked
     * @param kind of question, such as "plain words"; empty where the quiz does not say
     */
    record Asked(
            boolean fed,
            String question,
            Predicate<String> right,
            Predicate<String> names,
            Found.Context found,
            Found.Context best,
            Found.Context unread,
            Bench memory,
            String kind) {

        /** Whether the words settle it, so that the reranker is not asked. */
        boolean isLiteral(double caution) {
            return unread.unread()
                    && choice(unread, caution).toRead(Optional.empty(), false).isEmpty();
        }

        /** The candidates by which {@code ask} judges it: read no further than it takes. */
        Found.Context judgedBy(double caution) {
            if (isLiteral(caution)) return unread;
            return choice(best, caution)
                            .toRead(Optional.of(Portion.Answers.BEST), false)
                            .isEmpty()
                    ? best
                    : readAgain(caution);
        }

        /** All that was read, after a second reading where {@code ask} wants one. */
        Found.Context readAgain(double caution) {
            Optional<Portion> next = choice(found, caution).toRead(Optional.of(Portion.Answers.ALL), false);
            return next.orElse(null) instanceof Portion.Again again ? read(found, again) : found;
        }

        Found.Context read(Found.Context among, Portion portion) {
            try {
                return memory.read(question, among, portion);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }

        /** After the later claims were read that may be newer answers. */
        Extraction.Outcome outcome(double caution) {
            Choice choice = choice(judgedBy(caution), caution);
            Optional<Portion.Later> later = choice.newerToRead();
            if (later.isPresent()) choice = choice(read(choice.found(), later.get()), caution);
            return choice.newer().updated(choice.direct(), caution);
        }

        Choice choice(Found.Context among, double caution) {
            return Choice.of(question, among, TODAY, caution);
        }

        boolean isRight(String text) {
            return fed && right.test(text);
        }
    }

    /** Whether {@code text} is a sentence of the paragraph, perhaps behind the words of its place, that holds the answer. */
    private static boolean holds(String text, String paragraph, List<String> gold) {
        int place = text.indexOf(": ");
        boolean whole = place < 0 || paragraph.contains(plain(text));
        String plain = plain(whole ? text : text.substring(place + 2));
        return paragraph.contains(plain) && gold.stream().anyMatch(plain::contains);
    }

    /** The articles that are asked about. */
    enum Part {
        /** Those of even number, that {@link RankerTraining} learns from. */
        LESSONS,
        OTHERS,
        /** All of them, and all are fed. */
        WHOLE
    }

    private final Part part;
    private final Optional<Encoder> sentences;
    private final Consumer<Asked> each;

    private Quiz(Part part, Optional<Encoder> sentences, Consumer<Asked> each) {
        this.part = part;
        this.sentences = sentences;
        this.each = each;
    }

    /**
     * Asks the questions of {@code file}, without the sentence encoder.
     *
     * @param part of a file that has questions of its own without an answer, always the whole
     */
    static void ask(Path file, Part part, Consumer<Asked> each) throws IOException {
        new Quiz(part, Optional.empty(), each).ask(file);
    }

    /** The same with a sentence encoder, which may be a reranker too. */
    static void ask(Path file, Part part, Encoder sentences, Consumer<Asked> each) throws IOException {
        new Quiz(part, Optional.of(sentences), each).ask(file);
    }

    private void ask(Path file) throws IOException {
        if (Files.isDirectory(file)) {
            askFolder(file);
            return;
        }
        JsonNode quiz = file.toString().endsWith(".txt")
                ? NotesWithQuestions.read(file)
                : new ObjectMapper().readTree(file.toFile());
        JsonNode articles = quiz.path("data");
        boolean whole = part == Part.WHOLE || quiz.has("unanswerable");
        for (int out = 0; out < (whole ? 1 : 4); out++) {
            try (Bench memory = new Bench("a", Bench.settings("darm.recall.top-k = 30"), sentences)) {
                Set<Hash> known = new HashSet<>();
                for (int a = 0; a < articles.size(); a++)
                    if (whole || a % 4 != out)
                        for (ExtractedClaim claim : claims(articles.get(a), a))
                            if (known.add(claim.claim().id())) memory.learn(entry(claim));
                for (int a = 0; a < articles.size(); a++)
                    for (JsonNode paragraph : articles.get(a).path("paragraphs"))
                        for (JsonNode one : paragraph.path("qas"))
                            if (whole || (part == Part.LESSONS) == (a % 2 == 0))
                                ask(
                                        memory,
                                        whole || a % 4 != out,
                                        paragraph.path("context").asText(),
                                        one);
                for (JsonNode one : quiz.path("unanswerable")) ask(memory, false, "", one);
            }
        }
    }

    private void ask(Bench memory, boolean fed, String paragraph, JsonNode one) throws IOException {
        String question = one.isTextual() ? one.asText() : one.path("question").asText();
        List<String> gold = new ArrayList<>();
        one.path("answers").forEach(answer -> gold.add(plain(answer.path("text").asText())));
        String whole = plain(paragraph);
        if (memory.askUnread(question, MemoryFilter.NONE) instanceof Found.Context found)
            each.accept(new Asked(
                    fed,
                    question,
                    text -> holds(text, whole, gold),
                    text -> gold.stream().anyMatch(plain(text)::contains),
                    read(memory, question, found, Portion.Answers.ALL),
                    read(memory, question, found, Portion.Answers.BEST),
                    found,
                    memory,
                    ""));
    }

    private static Found.Context read(Bench memory, String question, Found.Context found, Portion portion)
            throws IOException {
        return found.unread() ? memory.read(question, found, portion) : found;
    }

    /** Learns the documents of a folder; their claims by id. */
    static NavigableMap<String, ExtractedClaim> learn(Path folder, Bench memory) throws IOException {
        Collection<List<ExtractedClaim>> claims = claimsIn(folder);
        for (List<ExtractedClaim> all : claims)
            memory.learn(entry(all.getFirst())
                    .saidAt(all.stream()
                            .limit(ClaimBody.MAX_SOURCES)
                            .map(one -> new Mention(one.source(), one.heading()))
                            .toList()));
        return byId(claims);
    }

    /** The same where nobody is to ask for them. */
    static NavigableMap<String, ExtractedClaim> claimsById(Path folder) throws IOException {
        return byId(claimsIn(folder));
    }

    private static NavigableMap<String, ExtractedClaim> byId(Collection<List<ExtractedClaim>> claims) {
        NavigableMap<String, ExtractedClaim> known = new TreeMap<>();
        for (List<ExtractedClaim> all : claims)
            known.put(all.getFirst().claim().id().hex(), all.getFirst());
        return known;
    }

    /** Each claim of the documents of a folder, at all its places. */
    private static Collection<List<ExtractedClaim>> claimsIn(Path folder) throws IOException {
        Path docs = folder.resolve("docs");
        List<Path> files;
        try (Stream<Path> all = Files.walk(docs)) {
            files = all.filter(Files::isRegularFile).sorted().toList();
        }
        Map<Hash, List<ExtractedClaim>> places = new LinkedHashMap<>();
        for (Path file : files)
            for (ExtractedClaim claim : claims(docs.relativize(file).toString(), file))
                places.computeIfAbsent(claim.claim().id(), none -> new ArrayList<>())
                        .add(claim);
        return places.values();
    }

    /**
     * Asks the questions of {@code answers.tsv} in {@code folder}. Before each stand the first digits of the claims that answer it, with commas between, or {@code -} where the
     * documents do not say it.
     */
    static void askOfClaims(Path folder, Encoder sentences, Consumer<Asked> each) throws IOException {
        try (Bench memory = new Bench("a", Bench.settings(""), Optional.of(sentences))) {
            NavigableMap<String, ExtractedClaim> known = learn(folder, memory);
            for (String line : Files.readAllLines(folder.resolve("answers.tsv"))) {
                String[] fields = line.split("\t", 2);
                boolean fed = !fields[0].equals("-");
                Set<String> right = new HashSet<>();
                for (ExtractedClaim one : named(fields[0], known))
                    right.add(one.claim().text().replace('\n', ' '));
                // a later version of DARM may read the document another way
                if (fed && right.isEmpty()) continue;
                if (memory.askUnread(fields[1], MemoryFilter.NONE) instanceof Found.Context found)
                    each.accept(new Asked(
                            fed,
                            fields[1],
                            right::contains,
                            right::contains,
                            read(memory, fields[1], found, Portion.Answers.ALL),
                            read(memory, fields[1], found, Portion.Answers.BEST),
                            found,
                            memory,
                            ""));
            }
        }
    }

    /** The claims whose ids begin with {@code digits}, which have commas between them. */
    static List<ExtractedClaim> named(String digits, NavigableMap<String, ExtractedClaim> known) {
        return Stream.of(digits.split(","))
                .flatMap(some -> known.subMap(some, some + "g").values().stream())
                .toList();
    }

    private void askFolder(Path folder) throws IOException {
        try (Bench memory = new Bench("a", Bench.settings(""), sentences)) {
            learn(folder, memory);
            for (JsonNode one :
                    new ObjectMapper().readTree(folder.resolve("questions.json").toFile())) {
                String question = one.path("question").asText();
                String right = one.path("right").asText();
                Predicate<String> matches = matching(right);
                if (memory.askUnread(question, MemoryFilter.NONE) instanceof Found.Context found)
                    each.accept(new Asked(
                            !right.isEmpty(),
                            question,
                            matches,
                            matches,
                            read(memory, question, found, Portion.Answers.ALL),
                            read(memory, question, found, Portion.Answers.BEST),
                            found,
                            memory,
                            one.path("type").asText()));
            }
        }
    }

    /** Tells the claims that the expression {@code right} of a question takes for its answer. */
    static Predicate<String> matching(String right) {
        Pattern wanted = Pattern.compile(right, Pattern.CASE_INSENSITIVE | Pattern.DOTALL);
        return text -> wanted.matcher(text).find()
                || wanted.matcher(text.replace('\u2024', '.')).find();
    }

    private static String plain(String text) {
        return text.toLowerCase(Locale.ROOT).replaceAll("[^\\p{L}\\p{N}]+", " ").strip();
    }

    private static List<ExtractedClaim> claims(JsonNode article, int number) {
        if (article.has("text"))
            return claims(article.path("name").asText(), article.path("text").asText());
        StringBuilder text =
                new StringBuilder("# " + article.path("title").asText().replace('_', ' ') + "\n\n");
        article.path("paragraphs")
                .forEach(one -> text.append(one.path("context").asText().replace('\n', ' '))
                        .append("\n\n"));
        return claims(number + ".md", text.toString());
    }

    /** As {@code ./darm ingest} feeds it. */
    private static List<ExtractedClaim> claims(String name, Path file) throws IOException {
        byte[] bytes = Files.readAllBytes(file);
        Optional<FileFormat> format = FileFormat.of(file.toString(), bytes);
        if (format.isPresent())
            try (Conversion conversion = new Conversion(ConversionLimits.DEFAULT)) {
                List<ExtractedClaim> claims = new ArrayList<>();
                conversion.convert(
                        file,
                        format.get(),
                        text -> claims.addAll(claims(
                                name + text.name(),
                                text.text(),
                                Optional.of(
                                        text.markdown()
                                                ? DocumentReader.Format.MARKDOWN
                                                : DocumentReader.Format.TEXT))));
                return claims;
            } catch (NotConverted e) {
                if (!format.get().isGuessed()) throw new IOException(file + ": " + e.reason(), e);
            }
        return claims(name, new String(bytes, StandardCharsets.UTF_8));
    }

    private static List<ExtractedClaim> claims(String name, String text) {
        return claims(name, text, Optional.empty());
    }

    private static List<ExtractedClaim> claims(String name, String text, Optional<DocumentReader.Format> format) {
        List<ExtractedClaim> claims = new ArrayList<>();
        if (read(name, text, format) instanceof DocumentReader.Readable readable)
            for (Document part : readable.parts())
                for (Passage passage : part.passages()) claims.addAll(ClaimExtractor.extract(passage));
        return claims;
    }

    private static DocumentReader.Reading read(String name, String text, Optional<DocumentReader.Format> format) {
        try {
            return DocumentReader.read(
                    name,
                    new ByteArrayInputStream(text.getBytes(StandardCharsets.UTF_8)),
                    Instant.EPOCH,
                    DocumentReader.Limits.DEFAULT,
                    format);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static LongTermEntry entry(ExtractedClaim claim) {
        return new LongTermEntry(
                Hash.of("salt " + claim.claim().text()),
                claim.claim(),
                List.of(claim.source()),
                claim.heading(),
                claim.confidence(),
                0.5,
                1,
                LongTermEntry.Standing.HELD,
                Instant.EPOCH);
    }
}
