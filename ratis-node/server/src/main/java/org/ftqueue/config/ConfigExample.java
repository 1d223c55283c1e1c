package org.ftqueue.config;

import org.ftqueue.config.ConfigKey.Section;

/** A file to begin with: every key is in it with what it means; what can be left out is a comment. */
public final class ConfigExample {
    /** More nodes than this on one small machine miss heartbeats, so they get more time before they elect. */
    private static final int FEW_NODES = 4;

    private static final int FIRST_RAFT_PORT = 7101;
    private static final int FIRST_BINARY_PORT = 7201;
    private static final int FIRST_GRPC_PORT = 7401;
    private static final int FIRST_LINE_PORT = 7501;
    private static final int FIRST_HTTP_PORT = 7301;
    private static final int FIRST_SQS_PORT = 7601;

    private final ExampleText out = new ExampleText();

    private ConfigExample() {}

    /** @param nodes how many, all on one machine */
    public static String of(int nodes) {
        return new ConfigExample().write(nodes);
    }

    private String write(int nodes) {
        out.comment(
                "",
                "A cluster of " + nodes + (nodes == 1 ? " node" : " nodes")
                        + " on one machine. Give the same file to every node; 'ftq config check FILE' validates it.");
        out.comment(
                "", "For machines of their own, give each node its host; the ports may then be the same everywhere.");
        out.comment("", "A key with a # right in front of it shows the default.");
        out.append("\n");
        out.key("", ConfigKeys.CLUSTER, "demo");
        out.key("", ConfigKeys.DATA, "data");
        out.leftOut("", ConfigKeys.ALLOW_USERS, "root");
        out.entries(ConfigKeys.FILE);
        for (int number = 1; number <= nodes; number++) {
            out.append("  - {id: n").append(number);
            out.append(", host: 127.0.0.1, raft: ").append(FIRST_RAFT_PORT - 1 + number);
            out.append(", binary: ").append(FIRST_BINARY_PORT - 1 + number);
            out.append(", grpc: ").append(FIRST_GRPC_PORT - 1 + number);
            out.append(", line: ").append(FIRST_LINE_PORT - 1 + number);
            out.append(", http: ").append(FIRST_HTTP_PORT - 1 + number);
            out.append(", sqs: ").append(FIRST_SQS_PORT - 1 + number).append("}\n");
        }
        out.append("\n# Nodes with certificates use TLS on every port. To create certificates, start with"
                + " 'ftq cert init'.\n#tls:\n");
        out.leftOut("  ", ConfigKeys.CERTIFICATE, "certs");
        out.leftOut("  ", ConfigKeys.PRIVATE_KEY, "tls.key");
        out.leftOut("  ", ConfigKeys.AUTHORITY, "ca.crt");
        out.leftOut("  ", ConfigKeys.TLS_MODE, ConfigKeys.TLS_MODE.says());
        out.append("\n#sqs:\n");
        out.leftOut("  ", ConfigKeys.SQS_REGION, SqsConfig.DEFAULT.region());
        out.leftOut("  ", ConfigKeys.SQS_URL, "https://queues.example.com");
        out.append("\nraft:\n");
        for (ConfigKey<?> key : ConfigKeys.FILE.of(Section.RAFT)) {
            if (nodes > FEW_NODES && key == ConfigKeys.ELECTION_MIN) {
                out.key("  ", key, RaftConfig.PATIENT.electionTimeoutMinMillis());
            } else if (nodes > FEW_NODES && key == ConfigKeys.ELECTION_MAX) {
                out.key("  ", key, RaftConfig.PATIENT.electionTimeoutMaxMillis());
            } else {
                leftOut(key);
            }
        }
        out.append(
                "\n# The first limits. Once the cluster runs, 'ftq queue limits' shows and changes them.\nlimits:\n");
        ConfigKeys.FILE.of(Section.LIMITS).forEach(this::leftOut);
        return out.toString();
    }

    private void leftOut(ConfigKey<?> key) {
        if (key == ConfigKeys.ELECTION_MAX) {
            out.leftOut("  ", key, RaftConfig.DEFAULT.electionTimeoutMaxMillis());
        } else {
            out.leftOut("  ", key, key.value().orElseThrow());
        }
    }
}
