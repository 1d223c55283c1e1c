package org.ftqueue.shell.command.node;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.ftqueue.api.NodeId;
import org.ftqueue.config.ClusterConfig;
import org.ftqueue.internal.cluster.Endpoints;
import org.ftqueue.offline.AddressMigration;
import org.ftqueue.shell.environment.ExitCode;
import org.ftqueue.shell.invocation.Invocation;
import org.ftqueue.shell.invocation.SetOption;
import org.ftqueue.shell.invocation.ShellCommand;
import org.ftqueue.shell.render.Cell;
import org.ftqueue.shell.render.Column;
import org.ftqueue.shell.render.Result;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

@Command(
        name = "readdress",
        description = {
            "Update the member addresses that a stopped node has stored, after the nodes have moved.",
            "Each node uses the addresses stored in its log. Stop all nodes, correct the configuration file, and",
            "run this command for each node. It shows the changes, and applies them after you confirm or with",
            "--yes. A copy of the previous state is kept in the node's directory."
        },
        footer = {
            "",
            "Examples:",
            "  ftq node readdress --config cluster.yaml --id n1",
            "  ftq node readdress --config cluster.yaml --id n1 --yes"
        })
final class NodeReaddress extends ShellCommand {
    private static final List<Column> COLUMNS = List.of(
            Column.everywhere("id"), Column.everywhere("door"), Column.everywhere("before"), Column.everywhere("now"));

    @Option(
            names = "--config",
            paramLabel = "FILE",
            required = true,
            description = "Configuration file of the cluster.")
    private Path file;

    @Option(
            names = "--id",
            paramLabel = "NODE",
            required = true,
            description = "Id of the node in that file, such as n1 or 1.")
    private String id;

    @Mixin
    private SetOption overrides;

    @Override
    protected ExitCode run(Invocation shell) throws IOException {
        NodeId node = Invocation.checked(() -> NodeId.parse(id));
        ClusterConfig config = overrides.read(file, shell).config();
        SetOption.requireNode(config, node, file);
        try (AddressMigration migration = AddressMigration.prepare(config, node)) {
            shell.print(Result.rows(
                    "moves",
                    COLUMNS,
                    migration.moves().stream().flatMap(NodeReaddress::rows).toList()));
            if (migration.moves().isEmpty()) {
                shell.output().remark("the log of " + node + " has the addresses of " + file + " already");
            } else if (shell.agreesWithoutCluster("write these addresses into the log of " + node)) {
                shell.output().remark("done; the files as they were are in " + migration.apply());
            } else {
                shell.output().remark("nothing was changed; add --yes to write this into the log of " + node);
            }
        }
        return ExitCode.APPLIED;
    }

    /** A row for each protocol whose address has changed. */
    private static Stream<List<Cell>> rows(AddressMigration.Move move) {
        Endpoints before = move.before();
        Endpoints now = move.now();
        return Stream.of(
                        row(move, "raft", Optional.of(before.raft()), Optional.of(now.raft())),
                        row(move, "binary", Optional.of(before.binary()), Optional.of(now.binary())),
                        row(move, "grpc", before.grpc(), now.grpc()),
                        row(move, "line", before.line(), now.line()),
                        row(move, "http", before.http(), now.http()))
                .flatMap(Optional::stream);
    }

    private static Optional<List<Cell>> row(
            AddressMigration.Move move, String protocol, Optional<String> before, Optional<String> now) {
        return before.equals(now)
                ? Optional.empty()
                : Optional.of(Cell.row(move.node().value(), protocol, before, now));
    }
}
