package org.ftqueue.it.terminal;

import static org.ftqueue.it.terminal.OutputContract.Row.answering;
import static org.ftqueue.it.terminal.OutputContract.Row.telling;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * What every command prints, as data. In the lines, {@code {id:LABEL}} is the id of that queue and
 * {@code {dir}} the directory of the cluster; commands of {@code local} mean a small cluster of their own, because
 * they break something.
 */
final class OutputContract {

    /** Whether there is something for scripts to read. */
    enum Kind {
        /** A result: a table, bare values, JSON or CSV. */
        ANSWER,
        /** Text for people, the same in all formats. */
        TEXT
    }

    /**
     * One command.
     *
     * @param command its words in the tree of commands
     * @param before  what makes it possible, run in front of each try
     * @param line    the command with its words
     * @param plain   the whole bare output
     * @param fields  names in JSON that scripts rely on
     * @param after   what undoes it
     * @param slow    starts or stops processes, or measures: tried in two formats, not in all
     */
    record Row(
            String command,
            Kind kind,
            List<String> before,
            String line,
            String plain,
            List<String> fields,
            List<String> after,
            boolean slow) {

        /** @param fields names between spaces; those behind {@code LIST[]} are of each element of that list */
        static Row answering(String command, String words, String plain, String fields) {
            String line = (command + " " + words).strip();
            return new Row(command, Kind.ANSWER, List.of(), line, plain, paths(fields), List.of(), false);
        }

        private static List<String> paths(String fields) {
            List<String> paths = new ArrayList<>();
            String list = "";
            for (String name : fields.split(" ")) {
                if (name.endsWith("[]")) {
                    list = name + ".";
                } else {
                    paths.add(list + name);
                }
            }
            return paths;
        }

        static Row telling(String command, String words, String text) {
            return new Row(
                    command, Kind.TEXT, List.of(), (command + " " + words).strip(), text, List.of(), List.of(), false);
        }

        Row after(String... commands) {
            return new Row(command, kind, List.of(commands), line, plain, fields, after, slow);
        }

        Row undoneBy(String... commands) {
            return new Row(command, kind, before, line, plain, fields, List.of(commands), slow);
        }

        Row slowly() {
            return new Row(command, kind, before, line, plain, fields, after, true);
        }

        @Override
        public String toString() {
            return command;
        }
    }

    /** Commands whose output is a story with a cluster of its own, and the test that runs them. */
    static final Map<String, String> ELSEWHERE = Map.ofEntries(
            Map.entry("demo", "ReadmeIT"),
            Map.entry("work", "WorkCommandIT"),
            Map.entry("worker list", "WorkerListIT"),
            Map.entry("test", "TemporaryClusterIT"),
            Map.entry("expect", "ExpectTest"),
            Map.entry("app start", "AppCommandsTest"),
            Map.entry("app kill", "AppCommandsTest"),
            Map.entry("app stop", "AppCommandsTest"),
            Map.entry("app pause", "AppCommandsTest"),
            Map.entry("app resume", "ProgramProcessesIT"),
            Map.entry("app restart", "AppCommandsTest"),
            Map.entry("app isolate", "AppCommandsTest"),
            Map.entry("app status", "ProgramProcessesIT"),
            Map.entry("app logs", "AppCommandsTest"),
            Map.entry("run", "RunCommandTest"),
            Map.entry("load start", "TemporaryClusterIT"),
            Map.entry("load wait", "TemporaryClusterIT"),
            Map.entry("load check", "TemporaryClusterIT"),
            Map.entry("chaos", "ChaosIT"),
            Map.entry("app restart-failed", "ChaosIT"),
            Map.entry("queue export", "JobFilesIT"),
            Map.entry("definitions export", "DefinitionsIT"),
            Map.entry("definitions check", "DefinitionsIT"),
            Map.entry("definitions diff", "DefinitionsIT"),
            Map.entry("definitions apply", "DefinitionsIT"),
            Map.entry("bench wire", "ExitCodeIT"),
            Map.entry("chat open", "ChatIT"),
            Map.entry("chat logout", "ChatIT"),
            Map.entry("node start", "ReadmeIT"),
            Map.entry("backup restore", "BackupIT"),
            Map.entry("recover", "BackupIT"),
            Map.entry("init", "InstalledPackageIT"),
            Map.entry("node install", "InstalledPackageIT"),
            Map.entry("node readdress", "IdentityIT"),
            Map.entry("invite", "InviteIT"),
            Map.entry("access enable", "AccessIT"),
            Map.entry("access revoke-key", "AccessIT"),
            Map.entry("access revoke-certificate", "AccessIT"),
            Map.entry("access reinstate-certificate", "AccessIT"),
            Map.entry("access revoked-certificates", "AccessIT"),
            Map.entry("log verify", "DamagedStorageIT"),
            Map.entry("log dump", "DamagedStorageIT"),
            Map.entry("log repair", "DamagedStorageIT"),
            Map.entry("cluster add", "MembersIT"),
            Map.entry("cluster remove", "MembersIT"),
            Map.entry("cluster replace", "MembersIT"),
            Map.entry("local add", "ReadmeIT"),
            Map.entry("local remove", "ReadmeIT"),
            Map.entry("local link", "PartitionIT"),
            Map.entry("local isolate", "PartitionIT"),
            Map.entry("local heal", "PartitionIT"),
            Map.entry("sequencer start", "SequencerIT"),
            Map.entry("sqs gateway", "SqsGatewayCommandIT"),
            Map.entry("outbox adopt", "AdoptIT"),
            Map.entry("outbox list", "AdoptIT"),
            Map.entry("outbox forget", "AdoptIT"),
            Map.entry("outbox relay", "OutboxCommandIT"),
            Map.entry("outbox unsent", "OutboxCommandIT"),
            Map.entry("outbox create-tables", "OutboxCommandIT"),
            Map.entry("outbox checkpoint-queue", "SharedByTeamsIT"),
            Map.entry("outbox schema", "OutboxCommandIT"),
            Map.entry("sequencer leave", "SequencerGrowthIT"),
            Map.entry("causal demo", "CausalIT"),
            Map.entry("causal start", "CausalIT"));

