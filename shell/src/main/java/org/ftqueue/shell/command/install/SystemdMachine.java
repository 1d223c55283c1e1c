package org.ftqueue.shell.command.install;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.ftqueue.api.NodeId;
import org.ftqueue.config.NodeConfig;
import org.ftqueue.env.ChildProcesses;
import org.ftqueue.env.FileAccess;
import org.ftqueue.env.ServerSockets;
import org.ftqueue.internal.text.ShellWord;
import org.ftqueue.shell.environment.Environment;
import org.ftqueue.shell.environment.ExitCode;
import org.ftqueue.shell.environment.Failure;

/** A node as the service {@code ftq@}, from the Debian package or the tar file. */
final class SystemdMachine implements Machine {
    private static final String USER = "ftqueue";
    private static final Path CONFIGURATION = Path.of("/etc/ftqueue");
    private static final Path DATA = Path.of("/var/lib/ftqueue");
    private static final Path UNITS = Path.of("/etc/systemd/system");
    private static final Path BACKUP_SETTINGS = UNITS.resolve("ftq-backup.service.d/install.conf");

    /** Where the tar file's units expect it. */
    private static final Path USUAL_HOME = Path.of("/usr/local/ftqueue");

    /** The units hide these directories from their services. */
    private static final List<String> HIDDEN = List.of("/home", "/root", "/run/user", "/tmp", "/var/tmp");

    private static final Pattern DATA_VARIABLE =
            Pattern.compile("(?m)^[ \\t]*+FTQ_DATA[ \\t]*+=[ \\t]*+[\"']?(/[^\"'\\r\\n]*+)");
    private static final Duration START_TIMEOUT = Duration.ofMinutes(2);
    private static final int POLL_MILLIS = 200;

    private final Environment environment;

    /** The directory of the tar file; empty for the Debian package, which has installed the units itself. */
    private final Optional<Path> unpacked;

    private SystemdMachine(Environment environment, Optional<Path> unpacked) {
        this.environment = environment;
        this.unpacked = unpacked;
    }

    /** @throws Failure if this process cannot install a service, or the service could not use these files */
    static SystemdMachine of(Environment environment, Optional<Path> backups) throws IOException {
        if (!Files.isDirectory(Path.of("/run/systemd/system"))) {
            throw Failure.configuration(
                    "systemd does not run on this machine; add --dir DIR, and run the printed command yourself");
        }
        if (!Files.isWritable(CONFIGURATION.getParent())) {
            throw Failure.configuration("only root can install a service; use sudo, or add --dir DIR");
        }
        Optional<Path> unpacked =
                environment.home().filter(home -> Files.exists(units(home).resolve("ftq@.service")));
        if (unpacked.isPresent()) {
            requireUsable(unpacked.get(), "move it to " + USUAL_HOME);
            if (!Files.getOwner(unpacked.get()).getName().equals("root")) {
                throw Failure.configuration("a service would run programs that another user can change; run: chown -R"
                        + " root: " + ShellWord.of(unpacked.get()));
            }
        }
        backups.ifPresent(directory -> requireUsable(directory, "choose a directory such as /srv/backups"));
        return new SystemdMachine(environment, unpacked);
    }

    private static Path units(Path home) {
        return home.resolve("conf/systemd");
    }

    private static void requireUsable(Path directory, String remedy) {
        if (HIDDEN.stream().anyMatch(directory::startsWith)) {
            throw Failure.configuration("the service cannot see " + directory
                    + ", since it has no home or temporary directories; " + remedy);
        }
        if (!directory.toString().matches("[\\w/.+@-]+")) {
            throw Failure.configuration("a path in the service may have only letters, digits and /._+@-, unlike '"
                    + directory + "'; " + remedy);
        }
    }

    @Override
    public Path configuration() {
        return CONFIGURATION;
    }

    @Override
    public Path data() throws IOException {
        Path variables = CONFIGURATION.resolve("node.env");
        return DATA_VARIABLE
                .matcher(Files.exists(variables) ? OwnFiles.read(variables) : "")
                .results()
                .reduce((earlier, later) -> later)
                .map(line -> Path.of(line.group(1).strip()))
                .orElse(DATA);
    }

    @Override
    public void prepare() throws IOException, InterruptedException {
        if (!succeeds("getent", "passwd", USER)) {
            run("useradd", "--system", "--user-group", "--home-dir", DATA.toString(), "--shell", "/bin/false", USER);
        }
        if (unpacked.isPresent()) {
            installUnits(unpacked.get());
        }
        OwnFiles.createPublicDirectory(CONFIGURATION);
        OwnFiles.createPublicDirectory(CONFIGURATION.resolve(ConfigurationText.CERTIFICATES));
        FileAccess.createDirectory(data());
        giveToNode(data());
    }

    private void installUnits(Path home) throws IOException, InterruptedException {
        if (!mayUse("-x", home.resolve("bin/ftq"))) {
            throw Failure.configuration(
                    "the user " + USER + " cannot run " + home + "/bin/ftq; run: chmod -R a+rX " + ShellWord.of(home));
        }
        // A link there lets the operator upgrade by changing the link.
        Path named = Files.exists(USUAL_HOME) && Files.isSameFile(USUAL_HOME, home) ? USUAL_HOME : home;
        String java = environment.variables().getOrDefault("JAVA_HOME", "");
        if (!java.isEmpty()) {
            requireUsable(Path.of(java), "set JAVA_HOME to a Java below /usr or /opt");
        }
        String service = "\n[Service]\n" + (java.isEmpty() ? "" : "Environment=JAVA_HOME=" + java + "\n");
        try (DirectoryStream<Path> units = Files.newDirectoryStream(units(home), "*.{service,timer}")) {
            for (Path unit : units) {
                OwnFiles.writePublic(
                        UNITS.resolve(unit.getFileName()),
                        OwnFiles.read(unit)
                                .replace(USUAL_HOME + "/", named + "/")
                                .replace("\n[Service]\n", service));
            }
        }
        run("systemctl", "daemon-reload");
    }

