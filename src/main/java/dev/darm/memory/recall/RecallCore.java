package dev.darm.memory.recall;

import dev.darm.codec.Hash;
import dev.darm.memory.claim.Embedding;
import dev.darm.memory.claim.LongTermEntry;
import dev.darm.memory.claim.MemoryNews;
import dev.darm.memory.recall.RecallMessage.Purpose;
import dev.darm.memory.recall.RecallMessage.ShardHit;
import dev.darm.memory.recall.RecallMessage.Taught;
import dev.darm.memory.recall.ShardedCache.Why;
import dev.darm.world.Effect;
import dev.darm.world.Effects;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.UnaryOperator;

/**
 * The recall of one node: what it does for each message.
 *
 * <p>A lookup climbs the ladder in at most four steps. (1) A question that was answered before is answered by the RRC at
 * once. (2) Otherwise its vector is asked for, and the RRC may answer by cosine. (3) Otherwise, where there are entries that
 * this node's part of the RRC does not hold, the other nodes' parts are asked, and waited for so long and no longer. (4)
 * Otherwise the words are searched, and what the words and the vector found in STM and LTM is the context. An encoder that
 * fails costs the vector's share of the context, an index that fails the words' share. A quick search for a rare name asks for no vector where the words
 * find a claim that has them all, a quick list may go by {@link Sketches}, and in a large memory a {@link NarrowSearch} comes before (2).
 *
 * <p>Nothing is persisted. {@code Publish} addresses the node's own encoder and lexical index.
 */
public final class RecallCore {

    private static final int PAGE_CHARS = 32_000;

    private final RecallSettings settings;
    private final String self;
    private final ShardedCache cache;
    private final ShardSearch shards;
    private final Holdings holdings;
    private final MeaningMaker meaning;
    private final Sketches sketches;
    private final CacheHits hits;
    private final EarlyQuestions early;
    private final MissedQuestions catchUp;
    private final Outdated outdated;

    /** Those before the one in use, until nothing is outdated any more. */
    private final TreeSet<String> earlier = new TreeSet<>();

    private String encoder;

    private final Map<Long, Lookup> lookups = new TreeMap<>();
    private final Readings readings = new Readings();
    private final ReasonedAnswers reasoned;

    /** Whether there is a sentence encoder, and so a reranker. */
    private final boolean meant;

    private final RecallCounts counts = new RecallCounts();

    /**
     * @param self the node's name
     * @param encoder that makes vectors at first
     */
    public RecallCore(String self, String encoder, RecallSettings settings) {
        this(self, encoder, settings, Optional.empty(), UnaryOperator.identity());
    }

    /**
     * @param sentences the version of the sentence encoder, by which claims get a vector too ({@link Purpose.ForMeaning}); empty where there is none
     * @param machineOf tells on which machine a node runs
     */
    public RecallCore(
            String self,
            String encoder,
            RecallSettings settings,
            Optional<String> sentences,
            UnaryOperator<String> machineOf) {
        this.settings = settings;
        this.self = self;
        this.meant = sentences.isPresent();
        this.holdings = new Holdings(settings, new Meanings(self, sentences, settings.sentenceIndex(), machineOf));
        this.meaning = new MeaningMaker(self, holdings, settings.encodeRetry());
        this.sketches = new Sketches(sentences, holdings, settings);
        this.encoder = encoder;
        this.outdated = new Outdated(settings.refresh().batch());
        this.cache = new ShardedCache(self, settings, holdings);
        this.hits = new CacheHits(holdings, cache);
        this.reasoned = new ReasonedAnswers(holdings, cache);
        this.shards = new ShardSearch(self);
        this.early = new EarlyQuestions(
                settings.early().questions(), settings.early().keep());
        this.catchUp = new MissedQuestions(self, settings.catchUp().page());
    }

