package org.ftqueue.lab.clock.log;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.ftqueue.lab.clock.Event;
import org.ftqueue.lab.clock.RunSettings;
import org.ftqueue.lab.clock.VirtualRun;
import org.ftqueue.lab.clock.analysis.ClockCondition;
import org.ftqueue.lab.clock.plan.RunPlan;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RunDirectoryTest {
    private static final RunPlan PLAN = new RunPlan(RunSettings.of(List.of(1, 3, 6), 20), 11, RunPlan.World.VIRTUAL);

    @TempDir
    private Path temporary;

    private RunDirectory made(String name) throws IOException {
        RunDirectory directory = new RunDirectory(temporary.resolve(name));
        RunRecord record = VirtualRecording.make(PLAN, directory);
        directory.finish(record, directory.read(record));
        return directory;
    }

    private static Map<String, String> files(RunDirectory directory) throws IOException {
        Map<String, String> texts = new TreeMap<>();
        try (Stream<Path> files = Files.list(directory.path())) {
            for (Path file : files.toList()) {
                texts.put(file.getFileName().toString(), Files.readString(file));
            }
        }
        return texts;
    }

    @Test
    void aRunIsReadAsItHappened() throws IOException {
        List<Event> events = new ArrayList<>();
        VirtualRun.run(PLAN.settings(), PLAN.seed(), events::add);
        RecordedRun run = made("run").read();
        assertThat(run.events()).isEqualTo(events);
        assertThat(run.plan()).isEqualTo(PLAN);
        assertThat(run.durationNanos()).isEqualTo(PLAN.settings().durationNanos());
        assertThat(run.missing()).isEmpty();
        assertThat(ClockCondition.violations(run.events())).isEmpty();
    }

    @Test
    void theSamePlanLeavesTheSameBytes() throws IOException {
        assertThat(files(made("one")))
                .isEqualTo(files(made("other")))
                .containsOnlyKeys("run.yaml", "A.csv", "B.csv", "C.csv", "run.shiviz");
    }

    @Test
    void aRunIsNotWrittenOver() throws IOException {
        RunDirectory directory = made("run");
        assertThatExceptionOfType(IOException.class)
                .isThrownBy(() -> VirtualRecording.make(PLAN, directory))
                .withMessageContaining("holds a run already");
    }

    @Test
    void halfALineIsLeftOutAndNamed() throws IOException {
        RunDirectory directory = made("run");
        int whole = directory.read().events().size();
        Files.writeString(directory.log(1), "B,61,199", StandardOpenOption.APPEND);
        RecordedRun run = directory.read();
        assertThat(run.events()).hasSize(whole);
        assertThat(run.missing()).containsExactly("the last line of B.csv is incomplete");
    }

    @Test
    void aMachineThatEndedEarlyIsNamed() throws IOException {
        RunDirectory directory = made("run");
        List<String> lines = Files.readAllLines(directory.log(0));
        Files.write(directory.log(0), lines.subList(0, 11));
        assertThat(directory.read().missing())
                .singleElement()
                .asString()
                .startsWith("the log of A ends at 9.")
                .endsWith(" of 20.000 s");
        Files.delete(directory.log(0));
        assertThat(directory.read().missing())
                .contains("there is no A.csv", "the log of A ends at 0.000 s of 20.000 s");
    }

    /** A machine logs a send before it sends, so this is somebody's editor, and no drawing is made of it. */
    @Test
    void messagesThatNobodySentAreCounted() throws IOException {
        RunDirectory directory = made("run");
        Files.write(directory.log(2), Files.readAllLines(directory.log(2)).subList(0, 60));
        RecordedRun run = directory.read();
        assertThat(run.missing())
                .anyMatch(line -> line.endsWith("messages were received, but no log has an earlier send for them"));
        Files.delete(directory.path().resolve("run.shiviz"));
        directory.finish(new RunRecord(PLAN, run.beganAt(), OptionalLong.of(1)), run);
        assertThat(directory.path().resolve("run.shiviz")).doesNotExist();
    }

    @Test
    void aRunWhoseEndNobodyNotedLastsUntilItsLastEvent() throws IOException {
        RunDirectory directory = made("run");
        directory.note(new RunRecord(PLAN, Optional.empty(), OptionalLong.empty()));
        RecordedRun run = directory.read();
        assertThat(run.durationNanos())
                .isEqualTo(run.events().get(run.events().size() - 1).timeNanos() + 1);
        assertThat(run.missing())
                .containsExactly("the end of the run was not recorded, so the time of its last event is used");
    }

    @Test
    void aLineThatIsNotTheNextEventIsRefusedByFileAndLine() throws IOException {
        RunDirectory directory = made("run");
        List<String> lines = new ArrayList<>(Files.readAllLines(directory.log(1)));
        lines.remove(4);
        Files.write(directory.log(1), lines);
        assertThatIllegalArgumentException()
                .isThrownBy(directory::read)
                .withMessage(directory.log(1) + ":5: expected event 4 of machine B here");
        Files.writeString(directory.log(1), "hello\n");
        assertThatIllegalArgumentException().isThrownBy(directory::read).withMessageContaining("B.csv:1: is not");
    }

    @Test
    void aFileOfAnotherFormIsRefused() throws IOException {
        RunDirectory directory = made("run");
        Path file = directory.path().resolve("run.yaml");
        Files.writeString(file, Files.readString(file).replace("form: 2", "form: 3"));
        assertThatIllegalArgumentException().isThrownBy(directory::read).withMessageContaining("form");
    }

    @Test
    void anInterruptEndsAVirtualRunWithCompleteLogs() throws IOException {
        RunDirectory directory = new RunDirectory(temporary.resolve("early"));
        Thread.currentThread().interrupt();
        RunRecord record = VirtualRecording.make(PLAN, directory);
        assertThat(Thread.interrupted()).isFalse();
        RecordedRun run = directory.read(record);
        assertThat(run.events()).hasSize(1);
        assertThat(run.missing()).singleElement().asString().startsWith("the run was stopped after");
    }

    /** Ctrl-C comes while the logs of a run are being read, which is most of the time in an experiment in virtual time. */
    @Test
    void anInterruptDoesNotKeepARunFromBeingReadAndFinished() throws IOException {
        RunDirectory directory = made("run");
        Thread.currentThread().interrupt();
        RecordedRun run = directory.read();
        directory.finish(new RunRecord(PLAN, run.beganAt(), OptionalLong.of(1)), run);
        assertThat(Thread.interrupted()).isTrue();
        assertThat(run.missing()).isEmpty();
    }

    @Test
    void runsOfASeriesComeInTheOrderOfTheirNumbers() throws IOException {
        for (String name : List.of("b/run-2", "b/run-10", "a/run-1", "b/notes")) {
            made(name);
        }
        List<Series> all = Series.read(temporary);
        assertThat(all).extracting(Series::name).containsExactly("a", "b");
        assertThat(all.get(1).runs()).hasSize(2);
        assertThat(Series.read(temporary.resolve("a/run-1")))
                .singleElement()
                .extracting(Series::name)
                .isEqualTo("");
    }
}
