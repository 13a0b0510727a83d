package dev.darm.agent;

import dev.darm.cli.encoder.Sentences;
import dev.darm.memory.recall.Found;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/** Says how many questions are answered right, wrong and not: {@code [--sentences] <quiz file>…}. Only articles count that {@link RankerTraining} has not seen. */
final class QuizBench {

    /** How one question went. */
    private record Result(
            boolean fed,
            double answers,
            double near,
            boolean right,
            boolean among,
            double disagreement,
            Reply reply,
            boolean notSure,
            String kind) {}

    /** What {@code ./darm ask} says at the usual caution, with all that it checks beside the weights. */
    enum Reply {
        RIGHT,
        WRONG,
        RIGHT_AMONG_NEAREST,
        NONE;

        static Reply to(Quiz.Asked asked, double caution) {
            return switch (asked.outcome(caution)) {
                case Extraction.Supported answer ->
                    asked.isRight(answer.candidate().claim().text()) ? RIGHT : WRONG;
                case Extraction.Unsupported none ->
                    none.nearest().stream()
                                    .anyMatch(one -> asked.isRight(one.claim().text()))
                            ? RIGHT_AMONG_NEAREST
                            : NONE;
            };
        }
    }

    static final double USUAL_CAUTION = 0.7;

    private QuizBench() {}

    public static void main(String[] args) throws IOException {
        boolean meaning = args[0].equals("--sentences");
        Sentences sentences = meaning ? new Sentences() : null;
        for (String file : List.of(args).subList(meaning ? 1 : 0, args.length)) {
            List<Result> all = new ArrayList<>();
            long[] nanos = {0};
            int[] literal = {0};
            int[] glanced = {0};
            Consumer<Quiz.Asked> each = asked -> {
                Found.Context read = asked.readAgain(USUAL_CAUTION);
                long from = System.nanoTime();
                Ranker.Judgement judged =
                        Remedies.judge(read.question(asked.question()), read.candidates(), read.weights());
                nanos[0] += System.nanoTime() - from;
                if (asked.isLiteral(USUAL_CAUTION)) literal[0]++;
                else if (asked.unread().unread()
                        && !asked.best().equals(asked.found())
                        && asked.judgedBy(USUAL_CAUTION).equals(asked.best())) glanced[0]++;
                List<Boolean> right = judged.nearest().stream()
                        .map(one -> asked.isRight(one.claim().text()))
                        .toList();
                all.add(new Result(
                        asked.fed(),
                        judged.answers(),
                        judged.near(),
                        !right.isEmpty() && right.getFirst(),
                        right.contains(true),
                        judged.disagreement(),
                        Reply.to(asked, USUAL_CAUTION),
                        asked.outcome(USUAL_CAUTION) instanceof Extraction.Unsupported none
                                && !none.nearest().isEmpty(),
                        asked.kind()));
            };
            if (sentences == null) Quiz.ask(Path.of(file), Quiz.Part.OTHERS, each);
            else Quiz.ask(Path.of(file), Quiz.Part.OTHERS, sentences, each);
            List<Result> fed = all.stream().filter(Result::fed).toList();
            List<Result> left = all.stream().filter(one -> !one.fed).toList();
            System.out.printf(
                    "%s: %d questions; the right sentence first %.1f %%, among three %.1f %%; %.2f ms a question%n",
                    Path.of(file).getFileName(),
                    fed.size(),
                    share(fed, fed.stream().filter(Result::right).toList()),
                    share(fed, fed.stream().filter(Result::among).toList()),
                    nanos[0] / 1e6 / all.size());
            System.out.printf(
                    "as `ask` replies: %d right, %d wrong, %d not answered but among the sentences shown; answered %d of %d that memory has no answer to%n",
                    count(fed, Reply.RIGHT),
                    count(fed, Reply.WRONG),
                    count(fed, Reply.RIGHT_AMONG_NEAREST),
                    count(left, Reply.WRONG),
                    left.size());
            System.out.printf(
                    "  it says \"not sure\" and shows the nearest %d times where memory has an answer, and %d times where it has none%n",
                    fed.stream().filter(Result::notSure).count(),
                    left.stream().filter(Result::notSure).count());
            if (meaning)
                System.out.printf(
                        "  %d of all %d need no reranker, and %d more are settled by the best two%n",
                        literal[0], all.size(), glanced[0]);
            fed.stream()
                    .filter(one -> !one.kind.isEmpty())
                    .collect(Collectors.groupingBy(Result::kind, TreeMap::new, Collectors.toList()))
                    .forEach((kind, some) -> System.out.printf(
                            "  of %d of the kind \"%s\": %d right, %d wrong%n",
                            some.size(), kind, count(some, Reply.RIGHT), count(some, Reply.WRONG)));
            for (double near : new double[] {0.5, 0.6, 0.7, 0.75, 0.8, 0.85}) {
                List<Result> shown = all.stream()
                        .filter(one -> one.answers < 0.7 && one.near >= near)
                        .toList();
                System.out.printf(
                        "shown where one of three is right by %.2f: %.1f %%, of which right %.1f %%%n",
                        near,
                        share(all, shown),
                        share(shown, shown.stream().filter(Result::among).toList()));
            }
            for (double from : new double[] {0, 0.05, 0.1, 0.15, 0.2, 0.25, 0.3}) {
                List<Result> said = all.stream()
                        .filter(one -> one.answers >= USUAL_CAUTION && one.disagreement >= from)
                        .toList();
                System.out.printf(
                        "answers on which the judges disagree by %.2f or more: %d, of which wrong %.1f %%%n",
                        from,
                        said.size(),
                        share(said, said.stream().filter(one -> !one.right).toList()));
            }
            for (boolean sure : new boolean[] {false, true}) {
                List<Result> said = all.stream()
                        .filter(one -> one.answers >= USUAL_CAUTION && one.disagreement >= 0.25)
                        .filter(one -> (one.answers >= Extraction.BEYOND_DOUBT) == sure)
                        .toList();
                System.out.printf(
                        "  by 0.25 or more, with a support %s %.1f: %d, of which wrong %d%n",
                        sure ? "from" : "below",
                        Extraction.BEYOND_DOUBT,
                        said.size(),
                        said.stream().filter(one -> !one.right).count());
            }
            System.out.println(
                    "caution | right | wrong | no answer in memory, answered | not sure: shown, one of three right | no answer in memory, shown");
            for (double caution : new double[] {0.4, 0.5, 0.6, 0.7, 0.8, 0.9}) {
                List<Result> said =
                        fed.stream().filter(one -> one.answers >= caution).toList();
                List<Result> unsure = all.stream()
                        .filter(one -> one.answers < caution && one.near >= Extraction.WORTH_SHOWING)
                        .toList();
                System.out.printf(
                        "%7.2f | %4.1f | %4.1f | %4.1f | %4.1f, %4.1f | %4.1f%n",
                        caution,
                        share(fed, said.stream().filter(Result::right).toList()),
                        share(fed, said.stream().filter(one -> !one.right).toList()),
                        share(
                                left,
                                left.stream()
                                        .filter(one -> one.answers >= caution)
                                        .toList()),
                        share(fed, unsure.stream().filter(Result::fed).toList()),
                        share(unsure, unsure.stream().filter(Result::among).toList()),
                        share(left, unsure.stream().filter(one -> !one.fed).toList()));
            }
        }
    }

    private static long count(List<Result> all, Reply reply) {
        return all.stream().filter(one -> one.reply == reply).count();
    }

    private static double share(List<Result> of, List<Result> part) {
        return of.isEmpty() ? 0 : 100.0 * part.size() / of.size();
    }
}
