package org.ftqueue.it.bench;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.ftqueue.it.bench.peer.ForeignServers;

/** Servers of other systems, as their packages install them, on loopback with their own defaults. */
final class PeerServers {
    private PeerServers() {}

    /** Starts redis and returns commands to compare with; empty, and said, if it is not installed. */
    static Map<String, List<String>> redis(ForeignServers servers) throws IOException {
        if (!ForeignServers.areInstalled("redis-server", "redis-cli")) {
            return Map.of();
        }
        int port = ForeignServers.freePort();
        Path data = Files.createDirectory(servers.directory().resolve("redis"));
        servers.start(
                "redis-server", "--bind", "127.0.0.1", "--port", Integer.toString(port), "--dir", data.toString());
        servers.awaitListening(port);
        List<String> client = List.of("redis-cli", "-h", "127.0.0.1", "-p", Integer.toString(port));
        Map<String, List<String>> commands = new LinkedHashMap<>();
        commands.put("redis-cli ping", with(client, "ping"));
        commands.put("redis-cli llen", with(client, "llen", "bench"));
        commands.put("redis-cli rpush", with(client, "rpush", "bench", "x"));
        return commands;
    }

    /** The same for etcd. */
    static Map<String, List<String>> etcd(ForeignServers servers) throws IOException {
        if (!ForeignServers.areInstalled("etcd", "etcdctl")) {
            return Map.of();
        }
        int port = ForeignServers.freePort();
        String url = "http://127.0.0.1:" + port;
        String peers = "http://127.0.0.1:" + ForeignServers.freePort();
        Path data = Files.createDirectory(servers.directory().resolve("etcd"));
        servers.start(
                "etcd",
                "--data-dir",
                data.resolve("data").toString(),
                "--listen-client-urls",
                url,
                "--advertise-client-urls",
                url,
                "--listen-peer-urls",
                peers,
                "--initial-advertise-peer-urls",
                peers,
                "--initial-cluster",
                "default=" + peers);
        servers.awaitListening(port);
        List<String> client = List.of("etcdctl", "--endpoints", url);
        Map<String, List<String>> commands = new LinkedHashMap<>();
        commands.put("etcdctl get", with(client, "get", "bench"));
        commands.put("etcdctl put", with(client, "put", "bench", "x"));
        return commands;
    }

    private static List<String> with(List<String> client, String... words) {
        List<String> command = new ArrayList<>(client);
        command.addAll(List.of(words));
        return command;
    }
}
