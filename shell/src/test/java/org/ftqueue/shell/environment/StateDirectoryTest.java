package org.ftqueue.shell.environment;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.ftqueue.client.NodeAddress;
import org.ftqueue.internal.discovery.ContextFile;
import org.ftqueue.shell.environment.KnownContexts.Known;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Each object stands for a process: what one of them makes current must not move the others. */
class StateDirectoryTest {
    @TempDir
    private Path temporary;

    private ClusterPlace one;
    private ClusterPlace two;
    private ClusterPlace three;

    @BeforeEach
    void makeClusters() throws IOException {
        one = cluster("one");
        two = cluster("two");
        three = cluster("three");
    }

    @Test
    void aProcessStaysWithTheClusterThatItBeganWith() {
        process().makeCurrent(one, "one");
        StateDirectory shell = process();
        shell.settle();
        process().makeCurrent(two, "two");
        assertThat(shell.current()).contains(one);
        assertThat(process().current()).contains(two);
    }

    @Test
    void aProcessThatBeganWithoutAClusterTakesTheFirstOne() {
        StateDirectory shell = process();
        shell.settle();
        assertThat(shell.current()).isEmpty();
        process().makeCurrent(one, "one");
        assertThat(shell.current()).contains(one);
        process().makeCurrent(two, "two");
        assertThat(shell.current()).contains(one);
    }

    @Test
    void dataCentresStayTheSameToo() {
        process().setCurrentRun(Path.of("/one"));
        StateDirectory shell = process();
        shell.settle();
        process().setCurrentRun(Path.of("/two"));
        assertThat(shell.currentRun()).contains(Path.of("/one"));
        assertThat(process().currentRun()).contains(Path.of("/two"));
    }

    @Test
    void oneThatIsReplacedIsReplacedWhereItWasCurrent() {
        StateDirectory shell = process();
        shell.makeCurrent(one, "one");
        process().makeCurrent(two, "two");
        shell.replaceCurrent(two, Optional.of(three));
        assertThat(shell.current()).contains(one);
        assertThat(process().current()).contains(three);
        shell.replaceCurrent(one, Optional.of(two));
        assertThat(shell.current()).contains(two);
        assertThat(process().current()).contains(three);
        process().replaceCurrent(three, Optional.empty());
        assertThat(process().current()).isEmpty();
    }

    @Test
    void clustersAreKnownInTheOrderInWhichTheyWereChosen() {
        process().makeCurrent(one, "local");
        process().makeCurrent(two, "local");
        process().makeCurrent(three, "local");
        process().makeCurrent(one, "local");
        KnownContexts clusters = process().contexts();
        assertThat(clusters.all())
                .containsExactly(new Known("local-2", two), new Known("local-3", three), new Known("local", one));
        assertThat(clusters.before(three)).extracting(Known::place).containsExactly(two);
        assertThat(clusters.before(one)).extracting(Known::place).containsExactly(three, two);
    }

    /** One was current before two, and is again before three; two is not what three took over from. */
    @Test
    void whatWasStoppedIsNotWhatWasCurrentBefore() {
        process().makeCurrent(one, "one");
        process().makeCurrent(two, "two");
        process().contexts().retire(two);
        process().replaceCurrent(two, Optional.of(one));
        process().makeCurrent(three, "three");
        assertThat(process().contexts().before(three)).extracting(Known::place).containsExactly(one, two);
        process().contexts().retire(new ClusterPlace("10.0.0.1:7201"));
        assertThat(process().contexts().all()).hasSize(3);
    }

    @Test
    void whatWasDeletedIsNotKnownAnyMore() throws IOException {
        process().makeCurrent(one, "local");
        chooseOffice();
        Files.delete(one.directory().orElseThrow().resolve(ClusterChoice.FILE));
        assertThat(process().contexts().all()).extracting(Known::name).containsExactly("office");
        assertThat(process().makeCurrent(two, "local").name()).isEqualTo("local");
    }

    @Test
    void whatAnEarlierReleaseMadeCurrentIsKnown() throws IOException {
        Path file = temporary.resolve("state/current");
        Files.createDirectories(file.getParent());
        Files.writeString(file, one + "\n");
        assertThat(process().contexts().all()).containsExactly(new Known("one", one));
        process().makeCurrent(two, "two");
        assertThat(process().contexts().before(two)).containsExactly(new Known("one", one));
    }

    @Test
    void aClusterOfThisMachineIsStillMeantWhileTheCurrentOneIsElsewhere() {
        process().makeCurrent(one, "one");
        chooseOffice();
        assertThat(process().currentDirectory()).isEqualTo(one.directory());
    }

    @Test
    void whatTheLastReleaseKnewByAddressBecomesAContext() throws IOException {
        Path state = Files.createDirectories(temporary.resolve("state"));
        Files.writeString(state.resolve("current"), "a:7201, b:7201\n");
        Files.writeString(state.resolve("clusters"), "one\t" + one + "\nc:7201\tc:7201\nprod\ta:7201, b:7201\n");
        Files.writeString(state.resolve("certificates"), "a:7201, b:7201\t\t/ann.key\t\t/ca.crt\tprod\n");
        StateDirectory open = process();
        open.settle();

        assertThat(process().current()).contains(new ClusterPlace("prod"));

        assertThat(open.current()).contains(new ClusterPlace("prod"));
        assertThat(process().contexts().all()).extracting(Known::name).containsExactly("one", "c-7201", "prod");
        assertThat(process().contexts().read("prod").content().text()).isEqualTo("""
                ftq-context: 1
                cluster: prod
                addresses: a:7201, b:7201
                authority-file: /ca.crt
                access-key-file: /ann.key
                """);
    }

    @Test
    void onlyDirectoriesLeaveAFullList() throws IOException {
        chooseOffice();
        for (int i = 0; i <= 50; i++) {
            process().makeCurrent(cluster("c" + i), "c" + i);
        }
        assertThat(process().contexts().all())
                .extracting(Known::name)
                .hasSize(51)
                .startsWith("office", "c1");
    }

    private void chooseOffice() {
        StateDirectory state = process();
        state.makeCurrent(state.contexts().put("office", ContextFile.of(NodeAddress.parseList("10.0.0.1:7201"))));
    }

    private StateDirectory process() {
        return new StateDirectory(temporary.resolve("state"));
    }

    private ClusterPlace cluster(String name) throws IOException {
        Path directory = Files.createDirectory(temporary.resolve(name));
        Files.createFile(directory.resolve(ClusterChoice.FILE));
        return ClusterPlace.of(directory);
    }
}
