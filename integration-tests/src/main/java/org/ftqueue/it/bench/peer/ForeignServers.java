package org.ftqueue.it.bench.peer;

import java.io.File;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.ftqueue.it.process.Distribution;
import org.ftqueue.it.process.FileTree;

/** Processes of one other system, on loopback, with a directory for what they write. */
public final class ForeignServers implements AutoCloseable {
    private final Path directory;
    private final List<Process> processes = new ArrayList<>();
    private final List<ProcessBuilder> builders = new ArrayList<>();
    private final Thread atExit = new Thread(this::end);

    public ForeignServers(String name) throws IOException {
        directory = Files.createTempDirectory("ftq-" + name + "-");
        Runtime.getRuntime().addShutdownHook(atExit);
    }

    /** Whether all of these can be run; says which cannot. */
    public static boolean areInstalled(String... programs) {
        List<String> absent =
                Stream.of(programs).filter(program -> find(program).isEmpty()).toList();
        absent.forEach(program -> System.out.println(program + " is not installed, so it is left out"));
        return absent.isEmpty();
    }

    /** Returns the first program of this name on the PATH. */
    static Optional<Path> find(String program) {
        return Stream.of(System.getenv("PATH").split(File.pathSeparator))
                .map(entry -> Path.of(entry, program).toAbsolutePath())
                .filter(Files::isExecutable)
                .findFirst();
    }

    public Path directory() {
        return directory;
    }

    public void start(String... command) throws IOException {
        start(Map.of(), List.of(command));
    }

    /** A class of this program, with the JVM options of our nodes and these. */
    public void startJava(Distribution distribution, List<String> options, Class<?> main, String... arguments)
            throws IOException {
        List<String> command = new ArrayList<>();
        command.add(Distribution.javaExecutable().toString());
        command.addAll(distribution.nodeJvmOptions());
        command.addAll(options);
        command.addAll(List.of("-cp", System.getProperty("java.class.path"), main.getName()));
        command.addAll(List.of(arguments));
        start(Map.of(), command);
    }

    public void start(Map<String, String> variables, List<String> command) throws IOException {
        ProcessBuilder builder = new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(directory.resolve("log-" + processes.size()).toFile());
        builder.environment().putAll(variables);
        builders.add(builder);
        processes.add(builder.start());
    }

    /** Starts all again, after {@link #end}. */
    void restart() throws IOException {
        processes.clear();
        for (ProcessBuilder builder : builders) {
            processes.add(builder.start());
        }
    }

    public void awaitListening(int port) {
        Awaitility.await("a server on port " + port)
                .atMost(Duration.ofMinutes(2))
                .ignoreExceptions()
                .until(() -> {
                    try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
                        return socket.isConnected();
                    }
                });
    }

    public static int freePort() throws IOException {
        return freePorts(1).get(0);
    }

    static List<Integer> freePorts(int count) throws IOException {
        List<ServerSocket> held = new ArrayList<>();
        try {
            for (int i = 0; i < count; i++) {
                held.add(new ServerSocket(0, 1, InetAddress.getLoopbackAddress()));
            }
            return held.stream().map(ServerSocket::getLocalPort).toList();
        } finally {
            for (ServerSocket socket : held) {
                socket.close();
            }
        }
    }

    /** They and their descendants. */
    public List<ProcessHandle> running() {
        List<ProcessHandle> all = new ArrayList<>();
        for (Process process : processes) {
            // Some are started by a script.
            process.descendants().forEach(all::add);
            all.add(process.toHandle());
        }
        return all;
    }

    /** Kills them and waits until they are gone. */
    void end() {
        List<ProcessHandle> all = running();
        all.forEach(ProcessHandle::destroyForcibly);
        all.forEach(process -> process.onExit().join());
    }

    @Override
    public void close() {
        end();
        Runtime.getRuntime().removeShutdownHook(atExit);
        FileTree.delete(directory);
    }
}
