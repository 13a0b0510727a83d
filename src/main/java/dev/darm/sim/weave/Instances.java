package dev.darm.sim.weave;

import java.io.IOException;
import java.io.InputStream;
import java.lang.invoke.MethodType;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.net.URL;
import java.net.URLConnection;
import java.time.Duration;
import java.util.Arrays;
import java.util.Comparator;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.ForkJoinTask;
import java.util.concurrent.Future;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import java.util.concurrent.locks.StampedLock;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.random.RandomGenerator;
import java.util.random.RandomGeneratorFactory;
import org.jspecify.annotations.Nullable;

/**
 * In place of instance methods, with the receiver as first parameter: {@link Weaver} reads from here which calls it replaces,
 * by the class of the receiver, the name and the descriptor. Those that wait let the world go on meanwhile.
 */
public final class Instances extends QueueWaits {

    private static final String QUEUE = "java/util/concurrent/BlockingQueue";
    private static final String DEQUE = "java/util/concurrent/BlockingDeque";
    private static final String LOCK = "java/util/concurrent/locks/Lock";

    /** How often a lock is tried of which it is not known who holds it, in nanoseconds of virtual time. */
    private static final long TRY_LOCK = 1_000_000;

    /** Calls are compiled with the class of the variable: these are waited on like the interface that they implement. */
    private static final Map<String, String> KINDS = new TreeMap<>(Map.ofEntries(
            Map.entry("java/util/concurrent/LinkedBlockingQueue", QUEUE),
            Map.entry("java/util/concurrent/ArrayBlockingQueue", QUEUE),
            Map.entry("java/util/concurrent/LinkedBlockingDeque", QUEUE),
            Map.entry(DEQUE, QUEUE),
            Map.entry("java/util/concurrent/LinkedTransferQueue", QUEUE),
            Map.entry("java/util/concurrent/SynchronousQueue", QUEUE),
            Map.entry("java/util/concurrent/PriorityBlockingQueue", QUEUE),
            Map.entry("java/util/concurrent/ExecutorCompletionService", "java/util/concurrent/CompletionService"),
            Map.entry("java/util/concurrent/TransferQueue", QUEUE),
            Map.entry("java/util/concurrent/RunnableFuture", "java/util/concurrent/Future"),
            Map.entry("java/util/concurrent/RunnableScheduledFuture", "java/util/concurrent/Future"),
            Map.entry("java/util/concurrent/FutureTask", "java/util/concurrent/Future"),
            Map.entry("java/util/concurrent/ScheduledFuture", "java/util/concurrent/Future"),
            Map.entry("java/util/concurrent/ForkJoinTask", "java/util/concurrent/Future"),
            Map.entry("java/lang/Thread$Builder$OfPlatform", "java/lang/Thread$Builder"),
            Map.entry("java/lang/Thread$Builder$OfVirtual", "java/lang/Thread$Builder"),
            Map.entry("java/util/concurrent/locks/ReentrantLock", LOCK),
            Map.entry("java/util/concurrent/locks/ReentrantReadWriteLock$ReadLock", LOCK),
            Map.entry("java/util/concurrent/locks/ReentrantReadWriteLock$WriteLock", LOCK),
            Map.entry("com/sun/management/ThreadMXBean", "java/lang/management/ThreadMXBean"),
            Map.entry("com/sun/management/UnixOperatingSystemMXBean", "com/sun/management/OperatingSystemMXBean")));

    /** Methods that are known by themselves, whatever class they are called by, and the class that has them. */
    private static final Map<String, String> ANYWHERE =
            Map.of("fork()Ljava/util/concurrent/ForkJoinTask;", "java/util/concurrent/ForkJoinTask");

    /** The methods that are looked for by their names. */
    static final SoughtNames NAMES = SoughtNames.of(
            "fork",
            "wait",
            "notify",
            "notifyAll",
            "lastModified",
            "getMethods",
            "getDeclaredMethods",
            "getTotalSpace",
            "getFreeSpace",
            "getUsableSpace");

    private static final Map<String, String> TYPES = new TreeMap<>();

