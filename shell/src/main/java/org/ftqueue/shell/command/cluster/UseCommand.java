package org.ftqueue.shell.command.cluster;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.ftqueue.client.NodeAddress;
import org.ftqueue.internal.discovery.ContextFile;
import org.ftqueue.shell.environment.ClusterChoice;
import org.ftqueue.shell.environment.ExitCode;
import org.ftqueue.shell.environment.Failure;
import org.ftqueue.shell.environment.KnownContexts;
import org.ftqueue.shell.environment.Trait;
import org.ftqueue.shell.invocation.Invocation;
import org.ftqueue.shell.invocation.ReadingCommand;
import org.ftqueue.shell.render.Cell;
import org.ftqueue.shell.render.Column;
import org.ftqueue.shell.render.Result;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "use",
        description = {
            "Choose the current context, or list the remembered ones.",
            "A context is a cluster and your identity there. The current one applies to later commands",
            "without --connect, --dir, --context, FTQ_CONNECT or FTQ_CONTEXT. In a script or at the",
            "prompt, the choice applies only to that shell.",
            "Plain output has four columns, separated by tabs: name, current, state, place."
        },
        footer = {
            "",
            "Examples:",
            "  ftq use                     list the contexts, and mark the current one",
            "  ftq use prod                choose by name",
            "  ftq use ann.context         keep a copy of a file from 'ftq invite', and choose it",
            "  ftq use ../five             choose a local cluster by its directory",
            "  ftq use 10.0.0.11:7201 --as staging               choose by the address of a node",
            "  ftq use 10.0.0.11:7201 --certificate ann.pem      the same with TLS; the path is remembered",
            "  ftq use --forget staging"
        })
public final class UseCommand extends ReadingCommand implements Trait.ChoosesCluster {
    private static final List<Column> COLUMNS = List.of(
            Column.everywhere("name"),
            Column.everywhere("current").rank(1),
            Column.everywhere("state").rank(1),
            Column.everywhere("place").rank(2));

    @Parameters(
            arity = "0..1",
            paramLabel = "CONTEXT",
            description = "A name in the list, a context file, a cluster's directory, or HOST:PORT of some nodes.")
    private String context;

    @Option(
            names = "--as",
            paramLabel = "NAME",
            description = "Remember it under this name (default: the name that it has, or that of the cluster).")
    private String name;

    @Option(names = "--forget", paramLabel = "NAME", description = "Remove a context, and its copy of a key.")
    private String forgotten;

    @Override
    public boolean onlyReads() {
        return context == null && forgotten == null;
    }

    @Override
    protected ExitCode run(Invocation shell) throws InterruptedException {
        if (forgotten != null && (context != null || name != null)) {
            throw Failure.usage("--forget NAME stands alone");
        } else if (forgotten != null) {
            forget(shell);
        } else if (context != null) {
            ClusterSwitch current = new ClusterSwitch(shell);
            current.requireChoice();
            current.chosen(new UsedContext(shell, Optional.ofNullable(name)).remember(context));
        } else if (name != null) {
            throw Failure.usage("--as needs a context to name, as in 'ftq use ann.context --as prod'");
        } else {
            list(shell);
        }
        return ExitCode.APPLIED;
    }

    private void forget(Invocation shell) {
        KnownContexts contexts = shell.environment().state().contexts();
        if (!contexts.names().contains(forgotten)) {
            throw Failure.usage("there is no context '" + forgotten + "'; " + contexts.choices());
        }
        boolean wasCurrent = new ClusterSwitch(shell).isCurrent(forgotten);
        contexts.forget(forgotten);
        if (wasCurrent) {
            shell.output().remark(forgotten + " was the current context; choose another one with 'ftq use'");
        }
    }

    private static void list(Invocation shell) throws InterruptedException {
        List<String> known = shell.environment().state().contexts().names();
        Optional<ClusterChoice> current = new ClusterSwitch(shell).current();
        // Two contexts of one cluster differ in their identity.
        Optional<String> currentName = current.flatMap(ClusterChoice::context).flatMap(ContextFile::name);
        List<List<Cell>> rows = new ArrayList<>();
        boolean listed = false;
        for (SeenCluster seen : SeenCluster.look(known, shell.environment())) {
            boolean isCurrent = currentName
                    .map(seen.name()::equals)
                    .orElseGet(() -> current.filter(seen::isReachedBy).isPresent());
            listed |= isCurrent;
            rows.add(Cell.row(
                    seen.name(), isCurrent, seen.state(), SeenCluster.where(seen.name(), shell.environment())));
        }
        shell.print(Result.rows("clusters", COLUMNS, rows));
        if (!listed && shell.output().forPeople()) {
            shell.output()
                    .remark(current.map(elsewhere -> "commands go to " + NodeAddress.join(elsewhere.nodes()))
                            .orElse("no cluster is chosen"));
        }
    }
}
