package dev.darm.sim.engine;

import akka.actor.ActorPath;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The paths of actors in words, kept for those that were lately asked for: Akka puts the text together each time. */
public final class PathTexts {

    private final @Nullable ActorPath[] paths;
    private final String[] texts;
    private final Function<ActorPath, String> writing;

    /** @param kept how many at most; a power of two */
    public PathTexts(int kept, Function<ActorPath, String> writing) {
        this.paths = new ActorPath[kept];
        this.texts = new String[kept];
        this.writing = writing;
    }

    public String of(ActorPath path) {
        int place = path.uid() & paths.length - 1;
        if (paths[place] != path) {
            texts[place] = writing.apply(path);
            paths[place] = path;
        }
        return texts[place];
    }
}
