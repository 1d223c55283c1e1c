package org.ftqueue.shell.command.support;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.ftqueue.shell.command.doctor.Subject;
import org.ftqueue.shell.command.doctor.SubjectOptions;
import org.ftqueue.shell.environment.ExitCode;
import org.ftqueue.shell.environment.Failure;
import org.ftqueue.shell.invocation.Invocation;
import org.ftqueue.shell.invocation.ShellCommand;
import org.ftqueue.shell.render.Field;
import org.ftqueue.shell.render.Format;
import org.ftqueue.shell.render.Result;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

@Command(
        name = "support-dump",
        description = {
            "Collect diagnostics for a support request in one zip file that only you can read.",
            "The file contains versions, configuration, 'ftq doctor' findings, the state of every node, queue",
            "sizes, log tails, thread dumps and file names. It contains no jobs, and labels only with --labels.",
            "Passwords and other secrets are redacted. The file lists any parts that could not be collected.",
            "Plain output is the path of the file."
        },
        footer = {"", "Examples:", "  ftq support-dump", "  ftq support-dump --out broken.zip --config conf/raft-3.yaml"
        })
public final class SupportDumpCommand extends ShellCommand {
    private static final int MOST_LOG_LINES = 100_000;

    @Mixin
    private SubjectOptions subjectOptions;

    @Option(
            names = "--out",
            paramLabel = "FILE",
            description = "The file to write (default: ftq-support-CLUSTER.zip in the current directory).")
    private Path out;

    @Option(names = "--force", description = "Overwrite an existing file.")
    private boolean force;

    @Option(names = "--labels", description = "Include queue labels, which may reveal information about their users.")
    private boolean labels;

    @Option(
            names = "--log-lines",
            paramLabel = "N",
            defaultValue = "2000",
            description = "Number of lines to include from each node's log (default: 2000).")
    private int logLines;

    @Override
    protected ExitCode run(Invocation shell) throws IOException, InterruptedException {
        if (logLines < 1 || logLines > MOST_LOG_LINES) {
            throw Failure.usage("--log-lines is 1 to " + MOST_LOG_LINES + ", not " + logLines);
        }
        Subject subject = subjectOptions.of(shell);
        Path file = Optional.ofNullable(out).orElseGet(() -> Path.of(name(subject)));
        requireWritable(file);
        SupportDump dump = new SupportDump(subject, subjectOptions.local(shell), labels, logLines, shell.deadline());
        Result contents = dump.writeTo(file);
        if (shell.output().format() == Format.PLAIN) {
            shell.print(Result.one(Field.everywhere("file", file)));
        } else {
            shell.print(contents);
        }
        if (shell.output().forPeople()) {
            shell.output().tell("");
            shell.output().tell("All of it is in " + file + "; review it before you share it.");
        }
        return ExitCode.APPLIED;
    }

    private void requireWritable(Path file) {
        if (!file.toString().endsWith(".zip")) {
            throw Failure.usage("the archive is a zip file; let the name of '" + file + "' end in .zip");
        }
        Path directory = Optional.ofNullable(file.getParent()).orElse(Path.of("."));
        if (!Files.isDirectory(directory) || !Files.isWritable(directory)) {
            throw Failure.configuration("there is no directory " + directory + " to write to; --out names the file");
        }
        if (Files.exists(file) && !force) {
            throw Failure.configuration(file + " already exists; add --force to overwrite it, or choose another --out");
        }
    }

    private static String name(Subject subject) {
        return subject.config().map(config -> "ftq-support-" + config.name()).orElse("ftq-support") + ".zip";
    }
}
