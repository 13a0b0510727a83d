package dev.darm.sim.weave;

import java.io.File;
import java.io.IOException;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.nio.file.FileVisitResult;
import java.nio.file.FileVisitor;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributeView;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.DosFileAttributeView;
import java.nio.file.attribute.DosFileAttributes;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.PosixFileAttributes;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The calls among {@link Instances} that tell when a real file was written, and what {@link Facts.PathFiles} needs for the same: in a world all were when it began. */
public abstract sealed class FileDates extends Ciphers permits MachineReadings {

    FileDates() {}

    public static long lastModified(File file) {
        long real = file.lastModified();
        return WorldThread.here() == null || real == 0 ? real : Facts.WRITTEN_MILLIS;
    }

    public static BasicFileAttributes readAttributes(BasicFileAttributeView view) throws IOException {
        return undated(view.readAttributes(), BasicFileAttributes.class);
    }

    public static PosixFileAttributes readAttributes(PosixFileAttributeView view) throws IOException {
        return undated(view.readAttributes(), PosixFileAttributes.class);
    }

    public static DosFileAttributes readAttributes(DosFileAttributeView view) throws IOException {
        return undated(view.readAttributes(), DosFileAttributes.class);
    }

    /** Any value of an attribute. */
    static @Nullable Object undated(@Nullable Object value) {
        return value instanceof FileTime && WorldThread.here() != null
                ? FileTime.fromMillis(Facts.WRITTEN_MILLIS)
                : value;
    }

    static <A extends BasicFileAttributes> A undated(A real, Class<A> type) {
        if (WorldThread.here() == null) return real;
        InvocationHandler undated = (proxy, method, arguments) -> method.getReturnType() == FileTime.class
                ? FileTime.fromMillis(Facts.WRITTEN_MILLIS)
                : method.invoke(real, arguments);
        Class<?>[] kinds = Stream.of(type, PosixFileAttributes.class, DosFileAttributes.class)
                .filter(kind -> kind.isInstance(real))
                .distinct()
                .toArray(Class<?>[]::new);
        return type.cast(Proxy.newProxyInstance(Facts.class.getClassLoader(), kinds, undated));
    }

    /** Shows {@code visitor} no real dates. */
    record Visitor(FileVisitor<? super Path> visitor) implements FileVisitor<Path> {

        @Override
        public FileVisitResult preVisitDirectory(Path folder, BasicFileAttributes real) throws IOException {
            return visitor.preVisitDirectory(folder, undated(real, BasicFileAttributes.class));
        }

        @Override
        public FileVisitResult visitFile(Path file, BasicFileAttributes real) throws IOException {
            return visitor.visitFile(file, undated(real, BasicFileAttributes.class));
        }

        @Override
        public FileVisitResult visitFileFailed(Path file, IOException failure) throws IOException {
            return visitor.visitFileFailed(file, failure);
        }

        @Override
        public FileVisitResult postVisitDirectory(Path folder, IOException failure) throws IOException {
            return visitor.postVisitDirectory(folder, failure);
        }
    }
}
