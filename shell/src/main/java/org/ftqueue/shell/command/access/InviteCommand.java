package org.ftqueue.shell.command.access;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.ftqueue.api.AccessCommand;
import org.ftqueue.api.AccessGrant;
import org.ftqueue.api.AccessRules;
import org.ftqueue.api.Reason;
import org.ftqueue.client.NodeAddress;
import org.ftqueue.internal.chat.Replies;
import org.ftqueue.internal.cluster.Level;
import org.ftqueue.internal.cluster.NodeStatus;
import org.ftqueue.internal.discovery.ContextFile;
import org.ftqueue.internal.env.Randomness;
import org.ftqueue.shell.environment.ClusterView;
import org.ftqueue.shell.environment.ExitCode;
import org.ftqueue.shell.environment.Failure;
import org.ftqueue.shell.invocation.AccessState;
import org.ftqueue.shell.invocation.Invocation;
import org.ftqueue.shell.invocation.Operations;
import org.ftqueue.shell.invocation.PartialWork;
import org.ftqueue.shell.invocation.ShellCommand;
import org.ftqueue.shell.render.Field;
import org.ftqueue.shell.render.Result;
import org.ftqueue.tls.AccessKey;
import org.ftqueue.tls.Tls;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code ftq invite}. The key is made here, so its file is written before the cluster changes at all. */
@Command(
        name = "invite",
        description = {
            "Give a program or a person a role, and write the file with which it connects.",
            "The file has the addresses, the CA's certificate and a new access key. Keep it secret.",
            "If FILE is a valid invitation of NAME already, its key stays."
        },
        footer = {
            "",
            "Roles:",
            "  worker     read, push, take and declare on its queues; it may relay its outbox",
            "  producer   read and push on its queues",
            "  admin      everything",
            "  backup     'ftq backup create'",
            "  monitor    all metrics; also writes a .key and a .crt file for Prometheus",
            "",
            "Examples:",
            "  ftq invite shop --role worker --queues 'shop.*' --out shop.context",
            "  ftq invite ann --role admin --out ann.context",
            "",
            "To use the file: --context FILE, FTQ_CONTEXT=FILE, or 'ftq use FILE'."
        })
public final class InviteCommand extends ShellCommand {
    @Parameters(paramLabel = "NAME", description = "Client name, as used in grants.")
    private String name = "";

    @Option(
            names = "--role",
            required = true,
            converter = Role.Words.class,
            completionCandidates = Role.Words.class,
            paramLabel = "ROLE",
            description = "worker, producer, admin, backup or monitor.")
    private Role role = Role.WORKER;

    @Option(
            names = "--queues",
            paramLabel = "GLOB",
            description = "The queues of a worker or producer, with their dead-letter queues. Can be repeated.")
    private List<String> patterns = new ArrayList<>();

    @Option(names = "--out", required = true, paramLabel = "FILE", description = "The file to write.")
    private Path file = Path.of("");

    @Option(names = "--keep-rights", description = "Invite NAME although it has rights beyond the role.")
    private boolean keepRights;

    @Override
    protected ExitCode run(Invocation shell) {
        List<AccessGrant> grants = grants(shell);
        InvitationFiles files = new InvitationFiles(file, role == Role.MONITOR);
        files.requirePlace();
        Tls tls = shell.clusterFor("'ftq invite'")
                .nodes()
                .get(0)
                .tls()
                .orElseThrow(() -> Failure.configuration(
                        "an invitation needs TLS, and this command did not use it; name a cluster of 'ftq init'"
                                + " with --context, or start one with 'ftq local start --tls'"));
        PartialWork work = new PartialWork(shell);
        Operations operations = work.operations();
        return shell.print(work.run(failure -> failure, () -> invite(shell, operations, tls, files, grants)));
    }

    private List<AccessGrant> grants(Invocation shell) {
        if (shell.options().requestId().isPresent()) {
            throw Failure.usage("'ftq invite' needs no --request-id; just run it again");
        } else if (role.isOnQueues() && patterns.isEmpty()) {
            throw Failure.usage("a " + role.word() + " needs --queues with a label or a pattern, such as 'shop.*'");
        } else if (!role.isOnQueues() && !patterns.isEmpty()) {
            throw Failure.usage("the role " + role.word() + " is for the whole cluster; leave out --queues");
        }
        return Invocation.checked(() -> role.grants(name, patterns));
    }

