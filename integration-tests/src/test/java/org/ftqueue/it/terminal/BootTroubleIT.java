package org.ftqueue.it.terminal;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.ftqueue.NeedsRoot;
import org.ftqueue.it.process.Distribution;
import org.ftqueue.it.terminal.FtqCommand.Ended;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** One node in a network namespace of its own, on a machine that is not quite ready for it. */
@NeedsRoot
class BootTroubleIT {
    @Test
    void aLateAddressIsRetryableAndAnUnreadLogStopsNothing(@TempDir Path home) throws IOException {
        Files.writeString(home.resolve("cluster.yaml"), """
                cluster: boot
                nodes:
                  - {id: n1, host: 192.0.2.1, raft: 7101, binary: 7201}
                """);
        Files.writeString(home.resolve("boot"), """
                export FTQ_PROFILE=local
                start=("$FTQ" node start --config cluster.yaml --id n1 --bootstrap --insecure)
                ip link set lo up
                "${start[@]}"
                echo "without the address: $?"

                ip address add 192.0.2.1/32 dev lo
                mkfifo log
                exec 3<>log
                dd if=/dev/zero of=log oflag=nonblock 2>/dev/null
                "${start[@]}" >log &
                "$FTQ" queue create jobs --connect 192.0.2.1:7201 --deadline 50s >/dev/null
                echo "with a full pipe: $?"
                kill $!
                wait $!
                echo "stopped: $?"
                """);

        Ended ended = FtqCommand.in(UserEnvironment.at(home))
                .with(
                        "FTQ",
                        Distribution.ofSystemProperty()
                                .home()
                                .resolve("bin/ftq")
                                .toString())
                .shell("cd '" + home + "' && unshare --net bash boot");

        assertThat(ended.out().lines())
                .as(ended.err())
                .containsExactly("without the address: 4", "with a full pipe: 0", "stopped: 0");
        assertThat(ended.err()).contains("this machine does not have that address now");
    }
}
