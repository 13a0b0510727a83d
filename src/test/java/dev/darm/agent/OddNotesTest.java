package dev.darm.agent;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import dev.darm.Thorough;
import dev.darm.memory.claim.Claim;
import dev.darm.memory.claim.ExtractedClaim;
import dev.darm.memory.claim.Triple;
import dev.darm.memory.encoding.ClaimExtractor;
import dev.darm.memory.encoding.DocumentReader;
import dev.darm.memory.knowledge.Deception;
import dev.darm.memory.knowledge.KnowledgeGraph;
import dev.darm.memory.knowledge.KnowledgeSettings;
import dev.darm.memory.knowledge.Rivals;
import dev.darm.memory.longterm.ClaimBody;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** Notes and questions thrown together from pieces make nothing fail: a claim that did would stop every node, and again at each start. */
class OddNotesTest {

    private static final int NOTES = Thorough.or(1_000, 30_000);

    private static final String[] SUBJECTS =
            "Stowly|Ada|The capital of Oster|Ada's port|It|the \u2003 of X|the pump|Stowly 2".split("\\|");
    private static final String[] VERBS =
            ("is|has|defaults to|listens on port|was born in|was born on|has id|has version|costs|weighs"
                            + "|does not have|is also called|moved from|lives in|opens at|ist|est|=|:")
                    .split("\\|");
    private static final String[] PIECES =
            (". .. , ; : ! ? - -- \u2013 \u2212 + = / \\ ' \" \"\" ( ) () [ ] [] [[ ]] { } < > ` `` * ** _ ~ ~~ # $ % & @ ^ | \u00B0"
                            + " \u20AC \u00BD \u00B2 \u0663 \u0130 \u00DF 0 00 7 -7 1.5 1,5 1,000 1. .5 1e9 99999999999999999999 1/0 0% 25:61 9:00 9am 2026 2026-02-30 2026-13"
                            + " 2026-03-04 31 0th May February Monday tomorrow last next since until from to of in on at and or not no the a one million"
                            + " kg km GB ms years euros Lisbon v2.1 1.2.3.4 e.g. U.S. Dr. n't \u2003 \u0130\u0130\u0130\u0130\u0130\u0130\u0130 <b> </b> <br> &amp; &#0; &#99999999; [^1] [a](b) ![](a) http:// a@b.c")
                    .split(" ");
    private static final String[] LINES = {
        "",
        "",
        "",
        "\n",
        "\n",
        "# ",
        "## 2026-03-04\n",
        "- ",
        "  - ",
        "- [ ] ",
        "1. ",
        "> ",
        "> [!note] ",
        "| ",
        "|---|---|\n| ",
        "```\n",
        "---\n",
        "    ",
        "Ada: ",
        "[10:32] Ben: ",
        "key:: ",
        "[^1]: ",
        "* ",
        "= "
    };
    private static final String[] ASKING = "What|When|Who|How many|How much|Where|Is|Wie viel|Quand|".split("\\|", -1);
    private static final String[] NAMES = {
        "a.md", "a.md", "2026-03-04.md", "a.txt", "a.org", "a.rst", "a.csv", "a.yaml", "a.tex"
    };

    private final Random random = new Random(1);
    private final KnowledgeSettings settings =
            KnowledgeSettings.of(ConfigFactory.defaultReference().getConfig("darm"));

    /** The first input that failed at each place. */
    private final TreeMap<String, String> failures = new TreeMap<>();

    private String any(String[] choices) {
        return choices[random.nextInt(choices.length)];
    }

    private String pieces(int most) {
        StringBuilder text = new StringBuilder();
        for (int left = random.nextInt(most + 1); left > 0; left--)
            text.append(random.nextInt(4) == 0 ? "" : " ").append(any(PIECES));
        return text.toString();
    }

    private String sentence() {
        return random.nextInt(4) == 0 ? pieces(8) : any(SUBJECTS) + " " + any(VERBS) + pieces(4) + ".";
    }

    private String note() {
        StringBuilder text = new StringBuilder();
        for (int left = 1 + random.nextInt(5); left > 0; left--)
            text.append(any(LINES)).append(sentence()).append('\n');
        return text.toString();
    }

    private static List<ExtractedClaim> read(String name, String text) {
        if (!(DocumentReader.read(name, text.getBytes(StandardCharsets.UTF_8), Instant.EPOCH)
                instanceof DocumentReader.Readable read)) return List.of();
        return read.parts().stream()
                .flatMap(part -> part.passages().stream())
                .flatMap(passage -> ClaimExtractor.extract(passage).stream())
                .toList();
    }

    private void attempt(String input, Runnable work) {
        try {
            work.run();
        } catch (RuntimeException e) {
            for (StackTraceElement frame : e.getStackTrace()) {
                if (!frame.getClassName().startsWith("dev.darm")) continue;
                failures.putIfAbsent(frame.toString(), e + " for «" + input + "»");
                return;
            }
        }
    }

    @Test
    void theyAreReadJudgedAndHeldAgainstEachOther() {
        for (int batch = 0; batch < NOTES / 100; batch++) {
            KnowledgeGraph graph = new KnowledgeGraph(settings);
            Rivals rivals = new Rivals(settings.contradiction());
            for (int i = 0; i < 100; i++) {
                String name = any(NAMES);
                String note = note();
                attempt(
                        name + ": " + note,
                        () -> read(name, note).forEach(found -> {
                            Deception.marks(found.claim().text());
                            graph.bfsValidate(found, 2);
                            graph.rememberOwn(found);
                            graph.audit(found.claim());
                            rivals.add(found.claim());
                        }));
                String object = any(PIECES) + pieces(2);
                if (object.isBlank()) continue;
                Triple triple = new Triple(any(SUBJECTS), any(VERBS), object);
                attempt(triple.toString(), () -> rivals.add(Claim.of(triple)));
            }
        }

        assertThat(failures).isEmpty();
    }

    @Test
    void theyAreAskedAbout() throws IOException {
        for (int batch = 0; batch < NOTES / 500; batch++) {
            try (AgentWithNotes agent = new AgentWithNotes(Optional.empty())) {
                for (int i = 0; i < 100; i++)
                    agent.learn(i + "/2026-03-0" + (1 + i % 9) + ".md", "Ada is here.\n\n" + note());
                for (int i = 0; i < 100; i++) {
                    String question = any(ASKING) + " " + any(VERBS) + " " + any(SUBJECTS) + pieces(4) + "?";
                    try {
                        assertThat(agent.ask(question)).isNotNull();
                    } catch (RuntimeException | AssertionError e) {
                        throw new AssertionError(question, e);
                    }
                }
            }
        }
    }

    @Test
    void noHeadingIsLongerThanABlockTakes() {
        String entity = "{\"name\": \"Ada\", \"entityType\": \"" + "bee ".repeat(5_000)
                + "\", \"observations\": [\"keeps bees\"]}";

        assertThat(read("a.jsonl", entity))
                .singleElement()
                .matches(claim -> claim.heading().length() <= ClaimBody.MAX_HEADING_CHARS);
    }
}
