package org.ftqueue.it.upgrade;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.function.Consumer;
import org.ftqueue.it.campaign.Recorded.Judgement;
import org.ftqueue.it.check.Verdict;
import org.ftqueue.it.process.Distribution;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code integration-tests/upgrade}: upgrades a cluster of the release before this version, on this machine, under load. */
@Command(
        name = "upgrade",
        mixinStandardHelpOptions = true,
        description = {
            "Build the release before this version from the history of the repository, start three nodes of it, replace them",
            "one by one by the current build under load, kill some in between, and check everything that clients were told.",
            "Exit code 0 if every guarantee held, 1 if one was broken, 2 for a wrong command, 3 if it could not be decided."
        })
public final class Upgrade implements Callable<Integer> {
    private static final int BROKEN = 1;
    private static final int UNDECIDED = 3;

    @Option(names = "--seed", description = "Of what the clients do; chosen without it.")
    private Long seed;

    private Upgrade() {}

    public static void main(String... arguments) {
        CommandLine command = new CommandLine(new Upgrade());
        command.setExecutionExceptionHandler((e, line, result) -> {
            line.getErr().println("upgrade: " + (e instanceof IllegalStateException ? e.getMessage() : e));
            return UNDECIDED;
        });
        System.exit(command.execute(arguments));
    }

    @Override
    public Integer call() throws IOException, InterruptedException {
        List<Judgement> judgements = run(seed == null ? System.nanoTime() : seed, System.err::println);
        int code = 0;
        for (Judgement judgement : judgements) {
            Verdict verdict = judgement.verdict();
            if (verdict instanceof Verdict.Passed) {
                System.out.println("held      " + judgement.claim());
            } else {
                System.out.println("NOT HELD  " + judgement.claim() + "\n" + verdict);
                code = verdict instanceof Verdict.Violated || code == BROKEN ? BROKEN : UNDECIDED;
            }
        }
        return code;
    }

    /**
     * Upgrades a cluster. When something did not hold, what nodes and clients have written is kept below {@code target/evidence}.
     *
     * @param progress told in lines what is being done, and what clients noticed of it
     */
    public static List<Judgement> run(long seed, Consumer<String> progress) throws IOException, InterruptedException {
        Path repository = Path.of(System.getProperty("ftq.repository"));
        Distribution release = Release.PREVIOUS.distribution(progress);
        progress.accept("from " + Release.PREVIOUS + ", seed " + seed);
        boolean held = false;
        try (RollingUpgrade upgrade = new RollingUpgrade(release, Distribution.ofSystemProperty(), seed, progress)) {
            try {
                List<Judgement> judgements = upgrade.run();
                upgrade.silences().forEach(progress);
                held = judgements.stream().allMatch(judgement -> judgement.verdict() instanceof Verdict.Passed);
                return judgements;
            } finally {
                if (!held) {
                    Path target = repository.resolve("integration-tests").resolve("target");
                    Path evidence = Files.createDirectories(
                                    target.resolve("evidence").resolve("upgrade-" + seed))
                            .toRealPath();
                    upgrade.keepEvidence(evidence);
                    progress.accept("logs and data of the nodes, and the history, are in " + evidence);
                }
            }
        }
    }
}
