package org.ftqueue.shell.command.queue.load;

import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.ftqueue.api.JobCommand.Repair;
import org.ftqueue.api.PushOptions;
import org.ftqueue.api.QueueRef;
import org.ftqueue.internal.wire.queue.QueueOps;
import org.ftqueue.records.Job;
import org.ftqueue.shell.command.queue.repair.RepairSteps;
import org.ftqueue.shell.environment.ExitCode;
import org.ftqueue.shell.environment.Failure;
import org.ftqueue.shell.invocation.Invocation;
import org.ftqueue.shell.invocation.PartialWork;
import org.ftqueue.shell.render.Field;
import org.ftqueue.shell.render.Progress;

/** One run of {@code ftq queue import --retry}: checks a corrected export, then retries each dead letter with its body. Used once. */
final class RepairImport {
    private final Import.Plan plan;
    private final boolean fromStart;
    private final Invocation shell;
    private final PartialWork work;
    private final InputFile input;
    private final Set<String> ignored = new TreeSet<>();

    RepairImport(Import.Plan plan, boolean fromStart, Invocation shell) {
        this.plan = plan;
        this.fromStart = fromStart;
        this.shell = shell;
        this.work = new PartialWork(shell);
        this.input = new InputFile(plan.file(), plan.reading(), shell, work);
    }

    /** Blocks until each record has its verdict, and prints the counts. */
    ExitCode run() {
        if (input.format().rows()
                || plan.key().isPresent()
                || plan.batch().isPresent()
                || plan.skip() > 0
                || shell.options().requestId().isPresent()) {
            throw Failure.usage(
                    "--retry reads an export, keeps each job's batch, and is safe to repeat; leave out --rows, --batch, --key, --skip and --request-id");
        }
        Failure.refuseDirectory(plan.file());
        Import.idOfQueue(plan, work.operations());
        QueueRef queue = QueueRef.of(plan.queue());
        RepairSteps steps = new RepairSteps(queue, fromStart, shell, work.operations());
        long records = work.run(steps::position, () -> {
            try (Spool spool = new Spool(shell.temporaryDirectory())) {
                input.read(job -> spool.add(
                        job.line(), QueueOps.encode(new Repair(queue, Repair.Action.RETRY, List.of(target(job))))));
                if (!ignored.isEmpty()) {
                    shell.output()
                            .remark("as always, --retry replaces only the bodies; each job keeps its stored "
                                    + String.join(", ", ignored));
                }
                if (!plan.dryRun()) {
                    send(spool, steps);
                }
                return spool.size();
            }
        });
        if (plan.dryRun() || records == 0) {
            shell.output().remark(PartialWork.counted(records, "record") + " checked; nothing was retried");
        }
        return steps.print(Field.notPlain("records", records));
    }

    private Repair.Target target(Job job) {
        try {
            check(job.options());
            return new Repair.Target(job.past().seen(), job.body());
        } catch (IllegalArgumentException wrong) {
            throw input.format()
                    .mistake(
                            job.line(),
                            wrong.getMessage()
                                    + "; --retry needs the records of 'ftq queue export --state dead', with only their items changed");
        }
    }

    /** Refuses the fields that no export has, and notes those that may have been edited. */
    private void check(PushOptions options) {
        if (options.delayMillis() > 0 || options.unique().isPresent()) {
            throw new IllegalArgumentException(
                    options.delayMillis() > 0
                            ? "a retry cannot have a delay, but 'ftq queue set --rate' spreads the jobs"
                            : "a retry cannot have a unique key");
        }
        options.dueAt().ifPresent(time -> ignored.add("dueAt"));
        options.group().ifPresent(group -> ignored.add("group"));
        if (options.ttlMillis() > 0) {
            ignored.add("ttl");
        }
        if (!options.attributes().values().isEmpty()) {
            ignored.add("attributes");
        }
    }

    private void send(Spool spool, RepairSteps steps) {
        spool.rewind();
        try (Progress progress = shell.progress("repair", spool.size())) {
            for (long read = 1; spool.hasNext(); read++) {
                steps.add(((Repair) spool.next().command()).jobs().get(0));
                progress.reached(read);
            }
            steps.flush();
        }
    }
}
