package org.ftqueue.shell.local;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** The command that starts another JVM without {@code bin/ftq}. Thread-safe. */
public final class JavaCommand {
    private static final int FIRST_WITH_NATIVE_ACCESS = 22;
    private static final int FIRST_WITH_UNSAFE_ACCESS = 23;
    private static final int FIRST_WITH_FINAL_FIELD_MUTATION = 26;

    private JavaCommand() {}

    /** Returns the running Java's launcher, and the options with which {@code bin/ftq} allows native code, {@code Unsafe} and reflection. */
    public static List<String> ofThisJvm() {
        List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        int version = Runtime.version().feature();
        if (version >= FIRST_WITH_NATIVE_ACCESS) {
            command.add("--enable-native-access=ALL-UNNAMED");
        }
        if (version >= FIRST_WITH_UNSAFE_ACCESS) {
            command.add("--sun-misc-unsafe-memory-access=allow");
        }
        if (version >= FIRST_WITH_FINAL_FIELD_MUTATION) {
            command.add("--enable-final-field-mutation=ALL-UNNAMED");
        }
        return List.copyOf(command);
    }
}
