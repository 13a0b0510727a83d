package dev.darm.cli.sim;

import dev.darm.cli.sim.PaperClaim.Computed;
import dev.darm.cli.sim.PaperClaim.Finding;
import dev.darm.cli.sim.PaperClaim.NotMeasured;
import dev.darm.cli.sim.PaperClaim.Recorded;
import dev.darm.cli.sim.PaperClaim.Simulated;
import java.io.PrintWriter;
import java.util.List;

/** The claims of the papers as text for a terminal. */
final class ClaimList {

    private static final int COLUMNS = 100;
    private static final String LABEL = "  %-13s";

    private ClaimList() {}

    /** Each claim with its finding, under the name of its paper. Those that can be computed are, meanwhile. */
    static void print(List<PaperClaim> claims, PrintWriter out) {
        out.println("The figures that the papers claim (docs/papers.md), each beside one of these:");
        row("scenario", "measured by a run of this build in the simulator", out);
        row("computed", "worked out just now, by this build's code or by the paper's formula", out);
        row("recorded", "measured earlier, and not now; the page that is named tells more", out);
        row("not measured", "with the reason", out);
        String paper = "";
        for (PaperClaim claim : claims) {
            if (!claim.paper().equals(paper)) {
                paper = claim.paper();
                out.printf("%n%s%n%s%n", paper, "=".repeat(paper.length()));
            }
            out.printf("%n%s%n", claim.at());
            row("paper", claim.says(), out);
            print(claim.finding(), out);
        }
        out.flush();
    }

    private static void print(Finding finding, PrintWriter out) {
        switch (finding) {
            case Simulated run ->
                row("scenario", "run ./darm claims (" + String.join(", ", run.scenarios()) + ")", out);
            case Computed(ClaimComputation computation) -> row("computed", computation.result(), out);
            case Recorded(String figures, String conditions, String command, String page, String heading) -> {
                row("recorded", figures, out);
                row("conditions", conditions, out);
                row("to repeat", command, out);
                row("see", page + ", \"" + heading + "\"", out);
            }
            case NotMeasured(String reason) -> row("not measured", reason, out);
        }
    }

    static void printCounts(List<PaperClaim> claims, PrintWriter out) {
        out.printf(
                "%n%d claims: %d measured by a scenario, %d computed now, %d recorded earlier, %d not measured.%n",
                claims.size(),
                count(claims, Simulated.class),
                count(claims, Computed.class),
                count(claims, Recorded.class),
                count(claims, NotMeasured.class));
        out.flush();
    }

    private static long count(List<PaperClaim> claims, Class<? extends Finding> kind) {
        return claims.stream().map(PaperClaim::finding).filter(kind::isInstance).count();
    }

    /** Breaks lines between words, but not before a per cent sign. */
    private static void row(String label, String text, PrintWriter out) {
        StringBuilder line = new StringBuilder(LABEL.formatted(label));
        for (String word : text.split(" (?!%)", -1)) {
            if (line.length() + 1 + word.length() > COLUMNS) {
                out.println(line);
                line = new StringBuilder(LABEL.formatted(""));
            }
            line.append(' ').append(word);
        }
        out.println(line);
    }
}
