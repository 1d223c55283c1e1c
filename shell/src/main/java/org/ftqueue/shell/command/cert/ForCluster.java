package org.ftqueue.shell.command.cert;

import java.nio.file.Path;
import java.util.Optional;
import java.util.regex.Pattern;
import org.ftqueue.config.ClusterConfig;
import org.ftqueue.config.ClusterConfigFile;
import org.ftqueue.shell.environment.Failure;
import picocli.CommandLine.Option;

/** Which cluster certificates are made for. */
final class ForCluster {
    /** As configuration files may have it. */
    private static final Pattern NAME = Pattern.compile("[A-Za-z0-9_-]{1,64}");

    @Option(names = "--cluster", paramLabel = "NAME", description = "Name of the cluster, as in its configuration.")
    private String name;

    @Option(
            names = "--config",
            paramLabel = "FILE",
            description = "Configuration file to read the cluster's name from.")
    private Path file;

    /** What the file says, if one was named. */
    Optional<ClusterConfig> config() {
        return Optional.ofNullable(file).map(ClusterConfigFile::read);
    }

    Optional<String> name() {
        Optional<String> configured = config().map(ClusterConfig::name);
        if (name != null && configured.isPresent() && !configured.get().equals(name)) {
            throw Failure.usage(file + " is of cluster " + configured.get() + ", not " + name);
        }
        if (name != null && !NAME.matcher(name).matches()) {
            throw Failure.usage("--cluster must be 1 to 64 letters, digits, - or _, not '" + name + "'");
        }
        return configured.or(() -> Optional.ofNullable(name));
    }

    /** @throws Failure if nothing said it */
    String required() {
        return name().orElseThrow(
                        () -> Failure.usage("for which cluster? --cluster NAME, or --config FILE of the cluster"));
    }
}
