package org.ftqueue.it.campaign;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import org.ftqueue.client.ClientOptions;
import org.ftqueue.it.check.OrderCheck;
import org.ftqueue.it.check.ScheduleCheck;
import org.ftqueue.it.check.work.WorkHistory;
import org.ftqueue.it.load.Drain;
import org.ftqueue.it.load.Incident;
import org.ftqueue.it.load.Load;
import org.ftqueue.it.load.PausedSchedule;
import org.ftqueue.it.load.Recorder;
import org.ftqueue.it.load.RecordingClient;
import org.ftqueue.it.load.RunningSchedule;
import org.ftqueue.it.load.StandingBacklog;
import org.ftqueue.it.load.UserThreads;
import org.ftqueue.it.load.Workload;
import org.ftqueue.it.load.chat.ChatCrowd;
import org.ftqueue.it.load.chat.ChatRecorder;
import org.ftqueue.it.load.job.JobLoad;
import org.ftqueue.it.load.sqs.SqsTraffic;
import org.ftqueue.it.load.work.WorkDrain;
import org.ftqueue.it.load.work.WorkLoad;
import org.ftqueue.it.load.work.WorkRecorder;
import org.ftqueue.it.process.TestCluster;

/** The whole load of a fault run, and its histories. For one thread; methods block. */
final class Clients implements AutoCloseable {
    private static final int OUTSTANDING = 2;
    private static final int PAUSE_MILLIS = 10;
    private static final int QUEUES = 4;

    final Recorder queues = new Recorder();
    final ChatRecorder chat = new ChatRecorder(queues::now);
    final WorkRecorder work = new WorkRecorder(queues::now);
    private final WorkRecorder jobs = new WorkRecorder(queues::now);

    private final Plan plan;
    private final ClientOptions options;
    private final Consumer<String> progress;
    private final List<StandingBacklog> backlogs;
    private final SqsTraffic sqs;
    private final Stalls stalls;
    private final PausedSchedule pausedSchedule;
    private final RunningSchedule schedule = new RunningSchedule();
    private final List<UserThreads> users = new ArrayList<>();
    private Optional<Load> load = Optional.empty();
    private Optional<JobLoad> jobLoad = Optional.empty();

    /** @param progress gets a line for each step */
    Clients(Plan plan, TestCluster cluster, Consumer<String> progress) {
        this.plan = plan;
        this.progress = progress;
        this.options = ClientOptions.of(cluster.addresses()).withDeadline(OrderCheck.DEADLINE);
        this.stalls = Stalls.of(cluster, queues::now);
        this.backlogs = List.of(
                StandingBacklog.plain(
                        options,
                        plan.heapMebibytes() == 0
                                ? StandingBacklog.Size.SMALL
                                : StandingBacklog.Size.beyond(plan.heapMebibytes())),
                StandingBacklog.fair(options, stalls::passed));
        this.pausedSchedule = new PausedSchedule(options);
        this.sqs =
                new SqsTraffic(cluster.nodes().stream().map(cluster::sqsAddress).toList());
    }

    /** Starts all clients, and returns those of the plain queues, by which progress is judged. */
    Load start() throws InterruptedException {
        progress.accept("filling the standing backlogs");
        try (RecordingClient creator = new RecordingClient(options, queues)) {
            backlogs.forEach(backlog -> backlog.start(creator));
            schedule.start(creator);
            pausedSchedule.start(creator, plan.seed());
            sqs.start(creator, plan.seed());
            if (plan.workers() > 0) {
                jobLoad = Optional.of(JobLoad.start(options, creator, jobs, plan.seed(), true));
            }
        }
        SplittableRandom random = new SplittableRandom(plan.seed());
        Workload workload = new Workload(plan.clients(), OUTSTANDING, PAUSE_MILLIS, QUEUES, random.nextLong());
        load = Optional.of(Load.start(workload, options, queues));
        users.add(ChatCrowd.of(plan.users(), options.nodes(), options, chat, random.split()));
        users.add(WorkLoad.start(plan.workers(), options, work, queues, random.nextLong()));
        return load.get();
    }

