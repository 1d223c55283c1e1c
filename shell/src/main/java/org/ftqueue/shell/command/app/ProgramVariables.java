package org.ftqueue.shell.command.app;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.ftqueue.api.HostAndPort;
import org.ftqueue.config.ClusterConfig;
import org.ftqueue.config.NodeConfig;
import org.ftqueue.env.ChildProcesses;
import org.ftqueue.env.LocalUsers;
import org.ftqueue.internal.env.UserSecret;
import org.ftqueue.shell.environment.ClusterChoice;
import org.ftqueue.shell.environment.ClusterReference;
import org.ftqueue.shell.environment.TargetKind;
import org.ftqueue.shell.invocation.Invocation;
import org.ftqueue.shell.invocation.ProgramCluster;
import org.ftqueue.shell.local.ProcessTree;

/**
 * Makes the environment of a program. It inherits no variable of FTQueue or AWS, except those that are known to name neither a cluster nor
 * an identity. So a variable that is added later is safe, too.
 */
final class ProgramVariables {
    private static final Set<String> INHERITED =
            Set.of("FTQ_CDS", "FTQ_CLI_OPTS", "FTQ_NODE_OPTS", ProcessTree.RUN_MARK);

    /** A route and its worker need the same secret. */
    private static final String URL_SECRET = newSecret();

    private ProgramVariables() {}

    /**
     * Returns all variables of a program. Reads the cluster's files.
     *
     * @param directory the program's working directory
     * @param beside    the directory of the script
     */
    static Map<String, String> of(Invocation shell, Path directory, Path beside) {
        Map<String, String> variables = new HashMap<>(shell.environment().variables());
        Optional<ClusterChoice> cluster = cluster(shell);
        if (cluster.filter(one -> one.source() == ClusterChoice.Source.CONNECT_VARIABLE)
                .isPresent()) {
            // The shell's own variables name its cluster and identity.
            variables.keySet().removeAll(ChildProcesses.secrets(variables).keySet());
            variables.keySet().removeIf(name -> isForeign(name) && !ProgramCluster.namesClusterOrIdentity(name));
        } else {
            variables.keySet().removeIf(ProgramVariables::isForeign);
        }
        if (cluster.isPresent()) {
            ProgramCluster.of(shell, false).nameIn(variables);
            cluster.get().config().ifPresent(config -> addPorts(config, variables));
        } else {
            // Without either variable, a client would go to the user's current cluster.
            variables.put(ClusterChoice.CONTEXT_VARIABLE, "/dev/null/the-script-has-no-cluster");
        }
        variables.putAll(Map.of(
                "AWS_ACCESS_KEY_ID", "dummy",
                "AWS_SECRET_ACCESS_KEY", "dummy",
                "AWS_REGION", "us-east-1",
                "AWS_DEFAULT_REGION", "us-east-1",
                "AWS_EC2_METADATA_DISABLED", "true",
                "AWS_CONFIG_FILE", "/dev/null",
                "AWS_SHARED_CREDENTIALS_FILE", "/dev/null"));
        if (variables.getOrDefault("FTQ_API", "").startsWith("http://")) {
            requiredSecret()
                    .ifPresent(secret -> List.of("AWS_SESSION_TOKEN", ClusterChoice.KEY_VARIABLE)
                            .forEach(name -> variables.put(name, secret.text())));
        }
        variables.put("FTQ_URL_SECRET", URL_SECRET);
        variables.put("FTQ_APP_DIR", directory.toString());
        variables.put("FTQ_SCRIPT_DIR", beside.toString());
        variables.put("PWD", directory.toString());
        // Otherwise a killed Python program loses its last lines.
        variables.putIfAbsent("PYTHONUNBUFFERED", "1");
        shell.environment().home().ifPresent(home -> {
            variables.put("FTQ_HOME", home.toString());
            variables.put("PATH", home.resolve("bin") + ":" + variables.getOrDefault("PATH", "/usr/bin:/bin"));
        });
        bypassProxy(variables);
        return variables;
    }

    /** A causal run has no address that a client of queues could use. */
    private static Optional<ClusterChoice> cluster(Invocation shell) {
        return ClusterReference.find(shell.options().cluster(), shell.environment())
                .filter(any ->
                        shell.clusterDirectory().filter(TargetKind.RUN::isIn).isEmpty())
                .map(any -> shell.cluster());
    }

    /** Dummy keys are enough where the system names the owner of a connection. */
    private static Optional<UserSecret> requiredSecret() {
        try {
            return LocalUsers.namesOwners() ? Optional.empty() : UserSecret.read(UserSecret.file());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static boolean isForeign(String name) {
        return name.startsWith("AWS_") || (name.startsWith("FTQ_") && !INHERITED.contains(name));
    }

    /** These clients take one address, so they get that of the first node with such a port. */
    private static void addPorts(ClusterConfig config, Map<String, String> variables) {
        for (NodeConfig node : config.nodes()) {
            node.grpcPort()
                    .ifPresent(
                            port -> variables.putIfAbsent("FTQ_GRPC", new HostAndPort(node.host(), port).toString()));
            node.sqsPort().ifPresent(port -> {
                String url = (config.tls().isPresent() ? "https://" : "http://") + new HostAndPort(node.host(), port);
                List.of("FTQ_API", "AWS_ENDPOINT_URL", "AWS_ENDPOINT_URL_SQS")
                        .forEach(name -> variables.putIfAbsent(name, url));
            });
        }
        Optional.ofNullable(variables.get(ClusterChoice.AUTHORITY_VARIABLE))
                .ifPresent(file -> variables.put("AWS_CA_BUNDLE", file));
    }

    /** An HTTP proxy would carry a program's requests past its isolation, or to another machine. */
    private static void bypassProxy(Map<String, String> variables) {
        String others = variables.getOrDefault("no_proxy", variables.getOrDefault("NO_PROXY", ""));
        if (!others.equals("*")) {
            String hosts = others.isEmpty() ? "127.0.0.1,localhost" : others + ",127.0.0.1,localhost";
            variables.put("no_proxy", hosts);
            variables.put("NO_PROXY", hosts);
        }
    }

    private static String newSecret() {
        byte[] secret = new byte[32];
        new SecureRandom().nextBytes(secret);
        return HexFormat.of().formatHex(secret);
    }
}
