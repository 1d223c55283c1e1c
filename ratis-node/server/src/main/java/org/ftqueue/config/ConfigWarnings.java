package org.ftqueue.config;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** What a configuration may say and its author probably does not want. */
public final class ConfigWarnings {
    private static final Set<String> IN_MEMORY = Set.of("tmpfs", "ramfs");

    private final List<Setting> settings;
    private final List<String> warnings = new ArrayList<>();

    /** A node, member or data centre. */
    public record Server(String name, String host, String bind) {}

    private ConfigWarnings(List<Setting> settings) {
        this.settings = settings;
    }

    static List<String> of(EffectiveConfig effective) {
        ClusterConfig config = effective.config();
        List<Server> nodes = config.nodes().stream()
                .map(node -> new Server(node.id().value(), node.host(), node.bind()))
                .toList();
        ConfigWarnings found = new ConfigWarnings(effective.settings());
        found.quorum(nodes.size());
        found.unreachable(nodes, "nodes");
        if (!config.isSecured()) {
            found.exposed(nodes, "'node start' needs " + ConfigKeys.CERTIFICATE.path() + " or --insecure");
        } else if (!config.users().names().isEmpty()) {
            found.about(ConfigKeys.ALLOW_USERS, "has no effect with TLS, where certificates and keys decide");
        }
        found.timeouts(config.raft());
        found.disk(config.data());
        return List.copyOf(found.warnings);
    }

    /** Returns the warnings that apply to the addresses of any kind of server. */
    public static List<String> ofAddresses(List<Server> servers, String plural, String needed) {
        ConfigWarnings found = new ConfigWarnings(List.of());
        found.unreachable(servers, plural);
        found.exposed(servers, needed);
        return List.copyOf(found.warnings);
    }

    private void quorum(int nodes) {
        int survives = (nodes - 1) / 2;
        if (nodes == 1) {
            warnings.add("1 node tolerates no failure; 3 nodes tolerate 1");
        } else if (nodes % 2 == 0) {
            warnings.add(nodes + " nodes survive the loss of " + survives + ", as " + (nodes - 1)
                    + " would; an odd number is better");
        }
    }

    private void unreachable(List<Server> servers, String plural) {
        List<Server> inside =
                servers.stream().filter(server -> Loopback.is(server.host())).toList();
        if (!inside.isEmpty() && inside.size() < servers.size()) {
            warnings.add(plural + " on other machines cannot reach the loopback address of " + names(inside));
        }
    }

    private void exposed(List<Server> servers, String needed) {
        List<Server> open =
                servers.stream().filter(server -> !Loopback.is(server.bind())).toList();
        if (!open.isEmpty()) {
            warnings.add(names(open) + " would listen beyond the machine; " + needed + " for that");
        }
    }

    private static String names(List<Server> servers) {
        return servers.stream().map(Server::name).collect(Collectors.joining(", "));
    }

    private void timeouts(RaftConfig raft) {
        int min = raft.electionTimeoutMinMillis();
        int max = raft.electionTimeoutMaxMillis();
        int usual = RaftConfig.DEFAULT.electionTimeoutMinMillis();
        if (min < usual) {
            about(
                    ConfigKeys.ELECTION_MIN,
                    "is " + min + "; below " + usual + " ms a busy machine causes needless elections");
        }
        if (2 * max < 3 * min) {
            about(
                    ConfigKeys.ELECTION_MAX,
                    "is " + max + ", close to " + ConfigKeys.ELECTION_MIN.name() + " (" + min
                            + "); nodes will start elections at the same time");
        }
    }

    private void disk(Path data) {
        existing(data).ifPresent(directory -> {
            try {
                String type = Files.getFileStore(directory).type();
                if (IN_MEMORY.contains(type)) {
                    about(ConfigKeys.DATA, "is on " + type + ", which is in memory: nothing in it survives a restart");
                }
            } catch (IOException e) {
                about(ConfigKeys.DATA, "is on a file system that cannot be inspected: " + e.getMessage());
            }
        });
    }

    /** The directory itself or the nearest one above it that is there already. */
    private static Optional<Path> existing(Path directory) {
        Path candidate = directory;
        while (candidate != null && !Files.exists(candidate)) {
            candidate = candidate.getParent();
        }
        return Optional.ofNullable(candidate);
    }

    private void about(ConfigKey<?> key, String problem) {
        settings.stream()
                .filter(setting -> setting.path().equals(key.path()))
                .forEach(setting -> warnings.add(setting.mistake(problem)));
    }
}
