package dev.darm.cli.conversion;

import dev.darm.cli.conversion.PdfDrawing.Stroke;
import java.util.ArrayList;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Set;
import org.apache.pdfbox.text.TextPosition;

/**
 * The letters that are struck out on a page of a PDF. The format has no mark for that: programs draw a line through the letters, and readers add an annotation. A line counts
 * where it begins and ends with the letters that it crosses, so the rules of tables and charts do not.
 */
final class PdfStrikes {

    /** A line strikes between these heights above the base line, in sizes of the font: higher than an underline, lower than the bar of a root. */
    private static final double LOWEST = 0.15;

    private static final double HIGHEST = 0.5;

    private PdfStrikes() {}

    /** Those of {@code letters}, which are all of a page by its articles, that one of its {@code strokes} strikes out. */
    static Set<TextPosition> among(List<Stroke> strokes, List<List<TextPosition>> letters) {
        Set<TextPosition> struck = Collections.newSetFromMap(new IdentityHashMap<>());
        for (List<TextPosition> article : letters)
            for (Stroke stroke : strokes) {
                List<TextPosition> crossed = struckBy(stroke, article);
                if (!crossed.isEmpty() && !isOneOfStripes(stroke, strokes)) struck.addAll(crossed);
            }
        return struck;
    }

    /** Two lines close together are a double stroke; more are a shade. */
    private static boolean isOneOfStripes(Stroke stroke, List<Stroke> strokes) {
        return strokes.stream()
                        .filter(other -> Math.abs(other.left() - stroke.left()) < PdfDrawing.THICKEST
                                && Math.abs(other.height() - stroke.height()) < 2 * PdfDrawing.THICKEST)
                        .mapToLong(other -> Math.round(4 * other.height()))
                        .distinct()
                        .count()
                > 2;
    }

    private static List<TextPosition> struckBy(Stroke stroke, List<TextPosition> letters) {
        List<TextPosition> crossed = new ArrayList<>();
        double left = Double.MAX_VALUE;
        double right = -Double.MAX_VALUE;
        double inked = 0;
        double size = 0;
        for (TextPosition letter : letters) {
            double above = (stroke.height() - letter.getTextMatrix().getTranslateY()) / Math.abs(letter.getYScale());
            if (!(above >= LOWEST && above <= HIGHEST) || letter.getDir() != 0) continue;
            double begin = letter.getTextMatrix().getTranslateX();
            double width = letter.getWidthDirAdj();
            if (begin + width / 2 < stroke.left() || begin + width / 2 > stroke.right()) continue;
            crossed.add(letter);
            left = Math.min(left, begin);
            right = Math.max(right, begin + width);
            inked += width;
            size = Math.max(size, Math.abs(letter.getYScale()));
        }
        // a bar through one letter makes another sign of it
        boolean fits = (crossed.size() > 1
                        || crossed.size() == 1
                                && crossed.getFirst().getUnicode().matches("\\d"))
                && left - stroke.left() < size
                && stroke.right() - right < size
                && inked > (right - left) / 2;
        return fits ? crossed : List.of();
    }
}
