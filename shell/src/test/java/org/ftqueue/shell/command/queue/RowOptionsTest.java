package org.ftqueue.shell.command.queue;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.ftqueue.api.Label;
import org.ftqueue.api.PushOptions;
import org.ftqueue.internal.text.Durations;
import org.ftqueue.internal.wire.queue.PushTable;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;

class RowOptionsTest {
    @Test
    void theWordsRepeatAPushAndNothingIsLeftForTheNextLine() {
        RowOptions given = new RowOptions(PushTable.rows());
        CommandSpec spec = CommandSpec.create();
        given.addTo(spec);
        CommandLine parser = new CommandLine(spec).registerConverter(Duration.class, Durations::parse);
        PushOptions expected = PushOptions.NONE
                .withAttribute("a", "1")
                .withAttribute("b", "2,3")
                .expiringAfter(7_200_000)
                .inGroup(Label.of("g"))
                .replacing(Label.of("u"))
                .inBatch(Label.of("b"));

        parser.parseArgs(
                "--attr", "a=1", "--attr=b=2,3", "--ttl", "2 h", "--group=g", "--unique=u", "--replace", "--batch=b");
        assertThat(PushTable.options(given)).isEqualTo(expected);
        parser.parseArgs(given.words().toArray(String[]::new));
        assertThat(PushTable.options(given)).isEqualTo(expected);

        parser.parseArgs();
        assertThat(PushTable.options(given)).isEqualTo(PushOptions.NONE);
        assertThat(given.words()).isEmpty();
    }
}
