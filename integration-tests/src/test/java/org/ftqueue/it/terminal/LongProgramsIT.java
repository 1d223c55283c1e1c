package org.ftqueue.it.terminal;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.ftqueue.it.process.Distribution;
import org.ftqueue.it.terminal.FtqCommand.Ended;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** Programs of {@code ftq work} with checkpoints. Their own {@code ftq} is not told where the cluster is. */
class LongProgramsIT {
    @RegisterExtension
    static final Desk DESK = new Desk();

    @TempDir
    private Path directory;

    private Ended work(String queue, String script) {
        return DESK.inProcess()
                .run(
                        "work",
                        queue,
                        "--count",
                        "1",
                        "--backoff",
                        "1ms",
                        "--to",
                        queue + "-out",
                        "--lines",
                        "-o",
                        "json",
                        "--",
                        "env",
                        "-u",
                        "FTQ_CONNECT",
                        "XDG_STATE_HOME=" + directory,
                        "sh",
                        "-ec",
                        script,
                        Distribution.ofSystemProperty()
                                .home()
                                .resolve("bin/ftq")
                                .toString(),
                        node());
    }

    private static String node() {
        return DESK.cluster().addresses().get(0).toString();
    }

    @Test
    void aCancellationEndsTheProgram() {
        DESK.inProcess().done("queue", "create", "unwanted");
        DESK.inProcess().done("queue", "create", "unwanted-out");
        DESK.inProcess().done("queue", "push", "unwanted", "body", "--group", "g");
        Ended ended = work(
                "unwanted",
                "echo $FTQ_WORKER_SOCKET >&2; \"$0\" queue cancel unwanted $FTQ_ITEM --connect $1;"
                        + " \"$0\" queue progress unwanted $FTQ_LEASE 1 2; sleep 1000");
        assertThat(ended.out()).as(ended.err()).contains("\"outcome\":\"cancelled\"");
        assertThat(ended.code()).isZero();
        assertThat(ended.err()).contains("the next job of group 'g' may have run beside it");
        Path socket = Path.of(ended.err().lines().findFirst().orElseThrow());
        assertThat(socket).hasFileName("socket");
        assertThat(socket.getParent()).doesNotExist();
    }
}
