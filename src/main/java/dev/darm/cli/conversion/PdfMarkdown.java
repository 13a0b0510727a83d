package dev.darm.cli.conversion;

import dev.darm.cli.conversion.PdfLine.Cell;
import dev.darm.cli.conversion.PdfLine.Word;
import java.io.IOException;
import java.io.Writer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import org.apache.pdfbox.Loader;
import org.apache.pdfbox.io.IOUtils;
import org.apache.pdfbox.pdmodel.PDDocument;
import org.apache.pdfbox.pdmodel.PDPage;
import org.apache.pdfbox.pdmodel.encryption.InvalidPasswordException;
import org.apache.pdfbox.pdmodel.font.PDFont;
import org.apache.pdfbox.pdmodel.font.PDFontDescriptor;
import org.apache.pdfbox.text.PDFTextStripper;
import org.apache.pdfbox.text.TextPosition;

/** A PDF as Markdown: its lines with place, size and weight, which {@link PdfLayout} makes paragraphs and headings. */
final class PdfMarkdown {

    private PdfMarkdown() {}

    static void read(Path file, TextSink out) throws IOException, NotConverted {
        BuiltInFonts.use();
        try (PDDocument document =
                Loader.loadPDF(file.toFile(), "", null, null, IOUtils.createMemoryOnlyStreamCache())) {
            Lines lines = new Lines();
            lines.writeText(document, Writer.nullWriter());
            if (lines.found.isEmpty())
                throw new NotConverted(
                        "it holds no text, perhaps pictures of pages; let a program for text recognition read it first");
            String body = PdfLayout.markdown(lines.found);
            boolean titled = body.startsWith("# ") || body.contains("\n# ");
            out.markdown("", titled ? FrontMatter.NONE : FrontMatter.title(title(document)), body);
        } catch (InvalidPasswordException e) {
            throw new NotConverted("it needs a password; save it without one");
        }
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

        /** A gap between words that is wider than this many times the size of the letters parts columns. */
        private static final double COLUMN_GAP = 1.3;

        /** In widths of a letter. The library's 0.3 misses the spaces of tightly set lines; 0.15 parts words. */
        private static final float WORD_GAP = 0.2f;

        private static final Pattern SPACE = Pattern.compile("[\\s\\p{Z}]+");

        private final List<PdfLine> found = new ArrayList<>();
        private final Map<PDFont, Letters> fonts = new IdentityHashMap<>();
        private final List<Cell> cells = new ArrayList<>();
        private final List<Word> words = new ArrayList<>();
        private final List<TextPosition> signs = new ArrayList<>();
        private double height = 1;

        Lines() {
            setAverageCharTolerance(WORD_GAP);
        }

        @Override
        protected void startPage(PDPage page) {
            height = Math.max(1, page.getCropBox().getHeight());
            if (page.getRotation() % 180 != 0)
                height = Math.max(1, page.getCropBox().getWidth());
        }

        @Override
        protected void writeString(String text, List<TextPosition> positions) {
            signs.addAll(positions);
            List<String> parts =
                    SPACE.splitAsStream(text).filter(part -> !part.isEmpty()).toList();
            List<List<TextPosition>> places = betweenSpaces(positions);
            if (places.size() == parts.size()) for (int i = 0; i < parts.size(); i++) add(parts.get(i), places.get(i));
            // a sign may stand for several letters, with a space among them
            else if (!parts.isEmpty() && !positions.isEmpty()) add(String.join(" ", parts), positions);
        }

        private static List<List<TextPosition>> betweenSpaces(List<TextPosition> positions) {
            List<List<TextPosition>> runs = new ArrayList<>();
            int from = 0;
            for (int at = 0; at <= positions.size(); at++) {
                if (at < positions.size()
                        && !SPACE.matcher(positions.get(at).getUnicode()).matches()) continue;
                if (at > from) runs.add(positions.subList(from, at));
                from = at + 1;
            }
            return runs;
        }

        private void add(String word, List<TextPosition> place) {
            TextPosition first = place.getFirst();
            if (!words.isEmpty() && first.getXDirAdj() - words.getLast().right() > size(first) * COLUMN_GAP)
                finishCell();
            words.add(new Word(first.getXDirAdj(), end(place.getLast()), word));
        }

        @Override
        protected void writeLineSeparator() {
            finish();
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

        private void finishCell() {
            if (!words.isEmpty()) cells.add(new Cell(List.copyOf(words)));
            words.clear();
        }

        private void finish() {
            finishCell();
            if (!cells.isEmpty()) {
                TextPosition first = signs.getFirst();
                double size = signs.stream().mapToDouble(Lines::size).max().orElse(0);
                found.add(new PdfLine(
                        getCurrentPageNo(),
                        first.getYDirAdj() / height,
                        first.getYDirAdj(),
                        first.getXDirAdj(),
                        end(signs.getLast()),
                        size,
                        mostly(Letters::bold),
                        mostly(Letters::fixed),
                        List.copyOf(cells)));
            }
            cells.clear();
            signs.clear();
        }

        private boolean mostly(Predicate<Letters> kind) {
            long those = signs.stream()
                    .map(TextPosition::getFont)
                    .filter(Objects::nonNull)
                    .filter(font -> kind.test(fonts.computeIfAbsent(font, Letters::of)))
                    .count();
            return those * 10 > signs.size() * 9L;
        }

        private static double end(TextPosition sign) {
            return sign.getXDirAdj() + sign.getWidthDirAdj();
        }

        /** In half points: programs scale fonts by odd factors. */
        private static double size(TextPosition sign) {
            return Math.round(Math.abs(sign.getFontSizeInPt()) * 2) / 2.0;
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
