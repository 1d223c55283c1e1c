package org.ftqueue.shell.container;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.ftqueue.config.ClusterConfig;
import org.ftqueue.config.ClusterConfigFile;
import org.ftqueue.config.NodeConfig;
import org.ftqueue.node.FtqNode;
import org.ftqueue.shell.environment.TestEnvironment;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.snakeyaml.engine.v2.api.Load;
import org.snakeyaml.engine.v2.api.LoadSettings;

/** The files for Compose and Kubernetes name this version, and what they run are commands of it. */
class ContainerFilesTest {
    private static final Path COMPOSE = Path.of("../conf/compose");
    private static final Path KUBERNETES = Path.of("../conf/kubernetes");

    /** In place of {@code ftq}: prints each of its words on a line. */
    private static final String STAND_IN = "#!/bin/sh\nprintf '%s\\n' \"$@\"\n";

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

    private static void assertIsCommand(String... words) {
        TestEnvironment.tree().parseArgs(words);
    }

    /** What a shell script would run, which has a stand-in for {@code ftq}. */
    private List<String> wordsOf(String script, Map<String, String> variables) throws Exception {
        Path program = Files.writeString(directory.resolve("ftq"), STAND_IN);
        assertThat(program.toFile().setExecutable(true)).isTrue();
        ProcessBuilder shell = new ProcessBuilder("bash", "-c", script).directory(directory.toFile());
        shell.environment().putAll(variables);
        shell.environment().merge("PATH", directory.toString(), (path, first) -> first + ":" + path);
        Process process = shell.redirectErrorStream(true).start();
        String output = new String(process.getInputStream().readAllBytes());
        assertThat(process.waitFor()).as(output).isZero();
        return output.lines().toList();
    }

    @Test
    void theyNameTheImageOfThisVersion() throws IOException {
        for (Path file : List.of(COMPOSE.resolve("compose.yaml"), KUBERNETES.resolve("ftqueue.yaml"))) {
            assertThat(values(documents(file), "image")).isNotEmpty().containsOnly("ftqueue:" + FtqNode.version());
        }
    }

    @Test
    void composeRunsCommands() throws Exception {
        List<Object> commands =
                values(documents(COMPOSE.resolve("compose.yaml")), "command").toList();

        assertThat(commands).hasSize(1 + 3);
        List<String> certificates = wordsOf((String) ((List<?>) commands.get(0)).get(0), Map.of());
        assertThat(certificates).hasSize(2).startsWith("-e");
        for (String command : certificates.get(1).split("; ")) {
            assertIsCommand(command.split(" "));
        }
        commands.stream().skip(1).forEach(command -> assertIsCommand(((String) command).split(" ")));
    }

    @Test
    void podsRunCommandsWithTheirOwnNode() throws Exception {
        List<Object> manifest = documents(KUBERNETES.resolve("ftqueue.yaml"));
        Map<String, String> variables = new HashMap<>();
        values(manifest, "env")
                .flatMap(list -> ((List<?>) list).stream())
                .map(Map.class::cast)
                .filter(variable -> variable.containsKey("value"))
                .forEach(variable -> variables.put(
                        variable.get("name").toString(),
                        variable.get("value").toString().replace("$(INDEX)", "2")));
        List<List<String>> run = new ArrayList<>();
        for (Object command : values(manifest, "command").toList()) {
            List<?> words = (List<?>) command;
            assertThat(words.subList(0, 2)).hasToString("[bash, -c]");
            run.add(wordsOf(words.get(2).toString(), variables));
        }

        assertThat(run)
                .containsExactlyInAnyOrder(
                        words("node start --config /etc/ftqueue/cluster.yaml --id n2 --join"),
                        words("cluster drain n2 --deadline 30s"));
        run.forEach(words -> assertIsCommand(words.toArray(String[]::new)));
    }

    private static List<String> words(String line) {
        return Arrays.asList(line.split(" "));
    }

    @Test
    void nodesAreReachedByTheNamesOfTheirContainersOrPods() {
        assertThat(hosts(COMPOSE)).containsExactly("n1", "n2", "n3");
        assertThat(hosts(KUBERNETES)).containsExactly("ftqueue-1.ftqueue", "ftqueue-2.ftqueue", "ftqueue-3.ftqueue");
    }

    private static List<String> hosts(Path files) {
        ClusterConfig cluster = ClusterConfigFile.read(files.resolve("cluster.yaml"));
        assertThat(cluster.tls()).isPresent();
        return cluster.nodes().stream().map(NodeConfig::host).toList();
    }
}
