package org.ftqueue.it.terminal;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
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
        ftq.done("queue", "create", "jobs");
        ftq.done("queue", "push", "jobs", "hello");
        ftq.done("local", "stop");
        try {
            ftq.done("local", "start", "--tls", "--dir", cluster);
            assertThat(ftq.done("queue", "pop", "jobs")).isEqualTo("hello\n");
            assertThat(ftq.done("local", "add")).isEqualTo("n2\n");
            ftq.done("cert", "renew", "--dir", cluster + "/certs");
            ftq.done("local", "restart", "n2");
            assertThat(ftq.done("doctor").lines().filter(line -> line.startsWith("certificate\t")))
                    .hasSize(3)
                    .allSatisfy(line -> assertThat(line).contains("\tok\t"));
        } finally {
            ftq.done("local", "stop", "--dir", cluster);
        }
    }
}