    @Override
    public void giveToNode(Path file) throws IOException {
        Files.setOwner(
                file, file.getFileSystem().getUserPrincipalLookupService().lookupPrincipalByName(USER));
    }

    @Override
    public void retire(NodeId node) throws IOException, InterruptedException {
        run("systemctl", "disable", "--now", service(node));
    }

    @Override
    public void scheduleBackups(Path directory) throws IOException, InterruptedException {
        OwnFiles.createPublicDirectory(directory.resolve("..").normalize());
        FileAccess.createDirectory(directory);
        if (!mayUse("-w", directory) && isEmpty(directory)) {
            giveToNode(directory);
        }
        if (!mayUse("-w", directory)) {
            throw Failure.configuration("the user " + USER + " cannot write to " + directory
                    + "; give that directory to the user, or name a new one");
        }
        OwnFiles.createPublicDirectory(UNITS.resolve("ftq-backup.service.d"));
        OwnFiles.writePublic(BACKUP_SETTINGS, """
                # Written by 'ftq node install --backups'. Put your own settings into /etc/ftqueue/backup.env.
                [Unit]
                RequiresMountsFor=%1$s

                [Service]
                Environment=FTQ_BACKUPS=%1$s
                Environment=FTQ_BACKUP_OPTIONS=--dir=%2$s
                ReadWritePaths=%1$s
                """.formatted(directory, CONFIGURATION));
        run("systemctl", "daemon-reload");
    }

    private static boolean isEmpty(Path directory) throws IOException {
        try (Stream<Path> files = Files.list(directory)) {
            return files.allMatch(file -> file.endsWith("lost+found"));
        }
    }

    private boolean mayUse(String test, Path path) throws IOException, InterruptedException {
        return succeeds("runuser", "-u", USER, "--", "test", test, path.toString());
    }

    @Override
    public void start(NodeConfig node, boolean restart) throws IOException, InterruptedException {
        String service = service(node.id());
        if (restart) {
            run("systemctl", "stop", service);
        }
        if (!isActive(service)) {
            requireFreePorts(node);
        }
        run("systemctl", "enable", service);
        run("systemctl", "start", service);
        if (Files.exists(BACKUP_SETTINGS)) {
            run("systemctl", "enable", "--now", "ftq-backup.timer");
        }
        awaitPort(node, service);
    }

    private boolean isActive(String service) throws IOException, InterruptedException {
        return succeeds("systemctl", "is-active", "--quiet", service);
    }

    /** Another process on the node's port would pass for the node. */
    private static void requireFreePorts(NodeConfig node) {
        try {
            for (int port :
                    List.of(node.raftPort(), node.binaryPort(), node.httpPort().orElse(node.binaryPort()))) {
                ServerSockets.requireFree(node.bind(), port);
            }
        } catch (IOException e) {
            throw Failure.configuration(e.getMessage() + "; stop the process that has this port, such as a cluster of"
                    + " 'ftq local', and repeat this command");
        }
    }

    private static String service(NodeId node) {
        return "ftq@" + node;
    }

    /** {@code systemctl} returns before the node has read its files. A node without data opens only its HTTP port while it waits. */
    private void awaitPort(NodeConfig node, String service) throws IOException, InterruptedException {
        long startNanos = System.nanoTime();
        String log = "; 'journalctl -u " + service + "' shows the cause";
        while (isActive(service)) {
            if (listens(node)) {
                return;
            }
            if (System.nanoTime() - startNanos > START_TIMEOUT.toNanos()) {
                throw new Failure(ExitCode.UNAVAILABLE, service + " runs, but has opened no port in 2 minutes" + log);
            }
            Thread.sleep(POLL_MILLIS);
        }
        throw Failure.configuration(service + " is installed, but has exited" + log);
    }

    private static boolean listens(NodeConfig node) {
        try (Socket socket = new Socket()) {
            InetAddress bound = InetAddress.getByName(node.bind());
            socket.connect(
                    new InetSocketAddress(
                            bound.isAnyLocalAddress() ? InetAddress.getLoopbackAddress() : bound,
                            node.httpPort().orElse(node.binaryPort())),
                    POLL_MILLIS);
            return true;
        } catch (IOException notYet) {
            return false;
        }
    }

    private void run(String... command) throws IOException, InterruptedException {
        Optional<String> error = errorOf(command);
        if (error.isPresent()) {
            throw Failure.configuration("'" + String.join(" ", command) + "' failed: " + error.get()
                    + "; fix that, and repeat this command");
        }
    }

    private boolean succeeds(String... command) throws IOException, InterruptedException {
        return errorOf(command).isEmpty();
    }

    /** Returns what a program has printed, in one line, if it fails. */
    private static Optional<String> errorOf(String... command) throws IOException, InterruptedException {
        // 'su' without a dash leaves the directories of root's programs out of the PATH.
        List<String> line = Stream.concat(
                        Stream.of("/bin/sh", "-c", "PATH=$PATH:/usr/sbin:/sbin; exec \"$@\" </dev/null", "sh"),
                        Stream.of(command))
                .toList();
        Process process = ChildProcesses.builder(line).redirectErrorStream(true).start();
        String printed = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        return process.waitFor() == 0
                ? Optional.empty()
                : Optional.of(printed.strip().replaceAll("\\s+", " "));
    }
}
