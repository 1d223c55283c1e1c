package org.ftqueue.shell.command;

import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.ftqueue.config.ClusterConfig;
import org.ftqueue.config.ConfigExample;
import org.ftqueue.config.EffectiveConfig;
import org.ftqueue.config.NodeConfig;
import org.ftqueue.config.Setting;
import org.ftqueue.shell.environment.ExitCode;
import org.ftqueue.shell.environment.Failure;
import org.ftqueue.shell.environment.Lab;
import org.ftqueue.shell.environment.TargetKind;
import org.ftqueue.shell.invocation.CommandGroup;
import org.ftqueue.shell.invocation.Invocation;
import org.ftqueue.shell.invocation.ReadingCommand;
import org.ftqueue.shell.invocation.SetOption;
import org.ftqueue.shell.invocation.ShellCommand;
import org.ftqueue.shell.invocation.Subcommands;
import org.ftqueue.shell.render.Cell;
import org.ftqueue.shell.render.Column;
import org.ftqueue.shell.render.Field;
import org.ftqueue.shell.render.Result;
import org.ftqueue.shell.render.Table;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code ftq config}: looking at the file of a cluster or group before anything is started with it. */
@Command(
        name = "config",
        description = "Create, check and show the configuration of a cluster, a sequencer group or a causal run.")
@Subcommands({ConfigCommands.Show.class, ConfigCommands.Check.class, ConfigCommands.Example.class})
final class ConfigCommands extends CommandGroup {

    /** Returns the kind of target that a file describes. A file that describes none counts as a cluster's. */
    private static TargetKind kindOf(Path file) {
        return Stream.of(TargetKind.GROUP, TargetKind.RUN)
                .filter(kind -> kind.isDescribedBy(file))
                .findFirst()
                .orElse(TargetKind.CLUSTER);
    }

    private static Lab.Configuration read(TargetKind kind, Path file, SetOption overrides, Invocation shell) {
        if (kind != TargetKind.CLUSTER) {
            return kind.lab(Lab.class).read(file, overrides.forFile(kind, file, shell));
        }
        EffectiveConfig cluster = overrides.read(file, shell);
        ClusterConfig config = cluster.config();
        return new Lab.Configuration(
                config.name(),
                config.nodes().size(),
                config.nodes().stream().map(NodeConfig::binaryAddress).collect(Collectors.joining(",")),
                cluster.settings(),
                () -> Stream.concat(cluster.warnings().stream(), CertificateWarnings.of(config).stream())
                        .toList());
    }

    /** The file, as an option or as a word. */
    private static final class FileArgument {
        @Parameters(paramLabel = "FILE", arity = "0..1", description = "The configuration file; same as --config FILE.")
        private Path word;

        @Option(
                names = "--config",
                paramLabel = "FILE",
                description = "Configuration file of a cluster, a sequencer group or a causal run.")
        private Path option;

        Path file() {
            if ((word == null) == (option == null)) {
                throw Failure.usage("give exactly one configuration file, as an argument or with --config FILE");
            }
            return word == null ? option : word;
        }
    }

    @Command(
            name = "show",
            description = {
                "Show each effective value and its origin: a flag, a variable, a line of the file, or the default.",
                "--set overrides FTQ_… environment variables, which override the file.",
                "Plain output has three columns, separated by tabs: key, value, origin."
            },
            footer = {
                "",
                "Examples:",
                "  ftq config show --config conf/raft-3.yaml",
                "  ftq config show --config conf/raft-3.yaml --set raft.electionTimeoutMinMillis=500",
                "  ftq config show --config conf/sequencer-3.yaml --set members.0.port=9000",
                "  ftq config show --config conf/causal-3.yaml --set dataCentres.1.port=9000"
            })
    static final class Show extends ReadingCommand {
        private static final Table<Setting> TABLE = new Table<Setting>()
                .column(Column.everywhere("key"), Setting::path)
                .column(
                        Column.everywhere("value"),
                        setting -> setting.value().isEmpty() ? Cell.ABSENT : Cell.of(setting.value()))
                .column(Column.everywhere("origin"), setting -> setting.origin().where())
                .column(Column.onlyData("source"), setting -> setting.origin().kind());

        @Mixin
        private FileArgument file;

        @Mixin
        private SetOption overrides;

        @Override
        protected ExitCode run(Invocation shell) {
            Path path = file.file();
            return shell.print(TABLE.of(
                    "settings", read(kindOf(path), path, overrides, shell).settings()));
        }
    }

    @Command(
            name = "check",
            description = {
                "Validate a configuration file.",
                "Prints one line for each error. Exit code 0 if the file is valid, 7 if it is not.",
                "Settings that are allowed but probably unintended cause warnings on standard error."
            },
            footer = {"", "Examples:", "  ftq config check conf/raft-3.yaml"})
    static final class Check extends ReadingCommand {
        @Mixin
        private FileArgument file;

        @Mixin
        private SetOption overrides;

        @Override
        protected ExitCode run(Invocation shell) {
            Path path = file.file();
            TargetKind kind = kindOf(path);
            Lab.Configuration config = read(kind, path, overrides, shell);
            List<String> fields = switch (kind) {
                case CLUSTER -> List.of("cluster", "nodes");
                case GROUP -> List.of("group", "members");
                case RUN -> List.of("run", "dataCentres");
            };
            List<String> warnings = config.warnings().get();
            warnings.forEach(warning -> shell.output().remark("warning: " + warning));
            return shell.print(Result.one(
                    Field.everywhere("file", path),
                    Field.notPlain(fields.get(0), config.name()),
                    Field.notPlain(fields.get(1), config.members()),
                    Field.onlyData("warnings", new Cell.Names(warnings)),
                    Field.notPlain("verdict", "good")));
        }
    }

    @Command(
            name = "example",
            description = "Print a ready-to-use configuration file that explains every key.",
            footer = {
                "",
                "Examples:",
                "  ftq config example > cluster.yaml",
                "  ftq config example --nodes 5",
                "  ftq config example --sequencer --nodes 5 > group.yaml",
                "  ftq config example --causal > run.yaml"
            })
    static final class Example extends ShellCommand {
        private static final int MAX_NODES = 9;

        @Option(
                names = "--nodes",
                paramLabel = "N",
                defaultValue = "3",
                description = "Number of nodes, 1 to 9 (default: 3).")
        private int nodes;

        @ArgGroup
        private Kind kind = new Kind();

        private static final class Kind {
            @Option(names = "--sequencer", description = "Print the file of a sequencer group with --nodes members.")
            private boolean sequencer;

            @Option(names = "--causal", description = "Print the file of a causal run with --nodes data centres.")
            private boolean causal;

            String example(int nodes) {
                if (!sequencer && !causal) {
                    return ConfigExample.of(nodes);
                }
                return (sequencer ? TargetKind.GROUP : TargetKind.RUN)
                        .lab(Lab.class)
                        .example(nodes);
            }
        }

        @Override
        protected ExitCode run(Invocation shell) {
            if (nodes < 1 || nodes > MAX_NODES) {
                throw Failure.usage("an example has 1 to " + MAX_NODES + " nodes, not " + nodes);
            }
            kind.example(nodes).lines().forEach(shell.output()::tell);
            return ExitCode.APPLIED;
        }
    }
}
