package dev.darm.node.team;

import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.javadsl.AskPattern;
import dev.darm.branch.BranchLedger;
import dev.darm.branch.record.Authors;
import dev.darm.branch.record.BranchRecord;
import dev.darm.branch.record.MergeRule;
import dev.darm.gateway.port.Refusal;
import dev.darm.model.RecordBook;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;

/**
 * The branches of this node as a {@link RecordBook}. A node that keeps none reads nothing, and refuses to write.
 *
 * @param timeout for one request
 */
public record BranchBook(
        Optional<ActorRef<BranchLedger.Command>> branches, Authors authors, ActorSystem<?> system, Duration timeout)
        implements RecordBook {

    private static final int PAGE = 256;

    @Override
    public CompletionStage<?> append(String branch, String text) {
        if (branches.isEmpty())
            return CompletableFuture.failedStage(
                    refusal("this node keeps no branches, in which teams and models stand"));
        return AskPattern.<BranchLedger.Command, BranchLedger.AppendReply>ask(
                        branches.get(),
                        ref -> new BranchLedger.Append(
                                branch,
                                MergeRule.TEXT.kind(0),
                                List.of(text.getBytes(StandardCharsets.UTF_8)),
                                ref,
                                Optional.of(timeout)),
                        timeout,
                        system.scheduler())
                .thenAccept(reply -> {
                    if (reply instanceof BranchLedger.Refused(String why)) throw refusal(why);
                });
    }

    private static Refusal refusal(String why) {
        return new Refusal(409, "not-appended", why, "a node that can write in branches; see docs/branch.md");
    }

    @Override
    public CompletionStage<List<Written>> read(String branch) {
        return read(branch, 0);
    }

    @Override
    public CompletionStage<List<Written>> read(String branch, long from) {
        if (branches.isEmpty()) return CompletableFuture.completedStage(List.of());
        return AskPattern.<BranchLedger.Command, BranchLedger.Records>ask(
                        branches.get(),
                        ref -> new BranchLedger.GetRecords(branch, from, PAGE, ref),
                        timeout,
                        system.scheduler())
                .thenCompose(reply -> {
                    List<Written> page = reply.records().orElse(List.of()).stream()
                            .map(signed -> written(signed.record()))
                            .toList();
                    return page.size() < PAGE
                            ? CompletableFuture.completedStage(page)
                            : read(branch, from + PAGE)
                                    .thenApply(more -> Stream.concat(page.stream(), more.stream())
                                            .toList());
                });
    }

    private Written written(BranchRecord record) {
        return new Written(
                record.id().hex(),
                authors.name(record.author()).orElse(record.author().hex()),
                record.time().toString(),
                new String(record.payload(), StandardCharsets.UTF_8));
    }
}
