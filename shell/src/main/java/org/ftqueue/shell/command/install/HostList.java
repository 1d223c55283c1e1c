package org.ftqueue.shell.command.install;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.ftqueue.api.HostAndPort;
import org.ftqueue.api.NodeId;
import org.ftqueue.config.NodeConfig;

/** The file {@code hosts.txt}: each host that a cluster has had, with its id, and which of them were the first. Not thread-safe. */
final class HostList {
    private static final String HEADING = "# FTQueue hosts, format 1";
    private static final Pattern LINE = Pattern.compile("(n[1-9][0-9]{0,3})\t(\\S+:[0-9]{1,5})\t(first|later)");

    private final Path file;
    private final SortedMap<NodeId, HostAndPort> hosts = new TreeMap<>();
    private final Set<NodeId> first = new TreeSet<>();

    /** @param configured the nodes in the cluster's configuration, whose addresses the operator may have changed there */
    HostList(Path directory, List<NodeConfig> configured) throws IOException {
        file = directory.resolve("hosts.txt");
        for (MatchResult line : OwnFiles.readList(file, HEADING, LINE)) {
            NodeId id = NodeId.parse(line.group(1));
            hosts.put(id, HostAndPort.parse(line.group(2)));
            if (line.group(3).equals("first")) {
                first.add(id);
            }
        }
        for (NodeConfig node : configured) {
            HostAndPort address = new HostAndPort(node.host().toLowerCase(Locale.ROOT), node.raftPort());
            hosts.put(node.id(), address);
        }
    }

    boolean isEmpty() {
        return hosts.isEmpty();
    }

    /** Returns the id of each host. A new host gets an id that no other host has had. */
    SortedMap<NodeId, Host> assign(List<Host> wanted, Set<NodeId> configured) {
        boolean isNew = isEmpty();
        SortedMap<NodeId, Host> assigned = new TreeMap<>();
        for (Host host : wanted) {
            NodeId id =
                    find(host, configured).or(() -> find(host, hosts.keySet())).orElseGet(this::nextId);
            hosts.putIfAbsent(id, host.address());
            if (assigned.put(id, host) != null) {
                throw new IllegalArgumentException("--hosts names " + host.address() + " twice; name each host once");
            }
        }
        if (isNew) {
            first.addAll(assigned.keySet());
        }
        return assigned;
    }

    private Optional<NodeId> find(Host host, Set<NodeId> among) {
        return hosts.entrySet().stream()
                .filter(known ->
                        among.contains(known.getKey()) && known.getValue().equals(host.address()))
                .map(Map.Entry::getKey)
                .findFirst();
    }

    private NodeId nextId() {
        return NodeId.parse(Integer.toString(isEmpty() ? 1 : hosts.lastKey().number() + 1));
    }

    /** Returns whether exactly these nodes were named first. A founding needs all nodes of the configuration. */
    boolean areFirst(Set<NodeId> ids) {
        return first.equals(ids);
    }

    void write() throws IOException {
        OwnFiles.writePublic(
                file,
                hosts.entrySet().stream()
                        .map(host -> host.getKey() + "\t" + host.getValue() + "\t"
                                + (first.contains(host.getKey()) ? "first" : "later") + "\n")
                        .collect(Collectors.joining("", HEADING + "\n", "")));
    }
}
