package org.ftqueue.text;

import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Writes stack traces for logs and bug reports. It leaves out each message that could quote a body or a secret. */
public final class StackTraces {
    private static final int MOST_CAUSES = 8;
    private static final int MOST_FRAMES = 60;

    /** The JVM writes their messages, from names in the code and numbers. */
    private static final List<Class<?>> WITH_MESSAGE = List.of(
            NullPointerException.class,
            IndexOutOfBoundsException.class,
            ClassCastException.class,
            ArithmeticException.class,
            VirtualMachineError.class,
            LinkageError.class);

    private StackTraces() {}

    /** Returns the lines of the exception and its causes, without a final line break. */
    public static String of(Throwable thrown) {
        return causes(thrown)
                .map(cause -> title(cause)
                        + Stream.of(cause.getStackTrace())
                                .limit(MOST_FRAMES)
                                .map(frame -> "\n\tat " + frame)
                                .collect(Collectors.joining()))
                .collect(Collectors.joining("\nCaused by: "));
    }

    /** Returns the class of the exception and the place that threw it, in one line. */
    public static String origin(Throwable thrown) {
        StackTraceElement[] frames = thrown.getStackTrace();
        return thrown.getClass().getName() + (frames.length == 0 ? "" : " at " + frames[0]);
    }

    /** Returns the exception and its first causes. */
    public static Stream<Throwable> causes(Throwable thrown) {
        return Stream.iterate(thrown, Objects::nonNull, Throwable::getCause).limit(MOST_CAUSES);
    }

    private static String title(Throwable thrown) {
        return WITH_MESSAGE.stream().anyMatch(type -> type.isInstance(thrown))
                ? thrown.toString()
                : thrown.getClass().getName();
    }
}
