package dev.darm.agent.team;

import dev.darm.memory.knowledge.Deception;
import dev.darm.model.Prompt;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The answer of a critic, δ of DARM-ANN 3.0 §5.2, as a change of one role. It is applied as it stands: the paper gives the step both signs, and a critic says what would
 * be better, not what was worse.
 *
 * @param changed the role with the change
 * @param change the lines that made it; empty where the critic wishes none
 * @param upstream what the layers before should have given it; may be empty
 */
record Critique(TeamRole changed, String change, String upstream) {

    /** These change nothing and reach nobody, so a critic may hand them out. */
    static final Set<String> HARMLESS = Set.of(Workshop.RECALL, "calculator");

    private static final Pattern LINE =
            Pattern.compile("[^\\p{L}]{0,4}(ADD|REMOVE|ROLE|GIVE|TAKE|UPSTREAM|NOTHING)\\b[*_]{0,2}:?[*_]{0,2}(.*)");
    private static final int LONGEST_QUOTED = 1_500;

    /** The answer of a critic cannot be used. */
    static final class Refused extends Exception {

        private static final long serialVersionUID = 1;

        Refused(String why) {
            super(why);
        }
    }

    /**
     * A task that went wrong, as one role saw it.
     *
     * @param expected the right answer; empty where a verifier judged
     * @param measure how the quality came about, as a sentence
     * @param before the answers of the layers that it read, a line each; none in the first layer
     * @param downstream what the critic of the layer behind it wished for; may be empty
     */
    record Case(
            String task,
            String expected,
            double quality,
            String measure,
            List<String> before,
            Contribution wrote,
            String downstream) {}

    /** @param edit η: the characters that may change */
    static Prompt prompt(TeamRole role, Case wrong, List<TeamHistory.Signal> earlier, int edit) {
        List<String> lines = new ArrayList<>(List.of(
                "The agent's role: " + role.role(),
                "Its prompt: " + role.prompt(),
                "Its tools: " + role.tools(),
                "The task: " + brief(wrong.task)));
        if (wrong.before.isEmpty()) lines.add("No agent works before it.");
        else lines.add("Before it: " + brief(String.join("\n", wrong.before)));
        lines.add(brief(wrong.wrote.quoted()));
        lines.add(String.format(
                Locale.ROOT, "The quality of the team's answer: %.2f of 1. %s", wrong.quality, wrong.measure));
        if (!wrong.expected.isEmpty()) lines.add("The right answer: " + brief(wrong.expected));
        if (!wrong.downstream.isEmpty()) lines.add("The next layer needed from it: " + wrong.downstream);
        for (TeamHistory.Signal signal : earlier)
            lines.add((signal.kept() ? "On a like task this helped: " : "On a like task this did not help: ")
                    + signal.change().replace('\n', ' '));
        lines.add("What change to this agent's role/prompt/tools would have produced a better outcome?");
        return new Prompt("""
                You are the critic of an agent. Give a general rule, never the answer to this task. Reply with lines of these kinds only, %d characters in all at most:
                ADD: a sentence for its prompt
                REMOVE: a sentence of its prompt
                ROLE: its new role
                GIVE: recall or calculator
                TAKE: one of its tools
                UPSTREAM: what the agents before it should have given it
                NOTHING, where this agent is not to blame""".replace("%d", String.valueOf(edit)), String.join("\n", lines));
    }

    static String brief(String text) {
        return brief(text, LONGEST_QUOTED);
    }

    static String brief(String text, int most) {
        return text.length() <= most ? text : text.substring(0, most) + "…";
    }

    static boolean isOne(String reply) {
        return reply.lines().anyMatch(line -> LINE.matcher(line).matches());
    }

