package org.ftqueue.shell.command.install;

import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.ftqueue.config.ClusterConfig;
import org.ftqueue.config.ClusterConfigFile;
import org.ftqueue.config.NodeConfig;
import org.ftqueue.shell.environment.Failure;
import org.ftqueue.tls.TlsFiles;

/**
 * The text of a {@code cluster.yaml}. A change replaces one key, so the operator's other keys and comments stay.
 *
 * @param source what messages call the text
 */
record ConfigurationText(String source, String text) {
    /** The directory of the certificates, beside the file. */
    static final String CERTIFICATES = "certs";

    /** Returns the text for a new cluster, which has no nodes yet. */
    static ConfigurationText of(String source, String cluster) {
        return new ConfigurationText(source, """
                # Change settings in the directory of 'ftq init', repeat that command, and install the new bundles.
                cluster: "%s"
                tls: {certificate: %s}
                """.formatted(cluster, CERTIFICATES));
    }

    ConfigurationText withNodes(List<NodeConfig> nodes) {
        return with("nodes", ClusterConfigFile.write(nodes));
    }

    ConfigurationText withData(Path directory) {
        return with("data", "data: '" + directory.toString().replace("'", "''") + "'\n");
    }

    /** A section ends with its last line that is indented, or begins with a dash or a closing bracket. */
    private ConfigurationText with(String key, String section) {
        String lines = text.endsWith("\n") ? text : text + "\n";
        Matcher old = Pattern.compile("(?md)^" + key + " *:.*\n(?:(?:#.*\n|\r?\n)*+[] \t-].*\n)*+")
                .matcher(lines);
        return new ConfigurationText(
                source, old.find() ? old.replaceFirst(Matcher.quoteReplacement(section)) : lines + section);
    }

    /** @throws Failure unless it requires TLS, with the certificates of a bundle */
    ClusterConfig parse() {
        ClusterConfig config = ClusterConfigFile.parse(source, text);
        if (!config.isSecured() || !config.tls().orElseThrow().files().equals(TlsFiles.of(Path.of(CERTIFICATES)))) {
            throw Failure.configuration(
                    source + " has other TLS settings than a bundle supports; write 'tls: {certificate: " + CERTIFICATES
                            + "}' there");
        }
        return config;
    }
}
