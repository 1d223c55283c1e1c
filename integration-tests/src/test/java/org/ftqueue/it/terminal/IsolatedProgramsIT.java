package org.ftqueue.it.terminal;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.ftqueue.it.terminal.FtqCommand.Ended;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** {@code app isolate} on real nodes. Two are enough for a leader whose address a client must learn. */
@Tag("release")
class IsolatedProgramsIT {
    private static final Path REPOSITORY = Path.of(System.getProperty("ftq.repository"));

    /** A program that is not isolated sends the same requests later. When it has all its answers, the isolated ones have none. */
    private static final String SCRIPT = """
            queue create cut; queue create free; queue create jobs; queue create pushed

            app start probe -- python3 ./every_protocol.py ./nodes.json cut go
            app start worker -- ftq work jobs --lease 1s -- true
            app start pusher -- sh -c '[ ! -e go ] || { ftq queue push pushed x --deadline 1s 2> errors; echo exit $?; }'
            queue push jobs first; queue wait jobs
            expect ready --within 60s -- app logs probe
            expect --at-least 3 -- queue size cut
            queue purge cut --yes

            app isolate probe; app isolate worker; app isolate pusher
            expect dead --within 60s --field programs[2].state -- app status
            queue push jobs second
            run -- touch go
            expect --within 60s --match '^sent' -- app logs probe
            expect --match '^all were answered' -- run -- python3 ./every_protocol.py ./nodes.json free go

            # It also holds for the child of a restarted program, and at a restarted node.
            local restart follower
            app restart pusher
            expect 'exit 4' --within 60s -- app logs pusher

            expect "ready\\nsent" -- app logs probe
            expect 0 -- queue size cut
            expect 0 -- queue size pushed
            expect 1 --field acknowledged -- queue show jobs

            local heal
            expect --within 60s --match '^all were answered' -- app logs probe
            queue wait jobs
            expect 2 --field acknowledged -- queue show jobs
            """;

    @Test
    void nothingGetsThroughInAnyProtocolUntilTheClusterIsHealed(@TempDir(cleanup = CleanupMode.ON_SUCCESS) Path home)
            throws IOException {
        Files.copy(
                REPOSITORY.resolve("integration-tests/src/test/app/every_protocol.py"),
                home.resolve("every_protocol.py"));
        UserEnvironment user = UserEnvironment.at(home)
                .with("TMPDIR", home.toString())
                .with("PYTHONPATH", REPOSITORY.resolve("ratis-node/python/src").toString())
                .with("PYTHONDONTWRITEBYTECODE", "1");

        InProcessFtq ftq = new InProcessFtq(user);
        try {
            ftq.done("local", "start", "--nodes", "2");
            Files.writeString(home.resolve("nodes.json"), ftq.done("cluster", "status", "-o", "json"));

            Ended ended = ftq.run(
                    "-f", Files.writeString(home.resolve("isolate.ftq"), SCRIPT).toString());

            assertThat(ended.code()).as(ended.err()).isZero();
        } finally {
            ftq.run("local", "stop");
        }
    }
}
