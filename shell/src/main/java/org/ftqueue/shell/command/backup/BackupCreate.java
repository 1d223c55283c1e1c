package org.ftqueue.shell.command.backup;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.regex.Pattern;
import org.ftqueue.api.QueueCommand.Query;
import org.ftqueue.api.RejectedException;
import org.ftqueue.api.UnavailableException;
import org.ftqueue.internal.env.Randomness;
import org.ftqueue.node.backup.BackupFile;
import org.ftqueue.node.backup.BackupHeader;
import org.ftqueue.shell.environment.ClusterView;
import org.ftqueue.shell.environment.ExitCode;
import org.ftqueue.shell.environment.Failure;
import org.ftqueue.shell.invocation.Invocation;
import org.ftqueue.shell.invocation.Operations;
import org.ftqueue.shell.invocation.PartialWork;
import org.ftqueue.shell.invocation.ShellCommand;
import org.ftqueue.shell.render.Progress;
import org.ftqueue.shell.render.Result;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "create",
        description = {
            "Write a point-in-time backup of a running cluster to a file: the whole state, with every change",
            "that was acknowledged before this command started. The cluster keeps serving requests.",
            "Protect the file: it contains all queues, messages and salted password hashes.",
            "Plain output is the index of the last log entry in the backup."
        },
        footer = {
            "",
            "Examples:",
            "  ftq backup create monday.ftqb",
            "  ftq backup create monday.ftqb --force",
            "  ftq backup create backups --keep 24"
        })
final class BackupCreate extends ShellCommand {
    private static final Pattern STREAM = Pattern.compile("/dev/(std(in|out|err)|fd/[0-9]+)");

    @Parameters(paramLabel = "FILE", description = "The file to write; with --keep, a directory.")
    private Path file;

    @Option(names = "--force", description = "Overwrite an existing file.")
    private boolean force;

    @Option(
            names = "--keep",
            paramLabel = "N",
            description =
                    "Write CLUSTER-TIME.ftqb into the directory, and then delete all but the newest N such backups of this cluster.")
    private Integer keep;

    @Override
    protected ExitCode run(Invocation shell) {
        shell.clusterFor("'backup create'");
        if (keep == null) {
            requireWritable();
        } else if (keep < 1) {
            throw Failure.usage("--keep is at least 1, not " + keep);
        } else {
            requireDirectory(file);
        }
        AtomicBoolean complete = new AtomicBoolean();
        return shell.print(new PartialWork(shell)
                .run(
                        failure -> failure.isDefinite()
                                ? failure
                                : failure.at(
                                        complete.get()
                                                ? "the backup is complete"
                                                : "the backup was not completed; run the command again"),
                        () -> {
                            Result written = create(shell);
                            complete.set(true);
                            return written;
                        }));
    }

    private Result create(Invocation shell) throws IOException, InterruptedException {
        // Whatever was answered before this read stands before it in the log.
        long index = new Operations(shell)
                .readNow(new Query.Limits())
                .applied()
                .position()
                .index();
        RuntimeException last = new Failure(ExitCode.UNAVAILABLE, "no node answers any more");
        // A node that began and could not go on names the chunk that it lacks; that says more than a busy or silent
        // node.
        RejectedException unreadable = null;
        for (ClusterView.Member node : StateSource.candidates(shell.view())) {
            try (StateSource state = StateSource.open(node, index, shell.deadline())) {
                try {
                    return keep == null ? write(state, file, shell) : rotate(state, shell);
                } catch (RejectedException e) {
                    unreadable = e;
                }
            } catch (RejectedException | UnavailableException e) {
                last = e;
            }
        }
        throw unreadable == null ? last : unreadable;
    }

    private Result rotate(StateSource state, Invocation shell) throws IOException, InterruptedException {
        BackupRotation rotation = new BackupRotation(file, keep);
        rotation.deleteAbandoned(Instant.now());
        try (BackupRotation.Claim dated = rotation.claim(state.node().cluster(), Instant.now())) {
            Result written = write(state, dated.file(), shell);
            rotation.deleteOldest(dated.file());
            return written;
        }
    }

    private static Result write(StateSource state, Path file, Invocation shell)
            throws IOException, InterruptedException {
        BackupHeader header = new BackupHeader(
                Randomness.system().uuid(),
                state.node().clusterId().orElseThrow(),
                state.node().cluster(),
                state.copy().index(),
                state.copy().stampNanos(),
                state.copy().content().orElseThrow(),
                state.copy().bytes());
        try (Progress progress = shell.progress("backup", header.bytes())) {
            BackupFile.write(file, header, () -> {
                progress.reached(state.offset());
                return state.next();
            });
        }
        if (!state.confirm()) {
            shell.output()
                    .remark("the backup is complete, but node " + state.node().id()
                            + " no longer answers, so its metrics may not show it");
        }
        return BackupTable.of(file, header, state.node().id());
    }

    private static void requireDirectory(Path directory) {
        if (!Files.isDirectory(directory) || !Files.isWritable(directory)) {
            throw Failure.configuration("there is no directory " + directory + " to write to");
        }
    }

    private void requireWritable() {
        Failure.refuseDirectory(file);
        // The backup is written beside its name and then renamed, which would replace a pipe or /dev/stdout itself.
        if (Files.exists(file)
                && (!Files.isRegularFile(file)
                        || STREAM.matcher(file.toString()).matches())) {
            throw Failure.configuration(file + " is a pipe or a device; write the backup to a file, and copy that");
        }
        requireDirectory(file.toAbsolutePath().getParent());
        if (Files.exists(file) && !force) {
            throw Failure.configuration(file + " already exists; add --force to overwrite it");
        }
    }
}
