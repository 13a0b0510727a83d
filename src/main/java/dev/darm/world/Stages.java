package dev.darm.world;

import java.util.concurrent.CompletionException;
import org.jspecify.annotations.Nullable;

/** The failures of completion stages. */
public final class Stages {

    private Stages() {}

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
