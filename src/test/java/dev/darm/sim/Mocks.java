package dev.darm.sim;

import java.net.NetworkInterface;
import java.rmi.server.UID;
import java.time.Clock;
import java.util.GregorianCalendar;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.Exchanger;
import java.util.concurrent.Executors;
import java.util.concurrent.SubmissionPublisher;
import java.util.logging.LogRecord;
import java.util.stream.Stream;
import java.util.zip.ZipOutputStream;
import org.mockito.Mockito;

/** Mocks of the JDK's classes that the simulator has changed. For these Mockito has the JVM make each class anew from its first bytes. */
final class Mocks {

    private Mocks() {}

    /** Returns whether all are mocks of the very class, which only a class that was made anew can have. */
    static boolean make() {
        // it is abstract, so the class is made anew for its static methods
        Mockito.mockStatic(Clock.class).close();
        List<Class<?>> changed = List.of(
                Set.of(1, 2).getClass(),
                Set.of(1, 2).iterator().getClass(),
                Set.of(1, 2, 3).iterator().getClass(),
                Map.of(1, 1, 2, 2).entrySet().iterator().getClass(),
                Stream.of(1).getClass(),
                GregorianCalendar.class,
                ZipOutputStream.class,
                Properties.class,
                CyclicBarrier.class,
                Exchanger.class,
                SubmissionPublisher.class,
                Executors.defaultThreadFactory().getClass(),
                LogRecord.class,
                UID.class,
                ProcessHandle.current().getClass(),
                NetworkInterface.class);
        return changed.stream().allMatch(type -> Mockito.mock(type).getClass() == type);
    }
}