    static {
        for (Method method : Instances.class.getMethods()) {
            if (!Modifier.isStatic(method.getModifiers())) continue;
            MethodType type = MethodType.methodType(method.getReturnType(), method.getParameterTypes());
            String owner = type.parameterType(0).getName().replace('.', '/');
            TYPES.put(
                    owner + "." + method.getName()
                            + type.dropParameterTypes(0, 1).toMethodDescriptorString(),
                    owner);
        }
    }

    private Instances() {}

    /** The classes whose calls are looked at. */
    static Set<String> owners() {
        TreeSet<String> owners = new TreeSet<>(KINDS.keySet());
        owners.addAll(TYPES.values());
        owners.removeIf(owner ->
                owner.equals("java/io/File") || owner.equals("java/lang/Class") || owner.equals("java/lang/Object"));
        return owners;
    }

    /** The methods with one of {@code names} that are replaced, each as its name and descriptor. */
    static Set<String> methods(SoughtNames names) {
        Set<String> methods = new TreeSet<>();
        for (String call : TYPES.keySet()) {
            String method = call.substring(call.indexOf('.') + 1);
            if (names.contains(method.substring(0, method.indexOf('(')))) methods.add(method);
        }
        return methods;
    }

    /** The class by which a call is replaced, which its receiver is a kind of; null when it is not replaced. */
    static @Nullable String receiver(String owner, String nameAndDescriptor) {
        if (Heirs.receiver(owner, nameAndDescriptor) instanceof String inherited) return inherited;
        // a plug-in that only looks at classes need not see this package
        if (owner.equals("java/lang/Class") && !Heirs.isForTheClassPath()) return null;
        String kind = ANYWHERE.getOrDefault(nameAndDescriptor, KINDS.getOrDefault(owner, owner));
        String found = TYPES.get(kind + "." + nameAndDescriptor);
        return found != null
                ? found
                : TYPES.get((owner.equals("java/util/concurrent/LinkedBlockingDeque") ? DEQUE : owner) + "."
                        + nameAndDescriptor);
    }

    // ---- threads

    public static void start(Thread thread) {
        Surroundings here = WorldThread.here();
        if (here == null) thread.start();
        else Started.start(here, thread, thread);
    }

    public static Thread start(Thread.Builder builder, Runnable work) {
        Surroundings here = WorldThread.here();
        return here == null ? builder.start(work) : Started.start(here, builder.unstarted(work), work);
    }

    public static void join(Thread thread) throws InterruptedException {
        join(thread, 0);
    }

    public static void join(Thread thread, long millis) throws InterruptedException {
        Surroundings here = WorldThread.here();
        if (here == null) thread.join(millis);
        else joined(here, thread, limit(millis));
    }

    public static boolean join(Thread thread, Duration time) throws InterruptedException {
        Surroundings here = WorldThread.here();
        return here == null ? thread.join(time) : joined(here, thread, Math.max(0, TimeUnit.NANOSECONDS.convert(time)));
    }

    private static boolean joined(Surroundings here, Thread thread, long nanos) throws InterruptedException {
        if (thread.equals(Thread.currentThread())) return ThreadSignals.await(here, () -> false, nanos);
        BooleanSupplier ended = () -> Started.hasEnded(thread);
        if (ended.getAsBoolean()) return true;
        if (Thread.holdsLock(thread)) ThreadSignals.awaitIn(here, thread, ended, nanos);
        else ThreadSignals.awaitTogether(here, ended, nanos);
        return ended.getAsBoolean();
    }

    public static void interrupt(Thread thread) {
        // one that the program made is told in any case, for its class may do more
        if (!(thread instanceof WorldThread)) thread.interrupt();
        if (ThreadSignals.of(thread) instanceof ThreadSignals signals) signals.interrupt();
    }

    /** In nanoseconds; to {@code join} and {@code wait} 0 means for ever. */
    private static long limit(long millis) {
        if (millis < 0) throw new IllegalArgumentException("timeout value is negative");
        return millis == 0 ? Long.MAX_VALUE : TimeUnit.MILLISECONDS.toNanos(millis);
    }

    public static long threadId(Thread thread) {
        return WorldThread.here() == null ? thread.threadId() : ThreadValues.id(thread);
    }

