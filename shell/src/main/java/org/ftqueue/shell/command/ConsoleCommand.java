package org.ftqueue.shell.command;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import org.ftqueue.config.ClusterConfig;
import org.ftqueue.config.ClusterConfigFile;
import org.ftqueue.config.NodeConfig;
import org.ftqueue.edge.http.ConsoleToken;
import org.ftqueue.env.FileErrors;
import org.ftqueue.internal.cluster.Endpoints;
import org.ftqueue.node.NodeIdentity;
import org.ftqueue.shell.command.doctor.Subject;
import org.ftqueue.shell.command.doctor.SubjectOptions;
import org.ftqueue.shell.environment.ClusterView;
import org.ftqueue.shell.environment.ExitCode;
import org.ftqueue.shell.environment.Failure;
import org.ftqueue.shell.invocation.Invocation;
import org.ftqueue.shell.invocation.SetOption;
import org.ftqueue.shell.invocation.ShellCommand;
import org.ftqueue.shell.render.Cell;
import org.ftqueue.shell.render.Column;
import org.ftqueue.shell.render.Output;
import org.ftqueue.shell.render.Result;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** Prints where the consoles are. A token is read from a data directory, and never asked for over the network. */
@Command(
        name = "console",
        description = {
            "Print the address of each node's web console.",
            "If you can read a node's data directory, its address includes the token that shows jobs.",
            "Keep such an address secret. It is valid until the node restarts.",
            "While access control is on, the console asks for an access key instead."
        },
        footer = {
            "",
            "Examples:",
            "  ftq console",
            "  sudo FTQ_DATA=/var/lib/ftqueue ftq console --config /etc/ftqueue/cluster.yaml --id n1"
        })
final class ConsoleCommand extends ShellCommand {
    private static final List<Column> COLUMNS =
            List.of(Column.everywhere("id"), Column.everywhere("address"), Column.onlyData("hasToken"));

    private static final Optional<String> NEEDS_KEY =
            Optional.of("access control is on, so the console asks for an access key; 'ftq access key NAME' makes one");

    @Mixin
    private SubjectOptions options = new SubjectOptions();

    /** The console of one node; {@code whyNoToken} is empty if the address has the token. */
    private record Console(String id, String address, Optional<String> whyNoToken) {}

    @Override
    protected ExitCode run(Invocation shell) throws IOException {
        Subject subject = options.of(shell);
        List<Console> consoles =
                subject.file().isPresent() ? ofFile(config(subject.file().get(), shell), subject) : ofAnswers(shell);
        if (consoles.isEmpty()) {
            throw Failure.configuration(
                    subject.node().map(id -> "node " + id + " has no").orElse("no node has an")
                            + " HTTP port; set 'http' for the node in the cluster's file");
        }
        List<List<Cell>> rows = consoles.stream()
                .map(console -> Cell.row(
                        console.id(), console.address(), console.whyNoToken().isEmpty()))
                .toList();
        Output output = shell.output();
        // An address that is cut to the terminal's width would have lost its token.
        new Output(output.out(), output.err(), output.format(), OptionalInt.empty())
                .print(Result.rows("consoles", COLUMNS, rows));
        if (consoles.stream().anyMatch(console -> console.whyNoToken().equals(NEEDS_KEY))) {
            output.remark(NEEDS_KEY.orElseThrow());
        } else if (consoles.stream().allMatch(console -> console.whyNoToken().isPresent())) {
            if (consoles.get(0).address().startsWith("https:")) {
                output.remark("with access control, the console asks for an access key, and takes no token;"
                        + " 'ftq access key NAME' makes one");
            }
            output.remark(
                    "no token is included: " + consoles.get(0).whyNoToken().orElseThrow()
                            + "; run 'ftq console --config FILE' on a node's machine, with its user and its FTQ_DATA");
        }
        return ExitCode.APPLIED;
    }

    /** Reads the file as its nodes do: those of a local cluster ignore variables such as FTQ_DATA. */
    private ClusterConfig config(Path file, Invocation shell) throws IOException {
        return options.local(shell).isPresent()
                ? ClusterConfigFile.read(file)
                : new SetOption().read(file, shell).config();
    }

    private static List<Console> ofFile(ClusterConfig config, Subject subject) {
        List<Console> consoles = new ArrayList<>();
        for (NodeConfig node : config.nodes()) {
            if (node.httpAddress().isPresent()
                    && subject.node().map(node.id()::equals).orElse(true)) {
                String address =
                        address(config.tls().isPresent(), node.httpAddress().get());
                try {
                    String fragment =
                            ConsoleToken.read(config.dataOf(node.id())).fragment();
                    boolean guarded = NodeIdentity.find(config.dataOf(node.id()), config.name(), node.id())
                            .filter(NodeIdentity::guarded)
                            .isPresent();
                    consoles.add(
                            guarded
                                    ? new Console(node.id().value(), address, NEEDS_KEY)
                                    : new Console(node.id().value(), address + fragment, Optional.empty()));
                } catch (IOException e) {
                    consoles.add(new Console(node.id().value(), address, Optional.of(FileErrors.line(e))));
                }
            }
        }
        return consoles;
    }

    private static List<Console> ofAnswers(Invocation shell) {
        boolean tls = shell.clusterFor("'console'").nodes().get(0).tls().isPresent();
        ClusterView view = shell.view();
        if (view.answering().isEmpty()) {
            throw new Failure(ExitCode.UNAVAILABLE, "no node answers: " + String.join(", ", view.notAnswering()));
        }
        return view.members().stream()
                .flatMap(member -> member.endpoints().flatMap(Endpoints::http).stream()
                        .map(http -> new Console(
                                member.name(), address(tls, http), Optional.of("nodes do not send their tokens"))))
                .toList();
    }

    private static String address(boolean tls, String hostAndPort) {
        return (tls ? "https://" : "http://") + hostAndPort + "/";
    }
}
