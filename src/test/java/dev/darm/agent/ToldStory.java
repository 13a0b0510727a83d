package dev.darm.agent;

import dev.darm.gateway.port.ToldClaims;
import dev.darm.memory.claim.ExtractedClaim;
import dev.darm.memory.encoding.Encoder;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A story of what one agent tells its memory, a sentence a minute, and of what it asks then. A line with {@code -} is told and holds, one with {@code ~} is told and
 * outdated by a later one, and {@code ? question | expression} is answered by the sentence that has the expression, or with {@code -} by none.
 */
record ToldStory(List<String> lines) {

    private static final Instant BEGINS = Instant.parse("2025-12-01T09:00:00Z");

    /** How a question went. */
    enum Verdict {
        RIGHT,
        /** The answer is right, and calls what still holds outdated or contested. */
        MISLEADING,
        WRONG,
        REFUSED,
        RIGHTLY_REFUSED,
        ANSWERED_THOUGH_ABSENT
    }

    record Asked(Answer answer, Verdict verdict) {}

    /** Those of {@code text}, which blank lines part. */
    static List<ToldStory> in(String text) {
        return Stream.of(text.strip().split("\n\n+"))
                .map(story -> new ToldStory(story.lines().toList()))
                .toList();
    }

    /** Tells and asks it, in a memory of its own and without heads, which may withdraw what a later word corrects. */
    List<Asked> run(Optional<? extends Encoder> sentences) throws IOException {
        List<Asked> asked = new ArrayList<>();
        Set<String> holding = new HashSet<>();
        if (lines.stream().noneMatch(line -> line.startsWith("?"))) return asked;
        try (AgentWithNotes agent = new AgentWithNotes(sentences)) {
            for (int at = 0; at < lines.size(); at++) {
                String words = lines.get(at).substring(2);
                if (lines.get(at).startsWith("?")) {
                    String[] parts = words.split(" \\| ", 2);
                    Answer answer = agent.ask(parts[0]);
                    asked.add(new Asked(answer, verdict(answer, parts[1], holding)));
                    continue;
                }
                for (ExtractedClaim claim : ToldClaims.of("aide", words, BEGINS.plusSeconds(61L * at))) {
                    agent.learn(claim);
                    if (lines.get(at).startsWith("-")) holding.add(claim.claim().text());
                }
            }
        }
        return asked;
    }

    private static Verdict verdict(Answer answer, String right, Set<String> holding) {
        if (right.equals("-")) return answer.abstained() ? Verdict.RIGHTLY_REFUSED : Verdict.ANSWERED_THOUGH_ABSENT;
        if (answer.abstained()) return Verdict.REFUSED;
        if (!Pattern.compile(right, Pattern.CASE_INSENSITIVE)
                .matcher(answer.text())
                .find()) return Verdict.WRONG;
        boolean misleads = Stream.concat(
                        answer.before().stream(), answer.otherwise().stream().map(Answer.Otherwise::said))
                .anyMatch(other -> holding.contains(other.text()));
        return misleads ? Verdict.MISLEADING : Verdict.RIGHT;
    }
}
