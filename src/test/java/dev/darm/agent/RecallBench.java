package dev.darm.agent;

import dev.darm.cli.encoder.Sentences;
import dev.darm.memory.encoding.Encoder;
import dev.darm.memory.encoding.Sketch;
import dev.darm.memory.recall.Care;
import dev.darm.memory.recall.Found;
import dev.darm.memory.recall.MemoryFilter;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletionStage;

/** Says how often a quick search has the answer first and among five, with sketches and without: {@code <questions of Quiz>…}. */
final class RecallBench {

    private static final int MOST = 5;

    int asked;
    int first;
    int among;
    int encoded;

    /** The encoder without its reranker; under another name than its own no sketch compares with it. */
    private record Named(Sentences sentences, String version) implements Encoder {

        @Override
        public int dimensions() {
            return sentences.dimensions();
        }

        @Override
        public CompletionStage<float[]> encode(String text) {
            return sentences.encode(text);
        }
    }

    private RecallBench() {}

    public static void main(String[] args) throws IOException {
        Sentences sentences = new Sentences();
        for (boolean sketches : new boolean[] {false, true}) {
            RecallBench all = of(List.of(args), sentences, sketches);
            System.out.printf(
                    "%-14s %d questions: first %.1f %%, among five %.1f %%; %.0f %% wait for the encoder%n",
                    sketches ? "with sketches" : "encoder alone",
                    all.asked,
                    100.0 * all.first / all.asked,
                    100.0 * all.among / all.asked,
                    100.0 * all.encoded / all.asked);
        }
    }

    static RecallBench of(List<String> files, Sentences sentences, boolean sketches) throws IOException {
        RecallBench all = new RecallBench();
        for (String file : files)
            Quiz.ask(
                    Path.of(file),
                    Quiz.Part.WHOLE,
                    new Named(sentences, sketches ? Sketch.ENCODER : "alone"),
                    all::take);
        return all;
    }

    private void take(Quiz.Asked one) {
        if (!one.fed()) return;
        try {
            int before = one.memory().encodedQuestions();
            var found = (Found.Context) one.memory().glance(one.question(), Care.quickFor(MOST), MemoryFilter.NONE);
            int place = Find.of(one.question(), found, MOST).stream()
                    .map(find -> one.isRight(find.claim().claim().text()))
                    .toList()
                    .indexOf(true);
            asked++;
            if (place == 0) first++;
            if (place >= 0) among++;
            encoded += one.memory().encodedQuestions() - before;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