    static final String NUMBER = "-?[0-9]+\n";
    private static final String NODE_FIELDS =
            "nodes[] id role state term leader pid lastHeardMillis endpoints.raft endpoints.binary endpoints.grpc"
                    + " endpoints.line endpoints.http endpoints.sqs";
    private static final String MEMBER_FIELDS =
            "members[] id phase nextDelivered nextOrdered turn waiting missing nacks repairs dropped silent endpoint pid reachable"
                    + " highest stable probes refused droppedByKind silentSince";
    private static final String CERTIFICATE_FIELDS =
            "certificates[] file role name cluster hosts issuer from until daysLeft state serialNumber fingerprint";
    private static final String THREE_NODES = "(n[123]\t(leader|follower)\trunning\t[0-9]+\n){3}";

    private OutputContract() {}

    static Stream<Row> rows() {
        return Stream.of(
                        QueueContract.rows(),
                        chat(),
                        clusters(),
                        access(),
                        backups(),
                        processes(),
                        sequencers(),
                        LabContract.rows(),
                        configuration(),
                        certificates(),
                        others())
                .flatMap(rows -> rows);
    }

    private static Stream<Row> chat() {
        return Stream.of(
                answering("chat create", "ann", NUMBER, "id name password").undoneBy(deletion("ann")),
                answering("chat login", "ben", "0\n", "id name waiting")
                        .after("chat create ben")
                        .undoneBy(deletion("ben")),
                answering("chat whoami", "--as cal", "cal\n", "id name waiting")
                        .after("chat create cal")
                        .undoneBy(deletion("cal")),
                answering("chat list", "dan-?", "[0-9]+\tdan-1\tno\n", "accounts[] id name loggedIn")
                        .after("chat create dan-1")
                        .undoneBy(deletion("dan-1")),
                answering("chat send", "eve hello --as eve", "", "messageId to recipientLoggedIn")
                        .after("chat create eve")
                        .undoneBy(deletion("eve")),
                answering(
                                "chat read",
                                "--as flo",
                                "1\tflo\thello\n",
                                "messages[] id sender senderId senderDeleted ageSeconds text")
                        .after("chat create flo", "chat send flo hello --as flo")
                        .undoneBy(deletion("flo")),
                answering("chat delete", "--as gus --yes", "0\n", "deletedMessages name")
                        .after("chat create gus"));
    }

    private static String deletion(String name) {
        return "chat delete --force --yes --as " + name;
    }

