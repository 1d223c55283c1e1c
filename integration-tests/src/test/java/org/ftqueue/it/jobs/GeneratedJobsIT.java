package org.ftqueue.it.jobs;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.ftqueue.Tier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/**
 * Ends generated jobs at each of their points, on the real workers. Each committed write and its pushes must exist once, and a done job must
 * lack none. {@code -Dftq.seed=N -Dftq.programs=1} repeats the cases of one program in the same tier, though not the timing of its threads.
 */
class GeneratedJobsIT {
    private static final int PROGRAMS = Integer.getInteger("ftq.programs", Tier.sized(12, 50));

    /** The second tier has time for only some points of each program. */
    private static final int CASES_OF_A_PROGRAM = Tier.sized(8, Integer.MAX_VALUE);

    /** In the third tier, one in so many programs meets every cause at every point. */
    private static final int EXHAUSTIVE_EVERY = 10;

    /** The seed of a program in which further effects follow a commit whose answer is lost. */
    private static final long ONCE_ON_THREE_THREADS = 53042951456589L;

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path directory;

    @Test
    void javaIsExact() throws Exception {
        try (JobDatabase database = new JobDatabase(directory.resolve("jobs.db"));
                Interpreter java = new JavaInterpreter(database)) {
            assertExact(database, java);
        }
    }

    @Test
    void pythonIsExact() throws Exception {
        try (JobDatabase database = new JobDatabase(directory.resolve("jobs.db"));
                Interpreter python = new PythonInterpreter(database, directory.resolve("python.log"))) {
            assertExact(database, python);
        }
    }

    @Test
    void aRouteIsExact() throws Exception {
        try (JobDatabase database = new JobDatabase(directory.resolve("jobs.db"));
                Interpreter route = new RouteInterpreter()) {
            assertExact(database, route);
        }
    }

    private void assertExact(JobDatabase database, Interpreter interpreter) throws IOException {
        // Programs without once have few shapes.
        int programs = interpreter.hasOnce() ? PROGRAMS : Math.max(1, PROGRAMS / 4);
        Stream<JobCase> drawn = LongStream.of(Tier.seeds(programs))
                .mapToObj(seed ->
                        JobCase.of(seed, Tier.sized(false, seed % EXHAUSTIVE_EVERY == 0), interpreter.hasOnce()))
                .flatMap(all -> all.stream().limit(CASES_OF_A_PROGRAM));
        Stream<JobCase> overtaking = JobCase.of(ONCE_ON_THREE_THREADS, true, true).stream()
                .filter(each ->
                        interpreter.hasOnce() && each.faults().get(0).cause() == JobCase.Cause.LOST_COMMIT_ANSWER);
        List<JobCase> cases = Stream.concat(drawn, overtaking).toList();
        try (JobSite site = new JobSite(database, interpreter)) {
            List<Trial> trials = Trials.run(site, cases);
            List<JobCase.Cause> struck =
                    trials.stream().flatMap(trial -> trial.causes().stream()).toList();
            System.out.println(
                    trials.size() + " cases of " + programs + " programs met these faults: " + counts(struck.stream()));
            assertNoViolation(trials);
            assertThat(struck).as("most faults strike").hasSizeGreaterThan(cases.size() / 2);
        }
    }

    private void assertNoViolation(List<Trial> trials) throws IOException {
        List<String> failures = trials.stream()
                .filter(trial -> !trial.violations().isEmpty())
                .map(Trial::toString)
                .sorted(Comparator.comparingInt(String::length))
                .toList();
        if (!failures.isEmpty()) {
            Path file = Files.write(directory.resolve("failures.txt"), failures);
            Stream<Violation.Kind> kinds = trials.stream()
                    .flatMap(trial ->
                            trial.violations().stream().map(Violation::kind).distinct());
            throw new AssertionError(failures.size() + " of " + trials.size() + " cases fail: " + counts(kinds)
                    + "; see " + file + ". The shortest:\n" + failures.get(0));
        }
    }

    private static <T extends Enum<T>> Map<T, Long> counts(Stream<T> values) {
        return values.collect(Collectors.groupingBy(value -> value, TreeMap::new, Collectors.counting()));
    }
}
