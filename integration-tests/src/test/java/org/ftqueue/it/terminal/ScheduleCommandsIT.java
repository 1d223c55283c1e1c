package org.ftqueue.it.terminal;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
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
    void optionsAreListedAndPushed() throws IOException {
        done("queue create syncs");
        done("schedule add sync --every 1s syncs x --unique --ttl 1h --group g --attr tenant=acme");
        assertThat(done("schedule list -o json"))
                .contains("\"unique\":true,\"ttlMillis\":3600000,\"group\":\"g\",\"attributes\":{\"tenant\":\"acme\"}");
        assertThat(DESK.inProcess().runWatched(List.of("schedule", "list")).err())
                .contains("sync pushes with --unique --ttl 1h --group g --attr tenant=acme");
        assertThat(JsonFields.of(done("queue take syncs --wait 1m -o json")).values())
                .containsEntry("items[].group", "g")
                .containsEntry("items[].attributes.tenant", "acme");
        done("schedule remove sync");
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
