package org.ftqueue.shell.command.doctor;

import com.sun.management.OperatingSystemMXBean;
import com.sun.management.UnixOperatingSystemMXBean;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.FileStore;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.ftqueue.admin.NodeProbe;
import org.ftqueue.config.ClusterConfig;
import org.ftqueue.config.NodeConfig;
import org.ftqueue.config.RaftConfig;
import org.ftqueue.env.SocketTable;
import org.ftqueue.internal.env.DaemonThreads;
import org.ftqueue.node.FtqNode;
import org.ftqueue.shell.environment.ClusterChoice;
import org.ftqueue.shell.environment.ClusterView;
import org.ftqueue.shell.environment.TargetKind;
import org.ftqueue.shell.health.Health;
import org.ftqueue.shell.local.LocalLinks;
import org.ftqueue.tls.TlsFiles;

/** Chooses the checks for a subject, gives them the real machine to look at, and runs them. */
public final class Doctor {
    private static final long CLOCK_READING_NANOS = 200_000_000;
    private static final long BETWEEN_LOOKS_MILLIS = 500;

    private final Subject subject;
    private final Duration deadline;

    private Doctor(Subject subject, Duration deadline) {
        this.subject = subject;
        this.deadline = deadline;
    }

    /** Returns before the deadline, with what is known by then. */
    public static Report examine(Subject subject, Duration deadline) throws InterruptedException {
        return examine(subject, Optional.empty(), deadline);
    }

    /** Does the same, and also checks a sequencer group. */
    static Report examine(Subject subject, Optional<Supplier<ClusterChoice>> group, Duration deadline)
            throws InterruptedException {
        Doctor doctor = new Doctor(subject, deadline);
        List<Check> checks = doctor.checks();
        group.ifPresent(
                choice -> checks.add(TargetKind.GROUP.lab(Check.OfLab.class).check(choice, doctor.patience())));
        return new Report(CheckRunner.of(checks, deadline));
    }

    private List<Check> checks() {
        List<Check> checks = new ArrayList<>(ofMachine());
        subject.file().ifPresent(file -> checks.add(new ConfigurationCheck(file)));
        CompletableFuture<ClusterView> view = new CompletableFuture<>();
        subject.config().ifPresent(config -> {
            checks.add(new NodeCountCheck(config.name(), () -> members(view.join(), config)));
            for (NodeConfig node : subject.nodesHere()) {
                checks.add(new DataDirectoryCheck("data", node.id().value(), config.dataOf(node.id()), user()));
                checks.add(new OwnNameCheck(config, node));
                checks.add(new PortsCheck(config.name(), node, LocalPorts::use, view::join));
            }
        });
        certificates().forEach(file -> checks.add(new CertificateCheck(file, Instant.now())));
        subject.localDirectory().ifPresent(local -> checks.add(new LinksCheck(LocalLinks.in(local))));
        int kept = subject.config()
                .map(ClusterConfig::raft)
                .orElse(RaftConfig.DEFAULT)
                .keepFreeMebibytes();
        checks.addAll(ofDisk(subject.data(), kept));
        subject.cluster()
                .ifPresentOrElse(
                        cluster -> checks.addAll(ofCluster(cluster, view)),
                        () -> view.complete(new ClusterView(List.of())));
        return checks;
    }

    /** Those of the nodes here, and that of whoever runs this. */
    private Set<TlsFiles> certificates() {
        Set<TlsFiles> files = new LinkedHashSet<>();
        subject.config()
                .flatMap(ClusterConfig::tls)
                .ifPresent(tls -> subject.nodesHere().forEach(node -> files.add(tls.filesOf(node.id()))));
        subject.cluster()
                .flatMap(cluster -> cluster.nodes().get(0).tls())
                .filter(own -> own.key().isEmpty())
                .ifPresent(own -> files.add(own.files()));
        return files;
    }

    /** The cluster knows better than its file. */
    private static int members(ClusterView view, ClusterConfig config) {
        return view.answering().isEmpty()
                ? config.nodes().size()
                : view.members().size();
    }

    private List<Check> ofMachine() {
        var system = (OperatingSystemMXBean) ManagementFactory.getOperatingSystemMXBean();
        OptionalLong openFiles = system instanceof UnixOperatingSystemMXBean unix
                ? OptionalLong.of(unix.getMaxFileDescriptorCount())
                : OptionalLong.empty();
        Path state = subject.environment().state().path();
        return List.of(
                new JavaCheck(Runtime.version(), System.getProperty("java.vendor"), system.getTotalMemorySize()),
                new OpenFilesCheck(openFiles),
                new ClockCheck(System::nanoTime, CLOCK_READING_NANOS),
                new DataDirectoryCheck("state", "this user", state, user()));
    }

    private static List<Check> ofDisk(Path data, int keptMebibytes) {
        return List.of(
                new FileSystemCheck(data.toString(), keptMebibytes, () -> facts(data)),
                new SyncCheck(data.toString(), () -> DiskTimer.syncNanos(data)));
    }

    private static FileSystemCheck.Facts facts(Path path) throws IOException {
        FileStore store = Files.getFileStore(Directories.existing(path));
        return new FileSystemCheck.Facts(store.type(), store.getUsableSpace());
    }

    private List<Check> ofCluster(ClusterChoice cluster, CompletableFuture<ClusterView> view) {
        DaemonThreads.start("check-look", () -> look(cluster, view));
        Supplier<ClusterView> look = view::join;
        Supplier<Health> health = view.thenApply(Health::of)::join;
        Supplier<ClusterView> later = () -> {
            pause();
            return ClusterView.of(cluster, patience());
        };
        CompletableFuture<Exposure> exposure = view.thenApplyAsync(
                seen -> Exposure.of(cluster, subject.config(), seen, patience()),
                task -> DaemonThreads.start("check-exposure", task));
        List<String> allowed =
                subject.config().map(config -> config.users().names()).orElse(List.of());
        return List.of(
                HealthChecks.nodes(health, subject.node()),
                AgreementChecks.cluster(look),
                AgreementChecks.version(look, FtqNode.version()),
                AgreementChecks.level(look),
                new AccessCheck(look, exposure::join),
                new BackupCheck(look, exposure::join, node -> NodeProbe.backups(node, patience())),
                new LockOutCheck(look, exposure::join, allowed, SocketTable::rows),
                new SessionsCheck(look),
                SpaceCheck.of(look, patience()),
                TimeOfDayCheck.of(look, patience()),
                SqsCheck.of(cluster, look, patience()),
                JobsCheck.of(cluster, look, deadline.dividedBy(2)),
                HealthChecks.leader(health, later),
                HealthChecks.connections(health),
                HealthChecks.lag(health));
    }

    private void look(ClusterChoice cluster, CompletableFuture<ClusterView> view) {
        try {
            ClusterView seen = ClusterView.of(cluster, patience());
            // With --config and --connect, only the subject has the file.
            view.complete(new ClusterView(
                    seen.members(), ClusterView.electionTimeout(subject.config().or(cluster::config)), seen.refusal()));
        } catch (RuntimeException e) {
            view.completeExceptionally(e);
        }
    }

    /** Members that are learned from others are asked after those, and the leader twice. */
    private Duration patience() {
        return deadline.dividedBy(4);
    }

    private void pause() {
        try {
            TimeUnit.MILLISECONDS.sleep(Math.min(BETWEEN_LOOKS_MILLIS, deadline.toMillis() / 8));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private static String user() {
        return System.getProperty("user.name");
    }
}
