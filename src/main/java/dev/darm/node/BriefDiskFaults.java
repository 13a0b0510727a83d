package dev.darm.node;

import ch.qos.logback.classic.pattern.ThrowableProxyConverter;
import ch.qos.logback.classic.spi.IThrowableProxy;
import java.util.List;

/** The part of a line of the log that tells of an exception: its stack trace, or one line where the disk takes no more. That is no fault of a program, and may be the disk that the log lies on. */
public final class BriefDiskFaults extends ThrowableProxyConverter {

    /** The C library's words for ENOSPC, EDQUOT, EFBIG, EROFS, EPERM, EACCES and EIO. */
    private static final List<String> REFUSALS = List.of(
            "No space left on device",
            "Disk quota exceeded",
            "File too large",
            "Read-only file system",
            "Operation not permitted",
            "Permission denied",
            "Input/output error");

    @Override
    protected String throwableProxyToString(IThrowableProxy thrown) {
        for (IThrowableProxy cause = thrown; cause != null; cause = cause.getCause()) {
            String message = String.valueOf(cause.getMessage());
            if (cause.getClassName().matches("java\\.n?io\\..*")
                    && REFUSALS.stream().anyMatch(message::contains))
                return "  because: " + message + System.lineSeparator();
        }
        return super.throwableProxyToString(thrown);
    }
}
