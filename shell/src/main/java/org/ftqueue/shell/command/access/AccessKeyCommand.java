package org.ftqueue.shell.command.access;

import java.time.Duration;
import java.time.Instant;
import java.util.function.Function;
import org.ftqueue.api.AccessCommand;
import org.ftqueue.internal.env.Randomness;
import org.ftqueue.shell.environment.ExitCode;
import org.ftqueue.shell.environment.Failure;
import org.ftqueue.shell.invocation.InUnit;
import org.ftqueue.shell.invocation.Invocation;
import org.ftqueue.shell.invocation.Operations;
import org.ftqueue.shell.invocation.ShellCommand;
import org.ftqueue.shell.render.Field;
import org.ftqueue.tls.AccessKey;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "key",
        description = {
            "Create an access key, which authenticates a client that has no certificate.",
            "The key is printed once; the cluster stores only its hash. It has the rights granted to CLIENT."
        },
        footer = {
            "",
            "Examples:",
            "  (umask 077; ftq access key billing > billing.key)",
            "  ftq access key nightly --days 90",
            "",
            "To use it, with the CA certificate, which is not secret:",
            "  ftq use HOST:PORT --authority ca.crt --access-key billing.key"
        })
final class AccessKeyCommand extends ShellCommand {
    private static final int MOST_DAYS = 36_500;

    @Parameters(paramLabel = "CLIENT", description = "Client name, as used in grants or in a certificate.")
    private String name;

    @Option(
            names = "--days",
            converter = InUnit.Days.class,
            paramLabel = "N",
            description = "Validity of the key in days (default: until it is revoked).")
    private Integer days;

    @Override
    protected ExitCode run(Invocation shell) {
        if (days != null && (days < 1 || days > MOST_DAYS)) {
            throw Failure.usage("--days is 1 to " + MOST_DAYS + ", not " + days);
        }
        AccessKey random = AccessKey.of(Randomness.system().bytes(AccessKey.RANDOM_BYTES));
        Duration lifetime = Duration.ofDays(days == null ? 0 : days);
        Instant now = Instant.now();
        Function<AccessKey, AccessCommand.AddKey> adding =
                made -> new AccessCommand.AddKey(made.id(), name, made.hash(), now.toEpochMilli(), lifetime.toMillis());
        // A wrong name is reported before any node is asked.
        Invocation.checked(() -> adding.apply(random));
        AccessKey key = random.forCluster(shell.view()
                .name()
                .orElseThrow(() -> new Failure(ExitCode.UNAVAILABLE, "no node answers, so no key was made")));
        AccessCommand.AddKey add = adding.apply(key);
        Operations operations = new Operations(shell);
        ExitCode code = operations.print(
                operations.change(add),
                Field.everywhere("key", key.text()),
                Field.onlyData("id", key.id()),
                Field.onlyData("name", name));
        if (shell.output().forPeople()) {
            shell.output()
                    .remark("the key is shown only this once; 'ftq access revoke-key " + key.id() + "' revokes it");
            if (shell.cluster().nodes().get(0).tls().isEmpty()) {
                shell.output()
                        .remark(
                                "nodes accept access keys over TLS only, and this command did not use TLS; see 'ftq cert'");
            }
        }
        return code;
    }
}
