package dev.darm.agent;

import dev.darm.codec.Hash;
import java.util.List;

/**
 * An answer that a team has come to, as an agent keeps it among its own.
 *
 * @param course by which it came about
 * @param output the hash of the answer, or the id of the claim that the cache has for it; none where the team could not tell
 * @param inCache whether the cache gave it, or has learned it
 * @param sourced whether it names sources
 * @param seconds that it took
 * @param wasWrong to be run once, when somebody says so
 */
public record Conclusion(
        Course course, List<Hash> output, boolean inCache, boolean sourced, double seconds, Runnable wasWrong) {

    boolean isCached() {
        return course.has(Course.Kind.RRC);
    }
}
