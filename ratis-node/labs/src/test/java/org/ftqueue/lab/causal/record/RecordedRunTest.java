package org.ftqueue.lab.causal.record;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RecordedRunTest {
    @TempDir
    private Path directory;

    @Test
    void everyLineIsRead() throws IOException {
        RecordedRun run = RecordedRun.read(RecordFiles.ring());
        assertThat(run.run()).isEqualTo("ring");
        assertThat(run.byDataCentre()).containsOnlyKeys(1, 2, 3);
        assertThat(run.byDataCentre().values().stream().mapToInt(List::size).sum())
                .isEqualTo(44);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '~',
            value = {
                "\"kind\":\"stall\" | \"kind\":\"stxll\" | is of the unknown kind 'stxll'",
                "\"number\":1} | \"number\":0} | writes count from 1; there is no 0",
                "\"wins\":true | \"wins\":\"true\" | 'wins' is not true or false",
                "\"wins\":true | \"gone\":true | has no 'wins'",
                "\"form\":1 | \"form\":2 | has format 2; this program reads format 1",
                "\"dataCentres\":3 | \"dataCentres\":4 | of 4 of run 'ring' among those of",
                "\"stalledNanos\":3898000000 | \"stalledNanos\": | is not a JSON object",
            })
    void aDamagedLineIsNamed(String sound, String damaged, String why) throws IOException {
        RecordFiles.ring(directory, 3, text -> text.replace(sound, damaged));
        assertThatThrownBy(() -> RecordedRun.read(directory))
                .isInstanceOf(RecordException.class)
                .hasMessageStartingWith(directory.resolve("3/record.jsonl").toString())
                .hasMessageContaining(why);
    }

    @Test
    void aRecordThatAnEditorSavedSaysTheSame() throws IOException {
        RecordFiles.ring(directory, 3, text -> "\uFEFF" + text.replace("\n", "\r\n") + "\r\n\r\n");
        assertThat(RecordedRun.read(directory).byDataCentre())
                .isEqualTo(RecordedRun.read(RecordFiles.ring()).byDataCentre());
    }

    @Test
    void halfALineAtTheEndIsNoDamageAndElsewhereIs() throws IOException {
        int all = RecordedRun.read(RecordFiles.ring()).byDataCentre().get(3).size();
        RecordFiles.ring(directory, 3, text -> text.substring(0, text.length() - 20));
        assertThat(RecordedRun.read(directory).byDataCentre().get(3)).hasSize(all - 1);
        RecordFiles.ring(directory, 3, text -> text.replace("\"stalledNanos\":3898000000}", "\"stalledNa"));
        assertThatThrownBy(() -> RecordedRun.read(directory)).hasMessageContaining("is cut off");
    }

    @Test
    void whatDoesNotBelongTogetherIsRefused() throws IOException {
        RecordFiles.ring(directory, 2, UnaryOperator.identity());
        Files.delete(directory.resolve("2/record.jsonl"));
        assertThatThrownBy(() -> RecordedRun.read(directory))
                .hasMessage(
                        "the record of data centre 2 is missing in " + directory + "; run 'ring' has 3 data centres");
        Files.copy(directory.resolve("1/record.jsonl"), directory.resolve("2/record.jsonl"));
        assertThatThrownBy(() -> RecordedRun.read(directory)).hasMessageContaining("a second record of data centre 1");
        RecordFiles.ring(directory, 2, text -> text.replace("\"run\":\"ring\"", "\"run\":\"other\""));
        assertThatThrownBy(() -> RecordedRun.read(directory)).hasMessageContaining("of run 'other' among those of");
        RecordFiles.ring(directory, 1, text -> text.substring(text.indexOf('\n') + 1));
        assertThatThrownBy(() -> RecordedRun.read(directory)).hasMessageContaining("a record begins with a start");
    }

    @Test
    void anEmptyDirectoryHasNoRun() {
        assertThatThrownBy(() -> RecordedRun.read(directory))
                .hasMessage("there is no record.jsonl of a data centre in " + directory);
    }
}