    private Result invite(
            Invocation shell, Operations operations, Tls tls, InvitationFiles files, List<AccessGrant> grants)
            throws IOException {
        List<String> validKeys = Replies.accessKeys(
                        operations.read(new AccessCommand.Query.Keys()).applied())
                .stream()
                .filter(key -> key.name().equals(name) && key.leftMillis().isEmpty())
                .map(key -> key.id())
                .toList();
        ClusterView view = shell.view();
        NodeStatus node = view.leaderOrFurthest()
                .orElseThrow(() -> new Failure(ExitCode.UNAVAILABLE, "no node answers, so nobody was invited"));
        requireLevel(node);
        requireOnlyTheRole(Replies.accessRules(AccessState.readRules(operations).applied()), grants);

        Optional<AccessKey> kept = files.earlierKey(node.cluster(), name).filter(key -> validKeys.contains(key.id()));
        AccessKey key = kept.orElseGet(() ->
                AccessKey.of(Randomness.system().bytes(AccessKey.RANDOM_BYTES)).forCluster(node.cluster()));
        List<NodeAddress> addresses = addresses(shell, view);
        files.write(
                Invocation.checked(() -> ContextFile.ofKey(
                        node.cluster(), name, addresses, tls.identity().authorities(), key)),
                key);
        try {
            grants.forEach(grant -> operations.change(new AccessCommand.Grant(grant)));
            if (kept.isEmpty()) {
                operations.change(new AccessCommand.AddKey(
                        key.id(), name, key.hash(), Instant.now().toEpochMilli(), 0));
            }
        } catch (Failure failure) {
            throw failure.withoutRequest().at("the invitation in " + file + " is incomplete; run the command again");
        }
        if (shell.output().forPeople()) {
            shell.output()
                    .remark((kept.isPresent() ? "the file keeps its key" : "the file is secret")
                            + "; 'ftq access revoke-key " + key.id() + "' revokes it");
        }
        return Result.one(
                Field.notPlain("name", name),
                Field.notPlain("role", role.word()),
                Field.notPlain("id", key.id()),
                Field.notPlain("files", files.all().stream().map(Path::toString).collect(Collectors.joining(", "))));
    }

    private static void requireLevel(NodeStatus node) {
        Level level = node.levels().cluster();
        if (!level.isAtLeast(Level.NINTH)) {
            throw new Failure(
                    ExitCode.of(Reason.NOT_YET),
                    "an invitation needs level 9, and the cluster is at level " + level.number()
                            + "; run 'ftq cluster upgrade' (" + Reason.NOT_YET + ")");
        }
    }

    /** A key has all rights of its name. */
    private void requireOnlyTheRole(AccessRules rules, List<AccessGrant> grants) {
        if (!rules.enabled()) {
            throw new Failure(
                    ExitCode.REJECTED,
                    "access control is off, so the invitation would allow everything; run 'ftq access enable' first");
        }
        for (AccessGrant held : rules.grants()) {
            if (!keepRights && held.name().equals(name) && !role.includes(held, grants)) {
                throw new Failure(
                        ExitCode.REJECTED,
                        "'" + name + "' has " + held.rights() + " on '" + held.pattern()
                                + "', so the invitation would allow more than its role;"
                                + " choose another name, revoke that grant, or add --keep-rights");
            }
        }
    }

    /** Returns the addresses that this command was given, and those of the members that have answered it directly. */
    private static List<NodeAddress> addresses(Invocation shell, ClusterView view) {
        Stream<NodeAddress> members = view.answering().stream()
                .map(view::addressOf)
                .filter(address -> address.relay().isEmpty());
        return Stream.concat(shell.cluster().nodes().stream(), members)
                .map(NodeAddress::toString)
                .distinct()
                .map(NodeAddress::parse)
                .toList();
    }
}
