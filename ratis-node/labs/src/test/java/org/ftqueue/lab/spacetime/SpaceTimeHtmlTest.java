package org.ftqueue.lab.spacetime;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

class SpaceTimeHtmlTest {
    private static final Pattern REFERENCE = Pattern.compile("(?i)(https?:|url\\(|@import| src=| href=|//[a-z])");
    private static final int MANY = 5_000;
    private static final int MOST_CHARACTERS_PER_EVENT = 600;

    @Test
    void itNeedsNothingFromElsewhere() {
        String page = SpaceTimeHtml.of(Ring.run());
        assertThat(REFERENCE
                        .matcher(page.replace("http://www.w3.org/2000/svg", ""))
                        .results())
                .isEmpty();
        assertThat(page).contains("default-src 'none'").isEqualTo(SpaceTimeHtml.of(Ring.run()));
    }

    /** What an event depends on is there without script, in the title. */
    @Test
    void titlesTellTheWholeStory() {
        assertThat(SpaceTimeHtml.of(Ring.run()))
                .contains("<title>dc 3: glad 11@2\napply at 10.35 s, Lamport time 13\nheld back for 2.7 seconds\n"
                        + "depends on dc 3: found 6@1</title>")
                .contains("<title>found\nsent by dc 1 at 5.35 s to dc 3\nreceived at 10.35 s, after 5 s</title>")
                .contains("<title>dc 3: waits for found 6@1\nstall from 7.65 s to 10.35 s, 2.7 s</title>")
                .contains("class=\"e apply\" data-n=\"13\" data-p=\"12\" data-d=\"12\"");
    }

    @Test
    void theTitleCannotBreakOut() {
        SpaceTime ring = Ring.run();
        SpaceTime hostile = new SpaceTime(
                "</title><script>", "<img onerror=x>", ring.processes(), ring.events(), ring.messages(), ring.spans());
        assertThat(SpaceTimeHtml.of(hostile)).doesNotContain("</title><script>", "<img");
    }

    @Test
    void thousandsOfEventsStillOpen() {
        String page = SpaceTimeHtml.of(Crowd.run(1, 5, MANY));
        assertThat(page.length()).isLessThan(MANY * MOST_CHARACTERS_PER_EVENT);
        assertThat(page).contains("data-n=\"" + (MANY - 1) + "\"").doesNotContain("section class=\"narrow\"");
    }
}
