package dev.darm.cli.conversion;

import dev.darm.cli.conversion.PdfLine.Cell;
import dev.darm.cli.conversion.PdfLine.Word;
import dev.darm.memory.encoding.Superscript;
import java.io.IOException;
import java.io.Writer;
import java.nio.file.Path;
import java.text.Bidi;
import java.text.Normalizer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.apache.pdfbox.Loader;
import org.apache.pdfbox.cos.COSDictionary;
import org.apache.pdfbox.cos.COSName;
import org.apache.pdfbox.io.IOUtils;
import org.apache.pdfbox.pdmodel.PDDocument;
import org.apache.pdfbox.pdmodel.PDPage;
import org.apache.pdfbox.pdmodel.encryption.InvalidPasswordException;
import org.apache.pdfbox.pdmodel.font.PDFont;
import org.apache.pdfbox.pdmodel.font.PDFontDescriptor;
import org.apache.pdfbox.pdmodel.graphics.form.PDFormXObject;
import org.apache.pdfbox.pdmodel.interactive.form.PDAcroForm;
import org.apache.pdfbox.text.PDFTextStripper;
import org.apache.pdfbox.text.TextPosition;
import org.jspecify.annotations.Nullable;

/** A PDF as Markdown: its lines with place, size and weight, which {@link PdfLayout} makes paragraphs and headings. */
final class PdfMarkdown {

    private PdfMarkdown() {}

    static void read(Path file, TextSink out) throws IOException, NotConverted {
        BuiltInFonts.use();
        try (PDDocument document =
                Loader.loadPDF(file.toFile(), "", null, null, IOUtils.createMemoryOnlyStreamCache())) {
            if (!printFields(document)) out.pass(new Omission(Omission.Kind.FORM, ""));
            PdfTags tags = PdfTags.of(document);
            Lines lines = new Lines(tags);
            lines.writeText(document, Writer.nullWriter());
            if (lines.found.isEmpty())
                throw new NotConverted(
                        "it holds no text, perhaps pictures of pages; let a program for text recognition read it first");
            for (int page : pictured(document, lines.found)) out.pass(new Omission(Omission.Kind.PICTURED_PAGE, page));
            String body = PdfLayout.markdown(lines.found, tags.tables());
            boolean titled = body.startsWith("# ") || body.contains("\n# ");
            out.markdown("", titled ? FrontMatter.NONE : FrontMatter.title(title(document)), body);
        } catch (InvalidPasswordException e) {
            throw new NotConverted("it needs a password; save it without one");
        }
    }

    /** Makes what was filled into a form a part of its pages; returns whether it could. */
    private static boolean printFields(PDDocument document) {
        try {
            PDAcroForm form = document.getDocumentCatalog().getAcroForm();
            if (form != null) form.flatten();
            return true;
        } catch (IOException | RuntimeException e) {
            // the library cannot draw every field, and the pages are worth reading without them
            return false;
        }
    }

    /** The pages, from 1, that have no text and are not blank, as those of a scanner. */
    private static List<Integer> pictured(PDDocument document, List<PdfLine> lines) {
        Set<Integer> written = lines.stream().map(PdfLine::page).collect(Collectors.toSet());
        List<Integer> pictured = new ArrayList<>();
        int number = 0;
        for (PDPage page : document.getPages()) {
            if (written.contains(++number) || page.getResources() == null) continue;
            if (page.getResources().getXObjectNames().iterator().hasNext()) pictured.add(number);
        }
        return pictured;
    }

    /** The title that the file states, unless it is the name of a file, as many programs write it. */
    private static String title(PDDocument document) {
        String title = document.getDocumentInformation().getTitle();
        if (title == null || title.toLowerCase(Locale.ROOT).matches("untitled.*|microsoft word - .*|.*\\.\\w{2,5}"))
            return "";
        return title;
    }

    /** Gathers lines; what the class above writes goes nowhere. */
    private static final class Lines extends PDFTextStripper {

        /** In widths of a letter. The library's 0.3 misses the spaces of tightly set lines; 0.15 parts words. */
        private static final float WORD_GAP = 0.2f;

        private static final Pattern LIGATURE = Pattern.compile("[\\uFB00-\\uFB06]");
        private static final Pattern BASE = Pattern.compile(".*\\d");
        private static final Pattern SPACE = Pattern.compile("[\\s\\p{Z}]+");

        private final List<PdfLine> found = new ArrayList<>();
        private final Map<PDFont, Letters> fonts = new IdentityHashMap<>();
        private final List<Word> words = new ArrayList<>();
        private final List<TextPosition> signs = new ArrayList<>();
        private Set<TextPosition> struck = Set.of();
        private @Nullable PdfDrawing drawing;
        private double height = 1;

