package org.ftqueue.shell.command.doctor;

import static org.assertj.core.api.Assertions.assertThat;
import static org.ftqueue.shell.command.doctor.Verdict.FAILED;
import static org.ftqueue.shell.command.doctor.Verdict.OK;
import static org.ftqueue.shell.command.doctor.Verdict.WARNING;
import static org.ftqueue.shell.environment.Views.dead;
import static org.ftqueue.shell.environment.Views.healthy;
import static org.ftqueue.shell.environment.Views.id;
import static org.ftqueue.shell.environment.Views.member;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Supplier;
import org.ftqueue.config.NodeConfig;
import org.ftqueue.internal.cluster.Level;
import org.ftqueue.internal.cluster.NodeLevels;
import org.ftqueue.report.NodeClocks;
import org.ftqueue.shell.environment.ClusterView;
import org.ftqueue.shell.environment.Views;
import org.ftqueue.shell.environment.Views.Node;
import org.ftqueue.shell.health.Health;
import org.junit.jupiter.api.Test;

/** What each check says of a cluster that answers in a certain way. */
class ClusterChecksTest {
    private static final NodeConfig N1 = new NodeConfig(id(1), "127.0.0.1", 7101, 7201);

    @Test
    void aHealthyClusterHasNoFindingThatIsNotOk() {
        List<Check> checks = List.of(
                HealthChecks.nodes(judged(healthy()), Optional.empty()),
                AgreementChecks.cluster(Views::healthy),
                AgreementChecks.version(Views::healthy, "0.1.0"),
                HealthChecks.leader(judged(healthy()), Views::healthy),
                HealthChecks.connections(judged(healthy())),
                HealthChecks.lag(judged(healthy())));
        assertThat(checks).allSatisfy(check -> {
            assertThat(check.examine()).isNotEmpty();
            assertThat(verdicts(check.examine())).containsOnly(OK);
        });
    }

    @Test
    void manySessionsAreAWarning() {
        ClusterView few = Views.of(member(Node.of(1).leads().sessions(19_999)));
        ClusterView many = Views.of(member(Node.of(1).leads().sessions(20_000)));

        assertThat(verdicts(new SessionsCheck(() -> few).examine())).containsExactly(OK);
        assertThat(verdicts(new SessionsCheck(() -> many).examine())).containsExactly(WARNING);
    }

    @Test
    void aLowerLevelIsSaidToHoldWorkersBack() {
        ClusterView view = Views.of(member(Node.of(1).leads().levels(new NodeLevels(Level.SECOND, Level.THIRD))));
        assertThat(only(AgreementChecks.level(() -> view)).finding())
                .isEqualTo(
                        "at level 2, and every node supports 3; workers of this version wait, and jobs are not checked");
    }

    @Test
    void aDeadNodeIsARow() {
        ClusterView view = Views.of(member(Node.of(1).leads()), member(Node.of(2)), dead(3));
        assertThat(verdicts(doors(Optional.empty(), view))).containsExactly(OK, OK, FAILED);
        assertThat(verdicts(doors(Optional.of(id(3)), view)))
                .as("nobody expects the node that is to be started")
                .containsExactly(OK, OK, WARNING);
        assertThat(doors(Optional.of(id(2)), view).get(2).verdict()).isEqualTo(FAILED);
    }

    @Test
    void beforeTheFirstStartNobodyNeedsToAnswer() {
        ClusterView view = Views.of(dead(1), dead(2), dead(3));
        assertThat(verdicts(doors(Optional.of(id(1)), view))).containsOnly(WARNING);
        assertThat(verdicts(doors(Optional.empty(), view))).containsOnly(FAILED);
        assertThat(rows(AgreementChecks.cluster(() -> view))).isEmpty();
        assertThat(rows(HealthChecks.leader(judged(view), () -> view))).isEmpty();
    }

    @Test
    void silenceIsNoReasonToBootstrap() {
        assertThat(doors(Optional.of(id(1)), Views.of(dead(1), dead(2), dead(3))))
                .extracting(Finding::remedy)
                .allSatisfy(remedy -> assertThat(remedy).contains("--deadline").doesNotContain("--bootstrap"));
    }