    public List<Effect<Void, RecallMessage, RecallMessage>> on(RecallMessage message, Instant now) {
        Effects<Void, RecallMessage, RecallMessage> effects = new Effects<>();
        switch (message) {
            case RecallMessage.Ask ask -> onAsk(ask, now, effects);
            case RecallMessage.Answered(String question, Hash commitment) ->
                onAnswered(new Taught(question, commitment), now, effects);
            case RecallMessage.Heard(MemoryNews news) -> onNews(news, now, effects);
            case RecallMessage.Encoded(Purpose purpose, List<Embedding> made) -> onEncoded(purpose, made, now, effects);
            case RecallMessage.Switched(String next) -> onSwitched(next, effects);
            case RecallMessage.Refresh() -> refresh(effects);
            case RecallMessage.Searched searched -> onSearched(searched, now, effects);
            case RecallMessage.Searching(long ticket) ->
                lookups.computeIfPresent(ticket, (_, one) -> sketches.ahead(one));
            case RecallMessage.Read(String question, Found.Context found, Portion portion, long ticket) ->
                readOn(ticket, readings.begin(ticket, question, found, portion, now), effects);
            case RecallMessage.Judged(long ticket, List<Double> likely) ->
                readings.judged(ticket, likely, now).ifPresent(next -> readOn(ticket, next, effects));
            case RecallMessage.EncodeAgain() -> encodeAgain(effects);
            case RecallMessage.MeanAgain() -> meaning.encoderMayAnswer();
            case RecallMessage.AskMeanings() -> meaning.askAgain(now);
            case RecallMessage.WantMeanings want -> meaning.wanted(want, effects);
            case RecallMessage.Meanings came -> meaning.came(came, now);
            case RecallMessage.Tell(List<Taught> taught) -> taught.forEach(one -> learn(one, Why.TOLD, now, effects));
            case RecallMessage.InReach(var names) -> onReach(names, effects);
            case RecallMessage.Rebalance() -> onRebalance(now, effects);
            case RecallMessage.AskShard ask -> onAskShard(ask, now, effects);
            case RecallMessage.ShardAnswer answer -> {
                if (shards.answered(answer)) concludeShards(answer.ticket(), now, effects);
            }
            case RecallMessage.ShardsLate(long ticket) -> {
                if (!shards.isOpen(ticket)) break;
                counts.shardLate++;
                concludeShards(ticket, now, effects);
            }
            case RecallMessage.Look look -> lookUp(look.ticket(), Lookup.look(look), effects);
            case RecallMessage.Keep keep -> onKeep(keep, now, effects);
            case RecallMessage.Kept(String from, List<Hash> commitments) -> cache.kept(from, commitments);
            case RecallMessage.Overdue(long request) ->
                catchUp.overdue(request).ifPresent(asked -> want(asked, effects));
            case RecallMessage.Want want -> effects.send(want.from(), cache.page(want, PAGE_CHARS));
            case RecallMessage.Replayed(List<Hash> commitments) -> {
                hand(cache.refresh(commitments, now), effects);
                // a cold node is told the others' questions before it has read their answers from the chain
                if (early.lostSome(now)) catchUp.again().ifPresent(asked -> want(asked, effects));
            }
            case RecallMessage.Page page -> onPage(page, now, effects);
            case RecallMessage.Reply _, RecallMessage.Encode _, RecallMessage.Search _, RecallMessage.Judge _ ->
                throw said(message);
            case RecallMessage.Index _, RecallMessage.Unindex _, RecallMessage.Purge _ -> throw said(message);
            case RecallMessage.Wrong _, RecallMessage.Gone _ -> throw said(message);
        }
        meaning.goOn(now, effects);
        return effects;
    }

    public RecallStatistics statistics() {
        return counts.with(cache, holdings, early.size(), outdated.size() + holdings.shortTermNotOf(encoder), encoder);
    }

    int sentencesDue() {
        return holdings.meanings().waiting();
    }

    // ---- looking up

