package org.ftqueue.it;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.ftqueue.NeedsRoot;
import org.ftqueue.it.process.Distribution;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The container image is made from Debian's packages, and runs a cluster in which a leader dies. It needs the network, the superuser
 * and mmdebstrap.
 */
@NeedsRoot
@Tag("release")
@Tag("packages")
class ImageIT {
    private static final Path REPOSITORY = Path.of("..").toAbsolutePath().normalize();
    private static final Path SCRIPT = Path.of("src/test/resources/org/ftqueue/it/container/three-nodes.sh")
            .toAbsolutePath();
    private static final Pattern LAYERS = Pattern.compile("\"Layers\":\\[(.*?)]");

    @TempDir
    private Path directory;

    @Test
    void theImageRunsThreeNodesAndLosesNothingWithTheirLeader() throws Exception {
        Path root = unpacked(made());

        assertThat(run(
                        "unshare",
                        "--mount",
                        "--net",
                        "--pid",
                        "--fork",
                        "--kill-child",
                        SCRIPT.toString(),
                        root.toString(),
                        REPOSITORY.resolve("conf").toString()))
                .containsSubsequence("hello", "world", "1 words", "ended in order", "/opt/ftqueue/licences.txt");
    }

    private Path made() throws Exception {
        Path archive = directory.resolve("image.tar");
        run(
                REPOSITORY.resolve("shell/src/oci/build").toString(),
                "--output",
                archive.toString(),
                Distribution.ofSystemProperty().home().toString());
        return archive;
    }

    /** The layers, each over those before it. */
    private Path unpacked(Path archive) throws Exception {
        Path image = Files.createDirectory(directory.resolve("image"));
        Path root = Files.createDirectory(directory.resolve("root"));
        run("tar", "-xf", archive.toString(), "-C", image.toString());
        String layers = LAYERS.matcher(Files.readString(image.resolve("manifest.json")))
                .results()
                .map(match -> match.group(1))
                .findFirst()
                .orElseThrow();
        for (String layer : layers.replace("\"", "").split(",")) {
            run("tar", "-xzpf", image.resolve(layer).toString(), "-C", root.toString());
        }
        return root;
    }

    private static List<String> run(String... command) throws IOException, InterruptedException {
        Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor()).as(output).isZero();
        return output.lines().toList();
    }
}
