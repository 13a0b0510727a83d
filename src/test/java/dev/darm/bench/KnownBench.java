package dev.darm.bench;

import com.fasterxml.jackson.databind.JsonNode;
import dev.darm.crypto.SigningKey;
import dev.darm.ledger.block.Genesis;
import dev.darm.ledger.block.GenesisFile;
import dev.darm.node.keys.KeyFolder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;

/**
 * Measures what costs a node more, and what does not, the more claims it knows: {@code [--sentences] <documents>…}, ten claims each. With {@code BESIDE} in the
 * environment, a node of the build in that checkout, with 7,000 claims, is asked in turns with it.
 */
final class KnownBench {

    private static final int ASKED = 900;
    private static final int OTHERS_DOCUMENTS = 700;
    private static final int TURNS = 6;
    private static final String AT_ONCE = "darm.consolidation.min-age = 0 s";
    private static final int LOOKS = 50;
    private static final int FED = 10;
    private static final int LOOK_EVERY_MILLIS = 20;
    private static final long REST_MILLIS = 30_000;

    private final Bed bed;

    private KnownBench(Bed bed) {
        this.bed = bed;
    }

    public static void main(String[] args) throws Exception {
        boolean sentences = args[0].equals("--sentences");
        for (String documents : List.of(args).subList(sentences ? 1 : 0, args.length)) {
            try (Bed bed = Bed.make(1, AT_ONCE + (sentences ? "\ndarm.encoding.kind = auto" : ""))) {
                bed.start();
                bed.stop();
                new KnownBench(bed).run(Integer.parseInt(documents));
            }
        }
    }

    private void run(int documents) throws Exception {
        Path data = bed.data(0);
        Path file = data.resolveSibling("genesis.json");
        Genesis genesis = GenesisFile.read(file.toString(), Files.readString(file));
        SigningKey key = KeyFolder.validatorKey(data.resolveSibling("keys"), "node-1");
        int claims = GrownFolder.grow(data, genesis, key, "node-1", documents);
        long millis = bed.start();
        System.out.printf("%,d claims known:%n", claims);
        Report.line("  start to ready", Report.text("%.1f s, processor %.1f s", millis / 1000.0, bed.cpuSeconds()));
        do Thread.sleep(REST_MILLIS);
        while (isEncoding());
        List<String> questions = questions(documents);
        times("  a question, asked for the first time", ASKED, i -> ask(questions.get(i % questions.size())));
        String other = System.getenv().getOrDefault("BESIDE", "");
        if (!other.isEmpty())
            beside(Path.of(other), questions.stream().skip(ASKED).toList());
        times("  status", LOOKS, i -> bed.status(0));
        times("  the page for Prometheus", LOOKS, i -> bed.send(0, "GET", "/metrics", ""));
        times("  one more claim, from feeding to long-term memory", FED, this::learn);
    }

    /** After a start a node makes its vectors, and makes them anew once it has the statistics of its words. */
    private boolean isEncoding() throws IOException, InterruptedException {
        JsonNode counts = bed.status(0).path("counts");
        return counts.path("sentence vectors due").asLong()
                        + counts.path("vectors outdated").asLong()
                > 0;
    }

    private static List<String> questions(int documents) {
        List<String> questions = new ArrayList<>(Corpus.of(1, documents).questions());
        Collections.shuffle(questions, new Random(1));
        return questions;
    }

    /** The first turn warms the other node up, and no question is asked twice. */
    private void beside(Path checkout, List<String> questions) throws Exception {
        if (questions.size() < TURNS) {
            Report.line("  in turns", "left out: so few documents leave no new questions");
            return;
        }
        try (Bed its = Bed.make(checkout, 1, AT_ONCE);
                Scratch pages = new Scratch(Files.createTempDirectory("darm-pages"))) {
            its.start();
            for (Corpus.Page page : Corpus.of(1, OTHERS_DOCUMENTS).pages())
                Files.writeString(pages.folder().resolve(page.name()), page.text());
            its.learn(pages.folder());
            Thread.sleep(REST_MILLIS);
            KnownBench other = new KnownBench(its);
            List<String> others = questions(OTHERS_DOCUMENTS);
            List<Double> ours = new ArrayList<>();
            List<Double> theirs = new ArrayList<>();
            int each = Math.min(questions.size(), others.size()) / TURNS;
            for (int turn = 0; turn < TURNS; turn++) {
                int from = turn * each;
                List<Double> here = millis(each, i -> ask(questions.get(from + i)));
                List<Double> there = millis(each, i -> other.ask(others.get(from + i)));
                if (turn == 0) continue;
                ours.addAll(here);
                theirs.addAll(there);
            }
            report(Report.text("  in turns, %,d questions: this build", ours.size()), ours);
            report(Report.text("  … the other, with %,d claims", other.known()), theirs);
        }
    }

    private interface Work {
        void once(int i) throws IOException, InterruptedException;
    }

    /** The first third warms up. */
    private static void times(String what, int count, Work work) throws IOException, InterruptedException {
        report(what, millis(count, work).subList(count / 3, count));
    }

    private static List<Double> millis(int count, Work work) throws IOException, InterruptedException {
        List<Double> millis = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            long from = System.nanoTime();
            work.once(i);
            millis.add((System.nanoTime() - from) / 1e6);
        }
        return millis;
    }

    private static void report(String what, List<Double> millis) {
        Report.line(
                what,
                Report.text(
                        "p50 %.1f ms, p90 %.1f ms, p99 %.1f ms, the slowest %.1f ms",
                        Report.quantile(millis, 0.5),
                        Report.quantile(millis, 0.9),
                        Report.quantile(millis, 0.99),
                        Collections.max(millis)));
    }

    private void ask(String question) throws IOException, InterruptedException {
        bed.send(
                0,
                "POST",
                "/darm/ask",
                Bed.JSON.createObjectNode().put("question", question).toString());
    }

    private void learn(int i) throws IOException, InterruptedException {
        long before = known();
        bed.feed(0, List.of(new Corpus.Page("new-" + i + ".md", "The pump of Elmford " + i + " lifts 30 litres.\n")));
        while (known() == before) Thread.sleep(LOOK_EVERY_MILLIS);
    }

    private long known() throws IOException, InterruptedException {
        JsonNode counts = bed.status(0).path("counts");
        return counts.path("ltm claims").asLong();
    }
}
