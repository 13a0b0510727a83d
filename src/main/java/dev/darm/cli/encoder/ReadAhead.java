package dev.darm.cli.encoder;

import dev.darm.world.LowestPriority;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Threads that read the texts of a request from its end, while its own thread begins at the front. They get only the time that nothing else on the machine wants, so nobody
 * ever waits for them: what they have not done, the request does itself.
 */
final class ReadAhead implements AutoCloseable {

    private final Consumer<String> read;
    private final List<Thread> threads;
    private final LinkedHashSet<String> due = new LinkedHashSet<>();
    private final Set<String> underWay = new HashSet<>();
    private boolean closed;

    /**
     * @param count of threads, 0 or more
     * @param read keeps its result where the request finds it
     */
    ReadAhead(int count, Consumer<String> read) {
        this.read = read;
        this.threads = Stream.generate(
                        () -> Thread.ofPlatform().daemon().name("read-ahead").unstarted(this::work))
                .limit(count)
                .toList();
        threads.forEach(Thread::start);
    }

    /** {@link #drop} must follow for each. */
    synchronized void offer(List<String> texts) {
        texts.stream().filter(text -> !underWay.contains(text)).forEach(due::add);
        notifyAll();
    }

    /** The request has come to this text, or has ended. */
    synchronized void drop(String text) {
        due.remove(text);
    }

    private void work() {
        LowestPriority.take();
        while (true) {
            String text;
            synchronized (this) {
                try {
                    while (due.isEmpty() && !closed) wait();
                } catch (InterruptedException e) {
                    return;
                }
                if (closed) return;
                text = due.removeLast();
                underWay.add(text);
            }
            read.accept(text);
            synchronized (this) {
                underWay.remove(text);
            }
        }
    }

    /** Returns when no thread reads any more, so that the model can be closed. */
    @Override
    public void close() {
        synchronized (this) {
            closed = true;
            notifyAll();
        }
        try {
            for (Thread thread : threads) thread.join();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
