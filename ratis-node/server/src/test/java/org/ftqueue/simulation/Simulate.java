package org.ftqueue.simulation;

import java.io.PrintStream;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.EnumMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** The command {@code integration-tests/simulate}. Exits with code 1 if a check fails, and with 2 for wrong arguments. */
public final class Simulate {
    private static final String USAGE = """
        usage: simulate [--seed N] [--seconds N] [--trace]
          --seed     run this seed; with --seconds, begin at it (default: a random one)
          --seconds  run one seed after the other for so long
          --trace    print the state of each simulated second""";

    private final PrintStream out;
    private final Map<Check, Integer> counts = new EnumMap<>(Check.class);
    private long firstSeed = new SecureRandom().nextLong(1_000_000_000_000L);
    private long seconds;
    private boolean trace;

    private Simulate(PrintStream out) {
        this.out = out;
    }

    public static void main(String[] arguments) {
        ((ch.qos.logback.classic.Logger) org.slf4j.LoggerFactory.getLogger("org.ftqueue"))
                .setLevel(ch.qos.logback.classic.Level.OFF);
        System.exit(execute(List.of(arguments), System.out));
    }

    /** Returns the exit code. */
    static int execute(List<String> arguments, PrintStream out) {
        if (arguments.contains("--help")) {
            out.println(USAGE);
            return 0;
        }
        Simulate command = new Simulate(out);
        try {
            command.parse(arguments.iterator());
        } catch (IllegalArgumentException e) {
            out.println(e.getMessage());
            out.println(USAGE);
            return 2;
        }
        return command.runSeeds() ? 0 : 1;
    }

    private void parse(Iterator<String> words) {
        while (words.hasNext()) {
            String option = words.next();
            switch (option) {
                case "--seed" -> firstSeed = number(option, words);
                case "--seconds" -> seconds = number(option, words);
                case "--trace" -> trace = true;
                default -> throw new IllegalArgumentException("unknown option '" + option + "'");
            }
        }
    }

    private static long number(String option, Iterator<String> words) {
        String word = words.hasNext() ? words.next() : "";
        if (!word.matches("[0-9]{1,18}")) {
            throw new IllegalArgumentException(option + " needs a number of up to 18 digits, not '" + word + "'");
        }
        return Long.parseLong(word);
    }

    private boolean runSeeds() {
        long startNanos = System.nanoTime();
        long seeds = 0;
        do {
            run(firstSeed + seeds++);
        } while (System.nanoTime() - startNanos < TimeUnit.SECONDS.toNanos(seconds));
        long cpuSeconds = ProcessHandle.current()
                .info()
                .totalCpuDuration()
                .orElse(Duration.ZERO)
                .toSeconds();
        out.printf("seeds: %d, from %d, in %d s of CPU time%n", seeds, firstSeed, cpuSeconds);
        counts.forEach((check, count) -> out.printf("  %s: %d failed%n", check.word(), count));
        return counts.isEmpty();
    }

    private void run(long seed) {
        Run run = Run.of(seed);
        if (trace) {
            run.traceTo(out::println);
        }
        Run.Result result = run.complete();
        Map<Check, String> failed = result.violations();
        failed.keySet().forEach(check -> counts.merge(check, 1, Integer::sum));
        if (seconds == 0 || !failed.isEmpty()) {
            out.printf(
                    "seed %d: %d entries, fingerprint %08x, %s%n",
                    seed, result.entries(), result.fingerprint(), result.conditions());
        }
        failed.forEach((check, what) -> out.printf("seed %d fails %s %s%n", seed, check.word(), what));
    }
}
