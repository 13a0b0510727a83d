package dev.darm.gateway.port;

import akka.actor.typed.ActorSystem;
import akka.stream.javadsl.Sink;
import akka.stream.javadsl.Source;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.darm.codec.Hash;
import dev.darm.gateway.port.GatewayPort.Feed;
import dev.darm.gateway.port.GatewayPort.Format;
import dev.darm.gateway.port.GatewayPort.Outcome;
import dev.darm.gateway.port.ProvenancePort.ReplacedView;
import dev.darm.gateway.port.ProvenancePort.Word;
import dev.darm.memory.claim.AgentSource;
import dev.darm.memory.claim.Claim;
import dev.darm.memory.claim.Document;
import dev.darm.memory.claim.ExtractedClaim;
import dev.darm.memory.claim.Passage;
import dev.darm.memory.claim.WordSignature;
import dev.darm.memory.encoding.ClaimExtractor;
import dev.darm.memory.library.Library;
import dev.darm.world.World;
import dev.darm.world.shell.WorldExtension;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Collectors;

/**
 * The words of agents as the library keeps them: read, stored and taken back. A word is withdrawn as a whole, so where one claim of it is corrected or taken back, its other
 * claims are first told again, each as a word of its own. The address at which that one would stand is withdrawn too, for another node may be taking back
 * another claim of the word meanwhile.
 */
final class StoredWords {

    private final ProvenanceViews memory;
    private final GatewayPort port;
    private final Attestations attestations;
    private final NodePort.Rooms rooms;
    private final ActorSystem<?> system;
    private final int inFlight;
    private final World world;

    StoredWords(
            ProvenanceViews memory,
            GatewayPort port,
            Attestations attestations,
            NodePort.Rooms rooms,
            ActorSystem<?> system,
            GatewaySettings settings) {
        this.memory = memory;
        this.port = port;
        this.attestations = attestations;
        this.rooms = rooms;
        this.system = system;
        this.inFlight = settings.documentsInFlight();
        this.world = WorldExtension.of(system);
    }

    /** The ids of the claims of {@code word} that were forgotten for good since it was told. */
    CompletionStage<List<Hash>> forgotten(Document word) {
        return memory.forgotten(ToldWord.claimsOf(word), word.time());
    }

    /** {@code word} without what was forgotten for good: the library keeps its text, and shows it to whoever has its address. */
    CompletionStage<Document> withoutForgotten(Document word) {
        return forgotten(word).thenApply(gone -> {
            if (gone.isEmpty()) return word;
            List<Passage> left = new ArrayList<>();
            for (Passage passage : word.passages()) {
                String rest = ClaimExtractor.extract(passage).stream()
                        .map(ExtractedClaim::claim)
                        .filter(claim -> !gone.contains(claim.id()))
                        .map(Claim::text)
                        .collect(Collectors.joining(" "));
                if (!rest.isEmpty())
                    left.add(
                            new Passage(passage.uri(), passage.firstLine(), passage.heading(), rest, Optional.empty()));
            }
            return new Document(word.uri(), word.time(), left);
        });
    }

    /**
     * Takes one claim out of the word at {@code source}, or out of the newest of its agent that makes it; and out of the later ones by which the agent has repeated it for
     * that project and thing. Memory names those as sources only once the heads have voted, and they would bring the claim back.
     */
    CompletionStage<ReplacedView> retract(String source, AgentSource of, Hash claimId) {
        return retractOnce(source, of, claimId)
                .thenCompose(first -> first.text().isEmpty() || !first.toSign().isEmpty()
                        ? CompletableFuture.completedStage(first)
                        : retractRepeats(first, of, claimId));
    }

    /** Ends with the first whose rest its agent has to sign, or else with {@code first}. */
    private CompletionStage<ReplacedView> retractRepeats(ReplacedView first, AgentSource of, Hash claimId) {
        return Source.completionStage(latest(of.agent(), of.project(), ToldWord.MOST_CLAIMS))
                .mapConcat(words -> words.words().keySet())
                .filter(uri -> AgentSource.of(uri)
                        .filter(other -> mayRepeat(other, of))
                        .isPresent())
                // one whose text is out of reach must not undo what was done
                .mapAsync(inFlight, uri -> current(uri).exceptionally(away -> nothing(uri)))
                .mapConcat(word -> making(word, claimId))
                .mapAsync(1, one -> takeBack(one.getKey(), Set.of(one.getValue())))
                .filterNot(taken -> taken.toSign().isEmpty())
                .runWith(Sink.headOption(), system)
                .thenApply(unsigned -> unsigned.orElse(first));
    }

    private static boolean mayRepeat(AgentSource other, AgentSource word) {
        return other.marks().equals(word.marks()) && other.day().compareTo(word.day()) >= 0;
    }

    private static List<Map.Entry<Document, Claim>> making(Document word, Hash claimId) {
        return ToldWord.claimsOf(word).stream()
                .filter(one -> one.claim().id().equals(claimId))
                .map(one -> Map.entry(word, one.claim()))
                .toList();
    }

