package org.ftqueue.it.terminal;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.ftqueue.NeedsRoot;
import org.ftqueue.it.process.Distribution;
import org.ftqueue.it.terminal.FtqCommand.Ended;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** One node in a network namespace of its own, on a machine that is not quite ready for it. */
@NeedsRoot
@Tag("release")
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
                "$FTQ" backup create one.ftqb --connect 192.0.2.1:7201 >/dev/null
                "$FTQ" doctor --connect 192.0.2.1:7201 | grep -E '^(access|backup)' | cut -f 3,4 | cut -c 1-28
                kill $!
                wait $!
                echo "stopped: $?"
                """);

        Ended ended = boot(home);

        assertThat(ended.out().lines())
                .as(ended.err())
                .containsExactly(
                        "without the address: 4",
                        "with a full pipe: 0",
                        "warning\tit listens beyond lo",
                        "ok\tthe last backup was 0 min",
                        "stopped: 0");
        assertThat(ended.err()).contains("this machine does not have that address now");
    }

    @Test
    void aNameThatResolvesToLoopbackIsNamedByTheStartAndByDoctor(@TempDir Path home) throws IOException {
        Files.writeString(home.resolve("hosts"), "127.0.0.1 localhost\n127.0.1.1 alpha\n192.0.2.2 beta\n");
        Files.writeString(home.resolve("cluster.yaml"), """
                cluster: boot
                nodes:
                  - {id: n1, host: alpha, raft: 7101, binary: 7201}
                  - {id: n2, host: beta, raft: 7101, binary: 7201}
                """);
        Files.writeString(home.resolve("boot"), """
                export FTQ_PROFILE=local JAVA_TOOL_OPTIONS=-Djdk.net.hosts.file=hosts
                ip link set lo up
                "$FTQ" doctor --config cluster.yaml --id n1 -o json
                coproc { exec "$FTQ" node start --config cluster.yaml --id n1 --bootstrap 2>&1 >/dev/null; }
                sed '/waits for/q' <&"${COPROC[0]}" >&2
                kill $COPROC_PID
                wait
                """);

        Ended ended = boot(home);

        assertThat(List.of(ended.out(), ended.err()))
                .allSatisfy(said -> assertThat(said)
                        .contains(
                                "the name alpha resolves to the loopback address 127.0.1.1 on this machine",
                                "'bind: 0.0.0.0'",
                                "/etc/hosts"));
    }

    private static Ended boot(Path home) {
        return FtqCommand.in(UserEnvironment.at(home))
                .with(
                        "FTQ",
                        Distribution.ofSystemProperty()
                                .home()
                                .resolve("bin/ftq")
                                .toString())
                .shell("cd '" + home + "' && unshare --net bash boot");
    }
}
