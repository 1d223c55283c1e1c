package org.ftqueue.shell.container;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.ftqueue.config.ClusterConfig;
import org.ftqueue.config.ClusterConfigFile;
import org.ftqueue.config.NodeConfig;
import org.ftqueue.node.FtqNode;
import org.ftqueue.shell.environment.TestEnvironment;
import org.ftqueue.wire.Founding;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.snakeyaml.engine.v2.api.Load;
import org.snakeyaml.engine.v2.api.LoadSettings;

/** The files for Compose and Kubernetes name this version, and what they run are commands of it. */
class ContainerFilesTest {
    private static final Path COMPOSE = Path.of("../conf/compose");
    private static final Path KUBERNETES = Path.of("../conf/kubernetes");

    private static final List<String> NODES = List.of("n1", "n2", "n3");

    /** In place of a program: prints its command line, and fails if that contains {@code $FAILING}. */
    private static final String STAND_IN = """
            #!/bin/sh
            case "$*" in
              'get pods '*) printf '%s\\n' ${PODS-true:n1 true:n2 true:n3}; exit ;;
              "get pod ftqueue-$CRASHING-0 --output"*) echo false; exit ;;
              'get pod '*) echo true; exit ;;
            esac
            echo "${0##*/} $*"
            case "$*" in *"${FAILING:-nothing fails}"*) exit 1 ;; esac
            """;

    @TempDir
    private Path directory;

    private static List<Object> documents(Path file) throws IOException {
        Load yaml = new Load(LoadSettings.builder().build());
        return StreamSupport.stream(
                        yaml.loadAllFromString(Files.readString(file)).spliterator(), false)
                .toList();
    }

    /** All values that stand under a key, wherever that is. */
    private static Stream<Object> values(Object tree, String key) {
        if (tree instanceof Map<?, ?> map) {
            return map.entrySet().stream()
                    .flatMap(entry -> Stream.concat(
                            key.equals(entry.getKey()) ? Stream.of(entry.getValue()) : Stream.empty(),
                            values(entry.getValue(), key)));
        }
        return tree instanceof List<?> list ? list.stream().flatMap(element -> values(element, key)) : Stream.empty();
    }

    private static Object value(Object tree, String key) {
        List<Object> found = values(tree, key).toList();
        assertThat(found).as(key).hasSize(1);
        return found.get(0);
    }

    private static List<Object> resources(String kind) throws IOException {
        List<?> items = (List<?>) value(documents(KUBERNETES.resolve("ftqueue.yaml")), "items");
        return items.stream()
                .filter(item -> ((Map<?, ?>) item).get("kind").equals(kind))
                .map(Object.class::cast)
                .toList();
    }

    private static Map<?, ?> service(String name) throws IOException {
        return (Map<?, ?>) ((Map<?, ?>) value(documents(COMPOSE.resolve("compose.yaml")), "services")).get(name);
    }

    private static void assertIsCommand(String line) {
        assertThat(line).startsWith("ftq ");
        TestEnvironment.tree().parseArgs(line.substring("ftq ".length()).split(" "));
    }

    /** The command lines that a shell script runs, with stand-ins for the programs. */
    private List<String> linesOf(String script, Map<String, String> variables, int exitCode) throws Exception {
        for (String name : List.of("ftq", "kubectl", "install")) {
            Path program = Files.writeString(directory.resolve(name), STAND_IN);
            assertThat(program.toFile().setExecutable(true)).isTrue();
        }
        ProcessBuilder shell = new ProcessBuilder("bash", "-c", script).directory(directory.toFile());
        shell.environment().putAll(variables);
        shell.environment().merge("PATH", directory.toString(), (path, first) -> first + ":" + path);
        Process process = shell.redirectErrorStream(true).start();
        String output = new String(process.getInputStream().readAllBytes());
        assertThat(process.waitFor()).as(output).isEqualTo(exitCode);
        return output.lines().toList();
    }

    @Test
    void theyNameTheImageOfThisVersion() throws IOException {
        for (Path file : List.of(
                COMPOSE.resolve("compose.yaml"),
                KUBERNETES.resolve("ftqueue.yaml"),
                KUBERNETES.resolve("backup.yaml"),
                KUBERNETES.resolve("verify.yaml"),
                KUBERNETES.resolve("recover.yaml"),
                KUBERNETES.resolve("restore.yaml"))) {
            assertThat(values(documents(file), "image")).isNotEmpty().containsOnly("ftqueue:" + FtqNode.version());
        }
    }

    @Test
    void composeMakesCertificatesAndHandsEachNodeItsOwn() throws Exception {
        Map<?, ?> setup = service("certificates");
        String script = ((List<?>) setup.get("command")).get(0).toString().replace("$$", "$");

        List<String> lines = linesOf(script, Map.of(), 0);

        assertThat(lines).hasSize(5 + 3);
        lines.subList(0, 5).forEach(ContainerFilesTest::assertIsCommand);
        assertThat(lines).contains("ftq cert client " + Founding.ADMIN);
        for (String node : NODES) {
            assertThat(lines).contains("install -o 10001 -g 10001 -m 0600 certs/" + node + ".pem " + node + "/");
            assertThat(setup.get("volumes").toString()).contains("certificate-" + node + ":/etc/ftqueue/" + node);
        }
    }

