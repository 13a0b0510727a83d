package dev.darm.cli.encoder;

import dev.darm.model.ModelEntry;
import dev.darm.world.HttpCaller;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;

/**
 * The language models that run in a node's own process, asked as a server of OpenAI's is; the path of an address is the folder of a model or its file, and its query the context. Each is loaded by its
 * first call and stays. One thread does all of it, one call after the other, and leaves a processor to the node where there are several.
 */
public final class ModelRuntime implements HttpCaller {

    private final Map<URI, ChatModel> loaded = new HashMap<>();

    /** The tokenizer's library finds its parts by the loader of its thread. */
    private final Executor thread = Executors.newSingleThreadExecutor(work -> {
        Thread made = Thread.ofPlatform().daemon().name("model").unstarted(work);
        made.setContextClassLoader(ModelRuntime.class.getClassLoader());
        return made;
    });

    @Override
    public CompletionStage<Response> postJson(URI address, String json, Duration timeout) {
        CompletableFuture<Response> answer = new CompletableFuture<>();
        answer.orTimeout(timeout.toNanos(), TimeUnit.NANOSECONDS);
        thread.execute(() -> {
            try {
                if (!answer.isDone())
                    answer.complete(new Response(
                            200,
                            model(address)
                                    .complete(JsonServer.JSON.readTree(json), part -> {}, answer::isDone)
                                    .toString()));
            } catch (JsonServer.Refused e) {
                answer.complete(new Response(
                        e.status(),
                        JsonServer.error(String.valueOf(e.getMessage())).toString()));
            } catch (IOException | RuntimeException e) {
                answer.completeExceptionally(e);
            } catch (LinkageError e) {
                answer.completeExceptionally(new IOException(
                        "no model can run here: " + e + "; it needs target/encoder and Linux or macOS", e));
            }
        });
        return answer;
    }

    private ChatModel model(URI address) throws IOException {
        ChatModel known = loaded.get(address);
        if (known != null) return known;
        Path named = Path.of(address.getPath());
        int context = Integer.parseInt(address.getQuery());
        if (!Files.exists(named)) throw new IOException("there is no folder or file " + named);
        int threads = Math.max(1, Runtime.getRuntime().availableProcessors() - 1);
        ChatModel model = new ChatModel(
                named.toString(),
                address.getScheme().equals(ModelEntry.GGUF)
                        ? GgufEngine.load(named, context, threads)
                        : inOnnx(named, context, threads));
        loaded.put(address, model);
        return model;
    }

    private static ChatEngine inOnnx(Path named, int context, int threads) throws IOException {
        boolean whole = Files.isDirectory(named);
        Path folder = whole ? named : named.resolveSibling("");
        // exports with several files keep them in a folder of their own
        if (!whole && !Files.exists(folder.resolve("config.json"))) folder = folder.resolveSibling("");
        return OnnxEngine.load(folder, whole ? ModelFolder.network(folder) : named, context, threads);
    }
}
