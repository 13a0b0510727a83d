package dev.darm.memory.recall;

import dev.darm.codec.Hash;
import dev.darm.memory.claim.LongTermEntry;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The finds of recall for a question. */
public sealed interface Found {

    /**
     * The Rapid Retrieval Cache answers.
     *
     * @param confidence of the entry, 0.85 to 1 by default
     * @param cosine of the question and what it was compared with, 0.85 to 1 by default; 1 for a question seen verbatim
     * @param verbatim whether this very question was answered before
     * @param shardOf the node whose shard had it; empty when this node had it
     * @param counterpart the entry that contradicts this one, when this one is contested; an answer must show both
     * @param path the entries by which the question led to this one, in their order; empty where it answers by itself
     */
    record Hit(
            LongTermEntry entry,
            double confidence,
            double cosine,
            boolean verbatim,
            Optional<String> shardOf,
            Optional<LongTermEntry> counterpart,
            List<LongTermEntry> path)
            implements Found {

        /** The ids of the claims that it rests on, its own last. */
        public List<Hash> claims() {
            return Stream.concat(path.stream(), Stream.of(entry))
                    .map(one -> one.claim().id())
                    .toList();
        }
    }

    /**
     * The ladder below it found these, for inference.
     *
     * @param candidates best first; empty when no memory has anything to do with the question
     * @param weights of the question's informative terms, 0 and above: how much each tells; empty when the lexical index
     *     did not answer
     * @param meant the terms that were taken for slips of the pen, each with the one that they stand for
     * @param unwanted what was found too and somebody called a wrong answer to this question
     * @param known terms of the question that memory has, also where no candidate has them
     * @param unread whether a reranker could read the candidates and has not: it was not asked yet, or did not answer
     * @param narrow whether only the few best by words were looked at; see {@link Breadth#NARROW}
     */
    record Context(
            List<Candidate> candidates,
            Map<String, Double> weights,
            Map<String, String> meant,
            List<Candidate> unwanted,
            Set<String> known,
            boolean unread,
            boolean narrow)
            implements Found {

        public Context {
            candidates = List.copyOf(candidates);
            unwanted = List.copyOf(unwanted);
            known = Set.copyOf(known);
        }

        public Context(List<Candidate> candidates, Map<String, Double> weights, Map<String, String> meant) {
            this(candidates, weights, meant, List.of(), Set.of(), false, false);
        }

        /** The same with other candidates. */
        public Context with(List<Candidate> others) {
            // where nothing was found, it says that the sentence encoder was missing
            boolean still = unread && (candidates.isEmpty() || !others.isEmpty());
            return new Context(others, weights, meant, unwanted, known, still, narrow);
        }

        /** The same with candidates that a reranker has read. */
        Context read(List<Candidate> judged) {
            return new Context(judged, weights, meant, unwanted, known, false, narrow);
        }

        /** The candidates that {@code words} gave or helped to find; where the index did not answer there are none of these. */
        static Context of(List<Candidate> candidates, Optional<LexicalIndex.Ranking> words, Lookup lookup) {
            if (words.isEmpty()) return new Context(candidates, Map.of(), Map.of());
            LexicalIndex.Ranking found = words.get();
            Set<String> known = found.having().keySet().stream()
                    .filter(term -> found.having().getOrDefault(term, 0) > 0)
                    .collect(Collectors.toSet());
            Map<String, Double> weights = new LinkedHashMap<>(found.weights());
            Map<String, String> meant = new LinkedHashMap<>(found.meant());
            new Respelling(candidates)
                    .meant(lookup.question(), known, found.meant())
                    .forEach((typed, term) -> {
                        Optional.ofNullable(weights.remove(meant.getOrDefault(typed, typed)))
                                .ifPresent(weight -> weights.putIfAbsent(term, weight));
                        meant.put(typed, term);
                    });
            return new Context(candidates, weights, meant, List.of(), known, false, lookup.isNarrow());
        }

        /** Whether there is a reranker for these candidates. */
        public boolean isReadable() {
            return unread || candidates.stream().anyMatch(one -> one.likely().isPresent());
        }

        /** The candidates in the order in which the reranker reads them for an answer to {@code question}. */
        public List<Candidate> worthReading(Question question) {
            return ScoreFusion.toAnswer(question, candidates).stream()
                    .map(candidates::get)
                    .toList();
        }

        /** The highest lexical score of a candidate, 0 and above. */
        public double mostLexical() {
            return candidates.stream().mapToDouble(Candidate::lexical).max().orElse(0);
        }

        /** {@code text} with a word of memory in the place of each slip of the pen: a small model does not know what "imagse" means. */
        public String spelt(String text) {
            return new Respelling(candidates).spelt(text, meant);
        }

        /** {@code text} as a question in the words that were looked for. */
        public Question question(String text) {
            return Question.of(text).meaning(meant);
        }
    }
}