    private void onAsk(RecallMessage.Ask ask, Instant now, Effects<Void, RecallMessage, RecallMessage> effects) {
        Lookup lookup = Lookup.ask(ask, NarrowSearch.mayDo(ask, holdings.longTermSize(), settings));
        if (ask.breadth() == Breadth.WIDENED) {
            begin(ask.ticket(), lookup, effects);
            return;
        }
        counts.asked++;
        Optional<Found.Hit> hit = ask.filter().equals(MemoryFilter.NONE)
                ? reasoned.answerTo(ask.question())
                        .or(() -> cache.verbatim(ask.question(), now).flatMap(match -> hits.of(match, ask.question())))
                : Optional.empty();
        if (hit.isPresent()) {
            counts.verbatimHits++;
            effects.reply(ask.ticket(), new RecallMessage.Reply(hit.get()));
            return;
        }
        reasoned.lookedUp(lookup.question());
        lookUp(ask.ticket(), lookup, effects);
    }

    private void lookUp(long ticket, Lookup lookup, Effects<Void, RecallMessage, RecallMessage> effects) {
        if (lookup.pastCache()) counts.misses++;
        if (lookup.isNarrow()) search(ticket, lookup, effects);
        else begin(ticket, lookup, effects);
    }

    private void begin(long ticket, Lookup lookup, Effects<Void, RecallMessage, RecallMessage> effects) {
        lookups.put(ticket, lookup);
        if (!sketches.wordsGoFirst(lookup)) encodeQuestion(ticket, lookup, effects);
        // the words are looked for while the encoder reads; that is worth a search in vain only beside a sentence
        // encoder
        if (lookup.pastCache() || meant) search(ticket, lookup, effects);
    }

    private void encodeQuestion(long ticket, Lookup lookup, Effects<Void, RecallMessage, RecallMessage> effects) {
        effects.publish(new RecallMessage.Encode(
                new Purpose.ForLookup(ticket, !lookup.isNarrow()),
                lookup.question().text(),
                earlierEncoders()));
    }

    private void onLookupEncoded(
            long ticket, Optional<Probe> vectors, Instant now, Effects<Void, RecallMessage, RecallMessage> effects) {
        Lookup waiting = lookups.remove(ticket);
        if (waiting == null) return;
        Lookup lookup = sketches.encoded(waiting, vectors);
        Question question = lookup.question();
        if (lookup.pastCache()) {
            goOn(ticket, lookup, now, effects);
            return;
        }
        Optional<Found.Hit> hit = vectors.flatMap(present -> cache.nearest(question, present, now))
                .flatMap(match -> hits.of(match, question.text()));
        if (hit.isPresent()) {
            counts.nearHits++;
            effects.reply(ticket, new RecallMessage.Reply(hit.get()));
            return;
        }
        lookups.put(ticket, lookup);
        if (cache.mayBeElsewhere()) askShards(ticket, question, vectors, effects);
        else missed(ticket, lookup, now, effects);
    }

    private void missed(long ticket, Lookup lookup, Instant now, Effects<Void, RecallMessage, RecallMessage> effects) {
        counts.misses++;
        if (meant || lookup.isNarrow()) goOn(ticket, lookup, now, effects);
        else search(ticket, lookup.readied(), effects);
    }

    private void goOn(long ticket, Lookup lookup, Instant now, Effects<Void, RecallMessage, RecallMessage> effects) {
        lookups.put(ticket, lookup.readied());
        lookup.words().ifPresent(words -> onSearched(words, now, effects));
    }

    private void search(long ticket, Lookup lookup, Effects<Void, RecallMessage, RecallMessage> effects) {
        sift(ticket, lookup.sifted(List.of(), lookup.depth(settings), holdings), effects);
    }

    private void sift(long ticket, Lookup lookup, Effects<Void, RecallMessage, RecallMessage> effects) {
        lookups.put(ticket, lookup);
        List<LongTermEntry> bygone = lookup.sieve().bygone();
        // they are in the index for this one search, so that their scores compare with the others
        bygone.forEach(entry -> effects.publish(RecallMessage.Index.of(entry)));
        effects.publish(lookup.search(ticket, lookup.depth(settings)));
        bygone.forEach(
                entry -> effects.publish(new RecallMessage.Unindex(new MemoryKey(Tier.LTM, entry.commitment()))));
    }

