package dev.darm.agent;

import dev.darm.agent.Extraction.Outcome;
import dev.darm.agent.Extraction.Supported;
import dev.darm.agent.Extraction.Unsupported;
import dev.darm.memory.encoding.Terms;
import dev.darm.memory.encoding.Texts;
import dev.darm.memory.encoding.Whose;
import dev.darm.memory.recall.Candidate;
import dev.darm.memory.recall.Found;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The answer where agents have told some of the candidates. Their words are short, many are alike, and an update seldom has the words of the question: "Where does CI
 * run?" finds "CI runs on Jenkins" and not "We moved CI over to Buildkite". So the word that answers is looked for first, and then what has {@linkplain Updates taken its place}.
 */
record WordsOfAgents(String question, Found.Context found, Updates updates, Function<Found.Context, Outcome> judge) {

    private static final Pattern OF_THE_PAST = Pattern.compile(
            "(?i)\\b(?:before|previous(?:ly)?|original(?:ly)?|former(?:ly)?|earlier|at first|used to|did \\S++ (?:\\S++ )?use to|(?<!how )old|initial(?:ly)?)\\b");

    /** @param judge finds the answer among candidates without regard to this */
    static Outcome answer(String question, Found.Context found, Function<Found.Context, Outcome> judge) {
        if (found.candidates().stream().noneMatch(Candidate::told)) return judge.apply(found);
        Whose whose = new Whose(
                question,
                found.candidates().stream().map(one -> one.claim().text()).toList());
        WordsOfAgents all =
                new WordsOfAgents(question, found, new Updates(found.question(question), found.candidates()), judge);
        WordsOfAgents own =
                all.without(one -> one.told() && whose.isNotThatOf(one.claim().text()));
        if (own.found.candidates().size() == found.candidates().size()) return all.updated();
        if (!own.found.candidates().isEmpty() && own.updated() instanceof Supported answer) return answer;
        Outcome ofAll = judge.apply(found);
        return ofAll instanceof Supported other ? other.doubted(List.of()) : ofAll;
    }

    static boolean asksForThePast(String question) {
        return OF_THE_PAST.matcher(question).find();
    }

    private WordsOfAgents without(Predicate<Candidate> unwanted) {
        return new WordsOfAgents(
                question,
                found.with(found.candidates().stream().filter(unwanted.negate()).toList()),
                updates,
                judge);
    }

    private Outcome updated() {
        Outcome plain = judge.apply(found);
        if (asksForThePast(question)) return plain;
        return switch (plain) {
            case Supported answer -> ofADocument(updated(answer));
            case Unsupported none -> undivided(none).orElse(none);
        };
    }

    /** A document that stands beside an agent's word and begins in the same words goes first: that the two contradict each other is not always seen. */
    private Supported ofADocument(Supported answer) {
        Candidate word = answer.candidate();
        if (!word.told()
                || !answer.before().stream().allMatch(Candidate::told)
                || !answer.otherwise().isEmpty()) return answer;
        return answer.also().stream()
                .filter(one -> !one.told() && !one.postdated() && !Ranker.rejected(one) && beginAlike(word, one))
                .findFirst()
                .map(written -> new Supported(
                        written,
                        answer.support(),
                        written.confidence() * answer.support(),
                        Optional.empty(),
                        answer.also().stream()
                                .map(one -> one.equals(written) ? word : one)
                                .toList(),
                        List.of(),
                        answer.disagreement()))
                .orElse(answer);
    }

    /** Whether they do so as far as they name all that is asked about: "My sister is allergic" is not "I am allergic". */
    private boolean beginAlike(Candidate word, Candidate written) {
        List<String> one = Texts.lowerCaseWords(word.claim().text());
        List<String> other = MixUps.wordsBehindItsPlace(written);
        int same = 0;
        while (same < Math.min(one.size(), other.size()) && one.get(same).equals(other.get(same))) same++;
        return Terms.ofEach(one.subList(0, same))
                .containsAll(found.question(question).terms());
    }

    /** A word and its update share the probability that either has alone. */
    private Optional<Outcome> undivided(Unsupported none) {
        for (Candidate old : none.nearest()) {
            if (updates.latest(old).isEmpty()) continue;
            List<Candidate> later = updates.possible(old);
            if (judge.apply(without(later::contains).found) instanceof Supported answer
                    && answer.candidate().equals(old)) return Optional.of(ofADocument(updated(answer)));
        }
        return Optional.empty();
    }

    /** A word that only may be an update is shown beside the answer. */
    private Supported updated(Supported answer) {
        Candidate old = answer.candidate();
        Optional<Candidate> latest = updates.latest(old);
        Candidate now = latest.orElse(old);
        List<Dissent> otherwise = latest.isPresent() ? List.of() : answer.otherwise();
        return new Supported(
                now,
                answer.support(),
                now.confidence() * answer.support(),
                latest.isPresent() ? Optional.of(old) : answer.before(),
                Stream.concat(updates.possible(now).stream(), answer.also().stream())
                        .filter(one -> !one.equals(now)
                                && otherwise.stream().map(Dissent::candidate).noneMatch(one::equals))
                        .distinct()
                        .toList(),
                otherwise,
                answer.disagreement());
    }
}
