package org.ftqueue.shell.command.work.route;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.ftqueue.api.Item;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class CapacityTest {
    private static final Exchange DONE =
            Exchange.of(200, name -> Optional.empty(), Item.of("{\"outcome\":\"done\"}"), Duration.ZERO);
    private static final Exchange TIMEOUT = Exchange.unanswered(Exchange.Kind.TIMEOUT, "");

    private final List<String> remarks = new ArrayList<>();
    private final List<Integer> slots = new ArrayList<>();
    private Duration now = Duration.ZERO;
    private final Capacity capacity = new Capacity(4, remarks::add, () -> now.toNanos());

    @BeforeEach
    void listen() {
        capacity.control(slots::add);
    }

    private Capacity.Request send() {
        Capacity.Request request = capacity.newRequest();
        request.sent();
        return request;
    }

    @Test
    void onlyAPromptProbeLetsAFurtherRequestIn() throws InterruptedException {
        IntStream.range(0, 30).forEach(i -> send().ended(true));
        assertThat(capacity.tryEnter()).isTrue();
        send();
        assertThat(capacity.tryEnter()).isFalse();
        capacity.probed(31, DONE, 0);
        assertThat(capacity.tryEnter()).isTrue();
        send();
        capacity.probed(32, DONE, Duration.ofSeconds(8).toNanos());
        assertThat(capacity.tryEnter()).isFalse();

        capacity.probed(32, TIMEOUT, 0);
        capacity.leave();
        assertThat(capacity.tryEnter()).isFalse();
        capacity.leave();
        assertThat(capacity.tryEnter()).isTrue();
    }

    @Test
    void aProbeProvesOneSlotBesideTheRequestsThatStayedOpen() {
        Capacity.Request first = send();
        assertThat(capacity.needsProbe()).isTrue();
        capacity.probed(1, DONE, 0);
        send();
        now = now.plusSeconds(25);
        first.ended(true);
        send();
        capacity.probed(2, DONE, 0);

        assertThat(slots).containsExactly(1, 2);
    }

    @Test
    void aProbeThatTimesOutHalvesTheSlotsAndSaysSoOnce() {
        IntStream.range(0, 4).forEach(i -> send().ended(true));
        IntStream.range(0, 4).forEach(i -> send());
        capacity.probed(8, DONE, 0);
        assertThat(capacity.needsProbe()).isFalse();
        now = now.plusSeconds(5);
        assertThat(capacity.needsProbe()).isTrue();

        capacity.probed(8, TIMEOUT, 0);
        send().ended(true);
        capacity.probed(9, TIMEOUT, 0);
        now = now.plusMinutes(1);
        send().ended(true);

        assertThat(slots).containsExactly(1, 2, 3, 4, 2, 1, 2);
        assertThat(remarks).singleElement().asString().contains("beside 4 open requests", "pm.max_children");
    }
}
