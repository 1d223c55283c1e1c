package org.ftqueue.edge.http;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Says for each path of the {@code http} port who gets an answer. A path that has no audience does not exist. */
public enum Audience {
    /** Every caller. The answers name no queue, and have no figure of one. */
    HEALTH,

    /** Every caller. The files of the console are the same on all nodes, and hold no data. */
    FILES,

    /** Each caller gets the figures of the queues in its {@link org.ftqueue.report.Sight}. */
    FIGURES,

    /** A caller with the token or a key. The cluster checks the caller's rights for each request. */
    ITEMS;

    private static final Map<String, Audience> PATHS = paths();

    private static Map<String, Audience> paths() {
        Map<String, Audience> paths = new HashMap<>();
        Set.of("/livez", "/readyz").forEach(path -> paths.put(path, HEALTH));
        Pages.filePaths().forEach(path -> paths.put(path, FILES));
        Set.of("/metrics", "/console.json", "/history.json").forEach(path -> paths.put(path, FIGURES));
        ItemPages.paths().forEach(path -> paths.put(path, ITEMS));
        return Map.copyOf(paths);
    }

    /** Returns the audience of a path; empty if the port does not have that path. */
    static Optional<Audience> of(String path) {
        return Optional.ofNullable(PATHS.get(path));
    }

    /** Returns whether a path also answers the users of the machine whom a node without TLS does not serve. */
    static boolean isHealthCheck(String path) {
        return PATHS.get(path) == HEALTH;
    }

    /** Returns the method with which a path of the port is asked. */
    public static String methodOf(String path) {
        return PATHS.get(path) == ITEMS ? ItemPages.methodOf(path) : "GET";
    }

    /** Returns all paths of the port. */
    public static Map<String, Audience> all() {
        return PATHS;
    }
}
