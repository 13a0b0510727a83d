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
 * The language models that run in a node's own process, asked as a server of OpenAI's is; the path of an address is the folder of a model, or its file. Each is loaded by its
 * first call and stays. One thread does all of it, one call after the other, and leaves a processor to the node where there are several.
 */
public final class ModelRuntime implements HttpCaller {

    /** llama.cpp takes the memory for all of it at once; this is what an entry has that names none. */
    private static final int GGUF_CONTEXT = 8_192;

    private final Map<Path, ChatModel> loaded = new HashMap<>();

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
                            model(address.getScheme(), Path.of(address.getPath()))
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

    private ChatModel model(String format, Path named) throws IOException {
        ChatModel known = loaded.get(named);
        if (known != null) return known;
        if (!Files.exists(named)) throw new IOException("there is no folder or file " + named);
        int threads = Math.max(1, Runtime.getRuntime().availableProcessors() - 1);
        ChatModel model = new ChatModel(
                named.toString(),
                format.equals(ModelEntry.GGUF)
                        ? GgufEngine.load(named, GGUF_CONTEXT, threads)
                        : inOnnx(named, threads));
        loaded.put(named, model);
        return model;
    }

    private static ChatEngine inOnnx(Path named, int threads) throws IOException {
        boolean whole = Files.isDirectory(named);
        Path folder = whole ? named : named.resolveSibling("");
        // exports with several files keep them in a folder of their own
        if (!whole && !Files.exists(folder.resolve("config.json"))) folder = folder.resolveSibling("");
        return OnnxEngine.load(folder, whole ? ModelFolder.network(folder) : named, Integer.MAX_VALUE, threads);
    }
}
