package org.ftqueue.it.process;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.ftqueue.ordering.raft.rules.RaftRuleCheck;
import org.ftqueue.shell.local.JavaCommand;

/**
 * An unpacked distribution: what users run is what is tested.
 *
 * @param home   contains {@code bin}, {@code conf} and {@code lib}
 * @param before classes that stand before those of the distribution, if there are any
 */
public record Distribution(Path home, Optional<Path> before) {

    public Distribution {
        home = home.toAbsolutePath().normalize();
        if (!Files.isDirectory(home.resolve("lib"))) {
            throw new IllegalArgumentException(home + " is no distribution; mvn package builds one");
        }
    }

    private static final String ALONE = "ftq.alone";

    public Distribution(Path home) {
        this(home, Optional.empty());
    }

    /** The same with these classes instead of its own. */
    public Distribution behind(Path classes) {
        return new Distribution(home, Optional.of(classes));
    }

    /** The distribution that the system property {@code ftq.home} names. */
    public static Distribution ofSystemProperty() {
        String home = System.getProperty("ftq.home");
        if (home == null) {
            throw new IllegalStateException("the system property ftq.home must name an unpacked distribution");
        }
        return new Distribution(Path.of(home).toAbsolutePath().normalize());
    }

    /** Returns the distribution to compare with, if the system property {@code ftq.baseline} names one. */
    public static Optional<Distribution> baseline() {
        return Optional.ofNullable(System.getProperty("ftq.baseline")).map(home -> new Distribution(Path.of(home)));
    }

    /** The command line of a node, without going through a shell script: its process id is the node's. */
    public List<String> nodeCommand(String... arguments) {
        return nodeCommand(List.of(), arguments);
    }

    /** @param jvmOptions beside those that nodes usually have */
    public List<String> nodeCommand(List<String> jvmOptions, String... arguments) {
        return serverCommand("node", jvmOptions, arguments);
    }

    /** The command line of a member of a sequencer group, likewise. */
    public List<String> memberCommand(String... arguments) {
        return serverCommand("sequencer", List.of(), arguments);
    }

    /** The command line of a causal data centre, likewise. */
    public List<String> dataCentreCommand(String... arguments) {
        return serverCommand("causal", List.of(), arguments);
    }

    private List<String> serverCommand(String kind, List<String> jvmOptions, String... arguments) {
        List<String> command = new ArrayList<>(JavaCommand.ofThisJvm());
        command.addAll(nodeJvmOptions());
        ClassArchive.nodeOptions(this).forEach(command::add);
        command.add(ruleCheckOption());
        command.addAll(jvmOptions);
        command.addAll(List.of("-cp", classPath(), "org.ftqueue.shell.Ftq", kind, "start"));
        command.addAll(List.of(arguments));
        return command;
    }

    /** The JVM option with which a node checks the rules of Raft if this JVM does: in tests and fault runs, not in benchmarks. */
    static String ruleCheckOption() {
        return "-D" + RaftRuleCheck.PROPERTY + "=" + Boolean.getBoolean(RaftRuleCheck.PROPERTY);
    }

    /** In the order of {@code bin/ftq}, for which an archive of classes is made. */
    private String classPath() {
        List<Path> second = launcher().contains("/lib/picocli-") ? jars("picocli-") : List.of();
        List<Path> last = jars("b");
        Stream<Path> others = jars("").stream().filter(jar -> !last.contains(jar));
        return Stream.of(before.stream(), jars("ratis-node-").stream(), second.stream(), others, last.stream())
                .flatMap(jars -> jars)
                .map(Path::toString)
                .collect(Collectors.joining(File.pathSeparator));
    }

    private String launcher() {
        try {
            return Files.readString(home.resolve("bin/ftq"));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /**
     * The options with which {@code ftq local} starts nodes, since several of them share one small machine; where the system property
     * {@value #ALONE} is set, those of a node that has a machine of its own.
     */
    public List<String> nodeJvmOptions() {
        List<String> options = new ArrayList<>();
        if (System.getProperty("os.name").equals("Linux") && Files.exists(home.resolve("conf/jvm-linux.options"))) {
            options.addAll(jvmOptions("jvm-linux.options"));
        }
        options.addAll(jvmOptions("jvm.options"));
        if (!Boolean.getBoolean(ALONE)) {
            options.addAll(jvmOptions("jvm-local.options"));
        }
        options.add("-Dlogback.configurationFile=" + home.resolve("conf").resolve("logback.xml"));
        return options;
    }

    /** Jars of the distribution whose names begin so. */
    public List<Path> jars(String prefix) {
        try (Stream<Path> files = Files.list(home.resolve("lib"))) {
            return files.filter(file -> file.getFileName().toString().startsWith(prefix))
                    .filter(file -> file.toString().endsWith(".jar"))
                    .sorted()
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The {@code java} that runs this process. */
    public static Path javaExecutable() {
        return Path.of(System.getProperty("java.home"), "bin", "java");
    }

    private List<String> jvmOptions(String file) {
        try (Stream<String> lines = Files.lines(home.resolve("conf").resolve(file))) {
            return lines.map(String::strip)
                    .filter(line -> !line.isEmpty() && !line.startsWith("#"))
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
