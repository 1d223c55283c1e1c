package org.ftqueue.it.terminal;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.ftqueue.client.ClientOptions;
import org.ftqueue.client.FtqClient;
import org.ftqueue.client.NodeAddress;
import org.ftqueue.config.ClusterConfigFile;
import org.ftqueue.config.NodeConfig;
import org.ftqueue.it.process.FileTree;
import org.ftqueue.it.release.JsonNames;
import org.ftqueue.it.release.Releases;
import org.ftqueue.it.terminal.OutputContract.Kind;
import org.ftqueue.it.terminal.OutputContract.Row;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Every command of the tree, in every format, against a real cluster: what scripts read is data, and what people read
 * says nothing that scripts could not.
 */
class OutputContractIT {
    private static final Pattern ID = Pattern.compile("\\{id:([^}]*)}");

    /** Headings that are not the name in JSON. */
    private static final Map<String, String> TITLES = Map.ofEntries(
            Map.entry("ops/s", "operationsPerSecond"),
            Map.entry("delivered/s", "deliveredPerSecond"),
            Map.entry("sent/s", "sentPerSecond"),
            Map.entry("p50 µs", "p50Micros"),
            Map.entry("p99 µs", "p99Micros"),
            Map.entry("max µs", "maxMicros"),
            Map.entry("applied", "appliedIndex"),
            Map.entry("committed", "committedIndex"),
            Map.entry("heard ms", "lastHeardMillis"),
            Map.entry("last index", "lastIndex"),
            Map.entry("last term", "lastTerm"),
            Map.entry("idle s", "idleSeconds"),
            Map.entry("oldest", "oldestReadyMillis"),
            Map.entry("ready", "size"),
            Map.entry("held by", "heldBy"),
            Map.entry("max leased", "maxLeased"),
            Map.entry("pushes/s", "pushesPerSecond"),
            Map.entry("pops/s", "popsPerSecond"),
            Map.entry("deliveries", "maxDeliveries"),
            Map.entry("held", "holder.since"),
            Map.entry("progress", "pending"),
            Map.entry("holder", "holder.worker"),
            Map.entry("dead letters", "deadLetters"),
            Map.entry("address", "endpoints.binary"),
            Map.entry("cause id", "causeId"),
            Map.entry("last", "lastAt"),
            Map.entry("example", "exampleId"),
            Map.entry("days left", "daysLeft"),
            Map.entry("delivers", "nextDelivered"),
            Map.entry("orders", "nextOrdered"),
            Map.entry("ticks/s", "ticksPerSecond"),
            Map.entry("mean jump", "meanJump"),
            Map.entry("longest jump", "longestJump"),
            Map.entry("longest queue", "longestQueue"),
            Map.entry("fast rate", "fastRate"),
            Map.entry("keeps up from", "keepsUpFrom"),
            Map.entry("gaps", "missing"),
            Map.entry("links to", "linksTo"),
            Map.entry("in flight", "onTheWay"));

    private static final Map<String, FtqCommand.Ended> TRIED = new HashMap<>();

    private static Path directory;
    private static InProcessFtq ftq;

    @BeforeAll
    static void start() throws IOException {
        directory = Files.createTempDirectory("ftq-contract-");
        ftq = new InProcessFtq(UserEnvironment.at(directory.resolve("home")));
        ftq.done("local", "start", "--nodes", "1", "--dir", alone());
        ftq.done("local", "start", "--dir", three());
        ftq.done("sequencer", "local", "start", "--members", "1", "--dir", group());
        ftq.done("causal", "local", "start", "--data-centres", "2", "--dir", dataCentres());
        leaveASession(alone());
        leaveASession(three());
        Files.writeString(Path.of(three(), "one.jsonl"), "{\"item\":\"one\"}\n");
    }

    /** As a client does that crashes; {@code session list} then has a row. */
    private static void leaveASession(String cluster) throws IOException {
        NodeConfig node =
                ClusterConfigFile.read(Path.of(cluster, "cluster.yaml")).nodes().get(0);
        try (FtqClient client =
                FtqClient.connect(ClientOptions.of(List.of(new NodeAddress(node.host(), node.binaryPort()))))) {
            client.session().join();
            client.leaveSession().join();
        }
    }