    private static Stream<Row> clusters() {
        return Stream.of(
                answering(
                        "status",
                        "",
                        "local\tn[123]\t[0-9]+\t3\t3\t[0-9]+\t[0-9]+\n",
                        "cluster leader term answering nodes queues items silent transport unheard"),
                answering(
                        "top",
                        "--count 1",
                        "[^\t]+\tlocal\tled\tn[123]\t[0-9]+\t3\t3\t[0-9]+\t[0-9]+\t[0-9.]+\t[0-9.]+\n",
                        "time cluster leader nodes[] id state"),
                answering("use", "", "(?s).*three\t(yes|no)\trunning\t.*", "clusters[] name current state place"),
                answering("cluster status", "", THREE_NODES, NODE_FIELDS + " lastIndex lastTerm"),
                answering(
                        "cluster health",
                        "",
                        "healthy: 3 of 3 nodes answer.*\n",
                        "health summary nodes answering leader silent stalled unheard"),
                answering(
                        "cluster members",
                        "",
                        "(n[123]\t1\t(leader|follower)\t127.0.0.1:[0-9]+\n){3}",
                        "index changing members[] id incarnation role voting lag endpoints.binary endpoints.raft"),
                answering("cluster upgrade", "", "[0-9]+\n", "level since"),
                answering("cluster transfer", "2", "n2\n", "leader"),
                answering("cluster step-down", "", "n[123]\n", "leader"),
                answering("cluster drain", "3", "n3\n", "id drained").undoneBy("cluster drain 3 --undo"),
                answering(
                        "cluster verify",
                        "",
                        "n1\tequal\nn2\tequal\nn3\tequal\n",
                        "position equal nodes[] id digests chain content"));
    }

    private static Stream<Row> access() {
        return Stream.of(
                answering(
                                "access show",
                                "",
                                "ann\tadmin\t[*]\nann\tchat\t[*]\n",
                                "enabled chat position grants[] name rights pattern")
                        .after("access grant ann admin", "access grant ann chat")
                        .undoneBy("access revoke ann"),
                answering("access grant", "ben push,take 'in*'", "", "name rights pattern position requestId")
                        .undoneBy("access revoke ben"),
                answering("access revoke", "cal take", "", "name rights pattern position requestId")
                        .after("access grant cal read,take '*'")
                        .undoneBy("access revoke cal"),
                answering("access key", "ann", "ftqkey_[0-9a-f]{8}_[0-9a-f]{64}\n", "key id name position requestId"),
                answering(
                                "access keys",
                                "",
                                "([0-9a-f]{8}\tann\t[0-9TZ:-]+\t-\n)+",
                                "position keys[] id name made until")
                        .after("access key ann"),
                answering("access chat", "", "on\n", "mode position"),
                answering("access disable", "", "", "enabled position requestId"),
                answering(
                        "session list",
                        "",
                        "([0-9]+-[0-9]+\t-(\t[0-9]+){3}\n)+",
                        "position sessions[] id owner idleSeconds answers bytes"),
                answering("session close", "987654321-0", "0\n", "closed position requestId"));
    }

    private static Stream<Row> backups() {
        String file = "{dir}/monday.ftqb";
        return Stream.of(
                answering(
                        "backup create",
                        file + " --force",
                        NUMBER,
                        "file backupId clusterId cluster index bytes content node"),
                answering(
                                "backup verify",
                                file,
                                NUMBER,
                                "file backupId clusterId cluster index bytes content queues items accounts sessions createdAt")
                        .after("backup create " + file + " --force"));
    }

    private static Stream<Row> processes() {
        String alone = "n1\tleader\trunning\t[0-9]+\trunning\n";
        return Stream.of(
                answering("local start", "", alone, NODE_FIELDS + " process"),
                answering("local status", "", alone, NODE_FIELDS + " process"),
                answering("local pause", "1", "n1\n", "id pid done").undoneBy("local resume 1"),
                answering("local resume", "n1", "n1\n", "id pid done").after("local pause n1"),
                answering("local kill", "n1", "n1\n", "id pid done")
                        .undoneBy("local restart n1")
                        .slowly(),
                answering("local restart", "n1", "n1\n", "id pid role appliedIndex")
                        .slowly(),
                answering("local stop", "", "n1\n", "stopped")
                        .undoneBy("local start")
                        .slowly(),
                telling("local logs", "n1 -n 2", "[^\n]+\n[^\n]+\n"));
    }

