package dev.darm.world;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/** Completion stages together, and their failures. */
public final class Stages {

    private Stages() {}

    /** The results of all, in their order, when the last is done; fails if one does. For {@code pipeToSelf}, as Akka cannot log a result of null whose actor has ended. */
    public static <T> CompletionStage<List<T>> all(List<? extends CompletionStage<T>> stages) {
        List<CompletableFuture<T>> futures =
                stages.stream().map(CompletionStage::toCompletableFuture).toList();
        return CompletableFuture.allOf(futures.toArray(CompletableFuture[]::new))
                .thenApply(
                        _ -> futures.stream().map(CompletableFuture::resultNow).toList());
    }

    /** The failure behind those by which stages hand it on. */
    public static Throwable cause(Throwable failure) {
        Throwable cause = failure;
        while (cause instanceof CompletionException && cause.getCause() != null) cause = cause.getCause();
        return cause;
    }

    /** The reason for which a stage failed, for people and models: no name of a class. */
    public static String words(@Nullable Throwable failure) {
        String said = failure == null ? null : cause(failure).getMessage();
        return said == null ? "it failed" : said;
    }
}
