package org.ftqueue.shell.command.labs.sequencer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.ftqueue.lab.sequencer.net.DatagramFaults;
import org.ftqueue.lab.sequencer.net.DatagramFaults.Direction;
import org.ftqueue.shell.environment.Failure;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

class FaultOptionsTest {

    private static FaultOptions parse(String... words) {
        return CommandLine.populateCommand(new FaultOptions(), words);
    }

    @Test
    void nothingSaidIsNothingDone() {
        FaultOptions none = parse();
        assertThat(none.of(0)).isEqualTo(DatagramFaults.NONE);
        assertThat(none.seed()).isEmpty();
        assertThat(none.words()).isEmpty();
    }

    @Test
    void everythingSaidIsDone() {
        FaultOptions all = parse(
                "--loss",
                "0.1",
                "--duplicate=5%",
                "--reorder",
                ".2",
                "--delay",
                "5..20",
                "--direction",
                "In",
                "--seed=-7");
        assertThat(all.of(0)).isEqualTo(new DatagramFaults(0.1, 0.05, 0.2, 5, 20, Direction.IN, -7));
    }

    /** A local group hands its options on to its members: what they draw must be what was asked for. */
    @ParameterizedTest
    @ValueSource(strings = {"--loss=0.1 --seed=3", "--delay=5 --seed=-1", "--reorder=1 --direction=out", "--loss=33%"})
    void wordsMeanTheSameAgain(String line) {
        FaultOptions said = parse(line.split(" "));
        FaultOptions again = parse(said.words().toArray(String[]::new));
        assertThat(again.of(2)).isEqualTo(said.of(2));
        assertThat(again.seed()).isEqualTo(said.seed()).isPresent();
    }

    @Test
    void membersDrawChancesOfTheirOwn() {
        FaultOptions one = parse("--loss=0.1", "--seed=3");
        assertThat(one.of(0).seed()).isNotEqualTo(one.of(1).seed());
    }

    @Test
    void aSeedIsDrawnOnce() {
        FaultOptions unseeded = parse("--loss=0.1");
        assertThat(unseeded.seed()).isEqualTo(unseeded.seed());
    }

    @ParameterizedTest
    @CsvSource({"0, 0", "1, 1", "100%, 1", "0.5, 0.5", "12.5%, 0.125", ".25, 0.25"})
    void sharesAreFractionsOrPercent(String text, double share) {
        assertThat(parse("--loss", text, "--seed=1").of(0).loss()).isEqualTo(share);
    }

    @ParameterizedTest
    @ValueSource(strings = {"1.1", "10", "101%", "-0.1", "%", ".", "a", "1e-1", ""})
    void nothingElseIsAShare(String text) {
        assertThatThrownBy(() -> parse("--loss=" + text))
                .hasMessageContaining("is not a fraction; write a tenth as 0.1 or 10%");
    }

    @ParameterizedTest
    @CsvSource({"7, 7, 7", "0..5, 0, 5", "5ms..20ms, 5, 20"})
    void delaysAreRangesOfMilliseconds(String text, int min, int max) {
        DatagramFaults faults = parse("--delay", text, "--seed=1").of(0);
        assertThat(faults.minDelayMillis()).isEqualTo(min);
        assertThat(faults.maxDelayMillis()).isEqualTo(max);
    }

    @Test
    void aDirectionWithoutADangerIsAMistake() {
        assertThatThrownBy(() -> parse("--direction=in").of(0))
                .isInstanceOf(Failure.class)
                .hasMessage("--direction has no effect by itself; add --loss, --duplicate, --reorder or --delay");
    }
}