    private void askShards(
            long ticket,
            Question question,
            Optional<Probe> vectors,
            Effects<Void, RecallMessage, RecallMessage> effects) {
        counts.shardLookups++;
        shards.begin(ticket);
        effects.sendOthers(new RecallMessage.AskShard(
                self, ticket, question.text(), vectors.map(Probe::embeddings).orElse(List.of())));
        effects.schedule("shards:" + ticket, settings.rrc().shard().patience(), new RecallMessage.ShardsLate(ticket));
    }

    private void onAskShard(
            RecallMessage.AskShard ask, Instant now, Effects<Void, RecallMessage, RecallMessage> effects) {
        Optional<ShardHit> hit = cache.verbatim(ask.question(), now)
                .or(() -> cache.nearest(Question.of(ask.question()), Probe.of(ask.vectors()), now))
                .map(match -> new ShardHit(
                        match.entry().commitment(),
                        match.cosine(),
                        match.verbatim(),
                        cache.taught(match.entry().commitment())));
        effects.send(ask.from(), new RecallMessage.ShardAnswer(self, ask.ticket(), hit));
    }

    /**
     * Another node's word counts only for which entry answers: what it says, and whether it holds, this node knows itself.
     * The entry is taken into the local part with its questions, for it has been asked for here.
     */
    private void concludeShards(long ticket, Instant now, Effects<Void, RecallMessage, RecallMessage> effects) {
        effects.cancel("shards:" + ticket);
        Optional<ShardSearch.Best> best = shards.end(ticket);
        Lookup lookup = lookups.get(ticket);
        if (lookup == null) return;
        Optional<Found.Hit> found = best.filter(
                        one -> one.hit().cosine() >= settings.rrc().minCosine())
                .flatMap(one -> holdings.entry(one.hit().commitment())
                        .filter(cache::mayAnswer)
                        .flatMap(entry -> hits.of(
                                entry,
                                lookup.question().text(),
                                one.hit().cosine(),
                                one.hit().verbatim(),
                                Optional.of(one.node()))));
        if (found.isEmpty()) {
            missed(ticket, lookup, now, effects);
            return;
        }
        counts.shardHits++;
        lookups.remove(ticket);
        effects.reply(ticket, new RecallMessage.Reply(found.get()));
        Hash commitment = found.get().entry().commitment();
        holdings.vector(commitment)
                .ifPresent(vector -> hand(cache.adopt(found.get().entry(), vector, now), effects));
        best.get().hit().taught().forEach(taught -> learn(taught, Why.ASKED_HERE, now, effects));
    }

    private void onSearched(
            RecallMessage.Searched searched, Instant now, Effects<Void, RecallMessage, RecallMessage> effects) {
        Lookup lookup = lookups.remove(searched.ticket());
        if (lookup == null) return;
        if (lookup.isNarrow() && !lookup.ready()) {
            if (NarrowSearch.did(lookup, searched, holdings)) {
                lookups.put(searched.ticket(), lookup.with(searched));
                encodeQuestion(searched.ticket(), lookup, effects);
            } else begin(searched.ticket(), lookup.wide(), effects);
            return;
        }
        if (!lookup.isNarrow()
                && lookup.sieve().goesOn(lookup.filter(), searched.ranked(), lookup.depth(settings), holdings)) {
            sift(searched.ticket(), lookup.sifted(searched.ranked(), lookup.depth(settings), holdings), effects);
            return;
        }
        boolean settled = lookup.isSettledBy(searched, holdings);
        if (!settled) lookup = sketches.tried(lookup, searched);
        if (!lookup.ready() && !settled) {
            lookups.put(searched.ticket(), lookup.with(searched));
            if (sketches.wordsGoFirst(lookup)) encodeQuestion(searched.ticket(), lookup, effects);
            return;
        }

        boolean english = Question.isEnglish(lookup.question().text());
        List<Candidate> candidates = holdings.candidates(
                lookup, searched, lookup.vectors().filter(any -> !settled), english, lookup.most(settings));
        if (lookup.isNarrow())
            candidates = NarrowSearch.bearingOnTheBest(lookup.question(), candidates, searched, holdings);
        if (lookup.breadth() != Breadth.WIDENED) counts.found(candidates);
        Found.Context found = Found.Context.of(candidates, searched.found(), lookup);
        if (lookup.reading() == Lookup.Reading.AT_ONCE && meant && !candidates.isEmpty())
            effects.publish(readings.begin(searched.ticket(), lookup.question(), found, Readings.Amount.TO_SHOW, now));
        else effects.reply(searched.ticket(), new RecallMessage.Reply(found));
    }

