package org.ftqueue.it.terminal;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.ftqueue.api.Label;
import org.ftqueue.api.QueueRef;
import org.ftqueue.client.ClientOptions;
import org.ftqueue.client.FtqClient;
import org.ftqueue.client.NodeAddress;
import org.ftqueue.it.PageBlocks;
import org.ftqueue.it.process.ClusterSpec;
import org.ftqueue.it.process.Distribution;
import org.ftqueue.it.process.TestCluster;
import org.ftqueue.shell.command.CommandGrammar;
import org.ftqueue.shell.command.FtqRoot;
import org.ftqueue.shell.repl.LineParser;
import org.ftqueue.shell.repl.LineSyntaxException;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/** Examples and output do no harm on a cluster that others use. Their queues have the lowest ids, which the examples' ids of jobs name. */
class PastedExamplesIT {
    private static final List<String> OTHERS = List.of("theirs-1", "theirs-2", "theirs-3");

    /** A command on queues, up to its comment, pipe or redirection. Commands on nodes and rights say themselves that they concern everybody. */
    private static final Pattern EXAMPLE = Pattern.compile(
            "(?m)^(?: {2}|\\$ )?(?:shell/)?ftq ((?:(?:queue|group|batch|schedule|q[A-Z]\\w+) |-e 'q).*?)(?: {2}| [|>#&]|$)");

    /** These are meant for all queues, open an editor, or wait for a worker. */
    private static final Pattern LEFT_OUT = Pattern.compile("queue limits|resume --all|--edit|queue wait");

    @TempDir
    private static Path home;

    private static TestCluster cluster;
    private static InProcessFtq ftq;

    @BeforeAll
    static void start() {
        cluster = TestCluster.start(Distribution.ofSystemProperty(), ClusterSpec.inThisJvm(1));
        ftq = new InProcessFtq(UserEnvironment.at(home).with("FTQ_CONNECT", NodeAddress.join(cluster.addresses())));
        for (String queue : OTHERS) {
            ftq.done("queue", "create", queue);
            ftq.done(Stream.concat(Stream.of("queue", "push", queue), Collections.nCopies(1_050, "1").stream())
                    .toList());
        }
        ftq.done("queue", "take", "theirs-3", "--count", "1043", "--lease", "1h");
    }

    @AfterAll
    static void stop() {
        cluster.close();
    }

    private static Stream<String> footers(CommandLine command) {
        return Stream.concat(
                Stream.of(command.getCommandSpec().usageMessage().footer()),
                command.getSubcommands().values().stream().flatMap(PastedExamplesIT::footers));
    }

    @Test
    @Tag("hunt")
    void noExampleChangesAQueueThatItDoesNotName() throws Exception {
        List<String> examples = Stream.concat(
                        footers(FtqRoot.tree(ftq.environment())), PageBlocks.all().values().stream())
                .flatMap(text -> EXAMPLE.matcher(text).results())
                .map(found -> found.group(1).replaceAll(" --wait( \\d\\w+)?", ""))
                .filter(LEFT_OUT.asPredicate().negate())
                .distinct()
                .toList();
        assertThat(examples).hasSizeGreaterThan(150);
        assertThat(harmful(examples)).isEmpty();
        assertThat(harmful(List.of("-e 'qPush 1 42; qPop 1'", "queue pause --id 2")))
                .hasSize(2);
    }

    private static List<String> harmful(List<String> examples) throws LineSyntaxException {
        List<String> harmful = new ArrayList<>();
        try (FtqClient client = FtqClient.connect(ClientOptions.of(cluster.addresses()))) {
            for (String example : examples) {
                Stream.of("jobs", "imports", "reports", "mail", "failed")
                        .filter(example::contains)
                        .forEach(label -> client.create(Label.of(label)).join());
                String id = example.contains("qId 7")
                        ? client.create(Label.of("7")).join().toString()
                        : "";
                String line = example.replace("$(ftq qId 7)", id).replaceAll("\"\\$\\(.*| --yes", "");
                // At the start of a line, a dash would mean that the command may fail.
                List<String> words = new ArrayList<>(LineParser.parse("yes " + line, new CommandGrammar())
                        .get(0)
                        .words());
                words.set(0, "--yes");
                List<String> before = stateOfOthers(client);
                ftq.run(words);
                if (!stateOfOthers(client).equals(before)) {
                    harmful.add(example);
                }
            }
        }
        return harmful;
    }

    private static List<String> stateOfOthers(FtqClient client) {
        return OTHERS.stream()
                .map(label -> client.details(QueueRef.of(Label.of(label))).join())
                .map(queue -> List.of(
                                queue.summary(), queue.leased(), queue.delayed(), queue.options(), queue.settings())
                        .toString())
                .toList();
    }

    /** This terminal tells no width, like that of a CI job. */
    @Test
    void noFormatSendsControlCharactersToATerminal() {
        String text = new String(new int[] {'a', 0x1b, 0x7f, 0x9b, 0x202e, 'z'}, 0, 6);
        ftq.done("queue", "create", "controls");
        ftq.done("queue", "push", "controls", text, "--attr", "note=" + text);
        for (String command : List.of("top", "items", "export")) {
            for (String format :
                    command.equals("export") ? List.of("json") : List.of("table", "plain", "json", "csv")) {
                assertThat(ftq.runWatched(List.of("queue", command, "controls", "-o", format))
                                .out())
                        .as("%s as %s", command, format)
                        .contains("u202ez")
                        .doesNotContainPattern("[\\x1b\\x7f\\x9b\\x{202e}]");
            }
        }
        assertThat(ftq.done("queue", "pop", "controls")).isEqualTo(text + "\n");
    }
}
