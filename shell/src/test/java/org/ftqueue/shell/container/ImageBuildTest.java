package org.ftqueue.shell.container;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** The image that {@code shell/src/oci/build} writes, here around a root file system of one file. */
@EnabledOnOs(OS.LINUX)
class ImageBuildTest {
    private static final Path BUILD = Path.of("src/oci/build");

    @TempDir
    private Path directory;

    private record Ended(int code, String output) {}

    private Ended run(Object... command) throws IOException, InterruptedException {
        List<String> words = new ArrayList<>();
        for (Object word : command) {
            words.add(word.toString());
        }
        Process process = new ProcessBuilder(words).redirectErrorStream(true).start();
        String output = new String(process.getInputStream().readAllBytes());
        return new Ended(process.waitFor(), output);
    }

    private Path distribution(String version) throws IOException {
        Path distribution = directory.resolve("built-" + version);
        Path lib = Files.createDirectories(distribution.resolve("lib"));
        Files.createDirectories(distribution.resolve("bin"));
        Path program = Files.writeString(distribution.resolve("bin/ftq"), "#!/bin/sh\n");
        assertThat(program.toFile().setExecutable(true)).isTrue();
        assertThat(program.toFile().setLastModified(1_000_000_000_000L)).isTrue();
        Files.writeString(lib.resolve("shell-" + version + ".jar"), "ours " + version);
        Files.writeString(lib.resolve("netty-4.2.jar"), "others'");
        Files.writeString(distribution.resolve("licences.txt"), "of all");
        return distribution;
    }

    private Path build(String version, String name) throws Exception {
        Path root = directory.resolve("root.tar");
        if (!Files.exists(root)) {
            Files.createFile(
                    Files.createDirectories(directory.resolve("usr/bin")).resolve("tini"));
            assertThat(run("tar", "-cf", root, "-C", directory, "usr/bin/tini").code())
                    .isZero();
        }
        Path archive = directory.resolve(name + ".tar");
        Ended built = run(BUILD, "--root", root, "--output", archive, distribution(version));
        assertThat(built).isEqualTo(new Ended(0, archive + "\n"));
        return archive;
    }

    private ImageLayout unpacked(Path archive) throws Exception {
        Path image = Files.createDirectory(Path.of(archive + "-unpacked"));
        assertThat(run("tar", "-xf", archive, "-C", image).code()).isZero();
        return new ImageLayout(image);
    }

    private List<String> files(ImageLayout image, int layer) throws Exception {
        Ended listed = run("tar", "-tzf", image.blob(image.layers().get(layer)));
        return listed.output().lines().filter(name -> !name.endsWith("/")).toList();
    }

    @Test
    void theImageHasASystemLibrariesAndFtqueueInThisOrder() throws Exception {
        ImageLayout image = unpacked(build("9.1", "image"));

        assertThat(image.problems()).isEmpty();
        assertThat(image.blobs()).as("layers, config and manifest").hasSize(3 + 2);
        assertThat(files(image, 0)).containsExactly("usr/bin/tini");
        assertThat(files(image, 1)).containsExactly("opt/ftqueue/lib/netty-4.2.jar");
        assertThat(files(image, 2))
                .containsExactlyInAnyOrder(
                        "opt/ftqueue/bin/ftq",
                        "opt/ftqueue/lib/shell-9.1.jar",
                        "opt/ftqueue/licences.txt",
                        "usr/local/bin/ftq",
                        "usr/local/bin/ftq-ready");
    }

    @Test
    void itRunsFtqAsAUserOfItsOwnAndKeepsDataInAVolume() throws Exception {
        Map<String, Object> config =
                ImageLayout.map(unpacked(build("9.1", "image")).config(), "config");

        assertThat(config)
                .containsEntry("User", "10001:10001")
                .containsEntry("Entrypoint", List.of("/usr/bin/tini", "--", "/opt/ftqueue/bin/ftq"))
                .containsEntry("Volumes", Map.of("/var/lib/ftqueue", Map.of()))
                .containsEntry("StopSignal", "SIGTERM");
        assertThat((List<?>) config.get("Env")).anyMatch("FTQ_DATA=/var/lib/ftqueue"::equals);
        assertThat(ImageLayout.map(config, "Healthcheck")).containsEntry("Test", List.of("CMD", "ftq-ready"));
    }

    @Test
    void aNewVersionChangesTheLastLayerOnlyAndTheSameOneNothing() throws Exception {
        Path archive = build("9.1", "image");
        ImageLayout image = unpacked(archive);
        ImageLayout next = unpacked(build("9.2", "next"));

        assertThat(next.layers().subList(0, 2)).isEqualTo(image.layers().subList(0, 2));
        assertThat(next.layers().get(2)).isNotEqualTo(image.layers().get(2));
        assertThat(build("9.1", "again")).hasSameBinaryContentAs(archive);
    }

    @Test
    void aDamagedLayerAndAMissingOneAreFound() throws Exception {
        ImageLayout image = unpacked(build("9.1", "image"));
        Path layer = image.blob(image.layers().get(2));
        byte[] bytes = Files.readAllBytes(layer);
        bytes[bytes.length / 2] ^= 1;
        Files.write(layer, bytes);
        assertThat(image.problems()).containsExactly(layer.getFileName() + " has other bytes than its name says");

        Files.delete(layer);
        assertThat(image.problems()).containsExactly(layer.getFileName() + " is missing");
    }

    @Test
    void anArchiveWithOrWithoutATopDirectoryGivesTheSameImage() throws Exception {
        Path expected = build("9.1", "image");
        Path archive = directory.resolve("ftqueue.tar.gz");
        Path image = directory.resolve("from-archive.tar");

        for (Path from : List.of(directory, directory.resolve("built-9.1"))) {
            run("tar", "-czf", archive, "-C", from, from.equals(directory) ? "built-9.1" : ".");
            assertThat(run(BUILD, "--root", directory.resolve("root.tar"), "--output", image, archive))
                    .isEqualTo(new Ended(0, image + "\n"));
            assertThat(image).hasSameBinaryContentAs(expected);
        }
    }

    @Test
    void aKeptRootWithoutAnInitProcessIsRefused() throws Exception {
        Path root = directory.resolve("old-root.tar");
        run("tar", "-cf", root, "-C", distribution("9.1"), "licences.txt");

        assertThat(run(BUILD, "--root", root, distribution("9.1")))
                .isEqualTo(new Ended(
                        7, "build: " + root + " has no /usr/bin/tini; delete that file, and it is made again\n"));
    }

    @Test
    void whatIsNoDistributionIsNamed() throws Exception {
        assertThat(run(BUILD, directory))
                .isEqualTo(new Ended(
                        7,
                        "build: " + directory
                                + " is not a distribution of FTQueue: it has no bin/ftq and lib/shell-VERSION.jar\n"));
        assertThat(run(BUILD, "--rot", "x"))
                .isEqualTo(new Ended(2, "build: unknown option --rot; there are --root and --output\n"));
    }
}