    private static void readOn(long ticket, RecallMessage next, Effects<Void, RecallMessage, RecallMessage> effects) {
        if (next instanceof RecallMessage.Reply) effects.reply(ticket, next);
        else effects.publish(next);
    }

    // ---- what happened to memory

    private void onNews(MemoryNews news, Instant now, Effects<Void, RecallMessage, RecallMessage> effects) {
        switch (news) {
            case MemoryNews.Remembered remembered -> {
                cache.heard(remembered.claim().claim(), remembered.claim().heading(), Long.MAX_VALUE);
                reasoned.heard(remembered.claim().claim());
                MemoryKey key = holdings.remember(remembered.claim(), remembered.vector());
                effects.publish(new RecallMessage.Index(
                        key,
                        remembered.claim().claim().text(),
                        remembered.claim().heading(),
                        remembered.claim().source().uri(),
                        remembered.claim().source().line()));
            }
            case MemoryNews.Forgotten(Hash claimId) -> {
                if (holdings.forget(claimId))
                    effects.publish(new RecallMessage.Unindex(new MemoryKey(Tier.STM, claimId)));
            }
            case MemoryNews.Rejected(Hash claimId) -> holdings.reject(claimId);
            case MemoryNews.Learned(LongTermEntry entry) -> onLearned(entry, now, effects);
            case MemoryNews.Erased(Hash commitment, Hash claimId) -> {
                erase(commitment, effects);
                effects.publish(new RecallMessage.Purge());
            }
        }
    }

    private void erase(Hash commitment, Effects<Void, RecallMessage, RecallMessage> effects) {
        cache.remove(commitment);
        early.drop(commitment);
        holdings.entry(commitment).ifPresent(entry -> reasoned.heard(entry.claim()));
        if (holdings.erase(commitment)) effects.publish(new RecallMessage.Unindex(new MemoryKey(Tier.LTM, commitment)));
    }

    private void onLearned(LongTermEntry entry, Instant now, Effects<Void, RecallMessage, RecallMessage> effects) {
        Hash commitment = entry.commitment();
        MemoryKey key = new MemoryKey(Tier.LTM, commitment);
        // an entry goes by its first fact whose body is here, and an earlier body may come later
        Optional<Hash> before = holdings.knownAs(entry.claim().id());
        before.filter(other -> !other.equals(commitment)).ifPresent(other -> erase(other, effects));
        Holdings.Change change = holdings.learn(entry);
        // one that comes back has the height of its first block still
        boolean back = before.isPresent() && (change == Holdings.Change.NEW || change == Holdings.Change.MOVED);
        cache.heard(entry.claim(), entry.heading(), back ? Long.MAX_VALUE : entry.height());
        reasoned.heard(entry.claim());
        if (change == Holdings.Change.NEW || change == Holdings.Change.MOVED)
            effects.publish(RecallMessage.Index.of(entry));
        switch (change) {
            case NEW -> {
                holdings.vectorInShortTerm(entry.claim(), encoder)
                        .ifPresentOrElse(
                                vector -> onEntryEncoded(commitment, Optional.of(vector), now, effects),
                                () -> effects.publish(encode(
                                        new Purpose.ForEntry(commitment),
                                        entry.claim().text())));
            }
            case CHANGED, MOVED ->
                holdings.vector(commitment).ifPresent(vector -> hand(cache.index(entry, vector, now), effects));
            case GONE -> {
                cache.remove(commitment);
                effects.publish(new RecallMessage.Unindex(key));
            }
            case ABSENT -> {}
        }
    }