    @Test
    void aComposeNodeHasOnlyItsOwnVolumesAndPublishesItsPortsOnLoopback() throws Exception {
        for (String node : NODES) {
            Map<?, ?> service = service(node);

            assertIsCommand(
                    linesOf("ftq " + service.get("command"), Map.of(), 0).get(0));
            assertThat(service.get("command").toString()).contains("--id " + node);
            assertThat(service.get("volumes"))
                    .isEqualTo(List.of(
                            "./cluster.yaml:/etc/ftqueue/cluster.yaml:ro,z",
                            "certificate-" + node + ":/etc/ftqueue/certs:ro",
                            "data-" + node + ":/var/lib/ftqueue"));
            assertThat(service.get("ports"))
                    .hasToString("[127.0.0.1:720N:7201, 127.0.0.1:730N:7301, 127.0.0.1:740N:7401, 127.0.0.1:760N:7601]"
                            .replace("N", node.substring(1)));
        }
    }

    @Test
    void podsRunCommandsWithTheirOwnNodeUnderAnInitProcess() throws Exception {
        Object n2 = resources("StatefulSet").get(1);
        assertThat(values(n2, "fieldPath")).containsExactly("metadata.labels['node']");
        List<List<?>> commands =
                values(n2, "command").<List<?>>map(List.class::cast).toList();
        List<String> run = new ArrayList<>();
        for (List<?> words : commands) {
            run.addAll(linesOf(words.get(words.size() - 1).toString(), Map.of("NODE", "n2"), 0));
        }

        assertThat(commands.get(0).subList(0, 4)).hasToString("[tini, --, bash, -c]");
        assertThat(run)
                .containsExactly(
                        "ftq node start --config /etc/ftqueue/cluster.yaml --id n2 --join",
                        "ftq cluster drain n2 --deadline 30s");
        run.forEach(ContainerFilesTest::assertIsCommand);
    }

    @Test
    void eachPodMountsOneSecretWhichCertManagerIssuesToItsNode() throws IOException {
        List<Object> sets = resources("StatefulSet");
        List<Object> certificates = documents(KUBERNETES.resolve("cert-manager.yaml"));

        assertThat(sets).hasSameSizeAs(NODES);
        for (int i = 0; i < NODES.size(); i++) {
            String node = NODES.get(i);
            assertThat(value(sets.get(i), "replicas")).isEqualTo(1);
            assertThat(values(sets.get(i), "node")).containsExactly(node, node);
            assertThat(value(sets.get(i), "secretName"))
                    .isEqualTo("ftqueue-" + node)
                    .isEqualTo(value(certificates.get(i), "secretName"));
            assertThat(value(certificates.get(i), "commonName")).isEqualTo(node);
            assertThat(value(certificates.get(i), "subject"))
                    .hasToString("{organizations=[demo], organizationalUnits=[nodes]}");
            assertThat(value(certificates.get(i), "usages").toString()).contains("server auth", "client auth");
        }
    }

    @Test
    void kubernetesRestartsNoPodByItselfAndEvictionsLeaveAMajority() throws IOException {
        assertThat(resources("StatefulSet"))
                .allSatisfy(set -> assertThat(value(set, "updateStrategy")).isEqualTo(Map.of("type", "OnDelete")));
        assertThat(value(resources("PodDisruptionBudget"), "minAvailable")).isEqualTo(2);
    }

    @Test
    void theRestartScriptDeletesNoPodWhoseDrainWasRefusedOrWhosePredecessorIsNotReady() throws Exception {
        String script = Files.readString(KUBERNETES.resolve("restart-nodes"));

        assertThat(linesOf(script, Map.of("FAILING", "drain n2"), 1))
                .containsExactly(
                        "kubectl exec ftqueue-n1-0 -- ftq cluster drain n1 --deadline 2m",
                        "kubectl delete pod ftqueue-n1-0",
                        "kubectl wait --for=condition=Ready pod/ftqueue-n1-0 --timeout=10m",
                        "kubectl exec ftqueue-n2-0 -- ftq cluster drain n2 --deadline 2m");
        assertThat(linesOf(script, Map.of("FAILING", "Ready pod/ftqueue-n1-0"), 1))
                .hasSize(3);
        assertThat(linesOf(script, Map.of(), 0)).hasSize(3 * 3);
    }

    @Test
    void theRestartScriptBeginsWithACrashingPodAndFindsFurtherNodes() throws Exception {
        String script = Files.readString(KUBERNETES.resolve("restart-nodes"));
        assertThat(linesOf(script, Map.of("PODS", "true:n1 false:n2 true:n3 true:n4", "CRASHING", "n2"), 0))
                .startsWith("kubectl delete pod ftqueue-n2-0")
                .contains("kubectl exec ftqueue-n4-0 -- ftq cluster drain n4 --deadline 2m");
        assertThat(linesOf(script, Map.of("PODS", ""), 1))
                .singleElement()
                .asString()
                .contains("no pod");
    }

