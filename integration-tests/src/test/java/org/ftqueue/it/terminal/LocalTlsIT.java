package org.ftqueue.it.terminal;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.stream.Stream;
import org.ftqueue.it.terminal.FtqCommand.Ended;
import org.ftqueue.shell.environment.ExitCode;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Who starts a cluster with {@code --tls} need not think of certificates again. */
@Tag("release")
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
                    local remove n2 --yes
                    expect n2 -- local add
                    cert renew --dir 'CLUSTER/certs'
                    local restart n2
                    expect again -- queue pop jobs
                    """.replace("CLUSTER", cluster);
            ftq.done(script.lines().flatMap(line -> Stream.of("-e", line)).toList());
            assertThat(ftq.done("access", "revoked-certificates"))
                    .matches("\\w+\tn2\\.\\d+ was removed from the cluster\n");
            assertThat(ftq.run("cluster", "remove", "n2", "--yes", "--certificate", cluster + "/certs/n2.pem")
                            .err())
                    .contains("uses the certificate of n2");
            aClusterThatHasChangedToTlsIsToldOfAccessControl(cluster);
            assertThat(ftq.done("doctor").lines().filter(line -> line.startsWith("certificate\t")))
                    .hasSize(3)
                    .allSatisfy(line -> assertThat(line).contains("\tok\t"));
        } finally {
            ftq.done("local", "stop", "--dir", cluster);
        }
    }

    private void aClusterThatHasChangedToTlsIsToldOfAccessControl(String cluster) {
        assertThat(ftq.run("access", "grant", "admin", "admin", "-o", "json").err())
                .contains("access control is off, so this has no effect");
        Ended upgrade = ftq.run("cluster", "upgrade");
        assertThat(upgrade.err()).contains("ftq access enable", "--insecure");
        assertThat(upgrade.code()).isEqualTo(ExitCode.REJECTED.code());
        ftq.done("cluster", "upgrade", "--insecure");

        String backup = directory.resolve("open.ftqb").toString();
        ftq.done("backup", "create", backup);
        String restore = "backup restore " + backup + " --config " + cluster + "/cluster.yaml --set data=" + directory;
        assertThat(ftq.run("-e", restore + "/refused --id n1").err()).contains("--admin admin", "--insecure");
        assertThat(directory.resolve("refused")).doesNotExist();
        ftq.done("-e", restore + "/open --id n1 --insecure");
        ftq.done("-e", restore + "/guarded --id n1 --admin ann");

        ftq.done("access", "enable");
        assertThat(ftq.run("access", "grant", "ann", "push", "jobs").err()).isEmpty();
        ftq.done("cluster", "upgrade");

        String found = "node start --config " + cluster + "/cluster.yaml --id n1 --bootstrap --set tls.mode=optional";
        assertThat(ftq.run("-e", found + " --set data=" + directory + "/empty").err())
                .contains("remove that mode, or add --insecure");
    }
}