    private CompletionStage<ReplacedView> retractOnce(String source, AgentSource of, Hash claimId) {
        return Source.single(source)
                .concat(Source.completionStage(latest(of.agent(), of.project(), ToldWord.MOST_CLAIMS))
                        .mapConcat(words -> words.words().keySet()))
                .mapAsync(1, this::current)
                .mapConcat(word -> making(word, claimId))
                .runWith(Sink.headOption(), system)
                .thenCompose(found -> found.map(one -> takeBack(one.getKey(), Set.of(one.getValue())))
                        .orElseGet(() -> nothingToTakeBack(source)));
    }

    private CompletionStage<ReplacedView> nothingToTakeBack(String source) {
        return version(source).thenApply(version -> {
            if (version.isPresent()) return new ReplacedView("", source, List.of());
            throw new Refusal(
                    503,
                    "not-withdrawn",
                    "this node has not heard of " + source + ", so nothing was taken back",
                    "the address of a word as results give it, and a node in reach of one that keeps it");
        });
    }

    /** A claim that was forgotten for good is not told again, though the word still has it. */
    CompletionStage<ReplacedView> takeBack(Document word, Set<Claim> claims) {
        return forgotten(word).thenCompose(forgotten -> {
            List<Hash> gone = new ArrayList<>(forgotten);
            claims.forEach(claim -> gone.add(claim.id()));
            String text = claims.stream().map(Claim::text).collect(Collectors.joining(" "));
            return keep(word, ToldWord.rest(word, gone))
                    .thenApply(toSign -> new ReplacedView(text, word.uri(), toSign));
        });
    }

    /** Puts {@code rest} in the place of {@code word}, as old as that; where it has to be signed, does nothing and gives it back. */
    private CompletionStage<List<ObjectNode>> keep(Document word, List<Word> rest) {
        if (!rest.isEmpty() && WordSignature.isBy(rest.getFirst().agent()))
            return CompletableFuture.completedStage(
                    rest.stream().map(WordBody::of).toList());
        // the rest first: a part that is withdrawn for good while the word stays would be missed when another is taken
        // back
        return Source.from(rest)
                .mapAsync(inFlight, one -> store(ToldWord.part(word, one)))
                .runWith(Sink.ignore(), system)
                .thenCompose(stored -> memory.empty(partsBeside(word, rest)))
                .thenCompose(emptied -> memory.empty(List.of(word.uri())))
                .thenApply(emptied -> List.of());
    }

    /** The addresses of those parts of {@code word} that are not among its {@code rest}; none where it has one claim, which nobody tells again. */
    private static List<String> partsBeside(Document word, List<Word> rest) {
        if (ToldWord.claimsOf(word).size() < 2) return List.of();
        return ToldWord.rest(word, List.of()).stream()
                .filter(one -> !rest.contains(one))
                .map(one -> ToldWord.part(word, one).uri())
                .toList();
    }

    CompletionStage<Optional<Hash>> version(String source) {
        return memory.<Library.Command, Library.Current>look(
                        rooms.library(), ref -> new Library.CurrentVersion(source, ref))
                .thenApply(Library.Current::content);
    }

    Document nothing(String source) {
        return new Document(source, world.now(), List.of());
    }

    /** The word as it stands now; without a passage where it is withdrawn, or was never heard of. */
    CompletionStage<Document> current(String source) {
        Document nothing = nothing(source);
        return version(source)
                .thenCompose(version -> version.filter(content -> !content.equals(nothing.content()))
                        .map(content -> memory.document(source, content)
                                .thenApply(found -> found.orElseThrow(() -> outOfReach(source))))
                        .orElseGet(() -> CompletableFuture.completedStage(nothing)));
    }

    CompletionStage<Library.Words> latest(String agent, String project, int most) {
        return memory.look(rooms.library(), ref -> new Library.ListLatestWords(agent, project, most, ref));
    }

    private static Refusal outOfReach(String source) {
        return new Refusal(
                503,
                "not-withdrawn",
                "no node in reach has the text of " + source + ", which is to be taken back",
                "one of the two nodes that keep it; or withdraw it as a whole (./darm withdraw)");
    }

    /** Whether this node's signature is still due when the word is stored. */
    CompletionStage<Boolean> store(ToldWord told) {
        CompletionStage<Boolean> due = attestations.told(told);
        return port.ingest(new Feed(
                        told.uri(),
                        told.line(),
                        Optional.of(Format.JSONL),
                        Optional.of(told.time().toString())))
                .thenCompose(receipt -> {
                    if (receipt.status() == Outcome.FAILED || receipt.status() == Outcome.SKIPPED)
                        throw new Refusal(
                                503,
                                "not-remembered",
                                "not remembered: " + receipt.reason(),
                                "a second node in reach that can keep a copy; tell it again");
                    return due;
                });
    }
}