    @AfterAll
    static void stop() {
        ftq.run("local", "stop", "--dir", alone());
        ftq.run("local", "stop", "--dir", three());
        ftq.run("sequencer", "local", "stop", "--dir", group());
        ftq.run("causal", "local", "stop", "--dir", dataCentres());
        FileTree.delete(directory);
    }

    static Stream<Row> answers() {
        return OutputContract.rows().filter(row -> row.kind() == Kind.ANSWER);
    }

    static Stream<Row> quickAnswers() {
        return answers().filter(row -> !row.slow());
    }

    static Stream<Row> texts() {
        return OutputContract.rows().filter(row -> row.kind() == Kind.TEXT);
    }

    @Test
    void everyCommandHasARow() {
        Set<String> rows = OutputContract.rows().map(Row::command).collect(Collectors.toCollection(TreeSet::new));
        rows.addAll(OutputContract.ELSEWHERE.keySet());
        assertThat(rows).isEqualTo(ftq.commands());
    }

    @ParameterizedTest
    @MethodSource("answers")
    @Tag("hunt")
    void plainIsBareValues(Row row) {
        assertThat(tried(row, List.of()).out()).matches(row.plain());
    }

    @ParameterizedTest
    @MethodSource("answers")
    void jsonHasWhatScriptsRelyOn(Row row) throws IOException {
        String json = tried(row, List.of("-o", "json")).out();
        assertThat(JsonFields.of(json).values().keySet())
                .as("JSON of %s", row)
                .contains(row.fields().toArray(String[]::new));
        JsonNames.check(row.command(), json);
    }

    @ParameterizedTest
    @MethodSource("quickAnswers")
    @Tag("hunt")
    void jsonHasWhatTablesShow(Row row) throws IOException {
        JsonFields json = JsonFields.of(tried(row, List.of("-o", "json")).out());
        run(row.before());
        FtqCommand.Ended shown = ftq.runWatched(words(row.line()));
        run(row.after());
        assertThat(shown.code()).as(shown.err()).isZero();
        for (String heading : headings(shown.out())) {
            String name = TITLES.getOrDefault(heading, heading);
            assertThat(json.has(heading) || json.has(name))
                    .as("JSON of %s has '%s' of the table", row, name)
                    .isTrue();
        }
    }

    @ParameterizedTest
    @MethodSource("quickAnswers")
    @Tag("hunt")
    void csvHasAHeadingAndRowsAsWide(Row row) throws IOException {
        String csv = tried(row, List.of("-o", "csv")).out();
        JsonFields json = JsonFields.of(tried(row, List.of("-o", "json")).out());
        assertThat(csv).endsWith("\r\n");
        List<String> lines = List.of(csv.split("\r\n"));
        assertThat(lines).hasSizeGreaterThan(1);
        String[] heading = lines.get(0).split(",", -1);
        Releases.checkCommand(
                "csv.txt",
                row.command(),
                new TreeMap<>(Map.of(row.command(), lines.get(0))),
                Releases.Keeping.BEGINNING);
        assertThat(lines).allSatisfy(line -> assertThat(columns(line)).isEqualTo(heading.length));
        assertThat(Arrays.stream(heading).filter(name -> !json.has(name))).isEmpty();
    }

    /** The format is chosen in one place for all commands. */
    @Test
    void aPersonGetsATable() {
        List<String> words = words("cluster status");
        String table = ftq.run(join(List.of("-o", "table"), words)).out();
        assertThat(headings(ftq.runWatched(words).out())).isNotEmpty().isEqualTo(headings(table));
    }

    @ParameterizedTest
    @MethodSource("texts")
    void textIsTextInAllFormats(Row row) {
        for (String format : List.of("table", "plain", "json", "csv")) {
            FtqCommand.Ended ended = row.command().equals("timing")
                    ? ftq.run("-e", row.line(), "-o", format)
                    : tried(row, List.of("-o", format));
            assertThat(ended.code()).as(ended.err()).isZero();
            assertThat(ended.out()).matches(row.plain());
        }
    }

    /** JSON asks for ids, which makes the request longer. */
    @Test
    void aGroupAcceptsItsLargestItemInEveryFormat() {
        ftq.done("--dir", group(), "queue", "create", "largest");
        Set<Integer> codes = new TreeSet<>();
        for (int bytes = 58_980; bytes < 58_990; bytes++) {
            List<String> push = List.of("--dir", group(), "queue", "push", "largest", "x".repeat(bytes));
            int code = ftq.run(push).code();
            assertThat(ftq.run(join(push, List.of("-o", "json"))).code())
                    .as("%d bytes", bytes)
                    .isEqualTo(code);
            codes.add(code);
        }
        assertThat(codes).as("the limit is in this range").containsExactly(0, 1);
    }

