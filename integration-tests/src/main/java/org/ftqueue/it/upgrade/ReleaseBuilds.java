package org.ftqueue.it.upgrade;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.ftqueue.it.process.Distribution;
import org.ftqueue.it.process.FileTree;

/**
 * Distributions of earlier releases, built from the history of a repository and kept in a directory that outlives its builds.
 * Several processes may want the same one at the same time: one builds it, the others wait.
 *
 * @param repository a clone
 * @param kept       has one directory for each commit
 * @param progress   told in a line what takes long
 */
public record ReleaseBuilds(Path repository, Path kept, Consumer<String> progress) {
    private static final int BUILD_MINUTES = 20;

    /** Kept in the cache of the user, outside any work tree. */
    public static ReleaseBuilds inUserCache(Path repository, Consumer<String> progress) {
        String cache = System.getenv("XDG_CACHE_HOME");
        Path root =
                cache == null || cache.isEmpty() ? Path.of(System.getProperty("user.home"), ".cache") : Path.of(cache);
        return new ReleaseBuilds(
                repository.toAbsolutePath().normalize(), root.resolve("ftqueue").resolve("releases"), progress);
    }

    /**
     * The distribution of a commit, whose name is given in full.
     *
     * @throws IllegalStateException if it cannot be built, in one line that says what to do
     */
    public Distribution distribution(String commit) {
        Path distribution = kept.resolve(commit);
        try {
            if (!Files.isDirectory(distribution)) {
                Files.createDirectories(kept);
                synchronized (ReleaseBuilds.class) {
                    buildAlone(commit, distribution);
                }
            }
            return new Distribution(distribution);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** A lock holds between processes, not within one. */
    private void buildAlone(String commit, Path distribution) throws IOException {
        try (FileChannel file =
                FileChannel.open(kept.resolve(commit + ".lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
            file.lock();
            if (!Files.isDirectory(distribution)) {
                build(commit, distribution);
            }
        }
    }

    private void build(String commit, Path distribution) throws IOException {
        requireInHistory(commit);
        progress.accept("building release " + commit + ", which is done once and takes a minute or two");
        Path work = kept.resolve(commit + ".building");
        if (Files.exists(work)) {
            // A build that was killed has left it.
            FileTree.delete(work);
        }
        Path source = Files.createDirectories(work.resolve("source"));
        Path archive = work.resolve("source.tar");
        Path log = kept.resolve(commit + ".log");
        Files.deleteIfExists(log);
        require(log, repository, "git", "archive", "--format=tar", "--output=" + archive, commit);
        // Its tests and its formatting were judged when it was released, and the tests may not compile on a later JDK.
        require(log, source, "tar", "--exclude=*/src/test", "-xf", archive.toString());
        require(
                log,
                source,
                "mvn",
                "-B",
                "-ntp",
                "-DskipTests",
                "-Dspotless.check.skip",
                "-Dmaven.javadoc.skip",
                "-Dmaven.source.skip",
                "-Djdeb.skip",
                "-pl",
                "shell",
                "-am",
                "package");
        Files.move(built(source.resolve("shell").resolve("target")), distribution, StandardCopyOption.ATOMIC_MOVE);
        FileTree.delete(work);
    }

    private static Path built(Path target) throws IOException {
        try (Stream<Path> files = Files.list(target)) {
            return files.filter(file -> Files.isDirectory(file.resolve("lib")))
                    .findFirst()
                    .orElseThrow(() -> new IllegalStateException("the build has left no distribution in " + target));
        }
    }

    private void requireInHistory(String commit) throws IOException {
        if (!Files.exists(repository.resolve(".git"))) {
            throw new IllegalStateException(repository + " has no git history, and release " + commit
                    + " is built from that; run this in a clone of the repository");
        }
        Path said = Files.createTempFile("ftq-git-", ".txt");
        try {
            if (run(said, repository, "git", "cat-file", "-e", commit + "^{commit}") != 0) {
                run(said, repository, "git", "rev-parse", "--is-shallow-repository");
                boolean shallow = Files.readString(said).strip().endsWith("true");
                throw new IllegalStateException("release " + commit + " is not in the history of " + repository
                        + (shallow ? ", a shallow clone" : "") + "; get it with: git fetch "
                        + (shallow ? "--unshallow" : "origin " + commit));
            }
        } finally {
            Files.delete(said);
        }
    }

    private static void require(Path log, Path directory, String... command) throws IOException {
        int code = run(log, directory, command);
        if (code != 0) {
            throw new IllegalStateException(
                    "'" + String.join(" ", command) + "' ended with code " + code + "; " + log + " says why");
        }
    }

    /** Its exit code; what it says is appended to the file. */
    private static int run(Path log, Path directory, String... command) throws IOException {
        ProcessBuilder builder = new ProcessBuilder(command)
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(log.toFile()));
        builder.environment().put("JAVA_HOME", System.getProperty("java.home"));
        // Git sets these for hooks, and then they name another repository than the directory does.
        builder.environment().keySet().removeIf(name -> name.startsWith("GIT_"));
        Process process = builder.start();
        try {
            if (!process.waitFor(BUILD_MINUTES, TimeUnit.MINUTES)) {
                throw new IllegalStateException(
                        "'" + String.join(" ", command) + "' does not end; " + log + " has what it said");
            }
            return process.exitValue();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted during " + String.join(" ", command), e);
        } finally {
            process.destroy();
        }
    }
}
