package org.ftqueue.it.install;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** Maven for a project outside the checkout. Its local repository has what this build has downloaded, but nothing of FTQueue. */
public final class OutsideBuild implements AutoCloseable {
    /** {@code localRepository} is set by Maven; other launchers have no other than this one. */
    private static final Path DOWNLOADED = Path.of(System.getProperty(
            "localRepository",
            Path.of(System.getProperty("user.home"), ".m2", "repository").toString()));

    private final Path repository;

    public OutsideBuild(Path directory) throws IOException {
        repository = Files.createDirectory(directory.resolve("repository"));
        link(DOWNLOADED, repository, "org");
        link(DOWNLOADED.resolve("org"), Files.createDirectory(repository.resolve("org")), "ftqueue");
    }

    private static void link(Path from, Path into, String without) throws IOException {
        try (Stream<Path> entries = Files.list(from)) {
            for (Path entry : entries.toList()) {
                if (!entry.endsWith(without)) {
                    Files.createSymbolicLink(into.resolve(entry.getFileName()), entry);
                }
            }
        }
    }

    /** As {@link #run}, for Maven. */
    public String maven(Path where, List<String> arguments) throws IOException, InterruptedException {
        return run(
                where,
                Stream.concat(Stream.of("mvn", "-B", "-Dmaven.repo.local=" + repository), arguments.stream())
                        .toList());
    }

    /** Returns the output of a command, which must succeed. */
    public static String run(Path where, List<String> command) throws IOException, InterruptedException {
        ProcessBuilder builder =
                new ProcessBuilder(command).directory(where.toFile()).redirectErrorStream(true);
        builder.environment()
                .put(
                        "MAVEN_OPTS",
                        "-XX:TieredStopAtLevel=1 -XX:+UseSerialGC -XX:CompileThresholdScaling=5 -XX:+UnlockDiagnosticVMOptions -XX:-BytecodeVerificationRemote");
        Process process = builder.start();
        process.getOutputStream().close();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor()).as(output).isZero();
        return output;
    }

    /** Removes the links. Otherwise JUnit warns of each. */
    @Override
    public void close() throws IOException {
        for (Path links : List.of(repository, repository.resolve("org"))) {
            try (Stream<Path> entries = Files.list(links)) {
                for (Path link : entries.filter(Files::isSymbolicLink).toList()) {
                    Files.delete(link);
                }
            }
        }
    }
}
