package org.ftqueue.it.mutant;

import java.io.File;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.ftqueue.it.campaign.Recorded;
import org.ftqueue.it.campaign.Recorded.Judgement;
import org.ftqueue.it.check.Checks;
import org.ftqueue.it.check.Verdict;
import org.ftqueue.it.check.chat.ChatChecks;
import org.ftqueue.it.check.work.WorkChecks;
import org.ftqueue.it.fault.QuietTime;
import org.ftqueue.it.load.QueuesInMemory;
import org.ftqueue.it.load.ScheduleInMemory;
import org.ftqueue.it.load.chat.ChatInMemory;
import org.ftqueue.it.load.job.JobsInMemory;
import org.ftqueue.it.load.memory.MemoryCluster;
import org.ftqueue.it.load.work.WorkInMemory;

/** One load of the fault runs with its checks on a {@link MemoryCluster}, and the mutants that it must catch. */
public enum MemoryRun {
    QUEUES(Mutant.FORGETS_SESSIONS, Mutant.EXECUTES_AGAIN, Mutant.ANSWERS_ANOTHER, Mutant.NO_ORDER),
    CHAT(Mutant.FORGETS_MAIL),
    WORK(
            Mutant.FORGETS_LEASES,
            Mutant.TAKES_LATE_ACKS,
            Mutant.COUNTS_ONE_DELIVERY,
            Mutant.HALVES_TRANSACTIONS,
            Mutant.FORGETS_DELETIONS,
            Mutant.RETRIES_A_COPY,
            Mutant.FORGETS_PAUSES,
            Mutant.DELIVERS_IN_A_PAUSE,
            Mutant.REPEATS_IDS,
            Mutant.LEASES_TWO_OF_A_GROUP,
            Mutant.SKIPS_DEAD_LETTERS,
            Mutant.RETRIES_OUT_OF_ORDER),
    JOBS(
            Mutant.FORGETS_FAILED_MEMBERS,
            Mutant.MISSES_UNIQUE_KEYS,
            Mutant.KEEPS_LATE_RESULTS,
            Mutant.KEEPS_STALE_CHECKPOINTS,
            Mutant.PUSHES_WITHOUT_CHECKPOINT,
            Mutant.KEEPS_CALLS_AT_CHECKPOINTS,
            Mutant.REPAIRS_ANY_FAILURE,
            Mutant.FINISHES_CANCELLED_JOBS,
            Mutant.EXCEEDS_TENANT_LEASES,
            Mutant.FAVOURS_SLOW_TENANTS),
    SCHEDULE(Mutant.FIRES_TWICE),
    QUIET_TIME(Mutant.LOSES_QUIET_TIME);

    private final List<Mutant> mutants;

    MemoryRun(Mutant... mutants) {
        this.mutants = List.of(mutants);
    }

    /** Returns the mutants of all runs. The others need processes. */
    public static List<Mutant> allMutants() {
        return Stream.of(values()).flatMap(run -> run.mutants.stream()).toList();
    }

    List<Mutant> mutants() {
        return mutants;
    }

    /**
     * Runs in a second copy of all classes, and returns the verdicts as a fault run prints them.
     *
     * @param changed a directory whose classes replace those of the class path
     */
    String verdictsWith(Path changed, long seed) throws IOException, ReflectiveOperationException {
        List<URL> path = new ArrayList<>(List.of(changed.toUri().toURL()));
        for (String entry : System.getProperty("java.class.path").split(File.pathSeparator, -1)) {
            path.add(Path.of(entry).toUri().toURL());
        }
        try (URLClassLoader loader =
                new URLClassLoader(path.toArray(URL[]::new), ClassLoader.getPlatformClassLoader())) {
            Class<?> copy = loader.loadClass(MemoryRun.class.getName());
            return (String) copy.getMethod("verdicts", long.class)
                    .invoke(copy.getField(name()).get(null), seed);
        }
    }

    /** Runs with the classes of this copy, and returns the verdicts as text, which every copy can read. */
    public String verdicts(long seed) throws InterruptedException {
        MemoryCluster cluster = new MemoryCluster();
        List<Judgement> judgements = new ArrayList<>(judge(cluster, new SplittableRandom(seed)));
        judgements.add(new Judgement(Recorded.REPLICAS_CLAIM, cluster.restarts()));
        return judgements.stream().map(Judgement::text).collect(Collectors.joining());
    }

    private List<Judgement> judge(MemoryCluster cluster, SplittableRandom random) throws InterruptedException {
        return switch (this) {
            case QUEUES ->
                List.of(new Judgement(Recorded.QUEUES_CLAIM, Checks.verdict(QueuesInMemory.history(cluster, random))));
            case CHAT -> List.of(new Judgement(Recorded.CHAT_CLAIM, ChatChecks.verdict(ChatInMemory.history(cluster))));
            case WORK ->
                WorkChecks.verdicts(WorkInMemory.history(cluster, random)).entrySet().stream()
                        .map(each -> new Judgement(each.getKey(), each.getValue()))
                        .toList();
            case JOBS -> Judgement.ofJobs(JobsInMemory.history(cluster, 0, random));
            case SCHEDULE -> List.of(new Judgement(Recorded.INCIDENTS_CLAIM, ScheduleInMemory.verdict(cluster)));
            case QUIET_TIME -> List.of(new Judgement(Recorded.INCIDENTS_CLAIM, quietTime(cluster)));
        };
    }

    private static Verdict quietTime(MemoryCluster cluster) {
        QuietTime quiet = new QuietTime(1_000);
        quiet.begin(cluster.connect());
        cluster.advance(Duration.ofMillis(quiet.quietMillis()));
        cluster.restart();
        return quiet.verdict(cluster.connect());
    }
}
