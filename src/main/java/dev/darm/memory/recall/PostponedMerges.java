package dev.darm.memory.recall;

import java.io.IOException;
import org.apache.lucene.index.MergeTrigger;
import org.apache.lucene.index.SerialMergeScheduler;
import org.jspecify.annotations.Nullable;

/** Lucene's merges in the caller's thread, but none when a search opens the index anew: somebody waits for that. They are done with the next that are due, or when asked for. */
final class PostponedMerges extends SerialMergeScheduler {

    private @Nullable MergeSource postponed;

    @Override
    public synchronized void merge(MergeSource merges, MergeTrigger trigger) throws IOException {
        postponed = trigger == MergeTrigger.FULL_FLUSH ? merges : null;
        if (postponed == null) super.merge(merges, trigger);
    }

    /** Does them now; false where there were none. The writer's own {@code maybeMerge} would only where it finds further ones. */
    synchronized boolean catchUp() throws IOException {
        if (postponed == null) return false;
        merge(postponed, MergeTrigger.EXPLICIT);
        return true;
    }
}
