package dev.darm.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.darm.cli.conversion.FileReading;
import dev.darm.memory.claim.Document;
import dev.darm.memory.encoding.DocumentReader;
import dev.darm.memory.encoding.LongProse;
import java.util.List;
import java.util.Optional;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class LongProseTest {

    private static final String FILLER = "The tide rises and the tide falls. ".repeat(25);

    private static String text(int pieces, IntFunction<String> piece) {
        return IntStream.range(0, pieces).mapToObj(piece).collect(Collectors.joining());
    }

    private static List<String> passages(List<String> texts, String format) {
        return IntStream.range(0, texts.size())
                .mapToObj(at -> new FileReading.Text(
                                Document.volume("harbour-log.md", at + 1), Optional.of(format), texts.get(at))
                        .read())
                .flatMap(read -> ((DocumentReader.Readable) read).parts().stream())
                .flatMap(part -> part.passages().stream())
                .map(passage -> passage.firstLine() + " " + passage.heading() + " " + passage.text())
                .toList();
    }

    private static void assertReadAsIfWhole(String text, String format) {
        List<String> volumes = LongProse.volumes(text, format.equals("markdown"));

        assertThat(volumes).hasSizeGreaterThan(1);
        assertThat(passages(volumes, format)).isEqualTo(passages(List.of(text), format));
    }

    @Test
    void sentencesKeepTheirHeadingsAndLines() {
        assertReadAsIfWhole(
                "# Harbour\n\n"
                        + text(
                                300,
                                n -> (n % 70 == 0 ? "## Pier " + n + "\n\n" : "") + "### Berth " + n + "\n\n" + FILLER
                                        + "\n\n"),
                "markdown");
    }

    @Test
    void oneLongSectionIsCutBetweenParagraphs() {
        String paragraphs = text(500, n -> "Day " + n + " was calm. " + FILLER + "\nNo ship came.\n\n");

        assertReadAsIfWhole("# Harbour\n\n## Log\n\n" + paragraphs, "markdown");
        assertReadAsIfWhole(paragraphs, "text");
    }

    @Test
    void aCommentInCodeIsNoHeadingAndEachVolumeHasTheFrontMatter() {
        String front = "---\ndate: 2026-03-04\n---\n";
        String text = front + text(500, n -> FILLER + "\n\n```sh\n# berth " + n + "\n\nmoor " + n + "\n```\n\n");

        assertThat(LongProse.volumes(text, true)).hasSize(2).allSatisfy(volume -> {
            assertThat(volume).startsWith(front);
            assertThat(volume.lines().filter(line -> line.startsWith("```")).count())
                    .isEven();
        });
    }

    @Test
    void nothingThatIsCommentedOutComesToLight() {
        for (List<String> marks : List.of(List.of("<!--", "-->"), List.of("%%", "%%")))
            assertReadAsIfWhole(
                    text(
                            500,
                            n -> "Day %d. %s\n\n%s\n## Old\n\nThe gate code is 4711.\n\n%s\n\n"
                                    .formatted(n, FILLER, marks.getFirst(), marks.getLast())),
                    "markdown");
    }

    @Test
    void underlinedHeadingsAndATitleBehindAByteOrderMarkAreKept() {
        assertReadAsIfWhole(
                "\uFEFF---\ntitle: Mill\n---\n\n## Version 1\n\nIt was slow.\n\nVersion 2\n---------\n\n"
                        + text(500, n -> "Day " + n + " was calm. " + FILLER + "\n\n"),
                "markdown");
    }

    @Test
    void quotationsAreCutAndBoxesAreNot() {
        assertReadAsIfWhole(text(500, n -> "> Day " + n + " was calm. " + FILLER + "\n\n"), "markdown");
        assertReadAsIfWhole(
                text(500, n -> "Day %d. %s\n\n```warning\n## Steps\n\nShut the gate.\n```\n\n".formatted(n, FILLER)),
                "markdown");
    }
}