    private static Stream<Row> sequencers() {
        String alone = "0\trunning\t[0-9]+\t[0-9]+\t0\t0\t0";
        return Stream.of(
                answering("sequencer status", "", alone + "\n", MEMBER_FIELDS),
                answering(
                        "sequencer local start",
                        "",
                        alone + "\trunning\nudp://127.0.0.1:[0-9]+\n",
                        MEMBER_FIELDS + " process"),
                answering("sequencer local status", "", alone + "\trunning\n", MEMBER_FIELDS + " process"),
                answering("sequencer local pause", "0", "0\n", "id pid done").undoneBy("sequencer local resume 0"),
                answering("sequencer local resume", "0", "0\n", "id pid done").after("sequencer local pause 0"),
                answering("sequencer local disturb", "--delay 0..1", "0\n", "disturbed")
                        .undoneBy("sequencer local heal"),
                answering("sequencer local heal", "0", "0\n", "healed"),
                answering("sequencer local kill", "0", "0\n", "id pid done")
                        .undoneBy("sequencer local start --members 1")
                        .slowly(),
                answering("sequencer local stop", "", "0\n", "stopped")
                        .undoneBy("sequencer local start --members 1")
                        .slowly(),
                answering("sequencer diagram", "--out {dir}/sequencer.html", ".*sequencer\\.html\n", "file")
                        .slowly(),
                telling("sequencer local logs", "0 -n 2", "[^\n]+\n[^\n]+\n"));
    }

    private static Stream<Row> certificates() {
        String authority = "cert init --cluster local --force";
        return Stream.of(
                certificate("cert init", "--cluster local --force", "authority.pem\tauthority [0-9a-f]{6}\t3650\n"),
                certificate("cert node", "n1 --host a.example --force", "n1.pem\tn1\t3650\n")
                        .after(authority),
                certificate("cert client", "billing --force", "billing.pem\tbilling\t3650\n")
                        .after(authority),
                certificate("cert show", "{dir}/n1.pem", "n1.pem\tn1\t3650\n.*authority.*\n")
                        .after(authority, "cert node n1 --force"),
                certificate("cert renew", "{dir}/n1.pem", "n1.pem\tn1\t3650\n")
                        .after(authority, "cert node n1 --force"));
    }

    private static Row certificate(String command, String words, String plain) {
        return answering(command, words, ".*/" + plain, CERTIFICATE_FIELDS);
    }

    private static Stream<Row> configuration() {
        return Stream.of(
                answering("config show", "{dir}/cluster.yaml", "(?s)cluster\tlocal\t.*", "settings[] key value origin"),
                answering(
                        "config check",
                        "{dir}/cluster.yaml",
                        ".*cluster\\.yaml\n",
                        "file cluster nodes warnings verdict"),
                telling("config example", "", "(?s)#.*\ncluster: .*"),
                answering(
                        "console",
                        "",
                        "(n[0-9]\thttp://[0-9.:]+/#token=ftqtoken_[0-9a-f]{32}\n)+",
                        "consoles[] id address hasToken"),
                answering("doctor", "", "(?s)java\tversion\tok\t.*", "checks[] check subject verdict finding remedy"),
                answering(
                        "support-dump",
                        "--out {dir}/dump.zip --force",
                        ".*dump\\.zip\n",
                        "file parts[] part bytes missing"),
                telling("completion", "bash", "(?s).*\ncomplete .*"));
    }

    private static Stream<Row> others() {
        return Stream.of(
                answering(
                                "bench queue",
                                "--clients 2 --outstanding 4 --seconds 1 --warmup 0",
                                "push\t2\t4\t[0-9]+\t[0-9]+\t[0-9]+\t0\n",
                                "runs[] operation clients outstanding operationsPerSecond p50Micros p99Micros")
                        .slowly(),
                answering("watch", "--count 1 qId 7", NUMBER, "id position").after("qCreate 7"),
                answering("version", "", "0\\.[0-9.]+\n", "ftqueue java home"),
                telling("timing", "on", ""),
                telling("echo", "two words", "two words\n"),
                telling("sleep", "1ms", ""),
                telling("source", "/dev/null", ""),
                telling("help", "queue pop", "(?s).*Usage: ftq queue pop.*--wait.*"));
    }
}
