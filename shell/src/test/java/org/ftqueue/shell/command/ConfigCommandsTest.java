package org.ftqueue.shell.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.ftqueue.shell.environment.TestEnvironment;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The commands around a file, from the arguments to the exit code. */
class ConfigCommandsTest {
    private static final String THREE = "../conf/raft-3.yaml";

    @TempDir
    private Path directory;

    private TestEnvironment world;

    @BeforeEach
    void makeWorld() {
        world = new TestEnvironment(directory);
    }

    @Test
    void showNamesWhoSaidEachValue() {
        world.variable("FTQ_RAFT_ENTRIES_IN_FLIGHT", "2");
        assertThat(world.run("config", "show", "--config", THREE, "--set", "nodes.1.host=10.0.0.5"))
                .isZero();
        assertThat(world.out().lines())
                .contains(
                        "cluster\tdemo\t../conf/raft-3.yaml:5",
                        "nodes.n1.host\t10.0.0.5\t--set nodes.n1.host",
                        "nodes.n1.bind\t10.0.0.5\tdefault",
                        "nodes.n2.http\t7302\t../conf/raft-3.yaml:9",
                        "raft.entriesInFlight\t2\tFTQ_RAFT_ENTRIES_IN_FLIGHT",
                        "limits.maxQueues\t100000\tdefault");
        assertThat(world.err()).isEmpty();
    }

    @Test
    void showIsDataToo() {
        assertThat(world.run("config", "show", THREE, "-o", "json")).isZero();
        assertThat(world.out())
                .startsWith("{\"settings\":[{\"key\":\"cluster\",\"value\":\"demo\","
                        + "\"origin\":\"../conf/raft-3.yaml:5\",\"source\":\"file\"}");
        assertThat(world.run("config", "show", THREE, "-o", "csv")).isZero();
        assertThat(world.out()).contains("key,value,origin,source\r\n", "raft.entriesInFlight,1,default,default\r\n");
    }

    @Test
    void aSettingOfOneLineDoesNotReachTheNext() {
        String show = "config show " + THREE + " ";
        assertThat(world.run("-e", show + "--set cluster=other; " + show)).isZero();
        assertThat(world.out().lines().filter(line -> line.startsWith("cluster\t")))
                .containsExactly("cluster\tother\t--set cluster", "cluster\tdemo\t../conf/raft-3.yaml:5");
    }

    @ParameterizedTest
    @ValueSource(strings = {"--output=json", "--sequencer", "--causal"})
    void theExampleIsAFileThatCheckAccepts(String option) throws Exception {
        assertThat(world.run("config", "example", "--nodes", "5", option)).isZero();
        Path file = Files.writeString(directory.resolve("five.yaml"), world.out());
        assertThat(world.run("config", "check", file.toString(), "-o", "csv")).isZero();
        assertThat(world.out()).contains("five.yaml,demo,5,", ",good\r\n");
    }

    @Test
    void checkWarnsOfACertificateThatNoNodeCouldStartWith() {
        String certs = directory.resolve("certs").toString();
        assertThat(world.run("cert", "init", "--config", THREE, "--dir", certs)).isZero();
        assertThat(world.run("cert", "node", "n2", "--dir", certs)).isZero();
        assertThat(world.run("cert", "client", "ann", "--dir", certs)).isZero();

        assertThat(warningsWith(certs)).isEmpty();
        assertThat(warningsWith(certs + "/n2.pem")).isEmpty();
        assertThat(warningsWith(certs + "/ann.pem")).hasLineCount(1).contains("would not start", "ann.pem");
        assertThat(warningsWith(certs + "/none.pem"))
                .hasLineCount(1)
                .contains("there is no file " + certs + "/none.pem");
        assertThat(warningsWith("~ann/n2.pem")).hasLineCount(1).contains("there is no file", "~ann/n2.pem");
    }

    private String warningsWith(String certificate) {
        makeWorld();
        assertThat(world.run("config", "check", THREE, "--set", "tls.certificate=" + certificate))
                .isZero();
        return world.err();
    }

    @Test
    void checkTellsEveryMistakeAndTheExitCodeSaysSo() throws Exception {
        assertThat(mistakesIn("clutser: c\nnodes: [{id: n1, raft: 0, binary: 2}]\n"))
                .containsExactlyInAnyOrder(
                        "1: unknown key 'clutser'; did you mean 'cluster'?",
                        "1: key 'cluster' is missing",
                        "2: 'nodes.n1.raft' must be a number from 1 to 65535, not '0'");
    }

