package org.ftqueue.shell.environment;

import java.nio.file.Path;
import java.util.List;
import java.util.function.Supplier;
import org.ftqueue.config.Overrides;
import org.ftqueue.config.Setting;

/** The configuration files and errors of a lab. {@link TargetKind#lab} returns the implementation. Thread-safe; methods read the disk. */
public interface Lab {
    /**
     * The content of a valid configuration file.
     *
     * @param address the addresses of all members, in the order of their ids and in the form of {@code --connect}
     * @param warnings finds settings that are allowed but probably unintended
     */
    record Configuration(
            String name, int members, String address, List<Setting> settings, Supplier<List<String>> warnings) {}

    /** Returns whether the file is meant for this lab, even if it has errors. */
    boolean describes(Path file);

    /** Reads a configuration file. Throws a {@link ConfigException} with all its errors. */
    Configuration read(Path file, Overrides overrides);

    /** Returns the text of a configuration file that explains every key. */
    String example(int members);

    /** Returns whether this lab throws the exception for a file or port that it cannot use, so that it is no bug. */
    default boolean isConfigurationError(Throwable thrown) {
        return false;
    }
}