    @Test
    void aGroupEndsBatchesButKeepsNoDoneItems() {
        Function<String, FtqCommand.Ended> run =
                line -> ftq.run(join(List.of("--dir", group()), List.of(line.split(" "))));
        String id = run.apply("queue create members").out().strip() + "-0";
        for (String line : List.of(
                "batch open b --then members end",
                "queue push members x --unique k --batch b",
                "batch close b",
                "queue take members")) {
            assertThat(run.apply(line).code()).as(line).isZero();
        }
        assertThat(run.apply("batch show b --wait 1ms").code()).isEqualTo(3);
        String ack = "queue ack members " + id + "-1 --result ";
        assertThat(run.apply(ack + "x".repeat(60_000)).err())
                .contains("TOO_LARGE")
                .hasLineCount(1);
        assertThat(run.apply("queue set members --keep-done 1h").err())
                .contains("only a Raft cluster")
                .hasLineCount(1);
        assertThat(run.apply(ack + "ok").err()).contains("its result is not kept");
        assertThat(run.apply("queue status members " + id + " --wait 1m").err()).contains("ITEM_GONE");
        assertThat(run.apply("batch show b --wait 1m").out()).isEqualTo("b\tfinished\t0\t1\t0\n");
    }

    @Test
    void deadNodesAreRows() throws IOException {
        List<String> cluster = List.of("--dir", three());
        ftq.done(join(List.of("local", "kill", "n3"), cluster));
        FtqCommand.Ended plain = ftq.run(join(List.of("cluster", "status"), cluster));
        FtqCommand.Ended local = ftq.run(join(List.of("local", "status"), cluster));
        FtqCommand.Ended csv = ftq.run(join(List.of("cluster", "status", "-o", "csv"), cluster));
        FtqCommand.Ended json = ftq.run(join(List.of("cluster", "status", "-o", "json"), cluster));
        FtqCommand.Ended health = ftq.run(join(List.of("cluster", "health", "-o", "json"), cluster));
        ftq.done(join(List.of("local", "restart", "n3"), cluster));

        assertThat(plain.code()).isZero();
        assertThat(plain.out().lines()).hasSize(3).last().isEqualTo("n3\tnone\tunreachable\t-");
        assertThat(local.out().lines()).last().isEqualTo("n3\tnone\tunreachable\t-\tdead");
        assertThat(csv.out().lines()).hasSize(4).last().asString().startsWith("n3,none,unreachable,");
        JsonFields last = JsonFields.of(json.out());
        assertThat(last.values()).containsEntry("nodes[].id", "n3").containsEntry("nodes[].pid", "null");
        assertThat(last.values().get("nodes[].endpoints.binary")).startsWith("127.0.0.1:");
        assertThat(health.code()).isEqualTo(1);
        assertThat(JsonFields.of(health.out()).values()).containsEntry("health", "degraded");
    }

    @Test
    void deadMembersAreRows() throws IOException {
        List<String> group = List.of("--dir", group());
        // Whoever asks a dead member waits as long as this for an answer that cannot come.
        List<String> briefly = List.of("--dir", group(), "--deadline", "1s");
        ftq.done(join(List.of("sequencer", "local", "kill", "0"), group));
        FtqCommand.Ended plain = ftq.run(join(List.of("sequencer", "status"), briefly));
        FtqCommand.Ended local = ftq.run(join(List.of("sequencer", "local", "status"), briefly));
        FtqCommand.Ended json = ftq.run(join(List.of("sequencer", "status", "-o", "json"), briefly));
        ftq.done(join(List.of("sequencer", "local", "start", "--members", "1"), group));

        assertThat(plain.code()).isEqualTo(4);
        assertThat(plain.out()).isEqualTo("0\tunreachable\t-\t-\t-\t-\t-\n");
        assertThat(local.out()).isEqualTo("0\tunreachable\t-\t-\t-\t-\t-\tdead\n");
        assertThat(JsonFields.of(json.out()).values())
                .containsEntry("members[].id", "0")
                .containsEntry("members[].nextDelivered", "null")
                .containsEntry("running", "false");
    }

