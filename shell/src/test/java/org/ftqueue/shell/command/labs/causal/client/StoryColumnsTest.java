package org.ftqueue.shell.command.labs.causal.client;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import org.ftqueue.lab.causal.Dependency;
import org.ftqueue.lab.causal.Version;
import org.ftqueue.lab.causal.record.Recorded;
import org.junit.jupiter.api.Test;

class StoryColumnsTest {
    private static final long SECOND = 1_000_000_000;
    private static final Dependency FOUND = new Dependency("found", new Version(4, 1), 2);
    private static final Dependency GLAD = new Dependency("glad", new Version(6, 2), 1);
    private static final Recorded.Session BOB = new Recorded.Session("bob", "1-0");

    private final StoryColumns story = new StoryColumns(3, 10 * SECOND);

    @Test
    void eachLineStandsInTheColumnOfItsDataCentre() {
        assertThat(story.head()).isEqualTo(" time | data centre 1          | data centre 2          | data centre 3");
        assertThat(story.line(2, new Recorded.Receive(13 * SECOND, 6, GLAD, "", List.of(FOUND), Optional.of(BOB))))
                .contains(" 3.0s |                        | bob writes glad 6@2    |");
        assertThat(story.line(3, new Recorded.Stall(14 * SECOND, 6, GLAD, List.of(FOUND))))
                .contains(" 4.0s |                        |                        | glad 6@2 waits: found");
        assertThat(story.line(3, new Recorded.Apply(17 * SECOND, 6, FOUND, true)))
                .contains(" 7.0s |                        |                        | found 4@1 from 1");
        assertThat(story.line(3, new Recorded.Apply(17 * SECOND + SECOND / 2, 6, GLAD, true)))
                .contains(" 7.5s |                        |                        | glad 6@2 after 3.5 s");
        assertThat(story.longestStall()).hasMillis(3_500);
    }

    @Test
    void whatAClientHasReadIsNoNewsAndWhatItWroteNeither() {
        story.line(2, new Recorded.Receive(13 * SECOND, 6, GLAD, "", List.of(), Optional.of(BOB)));
        Recorded.Board board = new Recorded.Board(14 * SECOND, 6, BOB, List.of(FOUND, GLAD));
        assertThat(story.line(2, board))
                .hasValueSatisfying(line -> assertThat(line).contains("bob reads found "));
        assertThat(story.line(2, board)).isEmpty();
    }

    @Test
    void aLongKeyIsCutAndCannotSpeakToTheTerminal() {
        Dependency long40 = new Dependency("\u001b[2J" + "x".repeat(40), new Version(1, 1), 1);
        assertThat(story.line(3, new Recorded.Apply(17 * SECOND, 6, long40, true)))
                .hasValueSatisfying(line ->
                        assertThat(line).endsWith("…").contains("\\u001b").hasSize(80));
    }
}