    @Test
    void podsNeedMachinesOfTheirOwnAndPreferZonesOfTheirOwn() throws IOException {
        for (Object set : resources("StatefulSet")) {
            assertThat(value(value(set, "requiredDuringSchedulingIgnoredDuringExecution"), "topologyKey"))
                    .isEqualTo("kubernetes.io/hostname");
            assertThat(value(value(set, "topologySpreadConstraints"), "topologyKey"))
                    .isEqualTo("topology.kubernetes.io/zone");
        }
    }

    @Test
    void eachRestoreJobWritesTheChosenBackupIntoTheVolumeOfItsNode() throws Exception {
        List<Object> backup = documents(KUBERNETES.resolve("backup.yaml"));
        assertIsCommand(lastLineOf(backup, Map.of()));
        Files.createFile(directory.resolve("demo-20270104T090000Z.ftqb"));
        Files.createFile(directory.resolve("demo-20270104T100000Z.ftqb"));
        assertThat(lastLineOf(documents(KUBERNETES.resolve("verify.yaml")), Map.of("FILE", "")))
                .isEqualTo("ftq backup verify demo-20270104T100000Z.ftqb -o table");
        List<?> jobs = (List<?>) value(documents(KUBERNETES.resolve("restore.yaml")), "items");
        assertThat(values(jobs, "node")).containsExactlyElementsOf(NODES);
        // The Services and the disruption budget would take these pods for nodes.
        assertThat(values(List.of(backup, jobs), "app")).doesNotContain("ftqueue");
        for (Object job : jobs) {
            String node = value(job, "node").toString();
            assertThat(values(job, "claimName"))
                    .containsExactly("data-ftqueue-" + node + "-0", value(backup, "claimName"));
            assertThat(lastLineOf(job, Map.of("NODE", node, "FILE", "monday.ftqb")))
                    .contains("/monday.ftqb ", "--id " + node)
                    .doesNotContain("--no-paused")
                    .satisfies(ContainerFilesTest::assertIsCommand);
        }
    }

    @Test
    void theSidecarRunsAWorkerOfThisVersionWithTheApplicationsSecret() throws Exception {
        List<Object> pod = documents(KUBERNETES.resolve("sidecar.yaml"));

        assertIsCommand(lastLineOf(pod, Map.of()));
        assertThat(value(value(pod, "containers"), "image")).isEqualTo("ftqueue:" + FtqNode.version());
        assertThat(value(value(pod, "containers"), "secretKeyRef"))
                .isEqualTo(value(value(pod, "initContainers"), "secretKeyRef"));
    }

    @Test
    void theGatewayAdmitsTheApplicationsUserAndAloneHasTheInvitation() throws Exception {
        List<Object> pod = documents(KUBERNETES.resolve("gateway.yaml"));
        Map<?, ?> gateway = (Map<?, ?>) ((List<?>) value(pod, "initContainers")).get(0);
        Object application = value(pod, "containers");

        assertThat(lastLineOf(Map.of("command", gateway.get("command")), Map.of()))
                .isEqualTo("ftq sqs gateway --allow-user " + value(application, "runAsUser"))
                .satisfies(ContainerFilesTest::assertIsCommand);
        assertThat(gateway.get("image")).isEqualTo("ftqueue:" + FtqNode.version());
        assertThat(value(gateway, "value").toString()).startsWith(value(gateway, "mountPath") + "/");
        assertThat(values(application, "volumeMounts")).isEmpty();
    }

    private String lastLineOf(Object job, Map<String, String> variables) throws Exception {
        List<?> words = (List<?>) value(job, "command");
        List<String> lines = linesOf(words.get(words.size() - 1).toString().replace("/backups", "."), variables, 0);
        return lines.get(lines.size() - 1);
    }

    @Test
    void clientsHaveAServiceOfReadyPodsWithBothPorts() throws IOException {
        Object clients = resources("Service").get(1);

        assertThat(values(clients, "publishNotReadyAddresses")).isEmpty();
        assertThat(values(clients, "port")).containsExactly(7201, 7401, 7601);
    }

    @Test
    void nodesAreReachedByTheNamesOfTheirContainersOrPods() {
        assertThat(hosts(COMPOSE)).containsExactly("n1", "n2", "n3");
        assertThat(hosts(KUBERNETES))
                .containsExactly("ftqueue-n1-0.ftqueue", "ftqueue-n2-0.ftqueue", "ftqueue-n3-0.ftqueue");
    }

    private static List<String> hosts(Path files) {
        ClusterConfig cluster = ClusterConfigFile.read(files.resolve("cluster.yaml"));
        assertThat(cluster.tls()).isPresent();
        assertThat(cluster.nodes())
                .allSatisfy(node -> assertThat(node.endpoints().grpc()).contains(node.host() + ":7401"));
        return cluster.nodes().stream().map(NodeConfig::host).toList();
    }
}
