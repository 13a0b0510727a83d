package dev.darm.cli;

import dev.darm.world.HttpCaller;
import java.io.IOException;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/**
 * The way from a node to the runtime of language models, which lies in a folder beside the jar. That folder is not on a node's class path, where it would keep the
 * JVM from using its recorded classes; it is opened when the first model is called, so a node without one pays nothing.
 */
final class InProcessModels implements HttpCaller {

    private static final String ROOM = "dev.darm.cli.encoder.";

    private @Nullable HttpCaller runtime;

    /** Defines the classes that use the folder's libraries itself, for those of the jar's own loader cannot see them. */
    private static final class Loader extends URLClassLoader {

        Loader(Path jar) throws IOException {
            super(
                    new URL[] {
                        jar.toUri().toURL(),
                        jar.resolveSibling("encoder").toUri().toURL()
                    },
                    InProcessModels.class.getClassLoader());
        }

        @Override
        protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
            if (!name.startsWith(ROOM)) return super.loadClass(name, resolve);
            synchronized (getClassLoadingLock(name)) {
                Class<?> known = findLoadedClass(name);
                return known == null ? findClass(name) : known;
            }
        }
    }

    @Override
    public CompletionStage<Response> postJson(URI address, String json, Duration timeout) {
        try {
            return runtime().postJson(address, json, timeout);
        } catch (IOException | ReflectiveOperationException | URISyntaxException | LinkageError e) {
            return CompletableFuture.failedStage(new IOException("no model can run here: " + e, e));
        }
    }

    private synchronized HttpCaller runtime() throws IOException, ReflectiveOperationException, URISyntaxException {
        if (runtime == null) {
            Path jar = Path.of(InProcessModels.class
                    .getProtectionDomain()
                    .getCodeSource()
                    .getLocation()
                    .toURI());
            runtime = new Loader(jar)
                    .loadClass(ROOM + "ModelRuntime")
                    .asSubclass(HttpCaller.class)
                    .getConstructor()
                    .newInstance();
        }
        return runtime;
    }
}
