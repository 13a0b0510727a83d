package dev.darm.world;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/** Processors of this machine that share in work of which no part depends on another, such as checking signatures. */
@FunctionalInterface
public interface Workers {

    /** The caller does all of it, one part after the other. */
    Workers CALLER = new Workers() {
        @Override
        public <T> List<T> each(int parts, IntFunction<T> work) {
            return IntStream.range(0, parts).mapToObj(work).toList();
        }
    };

    /**
     * Calls {@code work} for 0 to {@code parts} − 1 and returns the results in that order, when all of it is done. The
     * caller takes its share.
     *
     * @param work safe to be called from several threads at once, of arguments alone, and never null
     * @throws RuntimeException the one of the first part that failed
     */
    <T> List<T> each(int parts, IntFunction<T> work);

    /** Does {@code work} with the processor time that nobody else on the machine wants, while the caller waits. It must start no thread and tell no actor. */
    default <T> T atLowestPriority(Supplier<T> work) {
        return work.get();
    }

    /**
     * Starts the class {@code main} of this program in a process of its own, which has the lowest priority when this is called within {@link
     * #atLowestPriority}. Its replies must follow from its requests alone: where there is none, as in a simulator, the caller computes the same itself.
     */
    default Optional<SideProcess> beside(Class<?> main) throws IOException {
        return Optional.empty();
    }
}
