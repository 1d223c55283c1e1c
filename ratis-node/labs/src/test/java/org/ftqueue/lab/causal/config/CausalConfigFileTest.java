package org.ftqueue.lab.causal.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.ftqueue.config.ConfigException;
import org.ftqueue.config.Overrides;
import org.ftqueue.lab.sequencer.config.GroupConfigFile;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class CausalConfigFileTest {
    private static final String GOOD = """
            run: demo
            seed: 7
            dataCentres:
              - {id: 2, host: 10.0.0.2, bind: 0.0.0.0, port: 7701}
              - {id: 1, host: 10.0.0.1, port: 7701}
            links:
              2->1: 250ms
              1->2: 1s..5s
            prerequisites:
              found: lost
              "a key: with ' all": found
            """;

    private static final CausalConfig RECORDS = new CausalConfig(
            "demo",
            List.of(new DataCentreConfig(1, "10.0.0.1", 7701), new DataCentreConfig(2, "10.0.0.2", "0.0.0.0", 7701)),
            List.of(new LinkConfig(1, 2, LinkDelay.parse("1s..5s")), new LinkConfig(2, 1, LinkDelay.parse("250ms"))),
            Map.of("found", "lost", "a key: with ' all", "found"),
            7);

    private static final String TWO = "run: r\ndataCentres: [{id: 1, port: 9001}, {id: 2, port: 9002}]\n";

    private static EffectiveCausal parse(String yaml, String... flags) {
        return CausalConfigFile.parse("run.yaml", yaml, new Overrides(List.of(flags), Map.of()));
    }

    private static List<String> mistakes(String yaml, String... flags) {
        ConfigException thrown = catchThrowableOfType(ConfigException.class, () -> parse(yaml, flags));
        assertThat(thrown).as("mistakes in%n%s", yaml).isNotNull();
        return thrown.mistakes();
    }

    @Test
    void aFileIsItsRecords() {
        assertThat(parse(GOOD).config()).isEqualTo(RECORDS);
        assertThat(RECORDS.delay(1, 2)).hasToString("1s..5s");
        assertThat(RECORDS.delay(2, 2)).isEqualTo(LinkDelay.NONE);
    }

    @Test
    void whatIsWrittenReadsTheSameAgain() {
        assertThat(parse(CausalConfigFile.write(RECORDS)).config()).isEqualTo(RECORDS);
    }

    @Test
    void whatIsLeftOutHolds() {
        CausalConfig config = parse(TWO).config();
        assertThat(config.links()).isEmpty();
        assertThat(config.prerequisites()).isEmpty();
        assertThat(config.dataCentre(2).address()).isEqualTo("127.0.0.1:9002");
        assertThatThrownBy(() -> config.dataCentre(3)).hasMessage("there is no data centre 3; there are 1 to 2");
    }

    @Test
    void aFlagNamesALinkAsTheFileDoes() {
        assertThat(parse(GOOD, "links.1->2=0s", "dataCentres.1.port=1").config().delay(1, 2))
                .isEqualTo(LinkDelay.NONE);
        assertThat(mistakes(GOOD, "link.1->2=0s")).singleElement().asString().contains("unknown key");
    }

    @Test
    void theExampleHasEveryKeyAndIsGood() {
        String example = CausalExample.of(3);
        assertThat(parse(example).config().dataCentres()).hasSize(3);
        assertThat(parse(example).config().prerequisites()).isEqualTo(CausalConfig.RING);
        String uncommented = example.replaceAll("(?m)^( *)#(\\w)", "$1$2");
        assertThat(parse(uncommented).config().delay(1, 3)).hasToString("1s..5s");
    }

    @Test
    void theShippedFileIsGood() {
        Path shipped = Path.of("../../conf/causal-3.yaml");
        assertThat(CausalConfigFile.describesDataCentres(shipped)).isTrue();
        assertThat(CausalConfigFile.read(shipped).delay(1, 3)).hasToString("5s");
        assertThat(GroupConfigFile.describesGroup(shipped)).isFalse();
        assertThat(CausalConfigFile.describesDataCentres(Path.of("../../conf/raft-3.yaml")))
                .isFalse();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            links: {1->3: 5s}          | 'links.1->3' must lead from one to another of data centres 1 to 2
            links: {1->1: 5s}          | 'links.1->1' must lead from one to another of data centres 1 to 2
            links: {1-2: 5s}           | 'links.1-2' is not the name of a link; that from data centre 1 to 3 is 1->3
            links: {1->2: 5}           | 'links.1->2' must be a delay up to an hour such as 250ms, 5s or 1s..5s, not '5'
            links: {1->2: 5s..1s}      | 'links.1->2' must be a delay up to an hour such as 250ms, 5s or 1s..5s, not '5s..1s'
            links: {1->2: 2000000s}    | 'links.1->2' must be a delay up to an hour such as 250ms, 5s or 1s..5s, not '2000000s'
            links: [5s]                | links must be a mapping
            prerequisites: {a: b, b: a} | 'prerequisites.a' is part of a cycle of prerequisites, so its writes would never be shown
            prerequisites: {a: a}      | 'prerequisites.a' is part of a cycle of prerequisites, so its writes would never be shown
            prerequisites: {a: [b]}    | 'prerequisites.a' must be a single value
            sed: 3                     | unknown key 'sed'; did you mean 'seed'?
            """)
    void aMistakeIsALineWithItsPlace(String line, String mistake) {
        assertThat(mistakes(TWO + line + "\n").get(0)).isEqualTo("run.yaml:3: " + mistake);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            {id: 1, port: 9001} | data centre 1 is listed twice
            {id: 3, port: 9003} | 'dataCentres.3.id' cannot be 3: the ids of 2 data centres are 1 to 2, and data centre 2 is missing
            {id: 0, port: 9003} | 'dataCentres[1].id' must be the id of a data centre: 1, 2, 3 and so on, not '0'
            {id: 2, port: 9001} | 'dataCentres.2.port' gives 127.0.0.1:9001, which is already used by data centre 1
            """)
    void dataCentresAreNumberedAndApart(String second, String mistake) {
        assertThat(mistakes("run: r\ndataCentres:\n  - {id: 1, port: 9001}\n  - " + second + "\n"))
                .containsExactly("run.yaml:4: " + mistake);
    }

    @ParameterizedTest
    @CsvSource({"0s,0s", "0ms,0s", "1500ms,1500ms", "1.5s,1500ms", "2000ms,2s", "1s..5s,1s..5s", "500ms..2s,500ms..2s"})
    void aDelayIsWrittenInOneWay(String text, String written) {
        assertThat(LinkDelay.parse(text)).hasToString(written);
        assertThat(LinkDelay.parse(written)).isEqualTo(LinkDelay.parse(text));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "5", "5q", "-1s", "s", "1..5s", "..", "1.2.3s", "1s..", "NaNs", "9999999999999s"})
    void whatIsNoDelayIsRefused(String text) {
        assertThatThrownBy(() -> LinkDelay.parse(text))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("delay");
    }
}
