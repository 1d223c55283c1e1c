package org.ftqueue.node;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.ftqueue.admin.NodeInfo;
import org.ftqueue.api.NodeId;
import org.ftqueue.config.ClusterConfig;
import org.ftqueue.internal.cluster.Member;
import org.ftqueue.internal.cluster.Membership;

/**
 * The nodes that this node takes for members, also if it has missed a change of members. It then has to hear a leader
 * that its log does not name (Ongaro's dissertation, 4.1), and a certificate does not tell such a node from a removed one.
 *
 * <p>So a node is known if the log names it, or a newer membership that a known node has reported, or the operator with a file. The
 * configuration often still lists removed nodes, so its nodes are believed only by a node that has yet to join. Thread-safe.
 */
final class KnownMembers {
    private static final String ADMIT = "admit-";

    private final ClusterConfig config;
    private final Supplier<NodeIdentity> identity;
    private final Supplier<Membership> log;
    private final Path directory;

    /** The one with the highest index. */
    private volatile Optional<Membership> reported = Optional.empty();

    /**
     * Creates the knowledge of a node that has heard no report yet.
     *
     * @param log returns the members in the node's own log; called on any thread
     */
    KnownMembers(ClusterConfig config, Supplier<NodeIdentity> identity, Supplier<Membership> log) {
        this.config = config;
        this.identity = identity;
        this.log = log;
        this.directory = config.dataOf(identity.get().id());
    }

    /** Returns whether the node is a member, as far as this one can tell. May look at a file. */
    boolean contains(NodeId node) {
        return log.get().member(node).isPresent()
                || beyondLog().stream().anyMatch(member -> member.id().equals(node))
                || Files.exists(admissionFile(node));
    }

    /** As {@link #contains}, but a node that has yet to join also believes its configuration. */
    boolean believes(NodeId node) {
        return contains(node) || (!identity.get().member() && config.node(node).isPresent());
    }

    /**
     * Returns whether this node may act on an answer from the address of {@code expected}. With TLS, the certificate has proved the id in
     * the answer, which must be the expected one and believed. Without TLS no answer proves who gave it, so all count. May look at a file.
     */
    boolean counts(NodeId expected, NodeInfo answer) {
        return config.tls().isEmpty() || (answer.node().equals(expected) && believes(expected));
    }

    /**
     * As {@link #counts}, for the question whether this node's log is from another time. Such a log may not know the members, so those
     * of the configuration count too. May look at a file.
     */
    boolean countsAgainstTheLog(NodeId expected, NodeInfo answer) {
        return counts(expected, answer)
                || (answer.node().equals(expected) && config.node(expected).isPresent());
    }

    /** Takes note of the members that a node of this cluster has named, if that node is believed. */
    synchronized void report(NodeInfo who) {
        long newest = reported.map(Membership::index).orElse(-1L);
        if (who.membership().index() > newest && believes(who.node())) {
            reported = Optional.of(who.membership());
        }
    }

    /** Returns the members of a report that is newer than the log; empty if there is none. */
    List<Member> beyondLog() {
        return reported.filter(report -> report.index() > log.get().index())
                .map(Membership::members)
                .orElse(List.of());
    }

    /** Returns the file by whose existence the operator says that the node is a member. */
    Path admissionFile(NodeId node) {
        return directory.resolve(ADMIT + node).toAbsolutePath();
    }

    /**
     * Forgets reports and deletes the operator's files, so that neither admits a node that was removed, or whose addition was never
     * committed. To be called while the node follows a leader that its log names; without a leader it asks again. Blocks.
     */
    void keepToTheLog() throws IOException {
        synchronized (this) {
            reported = Optional.empty();
        }
        try (DirectoryStream<Path> files = Files.newDirectoryStream(directory, ADMIT + "*")) {
            for (Path file : files) {
                Files.deleteIfExists(file);
            }
        }
    }
}
