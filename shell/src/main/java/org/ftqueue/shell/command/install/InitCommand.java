package org.ftqueue.shell.command.install;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.ftqueue.config.NodeConfig;
import org.ftqueue.internal.text.AddressList;
import org.ftqueue.internal.text.ShellWord;
import org.ftqueue.shell.command.cert.LifetimeOption;
import org.ftqueue.shell.environment.ExitCode;
import org.ftqueue.shell.environment.Failure;
import org.ftqueue.shell.environment.StateDirectory;
import org.ftqueue.shell.environment.Trait;
import org.ftqueue.shell.invocation.InUnit;
import org.ftqueue.shell.invocation.Invocation;
import org.ftqueue.shell.invocation.ShellCommand;
import org.ftqueue.shell.render.Column;
import org.ftqueue.shell.render.ErrorLines;
import org.ftqueue.shell.render.Field;
import org.ftqueue.shell.render.Table;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code ftq init}. */
@Command(
        name = "init",
        description = {
            "Prepare a production cluster: a CA, the configuration, and a bundle for each machine.",
            "Run it on your own machine, and then 'ftq node install' on each host. The cluster gets TLS and",
            "access control, and the context NAME makes you its admin. Repeat the command to renew the",
            "certificates or to change the hosts; the CA and the id of each host stay.",
            "Plain output has three columns, separated by tabs: node, address, bundle."
        },
        footer = {
            "",
            "Examples:",
            "  ftq init prod --hosts a.example,b.example,c.example",
            "  ftq init prod --hosts a.example,b.example,d.example    d replaces c",
            "  ftq init prod                                          renew"
        })
public final class InitCommand extends ShellCommand implements Trait.NeedsNoCluster {
    @Parameters(paramLabel = "NAME", description = "Name of the cluster, and of your context for it.")
    private String name = "";

    @Option(
            names = "--hosts",
            paramLabel = "HOST,…",
            split = AddressList.SEPARATOR,
            hideParamSyntax = true,
            description =
                    "All machines, by the names or addresses that nodes and clients connect to. HOST:PORT sets the"
                            + " first port (default: 7101); the others follow in steps of 100.")
    private List<String> hosts = List.of();

    @Option(names = "--out", paramLabel = "DIR", description = "Directory for the files (default: NAME).")
    private @Nullable Path out;

    @Option(
            names = "--days",
            converter = InUnit.Days.class,
            paramLabel = "N",
            description = "Validity of the certificates that it issues (default: that of the CA, ten years).")
    private @Nullable Integer days;

    @Override
    protected ExitCode run(Invocation shell) throws IOException {
        if (!name.matches("[A-Za-z0-9_][A-Za-z0-9_-]{0,63}")) {
            throw Failure.usage("a cluster's name has 1 to 64 letters, digits, - or _, unlike '" + name + "'");
        }
        if (out == null && shell.options().directory().isPresent()) {
            throw Failure.usage("'init' takes no --dir; name its directory with --out");
        }
        ClusterDirectory directory = new ClusterDirectory(out == null ? Path.of(name) : out, name);
        List<Host> wanted = wanted();
        StateDirectory state = shell.environment().state();
        if (!Files.exists(directory.configuration()) && state.contexts().names().contains(name)) {
            throw Failure.configuration("the context " + name + " exists, but " + directory.path()
                    + " has no cluster; name that cluster's directory with --out. For a new cluster, choose another"
                    + " name, or run 'ftq use --forget " + ShellWord.of(name) + "'");
        }
        ClusterDirectory.Written written = directory.write(wanted, new LifetimeOption(days), shell);
        state.contexts().put(name, directory.adminContext(written.nodes()));
        shell.print(new Table<NodeConfig>()
                .column(Column.everywhere("node"), node -> node.id().value())
                .column(Column.everywhere("address"), NodeConfig::binaryAddress)
                .column(Column.everywhere("bundle"), node -> directory.bundle(node.id()))
                .of("nodes", written.nodes(), Field.onlyData("founder", written.founder())));
        NextSteps.of(directory, written).forEach(new ErrorLines(shell.output().err())::remark);
        return ExitCode.APPLIED;
    }

    private List<Host> wanted() {
        List<Host> wanted = hosts.stream()
                .map(text -> Invocation.checked(() -> Host.parse(text)))
                .toList();
        if (wanted.stream().map(Host::isLoopback).distinct().count() > 1) {
            throw Failure.usage("--hosts has a loopback address, which the other machines cannot reach; name each host"
                    + " as the others see it");
        }
        return wanted;
    }
}