    /** What stops it then is the next thing that is wrong: nothing is there, and nobody said that this is all right. */
    @Test
    void whoSaysInsecureMayListenBeyondTheMachine() {
        String data = "data=" + directory.resolve("data");
        assertThat(world.run(
                        "node",
                        "start",
                        "--config",
                        THREE,
                        "--id",
                        "1",
                        "--set",
                        data,
                        "--set",
                        "nodes.n1.bind=0.0.0.0",
                        "--insecure"))
                .isEqualTo(7);
        assertThat(world.err()).contains("--bootstrap").doesNotContain("--insecure");
    }

    @Test
    void aWarningIsNoMistake() {
        assertThat(world.run("config", "check", THREE, "--set", "raft.electionTimeoutMinMillis=100", "-o", "json"))
                .isZero();
        String warning =
                "--set raft.electionTimeoutMinMillis: is 100; below 300 ms a busy machine causes needless elections";
        assertThat(world.err().lines()).contains("warning: " + warning);
        assertThat(world.out()).contains("\"" + warning + "\"");
    }

    @Test
    void aGroupHasAFileOfItsOwn() throws Exception {
        String group = "../conf/sequencer-3.yaml";
        assertThat(world.run("config", "show", group, "--set", "members.0.port=9000", "-o", "csv"))
                .isZero();
        assertThat(world.out())
                .contains("members.0.port,9000,'--set members.0.port,flag\r\n", "strict,false,default,default\r\n");
        assertThat(world.run("config", "check", group, "-o", "json")).isZero();
        assertThat(world.out()).contains("\"group\":\"demo\",\"members\":3");
    }

    @Test
    void everyMistakeInAGroupsFileIsTold() throws Exception {
        assertThat(mistakesIn("group: g\nmembres: []\nmembers: [{id: 0, prot: 1}, {id: 2, port: 2}]\n"))
                .containsExactlyInAnyOrder(
                        "2: unknown key 'membres'; did you mean 'members'?",
                        "3: unknown key 'members[0].prot'; did you mean 'port'?",
                        "3: key 'members.0.port' is missing",
                        "3: 'members.2.id' cannot be 2: the ids of 2 members are 0 to 1, and member 1 is missing");
    }

    @Test
    void aRunOfDataCentresHasAFileOfItsOwn() {
        String run = "../conf/causal-3.yaml";
        assertThat(world.run("config", "show", run, "--set", "dataCentres.1.port=9000", "-o", "csv"))
                .isZero();
        assertThat(world.out())
                .contains("dataCentres.1.port,9000,'--set dataCentres.1.port,flag\r\n", "seed,1,default,default\r\n");
        assertThat(world.run("config", "check", run, "-o", "json")).isZero();
        assertThat(world.out()).contains("\"run\":\"demo\",\"dataCentres\":3");
    }

    @Test
    void anExampleIsOfOneKind() {
        assertThat(world.run("config", "example", "--causal", "--sequencer")).isEqualTo(2);
        assertThat(world.err()).contains("--sequencer", "--causal", "mutually exclusive");
    }

    @Test
    void everyMistakeInTheFileOfARunIsTold() throws Exception {
        assertThat(
                        mistakesIn(
                                "run: r\ndataCenters: []\ndataCentres: [{id: 1, prot: 1}, {id: 2, port: 2}]\nlinks: {1->2: 5}\n"))
                .containsExactlyInAnyOrder(
                        "2: unknown key 'dataCenters'; did you mean 'dataCentres'?",
                        "3: unknown key 'dataCentres[0].prot'; did you mean 'port'?",
                        "3: key 'dataCentres.1.port' is missing",
                        "4: 'links.1->2' must be a delay up to an hour such as 250ms, 5s or 1s..5s, not '5'");
    }

    /** What 'config check' says of a file with this text, each line from the number of the line in the file on. */
    private List<String> mistakesIn(String text) throws Exception {
        Path file = Files.writeString(directory.resolve("bad.yaml"), text);
        assertThat(world.run("config", "check", file.toString())).isEqualTo(7);
        assertThat(world.out()).isEmpty();
        String place = "ftq: " + file + ":";
        assertThat(world.err().lines()).allMatch(line -> line.startsWith(place));
        return world.err().replace(place, "").lines().toList();
    }
}
