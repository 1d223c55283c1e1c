package org.ftqueue.it.process;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.ftqueue.internal.env.PasswordHashing;

/**
 * The archive of classes that users make with {@code lib/make-class-archive}: thousands of processes that tests start take half of
 * the processors until they are there. Only where the system property {@value #WANTED} is set, so not in benchmarks.
 */
public final class ClassArchive {
    public static final String WANTED = "ftq.classes";

    private static final int SECONDS = 600;

    /** Cheap passwords, and no counters. Compiling later would make a node's first thousand requests a third dearer. */
    private static final List<String> SHORT_LIVED =
            List.of("-D" + PasswordHashing.ITERATIONS_PROPERTY + "=1000", "-XX:-UsePerfData");

    /** Only beside the first-tier compiler alone, which a node that 'ftq node start' starts has not. */
    private static final String ONE_COMPILER = "-XX:CICompilerCount=1";

    /** By the home of the distribution; guarded by the class. */
    private static final Map<Path, Optional<Path>> KNOWN = new HashMap<>();

    private ClassArchive() {}

    /** The archive of a distribution, which is made if there is none; earlier releases have no script for it. */
    public static synchronized Optional<Path> of(Distribution distribution) {
        return KNOWN.computeIfAbsent(distribution.home(), ClassArchive::find);
    }

    /** Variables for processes of a distribution: its archive is there, and they start and hash passwords quickly. */
    public static Map<String, String> variables(Distribution distribution) {
        if (!Boolean.getBoolean(WANTED)) {
            return Map.of();
        }
        of(distribution);
        String options = String.join(" ", SHORT_LIVED);
        return Map.of(
                "FTQ_CLI_OPTS",
                options + " " + ONE_COMPILER,
                "FTQ_NODE_OPTS",
                options + " " + Distribution.ruleCheckOption());
    }

    /** Options for a node that is started without the shell script. */
    static Stream<String> nodeOptions(Distribution distribution) {
        if (!Boolean.getBoolean(WANTED)) {
            return Stream.empty();
        }
        // It is for the jars alone.
        Stream<String> archive = of(distribution)
                .filter(made -> distribution.before().isEmpty())
                .stream()
                .flatMap(made -> Stream.of(
                        "-XX:SharedArchiveFile=" + made,
                        "-Xlog:cds=off",
                        "-XX:+UnlockDiagnosticVMOptions",
                        "-XX:ArchiveRelocationMode=0"));
        return Stream.of(SHORT_LIVED.stream(), Stream.of(ONE_COMPILER), archive).flatMap(options -> options);
    }

    private static Optional<Path> find(Path home) {
        Path directory = home.resolve("lib");
        Path script = directory.resolve("make-class-archive");
        if (!Files.exists(script)) {
            return Optional.empty();
        }
        Path lock = home.resolveSibling(home.getFileName() + ".lock");
        // Several JVMs run tests at the same time.
        try (FileChannel channel = FileChannel.open(lock, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
                FileLock held = channel.lock()) {
            if (held.isValid() && fitting(script).isEmpty()) {
                run(script);
            }
            return fitting(script);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static Optional<Path> fitting(Path script) throws IOException {
        if (!Files.readString(script).contains("FTQ_CDS")) {
            return Optional.of(script.resolveSibling("classes.jsa")).filter(ClassArchive::fits);
        }
        ProcessBuilder ftq =
                new ProcessBuilder(script.resolveSibling("../bin/ftq").toString());
        ftq.environment().put("FTQ_CDS", "path");
        try (BufferedReader output = ftq.start().inputReader()) {
            return output.lines().findFirst().map(Path::of).filter(Files::exists);
        }
    }

    /** As {@code bin/ftq} of release 0.3.0 decides. */
    private static boolean fits(Path archive) {
        Path directory = archive.getParent();
        try {
            Path home = directory.getParent().toRealPath();
            return Files.exists(archive)
                    && Files.getLastModifiedTime(archive).equals(Files.getLastModifiedTime(directory))
                    && Files.readString(directory.resolve("classes.for"))
                            .equals(System.getProperty("java.version") + " " + home + "\n");
        } catch (IOException e) {
            return false;
        }
    }

    private static void run(Path script) throws IOException {
        Process process = new ProcessBuilder(script.toString()).start();
        try {
            if (!process.waitFor(SECONDS, TimeUnit.SECONDS)) {
                process.destroy();
                throw new IOException(script + " takes more than " + SECONDS + " s");
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted", e);
        }
    }
}
