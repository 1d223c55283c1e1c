package org.ftqueue.it.terminal;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.awaitility.Awaitility;
import org.ftqueue.api.Item;
import org.ftqueue.api.Label;
import org.ftqueue.api.ScheduleDefinition;
import org.ftqueue.api.Timetable;
import org.ftqueue.client.ClientOptions;
import org.ftqueue.client.FtqClient;
import org.ftqueue.it.protocol.Json;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** {@code ftq schedule} on a real cluster. */
class ScheduleCommandsIT {
    @RegisterExtension
    static final Desk DESK = new Desk();

    private static String done(String line) {
        return DESK.inProcess().done(line.split(" "));
    }

    private static Map<?, ?> listed(String name) throws IOException {
        return ((List<?>) Json.object(done("schedule list -o json")).get("schedules"))
                .stream()
                        .map(row -> (Map<?, ?>) row)
                        .filter(row -> name.equals(row.get("name")))
                        .findFirst()
                        .orElseThrow();
    }

    @Test
    void aWaitingConsumerGetsTheItemAndTheListShowsAFailure() throws IOException {
        done("queue create ticks");
        done("schedule add tick --every 1s ticks -42");
        assertThat(done("queue pop ticks --wait 1m")).isEqualTo("-42\n");
        assertThat(String.valueOf(listed("tick").get("result"))).startsWith("pushed ");
        assertThat(done("complete-words zsh -- schedule remove ti")).contains("tick");

        done("queue destroy ticks --force");
        Awaitility.await()
                .pollInSameThread()
                .until(() -> "failed".equals(listed("tick").get("result")));
        assertThat(DESK.inProcess().runWatched(List.of("schedule", "list")).err())
                .contains("tick failed: there is no queue with label 'ticks'");
        done("schedule remove tick");
        assertThat(DESK.inProcess().run("schedule", "remove", "tick").err()).contains("there is no schedule 'tick'");
    }

    @Test
    void aPauseOutlastsAReplacementAndAnApplyAndRunPushesMeanwhile(@TempDir Path directory) throws IOException {
        done("queue create holds");
        String add = "schedule add held --every 366d holds x --unique --ttl 1h --group g --attr tenant=acme";
        done(add);
        assertThat(done("schedule list -o json"))
                .contains("\"unique\":true,\"ttlMillis\":3600000,\"group\":\"g\",\"attributes\":{\"tenant\":\"acme\"}");
        assertThat(DESK.inProcess().runWatched(List.of("schedule", "list")).err())
                .contains("held pushes with --unique --ttl 1h --group g --attr tenant=acme");
        assertThat(done("complete-words zsh -- schedule pause he")).contains("held");
        assertThat(done("schedule pause held -o json")).contains("\"paused\":true,\"changed\":true");

        Path file = Files.writeString(
                directory.resolve("holds.yaml"),
                "queues: {holds: {}}\nschedules: {held: {every: 1s, queue: holds, item: y}}");
        assertThat(DESK.inProcess().done("definitions", "apply", file.toString(), "--yes", "--force"))
                .contains("schedule 'held' stays paused");
        assertThat(listed("held").get("when")).isEqualTo("every 1s");
        assertThat(DESK.inProcess()
                        .runWatched(List.of((add + " --replace").split(" ")))
                        .err())
                .contains("stays paused");
        assertThat(listed("held").get("paused")).isEqualTo("true");
        assertThat((List<?>) listed("held").get("nextTimes")).isEmpty();
        assertThat(done("schedule list -o table")).containsPattern("held .* paused");

        String id = done("schedule run held");
        assertThat(done("schedule run held -o json")).contains(id.strip(), "\"pushed\":false");
        assertThat(JsonFields.of(done("queue items holds -o json")).values())
                .containsEntry("items[].id", id.strip())
                .containsEntry("items[].group", "g")
                .containsEntry("items[].attributes.tenant", "acme")
                .containsEntry("items[].attributes.schedule", "held")
                .containsKey("items[].attributes.scheduled_for");
        assertThat(listed("held").get("pushes")).isEqualTo("0");

        done("schedule resume held");
        assertThat((List<?>) listed("held").get("nextTimes")).hasSize(3);
        done("schedule remove held");
        for (String verb : List.of("pause", "resume", "run")) {
            FtqCommand.Ended missing = DESK.inProcess().run("schedule", verb, "held");
            assertThat(missing.err()).contains("there is no schedule 'held'", "NO_SUCH_SCHEDULE");
            assertThat(missing.code())
                    .isEqualTo(
                            DESK.inProcess().run("schedule", "remove", "held").code());
        }
    }

    @Test
    void theNodeStoresWhatAProgramSendsAsTheShellDoes() throws IOException {
        done("queue create nights");
        try (FtqClient client =
                FtqClient.connect(ClientOptions.of(DESK.cluster().addresses()))) {
            client.addSchedule(new ScheduleDefinition(
                            "night", Timetable.cron("@daily", "europe/berlin"), Label.of("nights"), Item.of("x")))
                    .join();
        }
        assertThat(listed("night").get("when")).isEqualTo("0 0 * * * (Europe/Berlin)");
        assertThat(done("schedule add night --cron @midnight --zone EUROPE/BERLIN nights x -o json"))
                .contains("\"changed\":false");
        done("schedule remove night");
    }

    @Test
    void theNextTimesAreInTheZoneAndAChangeNeedsReplace() throws IOException {
        done("queue create reports");
        DESK.inProcess()
                .done("schedule", "add", "report", "--cron", "0 9 1 1 *", "--zone", "Europe/Berlin", "reports", "x");
        assertThat((List<?>) listed("report").get("nextTimes"))
                .hasSize(3)
                .allMatch(time -> String.valueOf(time).endsWith("-01-01T09:00:00+01:00"));

        FtqCommand.Ended other = DESK.inProcess().run("schedule add report --every 7d reports x".split(" "));
        assertThat(other.code()).isEqualTo(1);
        assertThat(other.err()).contains("add --replace");
        done("schedule add report --every 7d reports x --replace");
        assertThat(listed("report").get("when")).isEqualTo("every 7d");
        done("schedule remove report");
    }
}