    @Test
    void onlyAWrongClockIsNamed() {
        NodeClocks near = new NodeClocks(Map.of(id(1), 0L, id(2), 2_000L));
        assertThat(only(new TimeOfDayCheck(() -> Optional.of(near))).verdict()).isEqualTo(OK);
        NodeClocks far = new NodeClocks(Map.of(id(1), 0L, id(2), -7_200_000L));
        assertThat(only(new TimeOfDayCheck(() -> Optional.of(far))))
                .extracting(Finding::subject, Finding::verdict, Finding::finding)
                .containsExactly("n2", FAILED, "its clock is 2.0 hours behind");
    }

    @Test
    void aClosedNodeHasFailedAndAnElectingOneIsWarnedOf() {
        ClusterView view = Views.of(
                member(Node.of(1).leads()),
                member(Node.of(2).candidate()),
                member(Node.of(3).state("closed")));
        assertThat(verdicts(doors(Optional.empty(), view))).containsExactly(OK, WARNING, FAILED);
    }

    @Test
    void nodesOfAnotherClusterAreNamed() {
        ClusterView two =
                Views.of(member(Node.of(1).leads()), member(Node.of(2).clusterId(Optional.of(new UUID(9, 9)))));
        Finding finding = only(AgreementChecks.cluster(() -> two));
        assertThat(finding.verdict()).isEqualTo(FAILED);
        assertThat(finding.finding()).contains("-000000000002: n1", "-000000000009: n2");
        ClusterView young =
                Views.of(member(Node.of(1).leads()), member(Node.of(2).clusterId(Optional.empty())));
        assertThat(only(AgreementChecks.cluster(() -> young)).verdict()).isEqualTo(WARNING);
    }

    @Test
    void anotherVersionIsNamed() {
        ClusterView mixed =
                Views.of(member(Node.of(1).leads()), member(Node.of(2).version("0.0.9")));
        Finding finding = only(AgreementChecks.version(() -> mixed, "0.1.0"));
        assertThat(finding.verdict()).isEqualTo(WARNING);
        assertThat(finding.finding()).isEqualTo("0.0.9: n2; 0.1.0: n1, this ftq");
        assertThat(only(AgreementChecks.version(Views::healthy, "0.2.0")).verdict())
                .isEqualTo(WARNING);
    }

    @Test
    void noLeaderTellsHowManyNodesAreMissing() {
        ClusterView one = Views.of(member(Node.of(1).candidate()), dead(2), dead(3));
        Finding finding = only(HealthChecks.leader(judged(one), () -> one));
        assertThat(finding.verdict()).isEqualTo(FAILED);
        assertThat(finding.remedy()).startsWith("start 1 more");
        ClusterView two =
                Views.of(member(Node.of(1).candidate()), member(Node.of(2).candidate()), dead(3));
        assertThat(only(HealthChecks.leader(judged(two), () -> two)).remedy()).startsWith("wait");
    }

    @Test
    void aTermThatGrowsIsWarnedOf() {
        ClusterView later =
                Views.of(member(Node.of(1).leads().inTerm(9)), member(Node.of(2).inTerm(9)));
        Finding finding = only(HealthChecks.leader(judged(healthy()), () -> later));
        assertThat(finding.verdict()).isEqualTo(WARNING);
        assertThat(finding.finding()).contains("term 7", "the term was 9");
    }

    @Test
    void twoLeadersAreWarnedOf() {
        ClusterView view =
                Views.of(member(Node.of(1).leads()), member(Node.of(2).leads().inTerm(8)), member(Node.of(3)));
        assertThat(only(HealthChecks.leader(judged(view), () -> view)).finding())
                .contains("n1, n2", "term is 8");
    }

    @Test
    void aSilentPairIsNamedInItsDirection() {
        ClusterView view = Views.of(
                member(Node.of(1).leads().hears(0, 12, 4_000)),
                member(Node.of(2).hears(5, 0, -1)),
                member(Node.of(3).hears(6, -1, 0)));
        List<Finding> failed = rows(HealthChecks.connections(judged(view))).stream()
                .filter(finding -> finding.verdict() == FAILED)
                .toList();
        assertThat(failed).hasSize(1);
        assertThat(failed.get(0).subject()).isEqualTo("n3 -> n1");
        assertThat(failed.get(0).finding()).isEqualTo("n1 has not heard n3 for 4000 ms, although n3 answers here");
        assertThat(failed.get(0).remedy()).contains("127.0.0.1:7103");
    }

