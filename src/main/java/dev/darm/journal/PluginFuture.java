package dev.darm.journal;

import akka.dispatch.Futures;
import dev.darm.world.Stages;
import java.util.concurrent.CompletionStage;
import scala.concurrent.Future;
import scala.concurrent.Promise;

/** Hands a stage to Akka's plugin interface as a Scala future that fails with the cause itself. */
final class PluginFuture {

    private PluginFuture() {}

    static <T> Future<T> of(CompletionStage<T> stage) {
        Promise<T> promise = Futures.promise();
        stage.whenComplete((value, failure) -> {
            if (failure == null) promise.success(value);
            else promise.failure(Stages.cause(failure));
        });
        return promise.future();
    }
}
