package dev.darm.scenario;

import dev.darm.ledger.block.RuleSections;
import dev.darm.settings.Checked;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Something that a user of the fleet does, at one node. */
public sealed interface Work {

    /** The machine whose node is spoken to. */
    String node();

    /** One line. */
    String text();

    /** A document is fed in. */
    record Ingest(String node, String document, Text body) implements Work {
        @Override
        public String text() {
            return "ingest " + document + " at " + node;
        }
    }

    /** A modelled server answers on a machine, as its file says, until a time. */
    record Serve(String node, Path file, Duration until) implements Work {
        @Override
        public String text() {
            return node + " serves " + file.getFileName();
        }
    }

    /** The team of a file is stored, and works on a task; {@code says} are words of the right answer, and may be empty. */
    record RunTeam(String node, Path file, String task, String says) implements Work {
        @Override
        public String text() {
            return file.getFileName() + " works on '" + task + "' at " + node;
        }
    }

    /** The team of a file is stored, and trained for so many rounds on the {@code tasks} of another, which has a line of JSON for each. */
    record TrainTeam(String node, Path file, Path tasks, int rounds) implements Work {
        @Override
        public String text() {
            return file.getFileName() + " is trained on " + tasks.getFileName() + " at " + node;
        }
    }

    /** Every model does the {@code tasks} of a file, which has a line of JSON for each, and the routers learn from that. */
    record Teach(String node, Path tasks) implements Work {
        @Override
        public String text() {
            return "the router is taught " + tasks.getFileName() + " at " + node;
        }
    }

    /**
     * An operator has something done with the adapters of the built-in base.
     *
     * @param documents whose claims are trained on; none for all. This and what follows count for training only
     */
    record Adapt(String node, Action action, List<String> documents, int rounds, int steps, int rank) implements Work {

        public enum Action {
            TRAIN,
            ROLLBACK,
            /** Every node that runs must have what this one has. */
            VERIFY
        }

        @Override
        public String text() {
            return "adapter " + Checked.word(action) + " at " + node;
        }
    }

    /** An agent tells memory something. */
    record Tell(String node, String agent, String words) implements Work {
        @Override
        public String text() {
            return agent + " tells " + node + " '" + words + "'";
        }
    }

    /** A text is appended to a branch. */
    record Write(String node, String branch, String value) implements Work {
        @Override
        public String text() {
            return "write '" + value + "' in " + branch + " at " + node;
        }
    }

    /**
     * A sensor: the same text is appended to a branch at even distances. One that is not taken is not written again.
     *
     * @param every above 0
     * @param until since the start of the run
     */
    record Stream(String node, String branch, String value, Duration every, Duration until) implements Work {
        @Override
        public String text() {
            return "write '%s' in %s at %s every %s until %s"
                    .formatted(value, branch, node, Durations.text(every), Durations.text(until));
        }
    }

    /**
     * The validators change: {@code name} leaves, or takes a seat again with the key that it has. All who must approve do.
     *
     * @param power of the seat; 0 when the node leaves
     */
    record Seat(String node, String name, int power) implements Work {
        @Override
        public String text() {
            return power == 0
                    ? "%s leaves the validators, by %s".formatted(name, node)
                    : "%s joins the validators with power %d, by %s".formatted(name, power, node);
        }
    }

    /**
     * The chain changes one of its rules, which has one value. All validators approve.
     *
     * @param rule as in a node file, without {@code darm.}
     * @param in after how many blocks it comes into force, 2 or more
     */
    record Rule(String node, RuleSections.Key rule, String value, int in) implements Work {
        @Override
        public String text() {
            return "%s = %s is the rule of the chain in %d blocks, by %s".formatted(rule, value, in, node);
        }
    }

    /**
     * A question is asked.
     *
     * @param id unique in the plan
     */
    record Ask(String node, long id, Question question) implements Work {
        @Override
        public String text() {
            return "ask " + node + " '" + question.ask() + "'";
        }
    }

    /**
     * The asker's opinion of an answer; nothing is sent when the question was not answered.
     *
     * @param ask the id of the question
     */
    record Feedback(String node, long ask, boolean useful) implements Work {
        @Override
        public String text() {
            return "feedback on ask " + ask + " at " + node + ": " + (useful ? "useful" : "not useful");
        }
    }

    /**
     * A question and what an answer to it must stand on.
     *
     * @param document the document that supports it; empty when any may
     * @param says what the answer must contain, in any case; empty when nothing in particular
     * @param abstain whether the right answer is none, because nothing fed in supports one
     */
    record Question(String ask, Optional<String> document, Optional<String> says, boolean abstain) {}

    /** Where the bytes of a document come from. */
    sealed interface Text {}

    /** Written in the scenario, or generated by it. */
    record Inline(String content) implements Text {}

    /** A file, absolute, UTF-8. */
    record InFile(Path file) implements Text {}
}
