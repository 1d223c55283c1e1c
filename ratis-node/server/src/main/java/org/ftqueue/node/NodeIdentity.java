package org.ftqueue.node;

import com.fasterxml.jackson.core.JacksonException;
import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.CRC32C;
import org.ftqueue.admin.NodeInfo;
import org.ftqueue.api.NodeId;
import org.ftqueue.config.NodeConfig;
import org.ftqueue.env.DurableFiles;
import org.ftqueue.internal.cluster.Level;
import org.ftqueue.internal.cluster.Member;
import org.ftqueue.internal.cluster.Membership;
import org.ftqueue.ordering.NewerVersionException;
import org.ftqueue.ordering.raft.RaftMember;

/**
 * Who a data directory belongs to, kept in its {@code node.json}, so that a node never starts on the state of another.
 *
 * @param incarnation 1 for a node that the cluster began with; a number that was drawn for this directory otherwise
 * @param clusterId   empty until the cluster is founded
 * @param group       under which the nodes of this cluster order their log
 * @param founder     the node began with the cluster; any other was added to it and learned from it who belongs to it
 * @param member      the log has named this node; if it names it no more, the node was removed
 * @param awaited     nodes that were named when the cluster began and that this one has not met yet
 * @param level       that the cluster is known to have reached; a version that cannot do it must not start here
 * @param guarded     access control is on, as far as this node has heard
 * @param revoked     serial numbers of the revoked certificates, as far as this node has heard
 */
