package org.ftqueue.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.ftqueue.it.SqsAssertions.await;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.ftqueue.client.NodeAddress;
import org.ftqueue.it.process.TestCluster;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** Runs the program and the commands of the page about Celery, with a visibility timeout of two seconds. */
class CeleryPageIT {
    @RegisterExtension
    static final Scenario SCENARIO = Scenario.onSharedNodes();

    private final URI endpoint = SqsPrograms.freeEndpoint();
    private Path directory;
    private SqsPrograms programs;
    private String application;

    @BeforeEach
    void prepare(@TempDir(cleanup = CleanupMode.ON_SUCCESS) Path temporary) throws IOException {
        TestCluster cluster = SCENARIO.cluster();
        directory = temporary;
        programs = SCENARIO.opening(new SqsPrograms(directory, endpoint));
        programs.gateway(endpoint, cluster);
        programs.set("PYTHONPATH", directory);
        programs.set("PATH", cluster.distribution().home().resolve("bin") + ":" + System.getenv("PATH"));
        programs.set("FTQ_CONNECT", NodeAddress.join(cluster.addresses()));
        application = PageBlocks.of("celery.md", "python")
                .get(0)
                .replace("127.0.0.1:9324", endpoint.getAuthority())
                .replace("1800", "2");
    }

    private SqsPrograms.Running startWorker(String source) throws IOException {
        Files.writeString(directory.resolve("tasks.py"), source);
        String arguments = commands(1).get(0).replace(" &", " -c 1");
        return programs.start("bash", "-c", "exec " + SqsPrograms.PYTHON + " -m " + arguments);
    }

    private String run(String line) throws IOException, InterruptedException {
        String celery = "celery() { " + SqsPrograms.PYTHON + " -m celery \"$@\"; }; ";
        return programs.start("bash", "-c", celery + line).finish();
    }

    private static List<String> commands(int block) throws IOException {
        return PageBlocks.of("celery.md", "text")
                .get(block)
                .lines()
                .map(line -> line.substring("$ ".length()))
                .toList();
    }

    @Test
    void aTaskThatRaisesBecomesADeadLetterAndCanBeRetried() throws Exception {
        SqsPrograms.Running worker = startWorker(application);
        await().until(() -> worker.output().contains(" ready."));
        assertThat(run("ftq queue show celery -o table")).contains("no limit");

        for (String command : commands(1).subList(1, 3)) {
            run(command);
        }
        String listing = commands(2).get(0);
        await().until(() -> run(listing + " -o json").contains("lease expired"));

        assertThat(failures(worker)).isEqualTo(3);
        String[] deadLetter =
                run(PageBlocks.of("celery.md", "sh").get(0)).strip().split(" ");
        assertThat(worker.output()).contains("Task tasks.divide[" + deadLetter[2] + "] raised");
        assertThat(deadLetter[1]).isEqualTo("tasks.divide");
        assertThat(run(commands(2).get(1))).isEqualTo("1\n");
        await().until(() -> failures(worker) > 3);

        String change = "/usr/bin/" + commands(3).get(0).replace("127.0.0.1:9324", endpoint.getAuthority());
        run(change);
        assertThat(run(change.replace("set-queue", "get-queue")
                        .replaceFirst("--attributes .*", "--attribute-names All")))
                .contains("\"VisibilityTimeout\": \"600\"");
    }

    private static long failures(SqsPrograms.Running worker) throws IOException {
        return worker.output()
                .lines()
                .filter(line -> line.contains("raised unexpected"))
                .count();
    }

    @Test
    @Tag("full")
    void aPredefinedQueueNeedsOnlyItsUrl() throws Exception {
        run("ftq queue create predefined");
        SqsPrograms.Running worker = startWorker(application + """
                app.conf.task_default_queue = "predefined"
                app.conf.broker_transport_options["predefined_queues"] = {"predefined": {"url": "%s/000000000000/predefined"}}
                """.formatted(endpoint));

        run("celery -A tasks call tasks.divide --args '[7, 4]'");

        await().until(() -> worker.output().contains("] 1.75"));
    }
}
