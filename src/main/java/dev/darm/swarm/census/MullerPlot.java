package dev.darm.swarm.census;

import dev.darm.swarm.genome.Lineage;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * The shares of lineages over time, each drawn within its ancestor (Muller 1932).
 *
 * @param bands to be drawn in this order, one over the other
 */
public record MullerPlot(List<Band> bands) {

    private static final int MOST_BANDS = 60;

    /** A clade that never had this share is drawn as a part of its ancestor. */
    private static final double LEAST_SHARE = 0.01;

    private static final String AXES = """
            <g fill="currentColor" font-size="16"><path d="M0 0V300H1000M-6 0H0M-6 150H0M-6 300H0" fill="none" stroke="currentColor"/>
            <g text-anchor="end"><text x="-10" y="6">100 %</text><text x="-10" y="156">50 %</text><text x="-10" y="306">0 %</text>
            <text x="1000" y="324">end</text></g><text y="324">start</text><text x="500" y="324" text-anchor="middle">time</text></g>""";

    /**
     * A lineage with all its descendants.
     *
     * @param points of its polygon as SVG writes them, in a box of 1000 (time) by 300 (all agents)
     * @param colour as CSS writes it
     */
    public record Band(String lineage, String colour, String points) {}

    /** The plot of samples that were taken at even distances; without bands for fewer than two. */
    public static MullerPlot of(List<List<Specimen>> samples) {
        if (samples.size() < 2) return new MullerPlot(List.of());
        List<Lineage> drawn = notable(samples);
        int[] parents = new int[drawn.size()];
        for (int i = 1; i < parents.length; i++) {
            parents[i] = i - 1;
            while (!drawn.get(i).descendsFrom(drawn.get(parents[i]))) parents[i] = parents[parents[i]];
        }
        List<ArrayDeque<String>> outlines =
                drawn.stream().map(any -> new ArrayDeque<String>()).toList();
        for (int time = 0; time < samples.size(); time++) {
            double[] shares = shares(drawn, samples.get(time));
            double[] tops = tops(shares, parents);
            long x = Math.round(1000.0 * time / (samples.size() - 1));
            for (int i = 0; i < shares.length; i++) {
                outlines.get(i).addFirst(x + "," + Math.round(300 * tops[i]));
                outlines.get(i).addLast(x + "," + Math.round(300 * (tops[i] + shares[i])));
            }
        }
        return new MullerPlot(IntStream.range(0, drawn.size())
                .mapToObj(i -> new Band(drawn.get(i).brief(), colour(drawn.get(i)), String.join(" ", outlines.get(i))))
                .toList());
    }

    /** Whether it shows more than the founder, from which all descend. */
    public boolean hasLineages() {
        return bands.size() > 1;
    }

    /** The founder, and the clades that were largest at some time; ancestors first. */
    private static List<Lineage> notable(List<List<Specimen>> samples) {
        TreeMap<Lineage, Double> peaks = new TreeMap<>(Map.of(Lineage.FOUNDER, 1.0));
        for (List<Specimen> sample : samples) {
            List<FamilyTree.Clade> clades = new FamilyTree(sample).clades();
            for (FamilyTree.Clade clade : clades) {
                double share = (double) clade.total() / clades.getFirst().total();
                if (share >= LEAST_SHARE) peaks.merge(clade.lineage(), share, Math::max);
            }
        }
        return peaks.entrySet().stream()
                .sorted(Map.Entry.<Lineage, Double>comparingByValue().reversed())
                .limit(MOST_BANDS)
                .map(Map.Entry::getKey)
                .sorted()
                .toList();
    }

    private static double[] shares(List<Lineage> drawn, List<Specimen> sample) {
        double all = sample.stream().mapToDouble(Specimen::weight).sum();
        double[] shares = new double[drawn.size()];
        for (Specimen one : sample)
            for (int i = 0; i < shares.length; i++)
                if (one.lineage().descendsFrom(drawn.get(i))) shares[i] += one.weight() / all;
        return shares;
    }

    /** The upper edge of each band: what is left of an ancestor lies in equal parts around its descendants. */
    private static double[] tops(double[] shares, int[] parents) {
        double[] left = shares.clone();
        int[] children = new int[shares.length];
        for (int i = 1; i < shares.length; i++) {
            left[parents[i]] -= shares[i];
            children[parents[i]]++;
        }
        double[] tops = new double[shares.length];
        double[] filled = new double[shares.length];
        for (int i = 1; i < shares.length; i++) {
            int parent = parents[i];
            filled[parent] += left[parent] / (children[parent] + 1);
            tops[i] = tops[parent] + filled[parent];
            filled[parent] += shares[i];
        }
        return tops;
    }

    private static String colour(Lineage lineage) {
        if (lineage.generation() == 0) return "#9aa0a6";
        return "hsl(" + Math.floorMod(lineage.id(), 360) + ",55%," + (45 + Math.floorMod(lineage.id() >> 16, 25))
                + "%)";
    }

    /** The drawing with its axes, which takes the width of its page. */
    public String svg() {
        return bands.stream()
                .map(band -> "<polygon fill=\"%s\" points=\"%s\"><title>%s</title></polygon>"
                        .formatted(band.colour(), band.points(), band.lineage()))
                .collect(Collectors.joining(
                        "\n",
                        "<svg viewBox=\"-70 -12 1080 345\" role=\"img\" aria-label=\"Shares of lineages over time\">",
                        AXES + "</svg>"));
    }
}
