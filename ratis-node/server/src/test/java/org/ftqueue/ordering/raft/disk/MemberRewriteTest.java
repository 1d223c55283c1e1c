package org.ftqueue.ordering.raft.disk;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.apache.ratis.proto.RaftProtos.RaftPeerProto;
import org.ftqueue.ordering.raft.disk.LogRecord.Members;
import org.ftqueue.ordering.raft.disk.LogRecord.Requests;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** New addresses are everywhere where old ones were, and nothing else has changed. */
class MemberRewriteTest {
    @TempDir
    Path root;

    private WrittenDirectory written;
    private Path copies;

    @BeforeEach
    void create() throws IOException {
        written = new WrittenDirectory(root, 1);
        copies = Files.createDirectory(root.resolve("copies"));
    }

    @ParameterizedTest(name = "an address of {0} characters")
    @ValueSource(ints = {3, 15, 60, 20_000})
    void onlyAddressesChange(int length) throws IOException {
        Path closed = written.closed(0, 1, 100);
        written.killed(300_000, 1);
        written.members(4);
        List<LogRecord> before = written.read();
        byte[] closedBefore = Files.readAllBytes(closed);
        String address = "h".repeat(length);

        new MemberRewrite(written.directory)
                .apply(peer -> peer.toBuilder().setAddress(address).build(), copies);

        List<LogRecord> after = written.read();
        assertThat(after).extracting(LogRecord::index).containsExactly(0L, 1L, 2L, 3L, 4L, 5L, 6L);
        for (int i = 0; i < after.size(); i++) {
            assertThat(after.get(i).term()).isEqualTo(before.get(i).term());
            if (after.get(i).body() instanceof Members members) {
                assertThat(members.now()).extracting(LogRecord.Member::id).containsExactly("n1", "n2", "n3");
                assertThat(members.now()).extracting(LogRecord.Member::address).containsOnly(address);
            } else {
                assertThat(((Requests) after.get(i).body()).entry())
                        .isEqualTo(((Requests) before.get(i).body()).entry());
            }
        }
        assertThat(new MemberRewrite(written.directory)
                        .newest()
                        .orElseThrow()
                        .getConfigurationEntry()
                        .getPeersList())
                .extracting(RaftPeerProto::getAddress)
                .containsOnly(address);
        assertThat(copies.resolve(closed.getFileName())).hasBinaryContent(closedBefore);
        assertThat(copies).isDirectoryContaining(file -> file.endsWith("raft-meta.conf"));
    }
}
