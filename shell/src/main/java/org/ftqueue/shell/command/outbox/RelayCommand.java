package org.ftqueue.shell.command.outbox;

import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import org.ftqueue.api.HostAndPort;
import org.ftqueue.client.FtqClient;
import org.ftqueue.edge.http.ProbeServer;
import org.ftqueue.env.LocalUsers;
import org.ftqueue.outbox.relay.Relay;
import org.ftqueue.shell.environment.Clients;
import org.ftqueue.shell.environment.ExitCode;
import org.ftqueue.shell.environment.Failure;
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
        name = "relay",
        description = {
            "Move each committed row of ftq_outbox to the cluster, once.",
            "It may run beside other relays and workers, and outlasts outages of database and cluster.",
            "Prints the database when it starts, and logs to standard error. SIGTERM or Ctrl-C stops it."
        },
        footer = {
            "",
            "Examples:",
            "  ftq outbox relay --database postgresql://shop@localhost/shop",
            "  ftq outbox relay --database-file shop.url --http 127.0.0.1:7701"
        })
final class RelayCommand extends ShellCommand {
    @Mixin
    private DatabaseOptions options = new DatabaseOptions();

    @Option(
            names = "--poll",
            paramLabel = "TIME",
            description = "Time between two polls while this relay is active, 1ms to 30s (default: 50ms).")
    private Duration poll = Duration.ofMillis(50);

    @Option(
            names = "--http",
            paramLabel = "HOST:PORT",
            description = "Serve /livez, /readyz and /metrics at this address (default: none).")
    private @Nullable String http;

    @Option(names = "--insecure", description = "Let --http listen beyond this machine, without TLS.")
    private boolean insecure;

    @Override
    @SuppressWarnings("try") // The log only has to be open.
    protected ExitCode run(Invocation shell) throws IOException, InterruptedException {
        DatabaseUrl url = options.url(shell.environment().variables());
        Optional<HostAndPort> address = Optional.ofNullable(http).map(this::address);
        if (shell.options().only().isPresent()) {
            throw Failure.usage("a relay uses all nodes; leave out --only");
        }
        try (Clients clients = new Clients();
                RelayLog log = new RelayLog(shell.environment().err());
                Database database = Database.of(url, shell)) {
            FtqClient client = clients.client(shell.clusterFor("'outbox relay'").nodes(), shell.deadline());
            clients.usesSession(client);
            try (Relay relay = new Relay(database, client);
                    RelayMonitor monitor = new RelayMonitor(relay, client);
                    ProbeServer probes = new ProbeServer(
                            monitor::checks, monitor::metrics, Optional.empty(), LocalUsers.EVERYBODY)) {
                try {
                    relay.pollEvery(poll);
                } catch (IllegalArgumentException e) {
                    throw Failure.usage("--poll takes 1ms to 30s");
                }
                if (address.isPresent()) {
                    listen(probes, address.get());
                    monitor.start();
                }
                CountDownLatch stopped = new CountDownLatch(1);
                return Foreground.run(
                        () -> {
                            relay.close();
                            database.close();
                            clients.close();
                            stopped.countDown();
                        },
                        () -> {
                            // Only now does a signal stop it gracefully.
                            shell.print(Result.one(Field.everywhere("database", url.toString())));
                            shell.environment().out().flush();
                            relay.start();
                            stopped.await();
                            return 0;
                        });
            }
        }
    }

    private HostAndPort address(String text) {
        HostAndPort address;
        try {
            address = HostAndPort.parse(text);
        } catch (IllegalArgumentException e) {
            throw Failure.usage("--http takes HOST:PORT, such as 127.0.0.1:7701");
        }
        Foreground.requireLoopback(insecure, "the relay", address.host(), "TLS");
        return address;
    }

    private static void listen(ProbeServer probes, HostAndPort address) {
        try {
            probes.listen(address.host(), address.port());
        } catch (IOException e) {
            throw Failure.configuration(e.getMessage() + "; choose another address with --http");
        }
    }
}
