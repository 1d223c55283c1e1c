package org.ftqueue.lab.causal.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.ftqueue.lab.causal.Write;
import org.ftqueue.lab.causal.client.CausalClient;
import org.ftqueue.lab.causal.wire.LinkChange;
import org.ftqueue.lab.causal.wire.LinkStatus;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Three data centres over real sockets. */
class DataCentreNodeTest {
    @TempDir
    private Path data;

    @ParameterizedTest
    @CsvSource({"1,2,3", "3,2,1", "2,3,1"})
    void theOrderOfStartDoesNotMatter(int first, int second, int third) throws Exception {
        try (DataCentres run = new DataCentres(data, 3).start(first)) {
            run.lines(first).await("listens");
            Write early = run.put(run.client("early", first), "early", "bird");
            run.start(second, third);
            for (int id : List.of(second, third)) {
                run.awaitApplied(id, first, 1);
                assertThat(DataCentres.get(run.client("late", id).get("early"))).contains(early);
            }
            run.await(third, status -> status.accepting().size() == 2);
        }
    }

    @Test
    void aCutLinkLosesWhatIsOnItsWayAndMakesItGoodWhenItIsHealed() throws Exception {
        try (DataCentres run = new DataCentres(data, 2, DataCentres.slow(1, 2, "1000s")).start(1, 2)) {
            CausalClient alice = run.client("alice", 1);
            run.await(1, status -> status.links().get(0).state() == LinkStatus.State.UP);
            run.put(alice, "a", "1");
            assertThat(run.status(1).links().get(0).onTheWay()).isEqualTo(1);
            run.change(1, 2, new LinkChange.Cut());
            LinkStatus cut = run.status(1).links().get(0);
            assertThat(cut.state()).isEqualTo(LinkStatus.State.CUT);
            assertThat(cut.onTheWay()).isZero();
            run.put(alice, "b", "2");
            run.await(2, status -> status.accepting().isEmpty());

            run.change(1, 2, new LinkChange.Delay(org.ftqueue.lab.causal.config.LinkDelay.NONE));
            run.change(1, 2, new LinkChange.Heal());
            run.awaitApplied(2, 1, 2);
            assertThat(DataCentres.get(run.client("bob", 2).get("b")))
                    .map(Write::value)
                    .contains("2");
            run.await(1, status -> status.figures().unsure() == 0);
        }
    }

    @Test
    void whatWasWrittenIsThereAfterARestart() throws Exception {
        try (DataCentres run = new DataCentres(data, 2).start(1, 2)) {
            CausalClient alice = run.client("alice", 1);
            Write first = run.put(alice, "k", "1");
            run.awaitApplied(2, 1, 1);
            run.stop(2);
            Write second = run.put(alice, "k", "2");
            run.stop(1);
            run.start(2);
            assertThat(run.lines(2).await("with the 1 writes of its log")).isNotBlank();
            assertThat(DataCentres.get(run.client("bob", 2).get("k"))).isEqualTo(Optional.of(first));
            run.start(1);
            run.awaitApplied(2, 1, 2);
            assertThat(DataCentres.get(run.client("bob", 2).get("k"))).isEqualTo(Optional.of(second));
            Write third = run.put(alice, "k", "3");
            assertThat(third.number()).isEqualTo(3);
            assertThat(third.version()).isGreaterThan(second.version());
        }
    }
}
