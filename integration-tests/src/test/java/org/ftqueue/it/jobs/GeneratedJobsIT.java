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
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.ftqueue.Tier;
import org.ftqueue.it.jobs.JobDatabase.Vendor;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Ends generated jobs at each of their points, on the real workers. Each committed write and its pushes must exist once, and a done job must
 * lack none. {@code -Dftq.seed=N -Dftq.programs=1} repeats the cases of one program with the same counts, though not the timing of its threads.
 */
class GeneratedJobsIT {
    private static final int PROGRAMS = Integer.getInteger("ftq.programs", Tier.sized(12, 50));

    /** CI has time for only some points of each program. */
    private static final int CASES_OF_A_PROGRAM = Tier.sized(8, Integer.MAX_VALUE);

    /** With large counts, one in so many programs meets every cause at every point. */
    private static final int EXHAUSTIVE_EVERY = 10;

    /** Further effects follow a commit whose answer is lost. */
    private static final ProgramModel ONCE_ON_THREE_THREADS = new ProgramModel(IntStream.rangeClosed(1, 3)
            .mapToObj(thread -> "once e#\nwrite e#\npush p#\npause\nend\n".replace("#", Integer.toString(thread)))
            .collect(Collectors.joining("", "job\nthreads\n", "end\nend\n")));

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path directory;

    @ParameterizedTest
    @EnumSource
    void javaIsExact(Vendor vendor) throws Exception {
        try (JobDatabase database = new JobDatabase(vendor, directory);
                Interpreter java = new JavaInterpreter(database)) {
            assertExact(database, java, casesWithOnce(vendor));
        }
    }

    @ParameterizedTest
    @EnumSource
    void pythonIsExact(Vendor vendor) throws Exception {
        try (JobDatabase database = new JobDatabase(vendor, directory);
                Interpreter python = new PythonInterpreter(database, directory.resolve("python.log"))) {
            assertExact(database, python, casesWithOnce(vendor));
        }
    }

    /** Programs without once have few shapes. */
    @Test
    void aRouteIsExact() throws Exception {
        try (JobDatabase database = new JobDatabase(Vendor.SQLITE, directory);
                Interpreter route = new RouteInterpreter()) {
            assertExact(
                    database,
                    route,
                    drawn(LongStream.of(Tier.seeds(Math.max(1, PROGRAMS / 4))), false)
                            .toList());
        }
    }

    /** The seed of a program also chooses its database. */
    private static List<JobCase> casesWithOnce(Vendor vendor) {
        LongStream seeds = LongStream.of(Tier.seeds(PROGRAMS))
                .filter(seed -> Math.floorMod(seed, Vendor.values().length)
                        == List.of(Vendor.values()).indexOf(vendor));
        Stream<JobCase> overtaking = ONCE_ON_THREE_THREADS.points().stream()
                .filter(point -> point.place() == ProgramModel.Place.BEFORE_COMMIT)
                .map(point -> new JobCase.Fault(JobCase.Cause.LOST_COMMIT_ANSWER, point.name()))
                .map(fault -> new JobCase(0, ONCE_ON_THREE_THREADS, List.of(fault), JobCase.Sequel.RETRY));
        return Stream.concat(drawn(seeds, true), overtaking).toList();
    }

    private static Stream<JobCase> drawn(LongStream seeds, boolean withOnce) {
        return seeds.mapToObj(seed -> JobCase.of(seed, Tier.sized(false, seed % EXHAUSTIVE_EVERY == 0), withOnce))
                .flatMap(all -> all.stream().limit(CASES_OF_A_PROGRAM));
    }

    private void assertExact(JobDatabase database, Interpreter interpreter, List<JobCase> cases) throws IOException {
        try (JobSite site = new JobSite(database, interpreter)) {
            List<Trial> trials = Trials.run(site, cases);
            List<JobCase.Cause> struck =
                    trials.stream().flatMap(trial -> trial.causes().stream()).toList();
            System.out.println(trials.size() + " cases met these faults: " + counts(struck.stream()));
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
