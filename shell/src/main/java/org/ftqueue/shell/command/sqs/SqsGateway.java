package org.ftqueue.shell.command.sqs;

import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import org.ftqueue.api.HostAndPort;
import org.ftqueue.config.AllowedUsers;
import org.ftqueue.config.SqsConfig;
import org.ftqueue.edge.sqs.GatewayCallers;
import org.ftqueue.edge.sqs.SqsServer;
import org.ftqueue.edge.sqs.action.SqsActions;
import org.ftqueue.env.LocalUsers;
import org.ftqueue.shell.environment.Clients;
import org.ftqueue.shell.environment.ExitCode;
import org.ftqueue.shell.environment.Failure;
import org.ftqueue.shell.invocation.AllowUserOption;
import org.ftqueue.shell.invocation.Foreground;
import org.ftqueue.shell.invocation.Invocation;
import org.ftqueue.shell.invocation.ShellCommand;
import org.ftqueue.shell.render.Field;
import org.ftqueue.shell.render.Result;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

@Command(
        name = "gateway",
        description = {
            "Serve SQS and the JSON API on this machine, and pass each request to a node that works.",
            "An SDK knows one address only; the gateway knows all nodes, and leaves one that is dead or hangs.",
            "It serves your own user and root. Every caller has the rights of its certificate or access key.",
            "Prints its endpoint when it listens. SIGTERM or Ctrl-C stops it after the requests in progress."
        },
        footer = {
            "",
            "Examples:",
            "  ftq sqs gateway",
            "  ftq sqs gateway --listen 127.0.0.1:9400 --connect a.example:7201,b.example:7201"
        })
final class SqsGateway extends ShellCommand {
    private static final int MAX_CONNECTIONS = 20_000;

    @Option(
            names = "--listen",
            paramLabel = "HOST:PORT",
            description = "Address to listen on (default: 127.0.0.1:9324).")
    private String listen = "127.0.0.1:9324";

    @Option(
            names = "--region",
            paramLabel = "REGION",
            description = "Region in the ARNs of queues (default: us-east-1).")
    private String region = SqsConfig.DEFAULT.region();

    @Option(
            names = "--url",
            paramLabel = "URL",
            description = "Beginning of queue URLs (default: that of the request).")
    private @Nullable String url;

    @Option(names = "--insecure", description = "Serve every caller, and allow listening beyond this machine.")
    private boolean insecure;

    @Mixin
    private AllowUserOption allowed = new AllowUserOption();

    @Override
    protected ExitCode run(Invocation shell) throws InterruptedException {
        HostAndPort address = address();
        SqsConfig config = Invocation.checked(() -> SqsConfig.parse(region, Optional.ofNullable(url)));
        Foreground.requireLoopback(
                insecure, "the gateway", address.host(), "TLS, and give its own rights to every caller");
        if (shell.options().only().isPresent()) {
            throw Failure.usage("a gateway uses all nodes; leave out --only");
        }
        LocalUsers users = users(shell);
        GatewayCallers callers = new GatewayCallers(
                Clients.options(shell.clusterFor("'sqs gateway'").nodes(), shell.deadline()));
        SqsServer server = new SqsServer(config, callers, SqsActions::answer, MAX_CONNECTIONS);
        try {
            server.listen(Optional.empty(), users, address.host(), address.port());
            CountDownLatch stopped = new CountDownLatch(1);
            return Foreground.run(
                    () -> {
                        server.close();
                        stopped.countDown();
                    },
                    () -> {
                        // Only now does a signal stop it gracefully.
                        shell.print(Result.one(Field.everywhere("endpoint", "http://" + address)));
                        shell.environment().out().flush();
                        stopped.await();
                        return 0;
                    });
        } catch (IOException e) {
            throw Failure.configuration(e.getMessage() + "; choose another address with --listen");
        } finally {
            server.close();
        }
    }

    private LocalUsers users(Invocation shell) {
        AllowedUsers users = allowed.users(insecure);
        try {
            return users.everybody()
                    ? LocalUsers.EVERYBODY
                    : LocalUsers.of("the gateway", users.names(), shell.output()::remark);
        } catch (IOException e) {
            throw Failure.configuration("the gateway cannot start: " + e.getMessage());
        }
    }

    private HostAndPort address() {
        try {
            return HostAndPort.parse(listen);
        } catch (IllegalArgumentException e) {
            throw Failure.usage("--listen takes HOST:PORT, such as 127.0.0.1:9324");
        }
    }
}