    @Test
    void aPairOfFollowersIsNotExpectedToTalk() {
        assertThat(rows(HealthChecks.connections(judged(healthy()))))
                .extracting(Finding::finding)
                .containsExactly("it heard n2 12 ms ago, n3 8 ms ago", "it heard n1 5 ms ago", "it heard n1 6 ms ago");
    }

    @Test
    void aLeaderOrAFollowerThatNeverHeardTheOtherIsNamed() {
        ClusterView view = Views.of(
                member(Node.of(1).leads().hears(0, -1, 8)), member(Node.of(2).hears(-1, 0, -1)), dead(3));
        assertThat(rows(HealthChecks.connections(judged(view))))
                .filteredOn(finding -> finding.verdict() == FAILED)
                .extracting(Finding::subject)
                .containsExactly("n2 -> n1", "n1 -> n2");
    }

    @Test
    void aNodeThatHearsNobodyIsNamed() {
        ClusterView view = Views.of(
                member(Node.of(1).leads()),
                member(Node.of(2)),
                member(Node.of(3).candidate().hears(-1, -1, 0)));
        assertThat(rows(HealthChecks.connections(judged(view))))
                .filteredOn(finding -> finding.verdict() == WARNING)
                .extracting(Finding::finding)
                .containsExactly("it is candidate and hears from no other node");
    }

    @Test
    void aNodeFarBehindIsWarnedOf() {
        ClusterView view = Views.of(
                member(Node.of(1).leads().applied(100)), member(Node.of(2).applied(-900)), dead(3));
        assertThat(verdicts(rows(HealthChecks.lag(judged(view))))).containsExactly(OK, OK);
        ClusterView far = Views.of(member(Node.of(1).leads()), member(Node.of(2).applied(-901)));
        assertThat(verdicts(rows(HealthChecks.lag(judged(far))))).containsExactly(OK, WARNING);
    }

    @Test
    void aPortIsFreeOrTheNodesOwn() {
        assertThat(verdicts(ports(PortsCheck.Use.FREE, Views.of(dead(1))))).containsOnly(OK);
        assertThat(ports(PortsCheck.Use.TAKEN, healthy()))
                .extracting(Finding::finding)
                .containsExactly(
                        "127.0.0.1:7101 is in use by n1 itself (pid 4001)",
                        "127.0.0.1:7201 is in use by n1 itself (pid 4001)");
        assertThat(verdicts(ports(PortsCheck.Use.TAKEN, Views.of(dead(1), member(Node.of(2))))))
                .containsOnly(FAILED);
        assertThat(verdicts(
                        new PortsCheck("other", N1, (host, port) -> PortsCheck.Use.TAKEN, Views::healthy).examine()))
                .as("an n1 of another cluster")
                .containsOnly(FAILED);
    }

    @Test
    void aHostThatIsNotHereIsNoPlaceToListen() {
        assertThat(ports(PortsCheck.Use.ELSEWHERE, healthy()).get(0).finding())
                .isEqualTo("127.0.0.1 is not an address of this machine");
        assertThat(ports(PortsCheck.Use.UNKNOWN_HOST, healthy()).get(0).verdict())
                .isEqualTo(FAILED);
    }

    private static List<Finding> ports(PortsCheck.Use use, ClusterView view) {
        return new PortsCheck("demo", N1, (host, port) -> use, () -> view).examine();
    }

    private static List<Finding> doors(Optional<org.ftqueue.api.NodeId> toStart, ClusterView view) {
        return rows(HealthChecks.nodes(judged(view), toStart));
    }

    private static List<Verdict> verdicts(List<Finding> findings) {
        return findings.stream().map(Finding::verdict).toList();
    }

    private static Supplier<Health> judged(ClusterView view) {
        return () -> Health.of(view);
    }

    private static Finding only(Check check) {
        assertThat(rows(check)).hasSize(1);
        return rows(check).get(0);
    }

    private static List<Finding> rows(Check check) {
        try {
            return check.examine();
        } catch (Exception e) {
            throw new AssertionError(e);
        }
    }
}
