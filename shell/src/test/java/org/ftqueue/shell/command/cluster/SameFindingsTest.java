package org.ftqueue.shell.command.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.ftqueue.shell.environment.Views.dead;
import static org.ftqueue.shell.environment.Views.member;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import org.ftqueue.internal.cluster.NodeStatus;
import org.ftqueue.shell.command.doctor.DoctorRows;
import org.ftqueue.shell.command.top.TopLines;
import org.ftqueue.shell.environment.ClusterChoice;
import org.ftqueue.shell.environment.ClusterView;
import org.ftqueue.shell.environment.FullScreen.Emphasis;
import org.ftqueue.shell.environment.FullScreen.Line;
import org.ftqueue.shell.environment.Views;
import org.ftqueue.shell.environment.Views.Node;
import org.ftqueue.shell.health.Health;
import org.ftqueue.shell.interactive.ClusterSnapshot;
import org.ftqueue.shell.render.Format;
import org.ftqueue.shell.render.Rendered;
import org.ftqueue.shell.render.Result;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Gives the same answers to {@code status}, {@code cluster health}, {@code doctor}, {@code top} and the prompt. */
class SameFindingsTest {
    private enum Expected {
        WELL,
        CUT_OFF,
        DEAD,
        STALLED
    }

    /** One situation of n3, while n1 leads and n2 follows. {@code heardMillis} is the time since n1 has heard n3. */
    private record Row(String name, long heardMillis, ClusterView.Member n3, Expected expected) {
        @Override
        public String toString() {
            return name;
        }
    }

    static List<Row> rows() {
        return List.of(
                new Row("follows", 8, member(Node.of(3)), Expected.WELL),
                new Row("is silent up to the limit", 3_000, member(Node.of(3).hears(3_000, -1, 0)), Expected.WELL),
                new Row("is isolated", 45_000, member(Node.of(3).candidate().hears(-1, -1, 0)), Expected.CUT_OFF),
                new Row("is not heard", 3_001, member(Node.of(3)), Expected.CUT_OFF),
                new Row("was never heard", -1, member(Node.of(3)), Expected.CUT_OFF),
                new Row("does not hear the leader", 8, member(Node.of(3).hears(3_001, -1, 0)), Expected.CUT_OFF),
                new Row("is in an earlier term", 600, member(Node.of(3).inTerm(6)), Expected.CUT_OFF),
                new Row("is the former leader", 600, member(Node.of(3).leads().inTerm(6)), Expected.CUT_OFF),
                new Row("is dead", 45_000, dead(3), Expected.DEAD),
                new Row("has a hanging disk", 8, member(Node.of(3).state(NodeStatus.STALLED)), Expected.STALLED));
    }

    @ParameterizedTest
    @MethodSource("rows")
    void allFiveAgreeOnAMember(Row row) throws InterruptedException {
        ClusterView view =
                Views.of(member(Node.of(1).leads().hears(0, 12, row.heardMillis())), member(Node.of(2)), row.n3());
        boolean well = row.expected() == Expected.WELL;
        boolean cutOff = row.expected() == Expected.CUT_OFF;
        String unheard = cutOff ? "\"unheard\":[\"n3\"]" : "\"unheard\":[]";

        assertThat(status(view))
                .contains(unheard, row.expected() == Expected.DEAD ? "\"silent\":[\"n3\"]" : "\"silent\":[]");
        assertThat(clusterHealth(view, true))
                .contains(unheard, well ? "\"health\":\"healthy\"" : "\"health\":\"degraded\"");
        assertThat(DoctorRows.problems(view).stream().anyMatch(problem -> problem.contains("n3")))
                .as("doctor names n3")
                .isEqualTo(!well);
        List<Line> top = TopLines.of(view);
        assertThat(top.get(0).text().contains("cut off: n3"))
                .as("top calls n3 cut off")
                .isEqualTo(cutOff);
        assertThat(top)
                .filteredOn(line -> line.text().startsWith("n3"))
                .extracting(Line::emphasis)
                .containsExactly(well ? Emphasis.NONE : Emphasis.WARNING);
        assertThat(prompt(view)).endsWith(well ? " n1* t7> " : " n1* t7 (degraded)> ");
    }

    @Test
    void allFiveAgreeThatAMinorityHasNoLeader() throws InterruptedException {
        ClusterView view = Views.of(member(Node.of(1).candidate()), dead(2), dead(3));

        assertThat(status(view)).contains("\"leader\":null", "\"silent\":[\"n2\",\"n3\"]");
        assertThat(clusterHealth(view, false)).contains("\"leader\":null", "\"health\":\"noquorum\"");
        assertThat(DoctorRows.problems(view)).contains("leader the cluster", "door n2", "door n3");
        assertThat(TopLines.of(view).get(0).text()).startsWith("demo: NO QUORUM");
        assertThat(prompt(view)).endsWith(" (no quorum)> ");
    }

    private static String status(ClusterView view) {
        return jsonWithoutSpaces(StatusCommand.result(Health.of(view), view.name(), Optional.empty()));
    }

    private static String clusterHealth(ClusterView view, boolean quorum) {
        return jsonWithoutSpaces(ClusterHealth.result(Health.of(view), quorum, Map.of(), Optional.empty()));
    }

    private static String prompt(ClusterView view) {
        ClusterChoice choice = new ClusterChoice(
                ClusterChoice.Source.CONNECT_OPTION,
                List.of(view.members().get(0).address()),
                Optional.empty());
        return ClusterSnapshot.of(choice, view, List.of(), List.of()).prompt();
    }

    private static String jsonWithoutSpaces(Result result) {
        return Rendered.printed(Format.JSON, OptionalInt.empty(), result).replaceAll("\\s", "");
    }
}
