package org.ftqueue.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.regex.Pattern;
import org.ftqueue.api.NodeId;
import org.ftqueue.api.QueueLimits;
import org.ftqueue.tls.PemSource;
import org.ftqueue.tls.TlsFiles;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ClusterConfigFileTest {
    private static final String LEAST = "cluster: c\nnodes: [{id: n1, raft: 1, binary: 2}]\n";
    private static final String SECURED = LEAST + "tls: {certificate: certs, mode: optional}\n";

    private static final String GOOD = """
            cluster: demo
            data: state
            nodes:
              - {id: n1, host: 10.0.0.1, raft: 7101, binary: 7201}
              - {id: 2, host: 10.0.0.2, bind: 0.0.0.0, raft: 7101, binary: 7201, grpc: 7401, line: 7501, http: 7301}
            raft:
              electionTimeoutMinMillis: 150
              electionTimeoutMaxMillis: 301
              entriesInFlight: 2
              snapshotEveryEntries: 1_000
              snapshotEveryMebibytes: 3
              snapshotEverySeconds: 60
              keepFreeMebibytes: 5
              throughGrpc: true
              itemMemoryKibibytes: 7
            limits:
              maxQueues: 7
              maxItemsPerQueue: 8
              maxBytesPerQueue: 9
            """;

    @TempDir
    Path directory;

    private static ClusterConfig parse(String yaml) {
        return ClusterConfigFile.parse("raft.yaml", yaml, Path.of("/conf"), Overrides.NONE)
                .config();
    }

    private static List<String> mistakes(String yaml) {
        ConfigException thrown = catchThrowableOfType(ConfigException.class, () -> parse(yaml));
        assertThat(thrown).as("mistakes in%n%s", yaml).isNotNull();
        return thrown.mistakes();
    }

    @ParameterizedTest
    @CsvSource({"600,2000", "5000,5000"})
    void aChangedMinimumMovesOnlyAMaximumThatFollowsIt(int before, int after) {
        String yaml = LEAST + "raft: {electionTimeoutMaxMillis: " + before + "}\n";
        ClusterConfig config =
                ClusterConfigFile.parse("f", yaml, Path.of(""), Overrides.NONE).config();

        assertThat(ClusterConfigFile.changed(config, List.of("raft.electionTimeoutMinMillis=1000"))
                        .raft()
                        .electionTimeoutMaxMillis())
                .isEqualTo(after);
    }

    @Test
    void aFileIsItsRecords() {
        OptionalInt none = OptionalInt.empty();
        List<NodeConfig> nodes = List.of(
                new NodeConfig(new NodeId("n1"), "10.0.0.1", 7101, 7201),
                new NodeConfig(new NodeId("n2"), "10.0.0.2", "0.0.0.0", 7101, 7201, none, none, none)
                        .withGrpc(7401)
                        .withLine(7501)
                        .withHttp(7301));
        RaftConfig raft = new RaftConfig(150, 301, 2, 1000, 3, 60, 5, true, 7);
        assertThat(parse(GOOD))
                .isEqualTo(new ClusterConfig("demo", Path.of("/conf/state"), nodes, raft, new QueueLimits(7, 8, 9)));
    }

    @Test
    void whatIsWrittenReadsTheSameAgain() {
        ClusterConfig config = parse(GOOD);
        assertThat(parse(ClusterConfigFile.write(config))).isEqualTo(config);
        ClusterConfig quoted = new ClusterConfig(
                "a-b_C", Path.of("/it's a: #dir"), config.nodes(), RaftConfig.DEFAULT, QueueLimits.DEFAULT);
        assertThat(parse(ClusterConfigFile.write(quoted))).isEqualTo(quoted);
    }

    @Test
    void theExampleThatIsShippedIsGood() {
        ClusterConfig example = ClusterConfigFile.read(Path.of("../../conf/raft-3.yaml"));
        assertThat(example.nodes()).extracting(node -> node.id().value()).containsExactly("n1", "n2", "n3");
        assertThat(example.raft()).isEqualTo(RaftConfig.DEFAULT);
        assertThat(example.limits()).isEqualTo(QueueLimits.OF_NEW_CLUSTER);
        assertThat(example.data()).isAbsolute().hasFileName("data");
    }

    @Test
    void aCertificateIsAFileOrOneOfADirectory() throws Exception {
        ClusterConfig config = parse(SECURED);
        assertThat(config.tls()).contains(new TlsConfig(Path.of("/conf/certs"), TlsConfig.Mode.OPTIONAL));
        assertThat(parse(ClusterConfigFile.write(config))).isEqualTo(config);
        assertThat(parse(SECURED.replace(", mode: optional", ""))
                        .tls()
                        .orElseThrow()
                        .mode())
                .isEqualTo(TlsConfig.Mode.REQUIRED);

        NodeId node = new NodeId("n2");
        Path file = Files.createFile(directory.resolve("mine.pem"));
        assertThat(new TlsConfig(file, TlsConfig.Mode.REQUIRED).filesOf(node)).isEqualTo(TlsFiles.of(file));
        assertThat(new TlsConfig(directory, TlsConfig.Mode.REQUIRED).filesOf(node))
                .isEqualTo(TlsFiles.of(directory.resolve("n2.pem")));
    }

    @Test
    void keyAndAuthorityAreFilesOfTheirOwnOrTextInAVariable() throws Exception {
        String three = SECURED.replace("mode: optional", "key: tls.key, authority: ca.crt");
        TlsFiles files = TlsFiles.of(Path.of("/conf/certs"))
                .withKey(PemSource.file(Path.of("/conf/tls.key")))
                .withAuthority(PemSource.file(Path.of("/conf/ca.crt")));
        assertThat(parse(three).tls().orElseThrow().files()).isEqualTo(files);
        assertThat(parse(ClusterConfigFile.write(parse(three)))).isEqualTo(parse(three));

        String pem = "-----BEGIN PRIVATE KEY-----\nc2VjcmV0\n-----END PRIVATE KEY-----\n";
        Path file = Files.writeString(directory.resolve("cluster.yaml"), three);
        ClusterConfig config = ClusterConfigFile.read(file, new Overrides(List.of(), Map.of("FTQ_TLS_KEY", pem)))
                .config();
        assertThat(config.tls().orElseThrow().files().key()).contains(PemSource.text("FTQ_TLS_KEY", pem));
        assertThat(config + ClusterConfigFile.write(config)).doesNotContain("c2VjcmV0");
        assertThat(mistakes(three.replace("tls.key", '"' + pem.replace('\n', ' ') + '"'))
                        .toString())
                .contains("FTQ_TLS_KEY takes PEM text")
                .doesNotContain("c2VjcmV0");
    }

    @Test
    void whatCannotBeTogetherWithTlsIsSaid() {
        assertThat(parse(SECURED + "raft: {throughGrpc: true}\n").tls()).isPresent();
        assertThat(mistakes(SECURED.replace("certificate: certs, ", "")))
                .containsExactly("raft.yaml:3: 'tls.mode' has no effect without tls.certificate");
        assertThat(mistakes(SECURED.replace("optional", "perhaps")))
                .containsExactly("raft.yaml:3: 'tls.mode' must be required or optional, not 'perhaps'");
    }

    @Test
    void aLimitCanBeNone() {
        assertThat(parse(LEAST + "\nlimits: {maxItemsPerQueue: none}\n").limits())
                .isEqualTo(new QueueLimits(100_000, QueueLimits.NONE, QueueLimits.NONE));
        assertThat(parse(LEAST + "\nlimits: {maxItemsPerQueue: None}\n").limits())
                .isEqualTo(new QueueLimits(100_000, QueueLimits.NONE, QueueLimits.NONE));
    }

    @Test
    void onlyTheClusterAndItsNodesAreNeeded() {
        ClusterConfig least = parse(LEAST);
        assertThat(least.nodes()).containsExactly(new NodeConfig(new NodeId("n1"), "127.0.0.1", 1, 2));
        assertThat(least.raft()).isEqualTo(RaftConfig.DEFAULT);
        assertThat(least.limits()).isEqualTo(QueueLimits.OF_NEW_CLUSTER);
        assertThat(least.dataOf(new NodeId("n1"))).isEqualTo(Path.of("/conf/data/n1"));
    }

    /** Each mistake, made in the good file by replacing one text by another, and the one line that it gives. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            cluster: demo                 | clusterr: demo                | raft.yaml:1: unknown key 'clusterr'; did you mean 'cluster'?
            cluster: demo                 | cluster: my demo              | raft.yaml:1: 'cluster' must be 1 to 64 letters, digits, - or _, not 'my demo'
            cluster: demo                 | cluster: [a]                  | raft.yaml:1: 'cluster' must be a single value
            data: state                   | zzzzzzzzz: 1                  | raft.yaml:2: unknown key 'zzzzzzzzz'; known keys are cluster, data, allowUsers, nodes, tls, sqs, raft, limits
            data: state                   | cluster: other                | raft.yaml:2: key 'cluster' is given twice
            id: n1,                       | id: x1,                       | raft.yaml:4: 'nodes[0].id' must be a node id such as n1, not 'x1'
            id: n1,                       | id: 2,                        | raft.yaml:5: node n2 is listed twice
            raft: 7101, binary: 7201}     | raft: 0, binary: 7201}        | raft.yaml:4: 'nodes.n1.raft' must be a number from 1 to 65535, not '0'
            raft: 7101, binary: 7201}     | raft: many, binary: 7201}     | raft.yaml:4: 'nodes.n1.raft' must be a number from 1 to 65535, not 'many'
            raft: 7101, binary: 7201}     | binary: 7201}                 | raft.yaml:4: key 'nodes.n1.raft' is missing
            raft: 7101, binary: 7201}     | raft: 7101, binary: 7101}     | raft.yaml:4: 'nodes.n1.binary' gives 10.0.0.1:7101, which is already used by n1
            raft: 7101, binary: 7201}     | raft: 1, binary: 2, grpc: 2}  | raft.yaml:4: 'nodes.n1.grpc' gives 10.0.0.1:2, which is already used by n1
            raft: 7101, binary: 7201}     | raft: 1, binary: 2, line: 2}  | raft.yaml:4: 'nodes.n1.line' gives 10.0.0.1:2, which is already used by n1
            raft: 7101, binary: 7201}     | raft: 1, binary: 2, http: 2}  | raft.yaml:4: 'nodes.n1.http' gives 10.0.0.1:2, which is already used by n1
            host: 10.0.0.1                | host: 0.0.0.0                 | raft.yaml:4: 'nodes.n1.host' must be a host name or IP address that others can reach, without a port, not '0.0.0.0'
            host: 10.0.0.1                | host: "::"                    | raft.yaml:4: 'nodes.n1.host' must be a host name or IP address that others can reach, without a port, not '::'
            host: 10.0.0.1                | host: "10.0.0.1:7101"         | raft.yaml:4: 'nodes.n1.host' must be a host name or IP address that others can reach, without a port, not '10.0.0.1:7101'
            bind: 0.0.0.0                 | bind: a b                     | raft.yaml:5: 'nodes.n2.bind' must be a host name or IP address without a port, or 0.0.0.0 or :: for all addresses of the machine, not 'a b'
            host: 10.0.0.1,               | host: ,                       | raft.yaml:4: 'nodes.n1.host' must be a single value
            raft: 7101, binary: 7201}     | raft: 7101, binry: 7201}      | raft.yaml:4: unknown key 'nodes[0].binry'; did you mean 'binary'?
            electionTimeoutMaxMillis: 301 | electionTimeoutMaxMillis: 150 | raft.yaml:8: 'raft.electionTimeoutMaxMillis' must be larger than electionTimeoutMinMillis (150), not '150'
            electionTimeoutMaxMillis: 301 | electiontimeoutmax: 301       | raft.yaml:8: unknown key 'raft.electiontimeoutmax'; did you mean 'electionTimeoutMaxMillis'?
            entriesInFlight: 2            | entriesInFlight: 65           | raft.yaml:9: 'raft.entriesInFlight' must be a number from 1 to 64, not '65'
            maxQueues: 7                  | maxQueues: -1                 | raft.yaml:17: 'limits.maxQueues' must be a number from 1 to 2147483647, not '-1'
            maxBytesPerQueue: 9           | maxBytesPerQueue: 9 GX        | raft.yaml:19: 'limits.maxBytesPerQueue' must be a number from 1 to 9223372036854775807, or none, not '9 GX'; the number counts bytes, or has a unit as in 10MiB
            """)
    void aMistakeIsOneLineThatSaysWhereItIsAndWhatWouldBeRight(String right, String wrong, String line) {
        assertThat(GOOD).contains(right);
        assertThat(mistakes(GOOD.replaceFirst(Pattern.quote(right), wrong))).contains(line);
    }

    @Test
    void aMistakeIsReportedOnce() {
        assertThat(mistakes(GOOD.replaceFirst("raft: 7101", "raft: 0"))).hasSize(1);
        assertThat(mistakes(GOOD.replaceFirst("raft: 7101, ", ""))).hasSize(1);
        assertThat(mistakes(GOOD.replaceFirst("data: state", "date: state"))).hasSize(1);
    }

    @Test
    void allMistakesAreReportedAtOnce() {
        assertThat(mistakes("""
                        nodes:
                          - {id: n1, raft: 99999, binary: x}
                          - {raft: 1, binary: 2}
                        raft: 7
                        limit: {}
                        """))
                .containsExactly(
                        "raft.yaml:1: key 'cluster' is missing",
                        "raft.yaml:2: 'nodes.n1.raft' must be a number from 1 to 65535, not '99999'",
                        "raft.yaml:2: 'nodes.n1.binary' must be a number from 1 to 65535, not 'x'",
                        "raft.yaml:3: key 'nodes[1].id' is missing",
                        "raft.yaml:4: raft must be a mapping with the keys electionTimeoutMinMillis,"
                                + " electionTimeoutMaxMillis, entriesInFlight, snapshotEveryEntries,"
                                + " snapshotEveryMebibytes, snapshotEverySeconds, keepFreeMebibytes, throughGrpc,"
                                + " itemMemoryKibibytes",
                        "raft.yaml:5: unknown key 'limit'; did you mean 'limits'?");
    }

    @Test
    void aSectionWithoutKeysIsASectionThatIsLeftOut() {
        assertThat(parse(LEAST + "raft:\nlimits:\n")).isEqualTo(parse(LEAST));
    }

    @Test
    void everyKeyIsWritten() {
        String written = ClusterConfigFile.write(parse(GOOD + "sqs: {url: 'http://q'}\nallowUsers: shop\n"))
                + ClusterConfigFile.write(parse(GOOD.replace("line:", "sqs:")))
                + ClusterConfigFile.write(parse(SECURED.replace("mode:", "key: k, authority: a, mode:")));
        assertThat(ConfigKeys.FILE.keys()).allSatisfy(key -> assertThat(written).contains(key.name() + ": "));
    }

    @Test
    void allowedUsersAreAListWithCommas() {
        ClusterConfig config = parse(GOOD + "allowUsers: shop, 1001\n");

        assertThat(config.users()).isEqualTo(new AllowedUsers(List.of("shop", "1001"), false));
        assertThat(parse(ClusterConfigFile.write(config)).users()).isEqualTo(config.users());
        assertThatThrownBy(() -> parse(GOOD + "allowUsers: '*'\n")).hasMessageContaining("user names or ids");
    }

    @Test
    void aRelativeDataDirectoryIsRelativeToTheFile() throws Exception {
        Path file = Files.writeString(directory.resolve("c.yaml"), GOOD.replace("data: state", "data: ../state"));
        assertThat(ClusterConfigFile.read(file).data())
                .isEqualTo(directory.toAbsolutePath().resolveSibling("state"));
    }
}
