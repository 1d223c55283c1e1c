package org.ftqueue.ordering.raft;

import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.Properties;

/**
 * Refuses every version of Ratis but the one that this node was checked against. The node replaces Ratis' {@code PureJavaCrc32C}, and
 * {@code rpc.RatisGuard} depends on the order of Ratis' internal steps.
 */
final class RatisVersion {
    private static final String SUPPORTED = "3.3.0";

    private static final List<String> ARTIFACTS = List.of("ratis-common", "ratis-server", "ratis-grpc");

    private RatisVersion() {}

    /**
     * Checks the jars of Ratis that this class loader finds first. Any thread.
     *
     * @throws IOException with cause and remedy in one line, if one has another version or names none
     */
    static void require(ClassLoader loader) throws IOException {
        for (String artifact : ARTIFACTS) {
            String found = version(loader, artifact);
            if (!found.equals(SUPPORTED)) {
                throw new IOException(
                        "the version of " + artifact + " is " + found + ", but this node runs only on Apache Ratis "
                                + SUPPORTED + ": put the jars of that version on the class path");
            }
        }
    }

    private static String version(ClassLoader loader, String artifact) throws IOException {
        Properties pom = new Properties();
        try (InputStream in =
                loader.getResourceAsStream("META-INF/maven/org.apache.ratis/" + artifact + "/pom.properties")) {
            if (in != null) {
                pom.load(in);
            }
        }
        return pom.getProperty("version", "unknown");
    }
}
