package org.ftqueue.shell.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.ftqueue.edge.http.ConsoleToken;
import org.ftqueue.internal.env.Randomness;
import org.ftqueue.shell.environment.TestEnvironment;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Of three nodes, n1 is on this machine, and n3 has no HTTP port. */
class ConsoleCommandTest {
    private static final ConsoleToken TOKEN = ConsoleToken.random(Randomness.seeded(1));

    private Path data;
    private String file;
    private TestEnvironment world;

    @BeforeEach
    void install(@TempDir Path directory) throws IOException {
        file = Files.writeString(directory.resolve("c.yaml"), """
                cluster: demo
                nodes:
                  - {id: n1, raft: 7101, binary: 7201, http: 7301}
                  - {id: n2, raft: 7102, binary: 7202, http: 7302}
                  - {id: n3, raft: 7103, binary: 7203}
                """).toString();
        data = Files.createDirectories(directory.resolve("elsewhere/n1"));
        TOKEN.write(data);
        world = new TestEnvironment(directory.resolve("state"))
                .variable("FTQ_DATA", directory.resolve("elsewhere").toString());
    }

    @Test
    void anAddressHasTheTokenIfItsDataDirectoryIsHere() {
        assertThat(world.run("console", "--config", file)).isZero();

        assertThat(world.out())
                .isEqualTo("n1\thttp://127.0.0.1:7301/" + TOKEN.fragment() + "\nn2\thttp://127.0.0.1:7302/\n");
        assertThat(world.err()).isEmpty();
    }

    @Test
    void aFileWithoutATokenIsNamedAndNotRepeated() throws IOException {
        Files.writeString(data.resolve(ConsoleToken.FILE), "hunter2");

        assertThat(world.run("console", "--config", file, "--id", "n1")).isZero();

        assertThat(world.out()).isEqualTo("n1\thttp://127.0.0.1:7301/\n");
        assertThat(world.err()).contains("console.token holds no token").doesNotContain("hunter2");
    }

    @Test
    void aNodeWithoutAnHttpPortIsAMistakeOfTheConfiguration() {
        assertThat(world.run("console", "--config", file, "--id", "n3")).isEqualTo(7);
        assertThat(world.err()).contains("node n3 has no HTTP port");
    }

    @Test
    void aNewTokenIsForTheOwnerOnlyWhateverTheOldFileAllowed() throws IOException {
        Path token = data.resolve(ConsoleToken.FILE);
        Files.setPosixFilePermissions(token, PosixFilePermissions.fromString("rw-r--r--"));

        TOKEN.write(data);

        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(token)))
                .isEqualTo("rw-------");
    }
}