    @SuppressWarnings("deprecation")
    public static long getId(Thread thread) {
        long own = thread.getId();
        return own == thread.threadId() ? threadId(thread) : own;
    }

    public static boolean isAlive(Thread thread) {
        return Started.isKnown(thread) ? !Started.hasEnded(thread) : thread.isAlive();
    }

    public static InputStream openStream(URL url) throws IOException {
        remote(url);
        return url.openStream();
    }

    public static URLConnection openConnection(URL url) throws IOException {
        remote(url);
        return url.openConnection();
    }

    /** Resources of the class path have addresses too. */
    private static void remote(URL url) {
        if (url.getProtocol().startsWith("http") || url.getProtocol().equals("ftp"))
            Leaks.refuse("a connection to " + url.getHost());
    }

    public static int availableProcessors(Runtime runtime) {
        return Seam.cores();
    }

    @SuppressWarnings("unchecked") // that factory makes nothing else
    public static <T extends RandomGenerator> T create(RandomGeneratorFactory<T> factory) {
        Surroundings here = WorldThread.here();
        if (here == null) return factory.create();
        return factory.name().equals("SecureRandom") ? (T) new Entropy() : factory.create(Kept.seed(here));
    }

    public static void sleep(TimeUnit unit, long time) throws InterruptedException {
        Surroundings here = WorldThread.here();
        if (here == null) unit.sleep(time);
        else if (time > 0) ThreadSignals.await(here, () -> false, unit.toNanos(time));
    }

    public static void await(CountDownLatch latch) throws InterruptedException {
        Surroundings here = WorldThread.here();
        if (here == null) latch.await();
        else ThreadSignals.awaitTogether(here, () -> latch.getCount() == 0, Long.MAX_VALUE);
    }

    public static boolean await(CountDownLatch latch, long timeout, TimeUnit unit) throws InterruptedException {
        Surroundings here = WorldThread.here();
        return here == null
                ? latch.await(timeout, unit)
                : ThreadSignals.awaitTogether(here, () -> latch.getCount() == 0, unit.toNanos(timeout));
    }

    public static void acquire(Semaphore semaphore) throws InterruptedException {
        Surroundings here = WorldThread.here();
        if (here == null) semaphore.acquire();
        else until(here, semaphore::tryAcquire, Long.MAX_VALUE);
    }

    public static void acquire(Semaphore semaphore, int permits) throws InterruptedException {
        Surroundings here = WorldThread.here();
        if (here == null) semaphore.acquire(permits);
        else until(here, () -> semaphore.tryAcquire(permits), Long.MAX_VALUE);
    }

    public static void acquireUninterruptibly(Semaphore semaphore) {
        acquireUninterruptibly(semaphore, 1);
    }

    public static void acquireUninterruptibly(Semaphore semaphore, int permits) {
        Surroundings here = WorldThread.here();
        if (here == null) semaphore.acquireUninterruptibly(permits);
        else here.await(once(() -> semaphore.tryAcquire(permits)), Long.MAX_VALUE);
    }

    public static boolean tryAcquire(Semaphore semaphore, int permits, long timeout, TimeUnit unit)
            throws InterruptedException {
        Surroundings here = WorldThread.here();
        return here == null
                ? semaphore.tryAcquire(permits, timeout, unit)
                : until(here, () -> semaphore.tryAcquire(permits), unit.toNanos(timeout));
    }

    public static boolean tryAcquire(Semaphore semaphore, long timeout, TimeUnit unit) throws InterruptedException {
        Surroundings here = WorldThread.here();
        return here == null
                ? semaphore.tryAcquire(timeout, unit)
                : until(here, semaphore::tryAcquire, unit.toNanos(timeout));
    }

    public static <T extends @Nullable Object> T get(Future<T> future) throws InterruptedException, ExecutionException {
        Surroundings here = WorldThread.here();
        if (here == null) TestWaits.refuseEndless(future);
        else if (!future.isDone()) ThreadSignals.awaitTogether(here, future::isDone, Long.MAX_VALUE);
        return future.get();
    }