        /** Whether the line is at its end, unless a denominator comes. */
        private boolean broken;

        private final PdfTags tags;

        /** For each marked content that is open, where its text stands in a table. */
        private final Deque<Optional<PdfTags.Place>> marked = new ArrayDeque<>();

        /** Of the letters of this page that stand in a table. */
        private final Map<TextPosition, PdfTags.Place> places = new IdentityHashMap<>();

        /** Those in which the words of this line stand. */
        private final Set<Optional<PdfTaggedTable>> tables = new HashSet<>();

        /** How many forms are being drawn. */
        private int forms;

        Lines(PdfTags tags) {
            this.tags = tags;
            setAverageCharTolerance(WORD_GAP);
        }

        @Override
        public void beginMarkedContentSequence(COSName tag, @Nullable COSDictionary properties) {
            super.beginMarkedContentSequence(tag, properties);
            marked.push(
                    forms == 0 && properties != null && properties.containsKey(COSName.MCID)
                            ? tags.at(getCurrentPage(), properties.getInt(COSName.MCID))
                            : place());
        }

        @Override
        public void endMarkedContentSequence() {
            super.endMarkedContentSequence();
            if (!marked.isEmpty()) marked.pop();
        }

        @Override
        public void showForm(PDFormXObject form) throws IOException {
            forms++;
            try {
                super.showForm(form);
            } finally {
                forms--;
            }
        }

        private Optional<PdfTags.Place> place() {
            return marked.isEmpty() ? Optional.empty() : marked.getFirst();
        }

        @Override
        protected void processTextPosition(TextPosition letter) {
            place().ifPresent(place -> places.put(letter, place));
            super.processTextPosition(letter);
        }

        @Override
        protected void startPage(PDPage page) {
            marked.clear();
            places.clear();
            height = Math.max(1, page.getCropBox().getHeight());
            if (page.getRotation() % 180 != 0)
                height = Math.max(1, page.getCropBox().getWidth());
        }

        @Override
        protected void writePage() throws IOException {
            drawing = PdfDrawing.on(getCurrentPage());
            struck = PdfStrikes.among(drawing.strokes(), getCharactersByArticle());
            super.writePage();
        }

        @Override
        protected void writeString(String text, List<TextPosition> positions) {
            if (positions.isEmpty()) return;
            if (broken && isDenominator(text, positions)) {
                Word upper = words.removeLast();
                words.add(new Word(upper.left(), upper.right(), upper.text() + "/" + text));
                if (places.get(positions.getFirst()) instanceof PdfTags.Place place)
                    place.paragraph().appendText("/" + text);
                broken = false;
                return;
            }
            if (broken) finish();
            signs.addAll(positions);
            // the library has put a script that runs to the left in its order
            if (Bidi.requiresBidi(text.toCharArray(), 0, text.length())) {
                add(positions, text.strip());
                return;
            }
            int from = 0;
            for (int at = 0; at <= positions.size(); at++) {
                boolean space = at == positions.size()
                        || SPACE.matcher(positions.get(at).getUnicode()).matches();
                if (!space && (at == from || !jumpsBack(positions.get(from), positions.get(at)))) continue;
                if (at > from) add(positions.subList(from, at));
                from = space ? at + 1 : at;
            }
        }

        /** Whether {@code sign} stands left of the {@code first} of its word: forms are often drawn value first, label second. */
        private static boolean jumpsBack(TextPosition first, TextPosition sign) {
            return first.getXDirAdj() - sign.getXDirAdj() > Math.max(size(sign), sign.getWidthDirAdj());
        }

        private void add(List<TextPosition> letters) {
            StringBuilder word = new StringBuilder();
            TextPosition first = letters.getFirst();
            for (TextPosition letter : letters) {
                if (struck.contains(letter)) continue;
                String text = letter.getUnicode();
                if (isRaised(letter, first) && isExponent(text, word)) text = Superscript.behind(word, text);
                // a soft hyphen that is drawn is a hyphen
                if (text.equals("\u00AD")) word.append(letter.getWidthDirAdj() > 0 ? "-" : "");
                else
                    word.append(
                            LIGATURE.matcher(text).find() ? Normalizer.normalize(text, Normalizer.Form.NFKC) : text);
            }
            if (!word.isEmpty()) add(letters, word.toString());
            else if (struck.contains(first) && !words.isEmpty()) {
                // the gap that it leaves parts no columns
                Word before = words.getLast();
                if (first.getXDirAdj() - before.right() < size(first))
                    words.set(words.size() - 1, new Word(before.left(), end(letters.getLast()), before.text()));
            }
        }

