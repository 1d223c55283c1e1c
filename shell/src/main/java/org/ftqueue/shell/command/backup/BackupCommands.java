package org.ftqueue.shell.command.backup;

import java.io.IOException;
import java.nio.file.Path;
import org.ftqueue.node.backup.BackupFile;
import org.ftqueue.shell.environment.ExitCode;
import org.ftqueue.shell.environment.Failure;
import org.ftqueue.shell.invocation.CommandGroup;
import org.ftqueue.shell.invocation.Invocation;
import org.ftqueue.shell.invocation.ReadingCommand;
import org.ftqueue.shell.invocation.Subcommands;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code ftq backup}: the state of a cluster as a file. */
@Command(name = "backup", description = "Back up a cluster to a file, and restore a backup into a new cluster.")
@Subcommands({BackupCreate.class, BackupCommands.Verify.class, BackupRestore.class})
public final class BackupCommands extends CommandGroup {

    @Command(
            name = "verify",
            description = {
                "Verify a whole backup by reading it as a restore would, and show its contents.",
                "If the backup is damaged, prints the position of the damage and exits with code 7.",
                "Plain output is the index of the last log entry in the backup."
            },
            footer = {"", "Examples:", "  ftq backup verify monday.ftqb", "  ftq backup verify monday.ftqb -o json"})
    static final class Verify extends ReadingCommand {
        @Parameters(paramLabel = "FILE", description = "The backup file.")
        private Path file;

        @Override
        protected ExitCode run(Invocation shell) throws IOException {
            Failure.refuseDirectory(file);
            return shell.print(BackupTable.of(file, BackupFile.load(file)));
        }
    }
}
