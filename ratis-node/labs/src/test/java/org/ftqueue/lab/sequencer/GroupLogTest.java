package org.ftqueue.lab.sequencer;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class GroupLogTest {
    private final List<String> lines = new ArrayList<>();
    private final GroupLog log = new GroupLog(1, lines::add);

    @Test
    void whoIsTurnedAwayIsSaidOnce() {
        log.turnedAway("member 7 does not exist");
        log.turnedAway("member 7 does not exist");
        assertThat(lines).containsExactly("member 1: member 7 does not exist");
    }

    @Test
    void aFloodEndsWithALineThatSaysSo() {
        for (int stranger = 0; stranger < 1_000; stranger++) {
            log.turnedAway("stranger " + stranger);
        }
        assertThat(lines)
                .hasSize(65)
                .last()
                .isEqualTo("member 1 has logged 64 such warnings, and logs no further ones");
    }
}