    public static <T extends @Nullable Object> T get(Future<T> future, long timeout, TimeUnit unit)
            throws InterruptedException, ExecutionException, TimeoutException {
        Surroundings here = WorldThread.here();
        if (here == null) return future.get(timeout, unit);
        if (!future.isDone() && !ThreadSignals.awaitTogether(here, future::isDone, unit.toNanos(timeout)))
            throw new TimeoutException();
        return future.get();
    }

    public static <T extends @Nullable Object> T get(CompletableFuture<T> future)
            throws InterruptedException, ExecutionException {
        return get((Future<T>) future);
    }

    public static <T extends @Nullable Object> T get(CompletableFuture<T> future, long timeout, TimeUnit unit)
            throws InterruptedException, ExecutionException, TimeoutException {
        return get((Future<T>) future, timeout, unit);
    }

    public static <T extends @Nullable Object> T join(CompletableFuture<T> future) {
        Surroundings here = WorldThread.here();
        if (here != null) here.awaitTogether(future::isDone, Long.MAX_VALUE);
        else TestWaits.refuseEndless(future);
        return future.join();
    }

    public static <T extends @Nullable Object> T join(ForkJoinTask<T> task) {
        Surroundings here = WorldThread.here();
        if (here != null) here.awaitTogether(task::isDone, Long.MAX_VALUE);
        return task.join();
    }

    /** In a world it is done at once, see {@link Forks}. */
    public static <T extends @Nullable Object> ForkJoinTask<T> fork(ForkJoinTask<T> task) {
        if (WorldThread.here() == null) return task.fork();
        Forks.run(task);
        return task;
    }

    public static <T extends @Nullable Object> CompletableFuture<T> orTimeout(
            CompletableFuture<T> future, long timeout, TimeUnit unit) {
        Surroundings here = WorldThread.here();
        if (here == null) return future.orTimeout(timeout, unit);
        here.later(unit.toNanos(timeout), () -> future.completeExceptionally(new TimeoutException()));
        return future;
    }

    public static <T extends @Nullable Object> CompletableFuture<T> completeOnTimeout(
            CompletableFuture<T> future, T value, long timeout, TimeUnit unit) {
        Surroundings here = WorldThread.here();
        if (here == null) return future.completeOnTimeout(value, timeout, unit);
        here.later(unit.toNanos(timeout), () -> future.complete(value));
        return future;
    }

    public static Executor defaultExecutor(CompletableFuture<?> future) {
        Executor own = future.defaultExecutor();
        return own == ForkJoinPool.commonPool() ? Seam.executor(own) : own;
    }

    // ---- locks and monitors

    public static void lock(Lock lock) {
        Surroundings here = WorldThread.here();
        if (here == null) {
            lock.lock();
            return;
        }
        if (lock instanceof ReentrantLock) Monitors.entering(lock);
        while (!lock.tryLock()) here.await(() -> false, TRY_LOCK);
    }

    public static void lockInterruptibly(Lock lock) throws InterruptedException {
        Surroundings here = WorldThread.here();
        if (here == null) {
            lock.lockInterruptibly();
            return;
        }
        ThreadSignals.check(here);
        if (lock instanceof ReentrantLock) Monitors.entering(lock);
        while (!lock.tryLock()) ThreadSignals.await(here, () -> false, TRY_LOCK);
    }

    public static boolean tryLock(Lock lock, long time, TimeUnit unit) throws InterruptedException {
        Surroundings here = WorldThread.here();
        if (here == null) return lock.tryLock(time, unit);
        return taken(here, () -> lock.tryLock() ? 1 : 0, unit.toNanos(time)) != 0;
    }

    public static long readLock(StampedLock lock) {
        Surroundings here = WorldThread.here();
        if (here == null || isOwn(lock)) return lock.readLock();
        long stamp;
        while ((stamp = lock.tryReadLock()) == 0) here.await(() -> false, TRY_LOCK);
        return stamp;
    }

    public static long tryReadLock(StampedLock lock, long time, TimeUnit unit) throws InterruptedException {
        Surroundings here = WorldThread.here();
        return here == null || isOwn(lock)
                ? lock.tryReadLock(time, unit)
                : taken(here, lock::tryReadLock, unit.toNanos(time));
    }

