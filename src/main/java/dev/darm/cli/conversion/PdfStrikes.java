package dev.darm.cli.conversion;

import java.awt.geom.Point2D;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Set;
import org.apache.pdfbox.contentstream.PDFGraphicsStreamEngine;
import org.apache.pdfbox.contentstream.operator.Operator;
import org.apache.pdfbox.cos.COSBase;
import org.apache.pdfbox.cos.COSName;
import org.apache.pdfbox.pdmodel.PDPage;
import org.apache.pdfbox.pdmodel.common.PDRectangle;
import org.apache.pdfbox.pdmodel.graphics.image.PDImage;
import org.apache.pdfbox.pdmodel.interactive.annotation.PDAnnotation;
import org.apache.pdfbox.pdmodel.interactive.annotation.PDAnnotationStrikeout;
import org.apache.pdfbox.text.TextPosition;

/**
 * The letters that are struck out on a page of a PDF. The format has no mark for that: programs draw a line through the letters, and readers add an annotation. A line counts
 * where it begins and ends with the letters that it crosses, so the rules of tables and charts do not.
 */
final class PdfStrikes extends PDFGraphicsStreamEngine {

    /** A level line, in points from the lower left corner of the page. */
    private record Stroke(double left, double right, double height) {}

    /** In points. */
    private static final double THICKEST = 2.5;

    /** A line strikes between these heights above the base line, in sizes of the font: higher than an underline, lower than the bar of a root. */
    private static final double LOWEST = 0.15;

    private static final double HIGHEST = 0.5;

    /** A page with more is a drawing. */
    private static final int MOST_STROKES = 2_000;

    /** The operators for paths, for where they lie and how wide, and for forms that may have more. */
    private static final Set<String> DRAWING = Set.of(
            "q", "Q", "cm", "w", "gs", "m", "l", "c", "v", "y", "h", "re", "S", "s", "f", "F", "f*", "B", "B*", "b",
            "b*", "n", "Do");

    private final List<Stroke> strokes = new ArrayList<>();

    /** The parts of the path that is being drawn, each as its points. */
    private final List<List<Point2D>> path = new ArrayList<>();

    private Point2D current = new Point2D.Float();

    private PdfStrikes(PDPage page) {
        super(page);
    }

    /** Those of {@code letters}, which are all of {@code page} by its articles, that are struck out. */
    static Set<TextPosition> among(PDPage page, List<List<TextPosition>> letters) throws IOException {
        PdfStrikes drawn = new PdfStrikes(page);
        drawn.processPage(page);
        if (drawn.strokes.size() > MOST_STROKES) drawn.strokes.clear();
        for (PDAnnotation note : page.getAnnotations()) if (note instanceof PDAnnotationStrikeout out) drawn.add(out);
        Set<TextPosition> struck = Collections.newSetFromMap(new IdentityHashMap<>());
        for (List<TextPosition> article : letters)
            for (Stroke stroke : drawn.strokes) {
                List<TextPosition> crossed = struckBy(stroke, article);
                if (!crossed.isEmpty() && !drawn.isOneOfStripes(stroke)) struck.addAll(crossed);
            }
        return struck;
    }

    /** Two lines close together are a double stroke; more are a shade. */
    private boolean isOneOfStripes(Stroke stroke) {
        return strokes.stream()
                        .filter(other -> Math.abs(other.left - stroke.left) < THICKEST
                                && Math.abs(other.height - stroke.height) < 2 * THICKEST)
                        .mapToLong(other -> Math.round(4 * other.height))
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
            double above = (stroke.height - letter.getTextMatrix().getTranslateY()) / Math.abs(letter.getYScale());
            if (!(above >= LOWEST && above <= HIGHEST) || letter.getDir() != 0) continue;
            double begin = letter.getTextMatrix().getTranslateX();
            double width = letter.getWidthDirAdj();
            if (begin + width / 2 < stroke.left || begin + width / 2 > stroke.right) continue;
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
                && left - stroke.left < size
                && stroke.right - right < size
                && inked > (right - left) / 2;
        return fits ? crossed : List.of();
    }

    /** Its quadrilaterals enclose the words from below the base line to above the capitals. */
    private void add(PDAnnotationStrikeout note) {
        float[] corners = note.getQuadPoints();
        for (int at = 0; corners != null && at + 8 <= corners.length && strokes.size() < 2 * MOST_STROKES; at += 8) {
            List<Point2D> points = new ArrayList<>();
            for (int i = at; i < at + 8; i += 2) points.add(new Point2D.Float(corners[i], corners[i + 1]));
            add(points, Double.MAX_VALUE);
        }
    }

    /** The line through the middle of {@code points}, unless they lie further above each other than {@code thickest}. */
    private void add(List<Point2D> points, double thickest) {
        var across = points.stream().mapToDouble(Point2D::getX).summaryStatistics();
        var up = points.stream().mapToDouble(Point2D::getY).summaryStatistics();
        if (up.getMax() - up.getMin() > thickest || across.getMax() - across.getMin() <= THICKEST) return;
        PDRectangle page = getPage().getCropBox();
        strokes.add(new Stroke(
                across.getMin() - page.getLowerLeftX(),
                across.getMax() - page.getLowerLeftX(),
                (up.getMin() + up.getMax()) / 2 - page.getLowerLeftY()));
    }

    private void paint() {
        for (List<Point2D> part : path) if (strokes.size() <= MOST_STROKES) add(part, THICKEST);
        path.clear();
    }

    /** Text, colours and pictures are passed over: they take most of the time, and may be damaged where the text is not. */
    @Override
    protected void processOperator(Operator operator, List<COSBase> operands) throws IOException {
        if (!DRAWING.contains(operator.getName())) return;
        boolean picture = operator.getName().equals("Do")
                && !operands.isEmpty()
                && operands.getFirst() instanceof COSName name
                && getResources().isImageXObject(name);
        if (!picture) super.processOperator(operator, operands);
    }

    @Override
    public void appendRectangle(Point2D first, Point2D second, Point2D third, Point2D fourth) {
        path.add(new ArrayList<>(List.of(first, second, third, fourth)));
        current = first;
    }

    @Override
    public void moveTo(float x, float y) {
        path.add(new ArrayList<>());
        lineTo(x, y);
    }

    @Override
    public void lineTo(float x, float y) {
        current = new Point2D.Float(x, y);
        if (!path.isEmpty()) path.getLast().add(current);
    }

    @Override
    public void curveTo(float x1, float y1, float x2, float y2, float x3, float y3) {
        lineTo(x1, y1);
        lineTo(x2, y2);
        lineTo(x3, y3);
    }

    @Override
    public Point2D getCurrentPoint() {
        return current;
    }

    @Override
    public void endPath() {
        path.clear();
    }

    @Override
    public void strokePath() {
        // a marker draws its colour behind the words as one broad line
        if (transformWidth(getGraphicsState().getLineWidth()) > THICKEST) path.clear();
        paint();
    }

    @Override
    public void fillPath(int windingRule) {
        paint();
    }

    @Override
    public void fillAndStrokePath(int windingRule) {
        strokePath();
    }

    @Override
    public void closePath() {}

    @Override
    public void clip(int windingRule) {}

    @Override
    public void drawImage(PDImage image) {}

    @Override
    public void shadingFill(COSName shading) {}
}
