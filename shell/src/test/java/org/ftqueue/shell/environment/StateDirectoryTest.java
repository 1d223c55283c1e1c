package org.ftqueue.shell.environment;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.ftqueue.client.NodeAddress;
import org.ftqueue.internal.discovery.ContextFile;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Each object stands for a process: what one of them makes current must not move the others. */
class StateDirectoryTest {
    @TempDir
    private Path temporary;

    private Path one;
    private Path two;
    private Path three;

    @BeforeEach
    void makeClusters() throws IOException {
        one = cluster("one");
        two = cluster("two");
        three = cluster("three");
    }

    @Test
    void aProcessStaysWithTheClusterThatItBeganWith() {
        choose(one, "one");
        StateDirectory shell = process();
        shell.settle();
        choose(two, "two");
        assertThat(shell.current()).contains("one");
        assertThat(process().current()).contains("two");
    }

    @Test
    void aProcessThatBeganWithoutAClusterTakesTheFirstOne() {
        StateDirectory shell = process();
        shell.settle();
        assertThat(shell.current()).isEmpty();
        choose(one, "one");
        assertThat(shell.current()).contains("one");
        choose(two, "two");
        assertThat(shell.current()).contains("one");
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
        shell.makeCurrent(shell.contexts().add(one, "one"));
        choose(two, "two");

        shell.replaceCurrent("two", "three");
        assertThat(shell.current()).contains("one");
        assertThat(process().current()).contains("three");

        shell.replaceCurrent("one", "two");
        assertThat(shell.current()).contains("two");
        assertThat(process().current()).contains("three");

        process().contexts().forget("three");
        assertThat(process().current()).isEmpty();
    }

    @Test
    void clustersAreKnownInTheOrderInWhichTheyWereChosen() {
        choose(one, "local");
        choose(two, "local");
        choose(three, "local");
        choose(one, "local");
        KnownContexts clusters = process().contexts();
        assertThat(clusters.names()).containsExactly("local-2", "local-3", "local");
        assertThat(clusters.before("local-3")).containsExactly("local-2");
        assertThat(clusters.before("local")).containsExactly("local-3", "local-2");
    }

    /** One was current before two, and is again before three; two is not what three took over from. */
    @Test
    void whatWasStoppedIsNotWhatWasCurrentBefore() {
        choose(one, "one");
        choose(two, "two");
        process().contexts().retire("two");
        process().replaceCurrent("two", "one");
        choose(three, "three");

        assertThat(process().contexts().before("three")).containsExactly("one", "two");
    }

    @Test
    void whatWasDeletedIsNotKnownAnyMore() throws IOException {
        choose(one, "local");
        chooseOffice();
        Files.delete(one.resolve(ClusterChoice.FILE));

        assertThat(process().contexts().names()).containsExactly("office");
        assertThat(choose(two, "local")).isEqualTo("local");
    }

    @Test
    void theNameOfADeletedClusterLeadsNoCommandToAnotherOne() throws IOException {
        choose(one, "local");
        Files.delete(one.resolve(ClusterChoice.FILE));

        assertThat(process().contexts().add(two, "local")).isEqualTo("local");
        assertThat(process().current()).isEmpty();
    }

    @Test
    void whatAnEarlierReleaseMadeCurrentIsKnown() throws IOException {
        Path file = temporary.resolve("state/current");
        Files.createDirectories(file.getParent());
        Files.writeString(file, one + "\n");
        assertThat(process().contexts().names()).containsExactly("one");
        choose(two, "two");
        assertThat(process().contexts().before("two")).containsExactly("one");
    }

    @Test
    void aClusterOfThisMachineIsStillMeantWhileTheCurrentOneIsElsewhere() {
        choose(one, "one");
        chooseOffice();
        assertThat(process().currentDirectory()).contains(one);
    }

    @Test
    void whatAnEarlierReleaseKnewByAddressBecomesAContext() throws IOException {
        Path state = Files.createDirectories(temporary.resolve("state"));
        Files.writeString(state.resolve("current"), "a:7201, b:7201\n");
        Files.writeString(state.resolve("clusters"), "one\t" + one + "\nc:7201\tc:7201\nprod\ta:7201, b:7201\n");
        Files.writeString(state.resolve("certificates"), "a:7201, b:7201\t\t/ann.key\t\t/ca.crt\tprod\n");
        StateDirectory open = process();
        open.settle();

        assertThat(process().current()).contains("prod");

        assertThat(open.current()).contains("prod");
        assertThat(process().contexts().names()).containsExactly("one", "c-7201", "prod");
        assertThat(state.toFile().list()).containsExactlyInAnyOrder("contexts", "current", "recent", "clusters.lock");
        assertThat(process().contexts().read("prod").text()).isEqualTo("""
                ftq-context: 1
                cluster: prod
                addresses: a:7201, b:7201
                authority-file: /ca.crt
                access-key-file: /ann.key
                """);
    }

    @Test
    void aProcessStaysWithItsClusterWhenAnotherOneGetsTheName() {
        choose(one, "shop");
        StateDirectory shell = process();
        shell.settle();
        process().contexts().rename("shop", "old");
        choose(two, "shop");
        assertThat(shell.currentDirectory()).contains(one);
        shell.makeCurrentHere("shop");
        assertThat(shell.currentDirectory()).contains(two);
    }

    @Test
    void theConversionMovesNoProcessAndNoValidName() throws IOException {
        Path state = Files.createDirectories(temporary.resolve("state"));
        Files.writeString(state.resolve("current"), one + "\n");
        Files.writeString(state.resolve("clusters"), "shop.dev\t" + one + "\nshop-dev\t" + two + "\n");
        StateDirectory shell = process();
        shell.settle();
        choose(three, "three");
        assertThat(shell.currentDirectory()).contains(one);
        assertThat(process().contexts().names()).containsExactly("shop-dev-2", "shop-dev", "three");
        assertThat(process().contexts().directoryOf("shop-dev")).contains(two);
    }

    private String choose(Path directory, String wish) {
        StateDirectory state = process();
        String name = state.contexts().add(directory, wish);
        state.makeCurrent(name);
        return name;
    }

    private void chooseOffice() {
        StateDirectory state = process();
        state.makeCurrent(state.contexts().put("office", ContextFile.of(NodeAddress.parseList("10.0.0.1:7201"))));
    }

    private StateDirectory process() {
        return new StateDirectory(temporary.resolve("state"));
    }

    private Path cluster(String name) throws IOException {
        Path directory = Files.createDirectory(temporary.resolve(name));
        Files.createFile(directory.resolve(ClusterChoice.FILE));
        return directory.toRealPath();
    }
}
