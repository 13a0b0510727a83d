package dev.darm.cli.conversion;

import java.awt.geom.Point2D;
import java.io.IOException;
import java.util.ArrayList;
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

/** The level lines and the dots that are drawn on a page of a PDF: the former may {@linkplain PdfStrikes strike words out}, and the latter be the bullets of a list. */
final class PdfDrawing extends PDFGraphicsStreamEngine {

    /** A level line, in points from the lower left corner of the page. */
    record Stroke(double left, double right, double height) {}

    /** @param height of its middle; both places as those of a {@link Stroke} */
    private record Dot(double right, double height, double width) {}

    /** Of a stroke, in points. */
    static final double THICKEST = 2.5;

    private static final double WIDEST_DOT = 16;

    /** A page with more is a picture. */
    private static final int MOST_STROKES = 2_000;

    private static final int MOST_DOTS = 500;

    /** The operators for paths, for where they lie and how wide, and for forms that may have more. */
    private static final Set<String> DRAWING = Set.of(
            "q", "Q", "cm", "w", "gs", "m", "l", "c", "v", "y", "h", "re", "S", "s", "f", "F", "f*", "B", "B*", "b",
            "b*", "n", "Do");

    private final List<Stroke> strokes = new ArrayList<>();

    private final List<Dot> dots = new ArrayList<>();

    /** The parts of the path that is being drawn, each as its points. */
    private final List<List<Point2D>> path = new ArrayList<>();

    private Point2D current = new Point2D.Float();

    private PdfDrawing(PDPage page) {
        super(page);
    }

    static PdfDrawing on(PDPage page) throws IOException {
        PdfDrawing drawn = new PdfDrawing(page);
        drawn.processPage(page);
        if (drawn.strokes.size() > MOST_STROKES) drawn.strokes.clear();
        if (drawn.dots.size() > MOST_DOTS) drawn.dots.clear();
        for (PDAnnotation note : page.getAnnotations()) if (note instanceof PDAnnotationStrikeout out) drawn.add(out);
        return drawn;
    }

    List<Stroke> strokes() {
        return strokes;
    }

    /** Whether a dot stands close before {@code letter}, at half its height: browsers draw the bullets of a list, and write no sign for them. */
    boolean hasBulletBefore(TextPosition letter) {
        double size = Math.abs(letter.getYScale());
        return letter.getDir() == 0
                && dots.stream().anyMatch(dot -> {
                    double gap = (letter.getTextMatrix().getTranslateX() - dot.right) / size;
                    double above = (dot.height - letter.getTextMatrix().getTranslateY()) / size;
                    double width = dot.width / size;
                    return gap > 0.1 && gap < 1.5 && above > 0.1 && above < 0.6 && width > 0.15 && width < 0.6;
                });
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

    /** A disc, a ring or a square: small, as wide as high, and of more than one line. */
    private void addIfADot(List<Point2D> points) {
        var across = points.stream().mapToDouble(Point2D::getX).summaryStatistics();
        var up = points.stream().mapToDouble(Point2D::getY).summaryStatistics();
        double width = across.getMax() - across.getMin();
        if (points.size() < 4 || width > WIDEST_DOT || Math.abs(up.getMax() - up.getMin() - width) > width / 4) return;
        PDRectangle page = getPage().getCropBox();
        dots.add(new Dot(
                across.getMax() - page.getLowerLeftX(), (up.getMin() + up.getMax()) / 2 - page.getLowerLeftY(), width));
    }

    private void paint() {
        for (List<Point2D> part : path) {
            if (strokes.size() <= MOST_STROKES) add(part, THICKEST);
            if (dots.size() <= MOST_DOTS) addIfADot(part);
        }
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
