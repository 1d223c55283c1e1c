package org.ftqueue.it.terminal;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Who starts a cluster with {@code --tls} need not think of certificates again. */
class LocalTlsIT {
    @TempDir
    private Path directory;

    private InProcessFtq ftq;

    @Test
    void everyFollowingCommandSimplyWorks() {
        ftq = new InProcessFtq(UserEnvironment.at(directory.resolve("home")));
        String cluster = directory.resolve("secured").toString();
        ftq.done("local", "start", "--nodes", "1", "--dir", cluster);
        assertThat(ftq.run("local", "start", "--tls", "--dir", cluster).err())
                .contains("run without TLS; first 'ftq local stop --dir");
        try {
            // One shell, whose choice of the cluster must follow each of these changes.
            String script = """
                    queue create jobs; queue push jobs hello again
                    local stop; local start --tls --dir 'CLUSTER'
                    expect hello -- queue pop jobs
                    expect n2 -- local add
                    cert renew --dir 'CLUSTER/certs'
                    local restart n2
                    expect again -- queue pop jobs
                    """.replace("CLUSTER", cluster);
            ftq.done(script.lines().flatMap(line -> Stream.of("-e", line)).toList());
            assertThat(ftq.done("doctor").lines().filter(line -> line.startsWith("certificate\t")))
                    .hasSize(3)
                    .allSatisfy(line -> assertThat(line).contains("\tok\t"));
        } finally {
            ftq.done("local", "stop", "--dir", cluster);
        }
    }
}