        private void add(List<TextPosition> letters, String word) {
            words.add(new Word(letters.getFirst().getXDirAdj(), end(letters.getLast()), word));
            PdfTags.Place place = places.get(letters.getFirst());
            tables.add(Optional.ofNullable(place).map(PdfTags.Place::table));
            if (place != null)
                place.table()
                        .add(
                                place.paragraph(),
                                words.getLast(),
                                is(letters.getFirst(), Letters::bold),
                                getCurrentPageNo());
        }

        /** Whether {@code sign} is smaller and higher than the one with which its word begins. */
        private static boolean isRaised(TextPosition sign, TextPosition first) {
            return size(sign) < size(first) * 0.85 && first.getYDirAdj() - sign.getYDirAdj() > size(first) * 0.2;
        }

        /** Whether a raised {@code sign} is an exponent or the mark of a note: 2³² is not 232, nor $500¹ $5001. */
        private static boolean isExponent(String sign, CharSequence word) {
            return sign.matches("\\d")
                    || sign.matches("[+\\u2212-]") && BASE.matcher(word).matches();
        }

        /** Whether {@code text} is a number in small letters right below such a one, which the library takes for the end of a line. */
        private boolean isDenominator(String text, List<TextPosition> place) {
            if (words.size() < 2
                    || !text.matches("\\d{1,3}")
                    || !words.getLast().text().matches("\\d{1,3}")) return false;
            Word upper = words.getLast();
            return size(place.getFirst()) < size(signs.getFirst()) * 0.85
                    && Math.abs(upper.left() + upper.right() - place.getFirst().getXDirAdj() - end(place.getLast()))
                            < 2;
        }

        @Override
        protected void writeLineSeparator() {
            broken = true;
        }

        @Override
        protected void endPage(PDPage page) {
            finish();
        }

        @Override
        protected void endArticle() throws IOException {
            finish();
            super.endArticle();
        }

        private void finish() {
            if (!words.isEmpty()) {
                TextPosition first = signs.getFirst();
                // the blank behind the number of an item may have the size of the heading above
                double size = signs.stream()
                        .filter(sign -> !SPACE.matcher(sign.getUnicode()).matches())
                        .mapToDouble(Lines::size)
                        .max()
                        .orElse(size(first));
                double left = words.getFirst().left();
                if (drawing != null && drawing.hasBulletBefore(first))
                    words.addFirst(new Word(left - size, left - size / 2, "\u2022"));
                else if (isARing(first))
                    words.set(0, new Word(left, words.getFirst().right(), "\u2022"));
                List<Cell> cells = PdfLine.cells(words, size);
                found.add(new PdfLine(
                        getCurrentPageNo(),
                        first.getYDirAdj() / height,
                        first.getYDirAdj(),
                        cells.getFirst().left(),
                        cells.getLast().right(),
                        size,
                        mostly(Letters::bold),
                        mostly(Letters::fixed),
                        cells));
                for (Optional<PdfTaggedTable> table : tables)
                    table.ifPresent(one -> one.add(found.getLast(), tables.size() == 1));
            }
            words.clear();
            signs.clear();
            tables.clear();
            broken = false;
        }

        /** Word's bullet for the second level is an "o" in Courier. */
        private boolean isARing(TextPosition first) {
            return words.size() > 1
                    && words.getFirst().text().equals("o")
                    && is(first, Letters::fixed)
                    && !mostly(Letters::fixed)
                    && words.get(1).left() - words.getFirst().right() > size(first) / 2;
        }

        private boolean is(TextPosition letter, Predicate<Letters> kind) {
            return letter.getFont() != null && kind.test(fonts.computeIfAbsent(letter.getFont(), Letters::of));
        }

        private boolean mostly(Predicate<Letters> kind) {
            long those = signs.stream().filter(sign -> is(sign, kind)).count();
            return those * 10 > signs.size() * 9L;
        }

        private static double end(TextPosition sign) {
            return sign.getXDirAdj() + sign.getWidthDirAdj();
        }

        /** In whole points on the paper: programs scale fonts by odd factors, and whole pages too. */
        private static double size(TextPosition sign) {
            return Math.floor(Math.abs(sign.getYScale()));
        }
    }

    /** The letters of a font, as far as they tell headings and code. */
    private record Letters(boolean bold, boolean fixed) {

        private static final Pattern BOLD = Pattern.compile("Bold|Black|Heavy|CMBX|-Bd|Demi");
        private static final Pattern FIXED = Pattern.compile("Mono|Courier|CMTT|CMSLTT|Typewriter|Consolas|Menlo");

        static Letters of(PDFont font) {
            String name = String.valueOf(font.getName());
            PDFontDescriptor descriptor = font.getFontDescriptor();
            return new Letters(
                    BOLD.matcher(name).find() || descriptor != null && descriptor.isForceBold(),
                    FIXED.matcher(name).find() || descriptor != null && descriptor.isFixedPitch());
        }
    }
}