    private void onEncoded(
            Purpose purpose, List<Embedding> made, Instant now, Effects<Void, RecallMessage, RecallMessage> effects) {
        if (purpose instanceof Purpose.ForMeaning(Hash claimId)) {
            meaning.made(claimId, made.stream().findFirst(), effects);
            return;
        }
        Optional<Embedding> vector = made.stream().findFirst();
        boolean again = outdated.isUnderWay(purpose);
        outdated.ended(purpose);
        switch (purpose) {
            case Purpose.ForLookup(long ticket, boolean _) ->
                onLookupEncoded(ticket, vector.map(any -> Probe.of(made)), now, effects);
            // what has a vector keeps it until the encoder works
            case Purpose.ForEntry _ when again && vector.isEmpty() -> {}
            case Purpose.ForEntry(Hash commitment) -> onEntryEncoded(commitment, vector, now, effects);
            case Purpose.ForTaught(Taught taught, Why why) ->
                vector.ifPresent(present -> teach(taught, present, why, now, effects));
            case Purpose.ForMeaning _ -> throw new IllegalArgumentException("no vector of the encoder in use");
        }
        if (purpose instanceof Purpose.ForLookup) return;
        boolean late = vector.isPresent() && !vector.get().isOf(encoder);
        if (late) earlier.add(vector.get().encoder());
        if (late || again && vector.isEmpty()) outdated.add(List.of(purpose));
        if (late || again)
            refreshLater(
                    vector.isEmpty()
                            ? settings.encodeRetry()
                            : settings.refresh().pause(),
                    effects);
    }

    // ---- another encoder

    private void onSwitched(String next, Effects<Void, RecallMessage, RecallMessage> effects) {
        if (next.equals(encoder)) return;
        earlier.add(encoder);
        encoder = next;
        outdated.add(holdings.longTermNotOf(encoder).stream()
                .map(Purpose.ForEntry::new)
                .toList());
        outdated.add(cache.taughtNotOf(encoder).stream()
                .map(taught -> new Purpose.ForTaught(taught, Why.HANDED_OVER))
                .toList());
        refresh(effects);
    }

    /** Encodes the next batch anew; questions, which come first at the encoder, find every vector all the while. */
    private void refresh(Effects<Void, RecallMessage, RecallMessage> effects) {
        for (Purpose one : outdated.next())
            Outdated.textOf(one, holdings, cache).ifPresentOrElse(text -> effects.publish(encode(one, text)), () -> {
                outdated.ended(one);
                refreshLater(settings.refresh().pause(), effects);
            });
        if (outdated.size() == 0) earlier.clear();
    }

    private void refreshLater(Duration pause, Effects<Void, RecallMessage, RecallMessage> effects) {
        effects.schedule("refresh", pause, new RecallMessage.Refresh());
    }

    /** The encoders, beside the one in use, by which a question must be encoded to find all that is here. */
    SortedSet<String> earlierEncoders() {
        TreeSet<String> all = new TreeSet<>(earlier);
        all.addAll(holdings.encoders());
        all.remove(encoder);
        return all;
    }

    // ---- vectors that came

    private void onEntryEncoded(
            Hash commitment,
            Optional<Embedding> vector,
            Instant now,
            Effects<Void, RecallMessage, RecallMessage> effects) {
        if (vector.isEmpty()) {
            holdings.notEncoded(commitment);
            effects.schedule("encode-again", settings.encodeRetry(), new RecallMessage.EncodeAgain());
            return;
        }
        Optional<LongTermEntry> entry = holdings.encoded(commitment, vector.get());
        if (entry.isEmpty()) return;
        hand(cache.index(entry.get(), vector.get(), now), effects);
        for (Taught taught : early.take(commitment, now))
            effects.publish(encode(new Purpose.ForTaught(taught, Why.HANDED_OVER), taught.question()));
    }

    private static RecallMessage encode(Purpose purpose, String text) {
        return new RecallMessage.Encode(purpose, text, Collections.emptySortedSet());
    }

    private void encodeAgain(Effects<Void, RecallMessage, RecallMessage> effects) {
        for (LongTermEntry entry : holdings.takeNotEncoded())
            effects.publish(encode(
                    new Purpose.ForEntry(entry.commitment()), entry.claim().text()));
    }

