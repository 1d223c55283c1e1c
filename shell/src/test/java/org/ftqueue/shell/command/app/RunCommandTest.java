package org.ftqueue.shell.command.app;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.ftqueue.config.ClusterConfigFile;
import org.ftqueue.config.NodeConfig;
import org.ftqueue.shell.environment.TestEnvironment;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** {@code run}, and the directory and variables that it shares with {@code app start}. */
class RunCommandTest {
    private final ProgramScripts scripts;
    private final TestEnvironment world;

    RunCommandTest(@TempDir Path directory) throws IOException {
        scripts = new ProgramScripts(directory);
        world = scripts.world;
    }

    @Test
    void aProgramGetsThisClusterAndNoOtherIdentity() throws IOException {
        List.of(
                        "FTQ_CONNECT",
                        "FTQ_ACCESS_KEY",
                        "FTQ_CERTIFICATE",
                        "FTQ_API",
                        "FTQ_DATABASE_URL",
                        "FTQ_URL_SECRET",
                        "FTQ_OF_A_LATER_VERSION",
                        "AWS_PROFILE",
                        "AWS_SESSION_TOKEN",
                        "AWS_ENDPOINT_URL_SQS")
                .forEach(name -> world.variable(name, "foreign"));
        world.variable("SHOP_MODE", "test").variable("no_proxy", "intranet");
        NodeConfig first = ClusterConfigFile.read(scripts.cluster.resolve("cluster.yaml"))
                .nodes()
                .get(0);
        String sqs = "http://127.0.0.1:" + first.sqsPort().orElseThrow();

        assertThat(scripts.run("run -- env")).as(world.err()).isZero();
        assertThat(world.out()).doesNotContain("foreign").contains("FTQ_CONNECT=127.0.0.1:" + first.binaryPort());
        assertThat(world.out().lines())
                .contains(
                        "FTQ_API=" + sqs,
                        "AWS_ENDPOINT_URL=" + sqs,
                        "AWS_ACCESS_KEY_ID=dummy",
                        "AWS_EC2_METADATA_DISABLED=true",
                        "FTQ_GRPC=127.0.0.1:" + first.grpcPort().orElseThrow(),
                        "FTQ_SCRIPT_DIR=" + scripts.beside,
                        "no_proxy=intranet,127.0.0.1,localhost",
                        "SHOP_MODE=test");
    }

    @Test
    void inATestWithoutAClusterAProgramCannotFindTheCurrentOne() throws IOException {
        assertThat(world.run("use", scripts.cluster.toString())).isZero();
        String script = scripts.write(
                "test.ftq",
                "expect /dev/null/the-script-has-no-cluster -- run -- sh -c 'echo $FTQ_CONNECT$FTQ_CONTEXT'");

        assertThat(world.run("test", script)).as(world.out()).isZero();
    }

    @Test
    void eachRunOfATestHasANewDirectoryAndFindsTheFilesBesideIt() throws IOException {
        scripts.write("order.txt", "one");
        String script = scripts.write(
                "test.ftq", "run -- sh -c 'cat \"$0\" >> shop.db' ./order.txt", "expect one -- run -- cat shop.db");

        assertThat(world.run("test", script, "--repeat", "2")).as(world.out()).isZero();
        assertThat(scripts.temporary).isEmptyDirectory();
        assertThat(scripts.beside.resolve("shop.db")).doesNotExist();
    }

    @Test
    void aFailureKeepsTheFilesAndSaysHowToNameOneBesideTheScript() throws IOException {
        scripts.write("order.txt", "one");

        assertThat(scripts.run("run -- touch shop.db", "run -- cat order.txt")).isEqualTo(1);
        assertThat(world.err()).contains("line 2: cat exited with code 1; ", "write ./order.txt");
        Path kept = Path.of(world.err().replaceFirst("(?s).*files are kept in (.*)\n", "$1"));
        assertThat(scripts.run("run -- true")).isZero();
        assertThat(kept.resolve("shop.db")).exists();
    }

    @Test
    void withinRepeatsIt() throws IOException {
        assertThat(scripts.run("expect --within 60s --at-least 3 -- run -- sh -c 'echo >> runs; wc -l < runs'"))
                .as(world.err())
                .isZero();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "run -- sh -c 'exit 2'                 | 1 | sh exited with code 2",
                "run --deadline 1ms -- sleep 300       | 3 | sleep was killed, because it had not exited after 1ms",
                "run -- no-such-program                | 7 | there is no program 'no-such-program'",
                "run -- ./missing                      | 7 | tests/missing: no such program",
                "expect --within 1s -- app kill worker | 2 | --within repeats only"
            })
    void aFailureHasItsCodeAndCause(String line, int code, String message) throws IOException {
        assertThat(scripts.run(line)).isEqualTo(code);
        assertThat(world.err()).contains(message);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "run true                        | go after --",
                "-app start worker true          | go after --",
                "app start -- python3 worker.py  | needs a name",
                "app start worker --             | needs a name",
                "app start n1 -- true            | cannot name a program",
                "expect --at-most x -- run -- true | is not a number",
                "queue wait                      | LABEL"
            })
    void aCheckFindsTheMistake(String line, String message) throws IOException {
        assertThat(world.run("--check", "-f", scripts.write("test.ftq", "run -- touch ./ran", line)))
                .isEqualTo(2);
        assertThat(world.err()).contains("line 2", message);
        assertThat(scripts.beside.resolve("ran")).doesNotExist();
    }
}