    public static long writeLock(StampedLock lock) {
        Surroundings here = WorldThread.here();
        if (here == null || isOwn(lock)) return lock.writeLock();
        long stamp;
        while ((stamp = lock.tryWriteLock()) == 0) here.await(() -> false, TRY_LOCK);
        return stamp;
    }

    public static long tryWriteLock(StampedLock lock, long time, TimeUnit unit) throws InterruptedException {
        Surroundings here = WorldThread.here();
        return here == null || isOwn(lock)
                ? lock.tryWriteLock(time, unit)
                : taken(here, lock::tryWriteLock, unit.toNanos(time));
    }

    /** The methods of a subclass may do more, and must be called. */
    private static boolean isOwn(StampedLock lock) {
        return lock.getClass() != StampedLock.class;
    }

    /** Tries for {@code nanos} until {@code attempt} gives a stamp; 0 where it never does. */
    private static long taken(Surroundings here, LongSupplier attempt, long nanos) throws InterruptedException {
        ThreadSignals.check(here);
        long end = here.nanoTime() + nanos;
        long stamp;
        while ((stamp = attempt.getAsLong()) == 0 && here.nanoTime() - end < 0)
            ThreadSignals.await(here, () -> false, TRY_LOCK);
        return stamp;
    }

    public static Condition newCondition(Lock lock) {
        if (WorldThread.here() == null) return lock.newCondition();
        return switch (lock) {
            case ReentrantLock own -> new WorldCondition(own, own::getHoldCount);
            case ReentrantReadWriteLock.WriteLock own -> new WorldCondition(own, own::getHoldCount);
            default -> lock.newCondition();
        };
    }

    public static void wait(Object monitor) throws InterruptedException {
        Surroundings here = WorldThread.here();
        if (here == null) monitor.wait();
        else Monitors.await(here, monitor, Long.MAX_VALUE);
    }

    public static void wait(Object monitor, long millis) throws InterruptedException {
        Surroundings here = WorldThread.here();
        if (here == null) monitor.wait(millis);
        else Monitors.await(here, monitor, limit(millis));
    }

    public static void wait(Object monitor, long millis, int nanos) throws InterruptedException {
        if (WorldThread.here() == null) monitor.wait(millis, nanos);
        else wait(monitor, nanos > 0 && millis < Long.MAX_VALUE ? millis + 1 : millis);
    }

    public static void timedWait(TimeUnit unit, Object monitor, long time) throws InterruptedException {
        Surroundings here = WorldThread.here();
        if (here == null) unit.timedWait(monitor, time);
        else if (time > 0) Monitors.await(here, monitor, unit.toNanos(time));
    }

    public static void notify(Object monitor) {
        if (WorldThread.here() == null) monitor.notify();
        else Monitors.tell(monitor, false);
    }

    public static void notifyAll(Object monitor) {
        if (WorldThread.here() == null) monitor.notifyAll();
        else Monitors.tell(monitor, true);
    }

    // ---- reflection, whose order of methods is that of their names in the JVM's memory; also outside of a world, for
    // libraries keep what they find

    public static Method[] getDeclaredMethods(Class<?> type) {
        return sorted(type.getDeclaredMethods());
    }

    public static Method[] getMethods(Class<?> type) {
        return sorted(type.getMethods());
    }

    private static Method[] sorted(Method[] methods) {
        Arrays.sort(methods, Comparator.comparing(Method::getName).thenComparing(Method::toString));
        return methods;
    }

    // ---- the process

    public static void addShutdownHook(Runtime runtime, Thread hook) {
        Surroundings here = WorldThread.here();
        if (here == null) runtime.addShutdownHook(hook);
        else if (ShutdownHooks.isOfProcess()) here.hooks().add(hook);
    }

    public static boolean removeShutdownHook(Runtime runtime, Thread hook) {
        Surroundings here = WorldThread.here();
        return here == null ? runtime.removeShutdownHook(hook) : here.hooks().remove(hook);
    }

    public static void exit(Runtime runtime, int status) {
        Surroundings here = WorldThread.here();
        if (here == null) runtime.exit(status);
        else ShutdownHooks.exit(here, status);
    }

    public static void halt(Runtime runtime, int status) {
        Surroundings here = WorldThread.here();
        if (here == null) runtime.halt(status);
        else here.exit(status);
    }
}