    /** Commands that take too long to be tried in every format, or want a node that is stopped. */
    @Test
    void jsonOfTheOthersHasWhatReleasesHad() throws IOException {
        String config = alone() + "/cluster.yaml";
        String backup = alone() + "/monday.ftqb";
        String data = alone() + "/data/n1";
        checkJson("local add", "");
        checkJson("local remove", "n2 --yes");
        ftq.done(words("chat create hal --dir " + alone()));
        ftq.done(words("chat send hal hello --as hal --dir " + alone()));
        checkJson("chat open", "hal");
        ftq.done(words("backup create " + backup + " --dir " + alone()));
        checkJson("backup restore", backup + " --config " + config + " --id n1 --set data=" + alone() + "/restored");
        ftq.done(words("local stop"));
        checkJson("log verify", data);
        checkJson("log repair", data);
        checkJson("recover", data);
        checkJson("init", "prod --hosts a.example --out " + alone() + "/prod");
        JsonNames.check(
                "node install",
                ftq.done(words("node install " + alone() + "/prod/n1.bundle -o json --dir " + alone() + "/machine")));
        checkJson("node readdress", "--config " + config + " --id n1 --set nodes.n1.raft=9");
        ftq.done(words("local start"));
    }

    private static void checkJson(String command, String words) throws IOException {
        FtqCommand.Ended ended = ftq.run(join(
                List.of("--dir", alone(), "-o", "json"),
                List.of((command + " " + words).strip().split(" "))));
        assertThat(ended.code()).as(ended.err()).isZero();
        JsonNames.check(command, ended.out());
    }

    /** Runs a row as in a script, once in each format; it must succeed, without remarks among data and without colours. */
    private static FtqCommand.Ended tried(Row row, List<String> format) {
        return TRIED.computeIfAbsent(row + " " + format, none -> run(row, format));
    }

    private static FtqCommand.Ended run(Row row, List<String> format) {
        run(row.before());
        FtqCommand.Ended ended = ftq.run(join(format, words(row.line())));
        run(row.after());
        assertThat(ended.code()).as(ended.err()).isZero();
        if (!format.contains("table")) {
            // Each row names its cluster, so that 'local start' changes the current one now and then, and says so.
            assertThat(ended.err().replaceFirst("ftq: warning: access control is off[^\n]*\n", ""))
                    .matches("(commands now go to [^\n]*\n)?(console: http[^\n]*\nsqs: http[^\n]*\n)?");
        }
        assertThat(ended.out()).doesNotContain("\u001b");
        return ended;
    }

    private static void run(List<String> lines) {
        lines.forEach(line -> ftq.done(words(line)));
    }

    /** With the cluster that it is about, in front so that it is no word of a watched command. */
    private static List<String> words(String line) {
        List<String> words = new ArrayList<>(List.of("--dir", meant(line)));
        Matcher ids = ID.matcher(line.replace("{dir}", three()));
        words.addAll(List.of(ids.replaceAll(label -> id(label.group(1))).split(" ")));
        return words;
    }

    private static String meant(String line) {
        return switch (line.split(" ")[0]) {
            case "local" -> alone();
            case "sequencer" -> group();
            case "causal" -> dataCentres();
            default -> three();
        };
    }

    private static String id(String label) {
        return ftq.run("--dir", three(), "qId", label).out().strip();
    }

    /** Empty for a value that stands alone. */
    private static List<String> headings(String table) {
        List<String> lines = table.lines().toList();
        return lines.size() > 1 && lines.get(1).matches("[-+]+")
                ? Arrays.stream(lines.get(0).split("\\|")).map(String::strip).toList()
                : List.of();
    }

    private static int columns(String csvLine) {
        return csvLine.replaceAll("\"([^\"]|\"\")*\"", "").split(",", -1).length;
    }

    private static List<String> join(List<String> first, List<String> second) {
        return Stream.of(first, second).flatMap(List::stream).toList();
    }

    private static String group() {
        return directory.resolve("group").toString();
    }

    /** Two data centres, which commands of {@code causal} break too. */
    private static String dataCentres() {
        return directory.resolve("data-centres").toString();
    }

    private static String alone() {
        return directory.resolve("alone").toString();
    }

    private static String three() {
        return directory.resolve("three").toString();
    }
}
