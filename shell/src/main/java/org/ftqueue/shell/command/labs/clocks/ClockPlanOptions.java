package org.ftqueue.shell.command.labs.clocks;

import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.ftqueue.config.ConfigText;
import org.ftqueue.internal.env.Randomness;
import org.ftqueue.lab.clock.log.RunRecordYaml;
import org.ftqueue.lab.clock.plan.PlanKey;
import org.ftqueue.lab.clock.plan.PlanWords;
import org.ftqueue.lab.clock.plan.PlanYaml;
import org.ftqueue.shell.environment.Failure;
import org.ftqueue.shell.invocation.GlobalOptions;
import picocli.CommandLine.Option;

/** What can be said of a run of clocks. */
final class ClockPlanOptions {
    @Option(
            names = "--config",
            paramLabel = "FILE",
            description =
                    "Read these settings from a file; options override it. Pass a run's run.yaml to repeat that run.")
    private Path config;

    @Option(
            names = "--machines",
            paramLabel = "N",
            description = "Number of machines, 2 to 26 (default: 3, or the number of --rates).")
    private String machines;

    @Option(names = "--rates", paramLabel = "N,N,…", description = "Ticks per second of each machine.")
    private String rates;

    @Option(
            names = "--rate-range",
            paramLabel = "N..N",
            description = "Range from which the rates are chosen at random (default: 1..6).")
    private String rateRange;

    @Option(
            names = "--die",
            paramLabel = "SIDES",
            description = "Sides of the die (default: 10). A 1 sends to the next machine, a 2 to the machine after "
                    + "that, and a 3 to all others. The other sides are internal events.")
    private String die;

    @Option(
            names = "--internal",
            paramLabel = "N",
            description = "Number of sides that are internal events, instead of --die.")
    private String internal;

    @Option(names = "--seconds", paramLabel = "N", description = "Duration of a run in seconds (default: 60).")
    private String seconds;

    @Option(
            names = "--seed",
            paramLabel = "N",
            description =
                    "Random seed for rates, phases and dice (default: a new seed for each run, which is printed).")
    private String seed;

    @Option(
            names = "--virtual",
            description = "Run in virtual time, without waiting. The same seed produces the same files.")
    private boolean virtual;

    @Option(
            names = "--send-to-all",
            paramLabel = "HOW",
            description =
                    "Whether a send to all machines advances the clock 'once', or for 'each' message (default: once).")
    private String sendToAll;

    @Option(
            names = "--queue-length",
            paramLabel = "WHEN",
            description = "Whether a receive logs the queue length 'before' or 'after' it takes the message (default: "
                    + "after).")
    private String queueLength;

    @Option(
            names = "--stamp",
            paramLabel = "WHEN",
            description = "Whether a message carries the clock value from 'before' or 'after' the send advanced it "
                    + "(default: after). Use 'before' to see Lamport's clock condition violated.")
    private String stamp;

    @Option(
            names = "--network-micros",
            paramLabel = "N",
            description = "Network latency in virtual time, in microseconds (default: 100).")
    private String networkMicros;

    @Option(
            names = "--wait",
            paramLabel = "DURATION",
            defaultValue = "5m",
            converter = GlobalOptions.Positive.class,
            description = "Timeout for the processes of a run to start, such as 30s or 10m (default: 5m).")
    private Duration patience;

    /** For a real run to begin. */
    Duration patience() {
        return patience;
    }

    /** What was said, the file included if there is one. */
    PlanWords words() {
        PlanWords options = new PlanWords();
        option(options, PlanKey.MACHINES, machines);
        option(options, PlanKey.RATES, rates);
        option(options, PlanKey.RATE_RANGE, rateRange);
        option(options, PlanKey.DIE, die);
        option(options, PlanKey.INTERNAL, internal);
        option(options, PlanKey.SECONDS, seconds);
        option(options, PlanKey.SEED, seed);
        option(options, PlanKey.WORLD, virtual ? "virtual" : null);
        option(options, PlanKey.SEND_TO_ALL, sendToAll);
        option(options, PlanKey.QUEUE_LENGTH, queueLength);
        option(options, PlanKey.STAMP, stamp);
        option(options, PlanKey.NETWORK_MICROS, networkMicros);
        return config == null ? options : options.over(file());
    }

    private static void option(PlanWords words, PlanKey key, String text) {
        words.add(key, text, key.option());
    }

    /** Mistakes in the file are those of its author, whatever options say instead. */
    private PlanWords file() {
        String text = ConfigText.read(config, "'ftq clocks run --help' lists the settings for such a file");
        try {
            Map<String, String> values = PlanYaml.read(config.toString(), text, RunRecordYaml.OWN_KEYS);
            PlanWords words = PlanYaml.words(config.toString(), values);
            words.plan(Randomness.seeded(0));
            return words;
        } catch (IllegalArgumentException e) {
            throw Failure.configuration(e.getMessage());
        }
    }
}