    /** Sets whether all clients pause. */
    void setIdle(boolean idle) {
        load.ifPresent(running -> running.setIdle(idle));
        users.forEach(running -> running.setIdle(idle));
        jobLoad.ifPresent(running -> running.setIdle(idle));
        backlogs.forEach(backlog -> backlog.setIdle(idle));
        sqs.setIdle(idle);
        pausedSchedule.setIdle(idle);
    }

    /** Lets the clients of queues, chat and work complete their requests. The others run until {@link #drain}. */
    void finish() throws InterruptedException {
        progress.accept("letting the clients finish");
        setIdle(true);
        try {
            load.ifPresent(Load::finishWithAnswers);
            for (UserThreads running : users) {
                running.finish();
            }
        } catch (IllegalStateException stuck) {
            // A cluster that has lost commands blocks sessions of all loads, and each would wait in turn.
            jobLoad.ifPresent(JobLoad::abortUsers);
            throw stuck;
        }
    }

    /** Ends the same clients as {@link #finish} at once. Their requests in flight are recorded as unknown. */
    void abort() {
        users.forEach(UserThreads::close);
        users.clear();
        load.ifPresent(Load::close);
        load = Optional.empty();
    }

    /**
     * Empties every queue. All nodes must run.
     *
     * @param served the pushes that show when the schedule could run
     */
    void drain(List<ScheduleCheck.Served> served) throws InterruptedException {
        for (StandingBacklog backlog : backlogs) {
            backlog.finish();
            if (backlog.violation().isPresent() && stalls.awaitsRepair()) {
                // The run has failed, and each further load would wait for its items in vain.
                throw new IllegalStateException("a standing backlog is damaged, and the cluster awaits a repair");
            }
        }
        progress.accept(
                backlogs.stream().mapToLong(StandingBacklog::checkedItems).sum()
                        + " items of the standing backlogs were checked");
        schedule.finish(options, served);
        progress.accept(schedule.checkedItems() + " items of the schedule were checked; " + schedule.requiredItems()
                + " due times had no outage");
        pausedSchedule.finish();
        progress.accept(pausedSchedule.checkedPauses() + " pauses of a schedule were checked");
        sqs.finish(options);
        progress.accept(sqs.checkedMessages() + " SQS messages were checked");
        if (jobLoad.isPresent()) {
            jobLoad.get().finish();
        }
        WorkDrain.all(options, work);
        try (RecordingClient client = new RecordingClient(options, queues)) {
            Drain.all(client, queues);
        }
    }

    /** Decides whether tenants had to take exact turns since the last call. Must precede {@link #jobHistory} and {@link #violations}. */
    void reviewStalls() {
        if (stalls.review()) {
            progress.accept("a read found no valid copy of a chunk, so tenants were allowed to pass each other");
        }
    }

    /** Returns empty for a plan without workers. */
    Optional<WorkHistory> jobHistory() {
        return plan.workers() > 0 ? Optional.of(jobs.history().with(stalls.found())) : Optional.empty();
    }

    /** Returns the violations that the clients without a stored history have found so far, one line each. */
    List<Incident> violations() {
        List<Incident> violations = new ArrayList<>();
        backlogs.forEach(backlog -> backlog.violation().ifPresent(violations::add));
        stalls.violation().map(Incident::of).ifPresent(violations::add);
        violations.addAll(schedule.violations());
        violations.addAll(pausedSchedule.violations());
        violations.addAll(sqs.violations());
        return violations;
    }

    @Override
    public void close() {
        abort();
        jobLoad.ifPresent(JobLoad::close);
        backlogs.forEach(StandingBacklog::close);
        sqs.close();
        pausedSchedule.close();
    }
}
