package dev.darm.memory.recall;

import java.io.IOException;
import org.apache.lucene.index.MergeTrigger;
import org.apache.lucene.index.SerialMergeScheduler;

/** Lucene's merges in the caller's thread, but none when a search opens the index anew: somebody waits for that. They are done with the next that are due, or when asked for. */
final class PostponedMerges extends SerialMergeScheduler {

    private boolean postponed;

    @Override
    public synchronized void merge(MergeSource merges, MergeTrigger trigger) throws IOException {
        postponed = trigger == MergeTrigger.FULL_FLUSH && merges.hasPendingMerges();
        if (!postponed) super.merge(merges, trigger);
    }

    synchronized boolean areDue() {
        return postponed;
    }
}
