package org.ftqueue.it.upgrade;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.ftqueue.client.NodeAddress;
import org.ftqueue.it.process.Distribution;
import org.ftqueue.it.process.Python;

/** A program, such as {@link SteadyApplication}, as a process of its own, on the client library of a release. */
final class ReleasedClient implements AutoCloseable {
    private static final int END_SECONDS = 90;

    private final Process process;

    /** Starts it. It works until {@link #finish}. */
    ReleasedClient(Distribution release, List<NodeAddress> nodes, int label) {
        this(release, SteadyApplication.class, List.of(NodeAddress.join(nodes), Integer.toString(label)));
    }

    /** Starts another program. */
    ReleasedClient(Distribution release, Class<?> program, List<String> arguments) {
        this(inJava(release, program, arguments));
    }

    private ReleasedClient(ProcessBuilder command) {
        try {
            process = command.redirectErrorStream(true).start();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Starts {@code steady.py} on the release's wheel. It works until {@link #finish}. */
    static ReleasedClient inPython(Distribution release, List<NodeAddress> nodes) {
        Path program = Python.repository().resolve("integration-tests/src/main/upgrade/steady.py");
        Path wheel = release.home().resolve("python/ftqueue-" + Release.PREVIOUS + "-py3-none-any.whl");
        ProcessBuilder command = Python.withSources().command(nodes, program.toString());
        command.environment().put("PYTHONPATH", wheel.toString());
        return new ReleasedClient(command);
    }

    private static ProcessBuilder inJava(Distribution release, Class<?> program, List<String> arguments) {
        List<String> command = new ArrayList<>(List.of(
                Distribution.javaExecutable().toString(),
                "-Xmx64m",
                "-XX:TieredStopAtLevel=1",
                "-XX:+UseSerialGC",
                "-cp",
                classPath(release),
                program.getName()));
        command.addAll(arguments);
        return new ProcessBuilder(command);
    }

    /** The program itself, and of the release what applications need. */
    private static String classPath(Distribution release) {
        List<Path> classPath = new ArrayList<>(release.jars("netty-"));
        classPath.addAll(release.jars("ftqueue-client-"));
        classPath.add(Path.of(SteadyApplication.class
                .getProtectionDomain()
                .getCodeSource()
                .getLocation()
                .getPath()));
        return classPath.stream().map(Path::toString).collect(Collectors.joining(File.pathSeparator));
    }

    /**
     * Lets it end; what it did, in one line.
     *
     * @throws IllegalStateException if it was told something wrong, or gave up
     */
    String finish() throws InterruptedException {
        try {
            if (process.isAlive()) {
                process.getOutputStream().write('\n');
                process.getOutputStream().flush();
            }
            boolean ended = process.waitFor(END_SECONDS, TimeUnit.SECONDS);
            if (!ended) {
                process.destroyForcibly();
            }
            String said = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8).strip();
            if (!ended || process.exitValue() != 0) {
                throw new IllegalStateException("a program on the client library of the release "
                        + (ended ? "failed: " : "does not end: ") + said);
            }
            return said.substring(said.lastIndexOf('\n') + 1);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void close() {
        process.destroyForcibly();
    }
}