public record NodeIdentity(
        String cluster,
        NodeId id,
        int incarnation,
        Optional<UUID> clusterId,
        UUID group,
        boolean founder,
        boolean member,
        Set<NodeId> awaited,
        Level level,
        boolean guarded,
        Set<String> revoked) {
    /** Of the whole directory, for a cluster at the first level. No release had 1 and 2. */
    private static final int FIRST_FORMAT = 3;

    /** Nodes of the first release refuse a directory with it, and so they do not start behind the cluster's level. */
    private static final int LEVEL_FORMAT = 4;

    public static final String FILE = "node.json";

    private static final String CHECKSUM = "crc32c";

    /** Stays in all formats, so that a version that is too old can say which one is not. */
    private static final String NEEDS = "needs";

    private static final String REVOKED = "revokedCertificates";
    private static final String BETWEEN_IDS = " ";
    private static final JsonFactory JSON = new JsonFactory();

    public NodeIdentity {
        awaited = Collections.unmodifiableSet(new TreeSet<>(awaited));
        revoked = Collections.unmodifiableSet(new TreeSet<>(revoked));
    }

    /** One of those that a cluster begins with. */
    static NodeIdentity founder(String cluster, NodeId id, List<NodeConfig> founders) {
        Set<NodeId> others = founders.stream()
                .map(NodeConfig::id)
                .filter(other -> !other.equals(id))
                .collect(Collectors.toSet());
        return new NodeIdentity(
                cluster,
                id,
                1,
                Optional.empty(),
                firstGroup(cluster),
                true,
                true,
                others,
                Level.FIRST,
                false,
                Set.of());
    }

    /**
     * A node that wants to be added to a running cluster.
     *
     * @param cluster     what one of its members says
     * @param incarnation that no other directory of this node has or had
     */
    static NodeIdentity newcomer(NodeId id, int incarnation, NodeInfo cluster) {
        return new NodeIdentity(
                cluster.cluster(),
                id,
                incarnation,
                cluster.clusterId(),
                cluster.membership().group(),
                false,
                false,
                cluster.membership().awaited(),
                cluster.levels().cluster(),
                false,
                Set.of());
    }

    /**
     * A member of a cluster that begins with a state, and with a list of members beside it. None of them may come late on an
     * empty directory: it would not have the state.
     */
    public static NodeIdentity heir(String cluster, NodeId id, UUID clusterId, Level level) {
        UUID group =
                UUID.nameUUIDFromBytes(("ftqueue group 0 of cluster " + clusterId).getBytes(StandardCharsets.UTF_8));
        return new NodeIdentity(
                cluster, id, 1, Optional.of(clusterId), group, false, true, Set.of(), level, false, Set.of());
    }

    /** The group of a cluster that was not made out of another one follows from its name. */
    private static UUID firstGroup(String cluster) {
        return UUID.nameUUIDFromBytes(("ftqueue group 0 of " + cluster).getBytes(StandardCharsets.UTF_8));
    }

    NodeIdentity withClusterId(UUID newClusterId) {
        return new NodeIdentity(
                cluster,
                id,
                incarnation,
                Optional.of(newClusterId),
                group,
                founder,
                member,
                awaited,
                level,
                guarded,
                revoked);
    }

    NodeIdentity asMember() {
        return new NodeIdentity(
                cluster, id, incarnation, clusterId, group, founder, true, awaited, level, guarded, revoked);
    }

    NodeIdentity atLevel(Level reached) {
        return new NodeIdentity(
                cluster, id, incarnation, clusterId, group, founder, member, awaited, reached, guarded, revoked);
    }

    NodeIdentity guarded(boolean now) {
        return new NodeIdentity(
                cluster, id, incarnation, clusterId, group, founder, member, awaited, level, now, revoked);
    }

    NodeIdentity withRevoked(Set<String> now) {
        return new NodeIdentity(
                cluster, id, incarnation, clusterId, group, founder, member, awaited, level, guarded, now);
    }

    NodeIdentity met(NodeId other) {
        Set<NodeId> others = new TreeSet<>(awaited);
        others.remove(other);
        return new NodeIdentity(
                cluster, id, incarnation, clusterId, group, founder, member, others, level, guarded, revoked);
    }

    /** Whether this directory's node is one of them, not only one that had its id. */
    boolean isNamedBy(Membership membership) {
        return membership
                .member(id)
                .filter(member -> member.incarnation() == incarnation)
                .isPresent();
    }

    /** Whether a node belongs to a cluster that was begun without this directory, under the same name. */
    boolean isOfAnotherClusterThan(NodeInfo who) {
        return who.cluster().equals(cluster)
                && who.clusterId().isPresent()
                && clusterId.isPresent()
                && !who.clusterId().equals(clusterId);
    }

    /** Returns whether the directory was written by a restore or a recovery. */
    boolean isHeir() {
        return !founder && incarnation == 1;
    }

    /** What to do then, in one line. */
    String misplaced(NodeId other, NodeInfo who, Path directory) {
        String remedy = isHeir()
                ? "; after a restore, every node needs the same backup file, and --no-paused on all or none; otherwise keep"
                : "; keep";
        return other + " belongs to cluster " + cluster + " " + who.clusterId().orElseThrow() + ", but " + directory
                + " belongs to another cluster of that name, " + clusterId.orElseThrow()
                + remedy + " the directory, and start " + id
                + " on an empty one with --join";
    }

    /** Its place in the Raft group, if these are the nodes that the group began with. */
    public RaftMember raftMember(List<NodeConfig> founders) {
        return new RaftMember(
                id,
                incarnation,
                group,
                founder
                        ? founders.stream()
                                .map(node -> new Member(node.id(), 1, node.endpoints()))
                                .toList()
                        : List.of());
    }

    /**
     * Finds out whose directory this is; empty if it is nobody's.
     *
     * @throws NodeStartException if it is somebody else's
     */
    public static Optional<NodeIdentity> find(Path directory, String cluster, NodeId id) {
        if (!Files.exists(directory.resolve(FILE))) {
            if (Files.exists(directory.resolve("raft"))) {
                throw new NodeStartException(directory + " holds Raft state but no " + FILE
                        + ", so its owner is unknown; restore " + FILE + " or start on an empty directory");
            }
            return Optional.empty();
        }
        try {
            NodeIdentity found = read(directory);
            if (!found.cluster().equals(cluster) || !found.id().equals(id)) {
                throw new NodeStartException(directory + " belongs to node " + found.id() + " of cluster "
                        + found.cluster() + ", not to node " + id + " of cluster " + cluster
                        + "; each node has a directory of its own");
            }
            return Optional.of(found);
        } catch (IOException e) {
            throw unusable(directory, e);
        }
    }

    static NodeStartException unusable(Path directory, IOException e) {
        return new NodeStartException("the data directory " + directory + " cannot be used: " + reason(e), e);
    }

    public void write(Path directory) throws IOException {
        DurableFiles.replace(directory.resolve(FILE + ".new"), directory.resolve(FILE), out -> {
            JsonGenerator json = JSON.createGenerator(out).useDefaultPrettyPrinter();
            json.writeStartObject();
            for (Map.Entry<String, Object> field : fields().entrySet()) {
                json.writeObjectField(field.getKey(), field.getValue());
            }
            json.writeStringField(CHECKSUM, checksum(fields()));
            json.writeEndObject();
            json.flush();
        });
    }

    private Map<String, Object> fields() {
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("cluster", cluster);
        fields.put("id", id.value());
        fields.put("incarnation", incarnation);
        fields.put("clusterId", clusterId.map(UUID::toString).orElse(""));
        fields.put("group", group.toString());
        fields.put("founder", founder);
        fields.put("member", member);
        fields.put("awaited", String.join(BETWEEN_IDS, names(awaited)));
        if (level.isAbove(Level.FIRST)) {
            fields.put("level", level.number());
            fields.put(NEEDS, level.since());
            if (guarded) {
                fields.put("accessControl", true);
            }
        }
        if (!revoked.isEmpty()) {
            fields.put(REVOKED, String.join(BETWEEN_IDS, revoked));
        }
        fields.put("formatVersion", level.isAbove(Level.FIRST) ? LEVEL_FORMAT : FIRST_FORMAT);
        return fields;
    }

    /** Of names and values in any order, so that fields can be added. */
    private static String checksum(Map<String, ?> fields) {
        CRC32C crc = new CRC32C();
        crc.update(new TreeMap<>(fields).toString().getBytes(StandardCharsets.UTF_8));
        return String.format("%08x", crc.getValue());
    }

    /** @throws NodeStartException if it is damaged or of another version */
    public static NodeIdentity read(Path directory) throws IOException {
        Path file = directory.resolve(FILE);
        Map<String, String> fields = new TreeMap<>();
        try (JsonParser json = JSON.createParser(file.toFile())) {
            json.nextToken();
            while (json.nextToken() == JsonToken.FIELD_NAME) {
                String name = json.currentName();
                json.nextToken();
                fields.put(name, json.getText());
            }
            String checksum = fields.remove(CHECKSUM);
            if (checksum != null && !checksum.equals(checksum(fields))) {
                throw new NodeStartException(file + " is damaged: its CRC32C does not match; restore it from a copy");
            }
            int format = Integer.parseInt(fields.getOrDefault("formatVersion", ""));
            Level level = level(directory, format, fields);
            String cluster = fields.getOrDefault("cluster", "");
            String clusterId = fields.getOrDefault("clusterId", "");
            String group = fields.getOrDefault("group", "");
            return new NodeIdentity(
                    cluster,
                    new NodeId(fields.getOrDefault("id", "")),
                    Integer.parseInt(fields.getOrDefault("incarnation", "1")),
                    clusterId.isEmpty() ? Optional.empty() : Optional.of(UUID.fromString(clusterId)),
                    group.isEmpty() ? firstGroup(cluster) : UUID.fromString(group),
                    fields.getOrDefault("founder", "true").equals("true"),
                    fields.getOrDefault("member", "true").equals("true"),
                    Stream.of(fields.getOrDefault("awaited", "").split(BETWEEN_IDS))
                            .filter(name -> !name.isEmpty())
                            .map(NodeId::new)
                            .collect(Collectors.toSet()),
                    level,
                    fields.getOrDefault("accessControl", "false").equals("true"),
                    Stream.of(fields.getOrDefault(REVOKED, "").split(BETWEEN_IDS))
                            .filter(serial -> !serial.isEmpty())
                            .collect(Collectors.toSet()));
        } catch (IllegalArgumentException | JacksonException e) {
            throw new NodeStartException(
                    file + " is damaged: " + e.getMessage().lines().findFirst().orElse(""), e);
        }
    }

    /** @throws NodeStartException that names a version which can do it, if this one cannot */
    private static Level level(Path directory, int format, Map<String, String> fields) {
        if (format == FIRST_FORMAT) {
            return Level.FIRST;
        }
        if (format < FIRST_FORMAT) {
            throw new NodeStartException(directory + " has format " + format + ", which no release wrote");
        }
        Level level = new Level(Integer.parseInt(fields.getOrDefault("level", "")), fields.getOrDefault(NEEDS, ""));
        if (format > LEVEL_FORMAT || level.isAbove(Level.NEWEST)) {
            throw new NodeStartException(
                    NewerVersionException.of(directory.toString(), level).getMessage());
        }
        return level;
    }

    private static List<String> names(Set<NodeId> nodes) {
        return nodes.stream().map(NodeId::value).toList();
    }

    private static String reason(IOException e) {
        return Stream.of(e.getClass().getSimpleName(), e.getMessage())
                .filter(part -> part != null && !part.isBlank())
                .reduce((type, message) -> type + ": " + message)
                .orElse("unknown");
    }
}
