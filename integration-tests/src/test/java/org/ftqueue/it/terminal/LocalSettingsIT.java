package org.ftqueue.it.terminal;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.function.Function;
import org.ftqueue.it.terminal.FtqCommand.Ended;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LocalSettingsIT {

    @Test
    void settingsAreKeptAndChangeOnlyWhileTheNodesAreStopped(@TempDir Path home) throws Exception {
        InProcessFtq user = new InProcessFtq(UserEnvironment.at(home));
        Path cluster = home.resolve("cluster");
        Function<String, Ended> ftq = line -> user.run("--dir", cluster.toString(), "-e", line);
        try {
            assertThat(ftq.apply("local start --set raft.throughGrcp=true").err())
                    .contains("did you mean");
            assertThat(cluster.resolve("cluster.yaml")).doesNotExist();

            String start = "local start --nodes 1 --transport grpc --set raft.snapshotEveryEntries=777";
            assertThat(ftq.apply(start + "; " + start + "; status -o json").out())
                    .contains("\"transport\":\"grpc\"");
            assertThat(ftq.apply("local start --transport frames").err()).contains("run with other settings");

            assertThat(ftq.apply("local stop; local start --set cluster=other").err())
                    .contains("keeps its name");
            assertThat(ftq.apply("local start --transport frames -o table").err())
                    .contains("transport: frames");
            assertThat(cluster.resolve("cluster.yaml")).content().contains("snapshotEveryEntries: 777");
        } finally {
            user.run("local", "stop", "--dir", cluster.toString());
        }
    }
}