    // ---- taught questions

    private void onAnswered(Taught taught, Instant now, Effects<Void, RecallMessage, RecallMessage> effects) {
        if (learn(taught, Why.ASKED_HERE, now, effects)) effects.sendOthers(new RecallMessage.Tell(List.of(taught)));
    }

    WithdrawnSources withdrawn() {
        return holdings.withdrawn();
    }

    ReasonedAnswers reasoned() {
        return reasoned;
    }

    /** Sets about learning; false when there is nothing to learn. */
    private boolean learn(Taught taught, Why why, Instant now, Effects<Void, RecallMessage, RecallMessage> effects) {
        String question = taught.question();
        if (question.length() > settings.maxQuestionChars() || cache.knows(question, taught.commitment())) return false;
        Optional<LongTermEntry> entry = holdings.entry(taught.commitment());
        if (entry.isPresent() && !cache.mayLearn(entry.get())) return false;
        if (entry.isEmpty() || holdings.vector(taught.commitment()).isEmpty()) early.add(taught, now);
        else if (cache.wants(taught.commitment(), why))
            effects.publish(encode(new Purpose.ForTaught(taught, why), question));
        return true;
    }

    private void teach(
            Taught taught, Embedding asked, Why why, Instant now, Effects<Void, RecallMessage, RecallMessage> effects) {
        Optional<LongTermEntry> entry = holdings.entry(taught.commitment());
        Optional<Embedding> own = holdings.vector(taught.commitment());
        if (entry.isEmpty() || own.isEmpty() || !cache.mayLearn(entry.get())) return;
        hand(cache.teach(entry.get(), own.get(), Question.of(taught.question()), asked, why, now), effects);
    }

    // ---- shards of nodes that come and go

    private void onReach(SortedSet<String> names, Effects<Void, RecallMessage, RecallMessage> effects) {
        shards.reach(names);
        holdings.meanings().reach(names);
        if (cache.reach(names))
            effects.schedule("rebalance", settings.rrc().shard().pause(), new RecallMessage.Rebalance());
        catchUp.reach(names).ifPresent(asked -> want(asked, effects));
    }

    private void onRebalance(Instant now, Effects<Void, RecallMessage, RecallMessage> effects) {
        hand(cache.rebalance(now), effects);
        if (cache.isRebalancing())
            effects.schedule("rebalance", settings.rrc().shard().pause(), new RecallMessage.Rebalance());
    }

    private void onKeep(RecallMessage.Keep keep, Instant now, Effects<Void, RecallMessage, RecallMessage> effects) {
        TreeSet<Hash> kept = new TreeSet<>();
        for (Taught taught : keep.taught()) {
            learn(taught, Why.HANDED_OVER, now, effects);
            kept.add(taught.commitment());
        }
        effects.send(keep.from(), new RecallMessage.Kept(self, List.copyOf(kept)));
    }

    private void hand(List<ShardedCache.Handover> handovers, Effects<Void, RecallMessage, RecallMessage> effects) {
        for (ShardedCache.Handover handover : handovers)
            for (List<Taught> page : handover.pages(settings.catchUp().page(), PAGE_CHARS))
                effects.send(handover.to(), new RecallMessage.Keep(self, page));
    }

    private void want(MissedQuestions.Asked asked, Effects<Void, RecallMessage, RecallMessage> effects) {
        effects.send(asked.peer(), asked.want());
        effects.schedule(
                "catch-up",
                settings.catchUp().timeout(),
                new RecallMessage.Overdue(asked.want().request()));
    }

    private void onPage(RecallMessage.Page page, Instant now, Effects<Void, RecallMessage, RecallMessage> effects) {
        if (!catchUp.expects(page)) return;
        for (Taught taught : page.taught()) learn(taught, Why.TOLD, now, effects);
        catchUp.arrived(page).ifPresentOrElse(asked -> want(asked, effects), () -> effects.cancel("catch-up"));
    }

    private static IllegalArgumentException said(RecallMessage message) {
        return new IllegalArgumentException(
                "recall says this and is never told it: " + message.getClass().getSimpleName());
    }
}