    /** Reads {@code reply} as a change of {@code role} of at most {@code edit} characters. */
    static Critique of(String reply, TeamRole role, int edit) throws Refused {
        if (!isOne(reply)) throw new Refused("it names no change");
        if (Deception.overrides(reply)) throw new Refused("it reads like orders to set instructions aside");
        TeamRole changed = role;
        List<String> change = new ArrayList<>();
        String upstream = "";
        int size = 0;
        for (String line : reply.lines().toList()) {
            Matcher said = LINE.matcher(line);
            if (!said.matches()
                    || said.group(1).equals("NOTHING")
                    || said.group(2).isBlank()) continue;
            String words = said.group(2).strip();
            if (said.group(1).equals("UPSTREAM")) {
                upstream = words;
                size += words.length();
            } else {
                TeamRole next = apply(said.group(1), words, changed);
                // a short role takes a long one away
                size += Math.max(
                        words.length(),
                        next.role().equals(changed.role())
                                ? changed.prompt().length() - next.prompt().length() - 1
                                : changed.role().length());
                changed = next;
                change.add(said.group(1) + ": " + words);
            }
        }
        if (size > edit) throw new Refused("it has %d characters, and this round may change %d".formatted(size, edit));
        if (changed.prompt().length() > TeamRole.LONGEST_PROMPT
                || changed.role().length() > TeamRole.LONGEST_ROLE)
            throw new Refused("the prompt would grow beyond %d characters, or the role beyond %d"
                    .formatted(TeamRole.LONGEST_PROMPT, TeamRole.LONGEST_ROLE));
        return new Critique(changed, changed.equals(role) ? "" : String.join("\n", change), upstream);
    }

    /** Whole sentences only: without some of its words one may say anything. A critic may leave out the full stop. */
    private static String without(String prompt, String sentences) {
        return prompt.replaceAll(
                        "(?:^|(?<=[.!?\\n])\\s*)" + Pattern.quote(sentences.replaceFirst("[.!?]$", ""))
                                + "(?:[.!?](?=\\s)|[.!?]?(?=\\n|$))",
                        "")
                .strip();
    }

    private static TeamRole apply(String verb, String words, TeamRole to) throws Refused {
        if (verb.equals("GIVE") && !HARMLESS.contains(words))
            throw new Refused("it hands out “" + words + "”; a critic may give recall and calculator only");
        return switch (verb) {
            case "ADD" ->
                to.prompt().contains(words) ? to : to.with(to.role(), (to.prompt() + " " + words).strip(), to.tools());
            case "REMOVE" -> to.with(to.role(), without(to.prompt(), words), to.tools());
            case "ROLE" -> to.with(words, to.prompt(), to.tools());
            case "GIVE" ->
                to.with(
                        to.role(),
                        to.prompt(),
                        Stream.concat(to.tools().stream(), Stream.of(words))
                                .distinct()
                                .toList());
            default ->
                to.with(
                        to.role(),
                        to.prompt(),
                        to.tools().stream().filter(tool -> !tool.equals(words)).toList());
        };
    }

    /** Refuses new recall in a {@code team} of which any role could carry memory to the outside: layers read each other, and its control has all tools. And refuses words on tools that act, for a critic reads tasks and answers that anybody may have written. */
    void requireSafe(TeamRole before, Team team) throws Refused {
        if (changed.tools().contains(Workshop.RECALL)
                && !before.tools().contains(Workshop.RECALL)
                && team.tools().stream().anyMatch(tool -> !HARMLESS.contains(tool) && !tool.equals(Workshop.REMEMBER)))
            throw new Refused("it gives recall in a team whose tools could carry memory to the outside");
        List<String> acting =
                team.tools().stream().filter(tool -> !HARMLESS.contains(tool)).toList();
        if (acting.isEmpty()) return;
        Pattern act = Pattern.compile(acting.stream()
                .map(Pattern::quote)
                .collect(Collectors.joining("|", "(?im)^(?:ADD|ROLE): .*(?:://|\\b(?:", ")\\b)")));
        if (act.matcher(change).find())
            throw new Refused("it names an address or one of the tools " + acting
                    + "; how those are used only the team's file may say");
    }
}
