package org.ftqueue.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.UUID;
import org.ftqueue.api.NodeId;
import org.ftqueue.observe.EventLog;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What is refused stays refused, however often the node is started. */
class StorageTest {
    private static final NodeId N1 = new NodeId("n1");

    @TempDir
    Path data;

    private final NodeIdentity identity = NodeIdentity.founder("demo", N1, List.of());

    @Test
    void anotherVoteIsRefusedEachTime() throws IOException {
        Path vote = data.resolve("raft").resolve(identity.group().toString()).resolve("current/raft-meta");
        Files.createDirectories(vote.getParent());
        Files.writeString(vote, "votedFor=n1\nterm=3\n");
        startAndStop();
        startAndStop();

        Files.writeString(vote, "votedFor=n2\nterm=3\n");
        for (int i = 0; i < 2; i++) {
            assertThatThrownBy(this::startAndStop)
                    .isInstanceOf(NodeStartException.class)
                    .hasMessageStartingWith(
                            vote + " is damaged at byte 0: the term and vote are not this node's latest")
                    .hasMessageContaining("'ftq cluster replace n1 ADDRESS'");
        }

        Files.writeString(vote, "votedFor=n1\nterm=3\n");
        startAndStop();
        assertThat(vote.getParent().resolveSibling("seal")).exists();
    }

    /** Ratis would take part in each group that it finds, with one state for both. */
    @Test
    void whatAnInterruptedRecoveryLeftIsPutAside() throws IOException {
        Path other = data.resolve("raft").resolve(new UUID(1, 2).toString());
        Files.createDirectories(other.resolve("current"));
        Files.createDirectories(data.resolve("recovering/raft"));
        startAndStop();
        assertThat(data.resolve("recovering")).doesNotExist();
        assertThat(other).doesNotExist();
        assertThat(other.resolveSibling("put-aside." + other.getFileName())).isDirectory();
    }

    /** Earlier versions made it so that every user of the machine could read password hashes there. */
    @Test
    void othersCannotLookIntoIt() throws IOException {
        Files.setPosixFilePermissions(data, PosixFilePermissions.fromString("rwxr-xr-x"));
        startAndStop();
        assertThat(Files.getPosixFilePermissions(data)).isEqualTo(PosixFilePermissions.fromString("rwxr-x---"));

        Path made = data.resolve("new/n1");
        DirectoryLock.take(made).close();
        assertThat(Files.getPosixFilePermissions(made)).isEqualTo(PosixFilePermissions.fromString("rwx------"));
    }

    private void startAndStop() throws IOException {
        Storage storage = new Storage(data, identity);
        try {
            storage.prepare(new EventLog(N1));
        } finally {
            storage.close();
        }
    }
}
