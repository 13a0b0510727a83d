package dev.darm.sim.weave;

import java.lang.classfile.ClassBuilder;
import java.lang.classfile.ClassFile;
import java.lang.classfile.CodeBuilder;
import java.lang.classfile.TypeKind;
import java.lang.constant.ClassDesc;
import java.lang.constant.ConstantDescs;
import java.lang.constant.MethodTypeDesc;
import java.lang.invoke.MethodType;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.CountedCompleter;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.ForkJoinTask;
import java.util.concurrent.RecursiveAction;
import java.util.concurrent.RecursiveTask;

/**
 * In place of the static methods of {@code ForkJoinTask}: what a task forks is done at once in a world, in the same step, as parallel streams are. The JDK would hand it to
 * threads of the JVM.
 */
public final class Forks {

    private Forks() {}

    /** Does {@code task} in this step. A completer is done with the last of its parts, and only the whole is ever said to be, so nothing waits for it. */
    static void run(ForkJoinTask<?> task) {
        if (!(task instanceof CountedCompleter<?> completer)) {
            task.quietlyInvoke();
            return;
        }
        if (completer.isDone()) return;
        try {
            completer.compute();
        } catch (Throwable e) {
            completer.completeExceptionally(e);
        }
    }

    public static void invokeAll(ForkJoinTask<?> one, ForkJoinTask<?> other) {
        if (WorldThread.here() == null) ForkJoinTask.invokeAll(one, other);
        else invokeAll(List.of(one, other));
    }

    public static void invokeAll(ForkJoinTask<?>... tasks) {
        if (WorldThread.here() == null) ForkJoinTask.invokeAll(tasks);
        else invokeAll(List.of(tasks));
    }

    public static <T extends ForkJoinTask<?>> Collection<T> invokeAll(Collection<T> tasks) {
        if (WorldThread.here() == null) return ForkJoinTask.invokeAll(tasks);
        for (T task : tasks) task.invoke();
        return tasks;
    }

    /** For {@link JdkCalls}: how often a task of the JDK splits in a world. */
    static int noParts(int real) {
        return 0;
    }

    /** The same for the size above which it splits. */
    static int onePart(int real) {
        return Integer.MAX_VALUE;
    }

    /** Adds methods to a class that extends {@code ForkJoinPool}, by which in a world its tasks go to the common pool. Scala's parallel collections use them. */
    static void handOver(ClassBuilder type) {
        ClassDesc pool = ClassDesc.of(ForkJoinPool.class.getName());
        for (Method method : WorldForkPool.class.getDeclaredMethods()) {
            if (method.isSynthetic() || !Modifier.isPublic(method.getModifiers()) || !takesTasks(method)) continue;
            MethodTypeDesc call = MethodType.methodType(method.getReturnType(), method.getParameterTypes())
                    .describeConstable()
                    .orElseThrow();
            type.withMethodBody(method.getName(), call, ClassFile.ACC_PUBLIC, code -> {
                TypeKind result = TypeKind.from(call.returnType());
                code.invokestatic(Hooks.SEAM, "simulated", MethodTypeDesc.of(ConstantDescs.CD_boolean))
                        .ifThen(inWorld -> withArguments(
                                        call,
                                        inWorld.invokestatic(
                                                ClassDesc.of(CommonPool.class.getName()),
                                                "commonPool",
                                                MethodTypeDesc.of(pool)))
                                .invokevirtual(pool, method.getName(), call)
                                .return_(result));
                withArguments(call, code.aload(0))
                        .invokespecial(pool, method.getName(), call)
                        .return_(result);
            });
        }
    }

    private static CodeBuilder withArguments(MethodTypeDesc call, CodeBuilder code) {
        for (int at = 0; at < call.parameterCount(); at++)
            code.loadLocal(TypeKind.from(call.parameterType(at)), code.parameterSlot(at));
        return code;
    }

    /** But for {@code execute} of a {@link Runnable}, which is a step of the machine. */
    private static boolean takesTasks(Method method) {
        return method.getParameterCount() > 0
                && !method.getName().startsWith("await")
                && !(method.getName().equals("execute") && method.getParameterTypes()[0] == Runnable.class);
    }

    /** In place of {@code RecursiveAction}, whose subclasses call the static methods as their own. */
    public abstract static class Action extends RecursiveAction {
        private static final long serialVersionUID = 1L;

        public static void invokeAll(ForkJoinTask<?> one, ForkJoinTask<?> other) {
            Forks.invokeAll(one, other);
        }

        public static void invokeAll(ForkJoinTask<?>... tasks) {
            Forks.invokeAll(tasks);
        }

        public static <T extends ForkJoinTask<?>> Collection<T> invokeAll(Collection<T> tasks) {
            return Forks.invokeAll(tasks);
        }
    }

    /** In place of {@code RecursiveTask}, the same. */
    public abstract static class Task<V> extends RecursiveTask<V> {
        private static final long serialVersionUID = 1L;

        public static void invokeAll(ForkJoinTask<?> one, ForkJoinTask<?> other) {
            Forks.invokeAll(one, other);
        }

        public static void invokeAll(ForkJoinTask<?>... tasks) {
            Forks.invokeAll(tasks);
        }

        public static <T extends ForkJoinTask<?>> Collection<T> invokeAll(Collection<T> tasks) {
            return Forks.invokeAll(tasks);
        }
    }

    /** In place of the static methods of {@code ForkJoinPool}. */
    public static final class CommonPool {
        private CommonPool() {}

        /** One pool for all callers: a cache that a test makes may be used in a run. */
        public static ForkJoinPool commonPool() {
            return WorldForkPool.Common.POOL;
        }

        public static int getCommonPoolParallelism() {
            return commonPool().getParallelism();
        }
    }
}
