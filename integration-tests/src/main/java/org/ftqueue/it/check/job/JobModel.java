package org.ftqueue.it.check.job;

import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.ftqueue.api.BatchInfo;
import org.ftqueue.api.ItemId;
import org.ftqueue.api.ItemState;
import org.ftqueue.api.Lease;
import org.ftqueue.it.check.Result;
import org.ftqueue.it.check.job.Job.State;
import org.ftqueue.it.check.work.JobOperation;
import org.ftqueue.it.check.work.JobOperation.CloseBatch;
import org.ftqueue.it.check.work.JobOperation.CloseBatchAlways;
import org.ftqueue.it.check.work.JobOperation.KeepDone;
import org.ftqueue.it.check.work.JobOperation.MakeFair;
import org.ftqueue.it.check.work.JobOperation.MakeOrdered;
import org.ftqueue.it.check.work.JobOperation.MoveBack;
import org.ftqueue.it.check.work.JobOperation.MoveTenantBack;
import org.ftqueue.it.check.work.JobOperation.OpenBatch;
import org.ftqueue.it.check.work.JobOperation.PurgeTenant;
import org.ftqueue.it.check.work.JobOperation.RemoveBatch;
import org.ftqueue.it.check.work.JobOperation.SetGroup;
import org.ftqueue.it.check.work.JobOperation.SetTenantPaused;
import org.ftqueue.it.check.work.JobOperation.UnsetGroup;
import org.ftqueue.it.check.work.WorkEvent;
import org.ftqueue.it.check.work.WorkOperation;
import org.ftqueue.it.check.work.WorkOperation.Acknowledge;
import org.ftqueue.it.check.work.WorkOperation.ById;
import org.ftqueue.it.check.work.WorkOperation.Cancel;
import org.ftqueue.it.check.work.WorkOperation.Checkpoint;
import org.ftqueue.it.check.work.WorkOperation.Delete;
import org.ftqueue.it.check.work.WorkOperation.Extend;
import org.ftqueue.it.check.work.WorkOperation.Purge;
import org.ftqueue.it.check.work.WorkOperation.Push;
import org.ftqueue.it.check.work.WorkOperation.Read;
import org.ftqueue.it.check.work.WorkOperation.Release;
import org.ftqueue.it.check.work.WorkOperation.Retry;
import org.ftqueue.it.check.work.WorkOperation.RetryFromStart;
import org.ftqueue.it.check.work.WorkOperation.Settlement;
import org.ftqueue.it.check.work.WorkOperation.Take;

/**
 * The state that follows from the answers of a history so far. It judges nothing, and gets only events that each {@link Claim} has
 * accepted. Queues have no limit on deliveries, and batches no time limit, so time alone ends no job and no batch.
 */
final class JobModel {
    private final Map<Integer, JobQueue> queues = new HashMap<>();
    private final Map<Integer, Job> byValue = new HashMap<>();
    private final Map<ItemId, Job> byId = new HashMap<>();
    private final Map<Lease, Job> byLease = new HashMap<>();
    private final Map<String, Batch> batches = new HashMap<>();
    private final Set<Batch> closed = new LinkedHashSet<>();
    private long step;

    JobQueue queue(int id) {
        return queues.computeIfAbsent(id, JobQueue::new);
    }

    Tenant tenant(int queue, String group) {
        return queue(queue).tenant(Optional.of(group));
    }

    /** Returns the job that was pushed with this value, or into which that push was merged. */
    Optional<Job> job(int value) {
        return Optional.ofNullable(byValue.get(value));
    }

    Optional<Job> job(ItemId id) {
        return Optional.ofNullable(byId.get(id));
    }

    Optional<Job> job(Lease lease) {
        return Optional.ofNullable(byLease.get(lease));
    }

    /** Returns whether a settlement with this lease must succeed. */
    boolean isValid(Lease lease) {
        return job(lease).filter(job -> job.isHeldBy(lease)).isPresent();
    }

    /** Returns empty if the batch was never opened, or was removed. */
    Optional<Batch> batch(String name) {
        return Optional.ofNullable(batches.get(name));
    }

    /** Returns the job that stands for a push with a unique key. */
    Optional<Job> waitingFor(Push push) {
        JobQueue queue = queue(push.queue());
        Optional<String> key = push.job().unique();
        return key.filter(any -> push.job().untilDone()).map(queue.begun::get).or(() -> key.map(queue.waiting::get));
    }

    /** Applies one delivery of a take. */
    void deliver(WorkEvent take, Result.Delivery delivery, Job job) {
        long leaseMillis = ((Take) take.operation()).leaseMillis();
        delivery.id().ifPresent(id -> byId.put(id, job));
        byLease.put(delivery.lease(), job);
        if (!job.hasJoinedTurns()) {
            convertThrough(job);
        }
        job.lease = Optional.of(delivery.lease());
        job.leasedUntilNanos = take.invoked() + TimeUnit.MILLISECONDS.toNanos(leaseMillis);
        change(job, leaseMillis == 0 ? State.POPPED : State.LEASED);
        job.tenant.servedAt = ++step;
        job.tenant.waitingSince = step;
    }

    private void convertThrough(Job job) {
        JobQueue queue = job.tenant.queue;
        queue.tenants.values().stream()
                .filter(tenant -> tenant.firstReady().isEmpty())
                .forEach(tenant -> tenant.waitingSince = ++step);
        queue.convertedThrough = job.arrivedAt;
    }

    /** Applies all else that an applied event did. Batches end after it, never between the steps of a transaction. */
    void apply(WorkEvent event) {
        event.operation().steps().forEach(operation -> apply(event, operation));
        for (Batch batch : List.copyOf(closed)) {
            Batch.Counts counts = batch.counts();
            if (counts.pending() > 0) {
                batch.state = BatchInfo.State.CLOSED;
            } else if (counts.failed() > 0 && !batch.always) {
                batch.state = BatchInfo.State.BLOCKED;
            } else {
                closed.remove(batch);
                batch.finish();
                change(batch.followUp, State.READY);
            }
        }
    }

    private void apply(WorkEvent event, WorkOperation operation) {
        if (operation instanceof Push push) {
            waitingFor(push).ifPresentOrElse(job -> merge(push, job), () -> store(event, push));
        } else if (operation instanceof Settlement settlement) {
            settle(event, settlement, job(settlement.lease()).orElseThrow());
        } else if (operation instanceof Delete delete) {
            named(delete).filter(job -> job.state.isStored()).forEach(job -> change(job, State.DELETED));
        } else if (operation instanceof Retry retry) {
            named(retry)
                    .filter(job -> job.state == State.DEAD || job.state == State.DELAYED)
                    .forEach(job -> change(job, State.READY));
        } else if (operation instanceof RetryFromStart retry) {
            restarted(event, retry).forEach(job -> {
                job.saved.clear();
                job.calls.clear();
                change(job, State.READY);
            });
        } else if (operation instanceof JobOperation.RepairJob repair) {
            job(repair.seen().id()).filter(job -> event.number() == 1).ifPresent(job -> {
                job.value = repair.value();
                byValue.put(job.value, job);
                change(job, State.READY);
            });
        } else if (operation instanceof JobOperation.Call call) {
            called(call, (Result.Fields) event.answer().result());
        } else if (operation instanceof Cancel cancel) {
            named(cancel).filter(job -> job.state.isInQueue()).forEach(job -> {
                job.tenant.queue.cancelled++;
                end(event, job, State.CANCELLED);
            });
        } else if (operation instanceof MoveBack move) {
            List.copyOf(queue(move.queue()).deadLetters)
                    .subList(0, (int) event.number())
                    .forEach(job -> change(job, State.READY));
        } else if (operation instanceof OpenBatch open) {
            open(open);
        } else if (operation instanceof CloseBatch close) {
            batch(close.name()).ifPresent(this::close);
        } else if (operation instanceof CloseBatchAlways close) {
            batch(close.name()).ifPresent(batch -> {
                batch.always = true;
                close(batch);
            });
        } else if (operation instanceof RemoveBatch remove) {
            batch(remove.name()).ifPresent(this::remove);
        } else if (operation instanceof SetTenantPaused set) {
            tenant(set.queue(), set.group()).paused = set.paused();
        } else if (operation instanceof PurgeTenant purge) {
            List.copyOf(tenant(purge.queue(), purge.group()).jobs).forEach(job -> change(job, State.DELETED));
        } else if (operation instanceof MoveTenantBack move) {
            tenant(move.queue(), move.group())
                    .deadLetters()
                    .subList(0, (int) event.number())
                    .forEach(job -> change(job, State.READY));
        } else if (operation instanceof KeepDone keep) {
            queue(keep.queue()).keepDoneMillis = keep.millis();
        } else if (operation instanceof MakeFair fair) {
            JobQueue queue = queue(fair.queue());
            queue.fairSince = queue.fairness.isEmpty() ? ++step : queue.fairSince;
            queue.fairness = Optional.of(fair);
        } else if (operation instanceof MakeOrdered ordered) {
            queue(ordered.queue()).fairness = Optional.empty();
        } else if (operation instanceof SetGroup set) {
            queue(set.queue()).tenant(Optional.of(set.group())).overrides = Optional.of(set);
        } else if (operation instanceof UnsetGroup unset) {
            queue(unset.queue()).tenant(Optional.of(unset.group())).overrides = Optional.empty();
        } else if (!(operation instanceof Take || operation instanceof Purge || operation instanceof Read)) {
            throw new IllegalArgumentException("the model of jobs has no rule for '" + operation + "'");
        }
    }

    /** Returns the jobs that an applied retry starts again. Only its answer tells whether a delay had ended before. */
    Stream<Job> restarted(WorkEvent event, RetryFromStart retry) {
        List<Optional<ItemState>> found = ((Result.Found) event.answer().result()).states();
        return IntStream.range(0, found.size())
                .filter(i -> found.get(i)
                        .filter(state -> state == ItemState.DEAD || state == ItemState.DELAYED)
                        .isPresent())
                .mapToObj(retry.ids()::get)
                .flatMap(id -> job(id).stream());
    }

    private Stream<Job> named(ById operation) {
        return operation.ids().stream().flatMap(id -> job(id).stream());
    }

    private void store(WorkEvent event, Push push) {
        JobQueue queue = queue(push.queue());
        for (int i = 0; i < push.values().size(); i++) {
            Job job = new Job(queue.tenant(push.group()), push.values().get(i));
            byValue.put(job.value, job);
            if (event.answer().result() instanceof Result.Stored stored) {
                byId.put(stored.ids().get(i), job);
            }
            join(job, push.job().batch());
            change(job, push.delayMillis() > 0 ? State.DELAYED : State.READY);
            job.uniqueKey = push.job().unique();
            job.untilDone = push.job().untilDone();
            job.uniqueKey.ifPresent(key -> queue.waiting.put(key, job));
        }
    }

    private void called(JobOperation.Call call, Result.Fields answer) {
        if (CallClaim.says(answer, "skipped")) {
            return;
        }
        ItemId id = ItemId.parse(answer.get("id").orElseThrow());
        Job pushed = new Job(queue(call.lease().queueId()).tenant(Optional.empty()), call.value());
        byValue.put(pushed.value, pushed);
        byId.put(id, pushed);
        change(pushed, State.READY);
        if (CallClaim.says(answer, "remembered")) {
            job(call.lease()).orElseThrow().calls.put(call.name(), id);
        }
    }

    private void merge(Push push, Job waiting) {
        byValue.put(push.values().get(0), waiting);
        if (push.job().replace()) {
            waiting.value = push.values().get(0);
        }
        join(waiting, push.job().batch());
    }

    private void settle(WorkEvent event, Settlement settlement, Job job) {
        if (settlement instanceof Acknowledge acknowledge) {
            job.result = acknowledge.result().filter(result -> event.number() == 1);
            job.tenant.queue.acknowledged++;
            end(event, job, State.ACKNOWLEDGED);
            if (acknowledge.keeps() && job.tenant.queue.keepDoneMillis == 0) {
                job.keptUntilNanos += TimeUnit.DAYS.toNanos(1);
            }
        } else if (settlement instanceof Checkpoint checkpoint) {
            if (!checkpoint.isProgress()) {
                job.calls.clear();
            }
            if (!checkpoint.isProgress() || event.number() == 1) {
                job.saved.put(checkpoint.name(), checkpoint.value());
            }
        } else if (settlement instanceof Release release) {
            if (release.form() == WorkOperation.Form.FORGETTING) {
                job.calls.clear();
            }
            change(job, release.delayMillis() > 0 ? State.DELAYED : State.READY);
        } else if (settlement instanceof Extend extend) {
            job.leasedUntilNanos = event.invoked() + TimeUnit.MILLISECONDS.toNanos(extend.leaseMillis());
        } else {
            change(job, State.DEAD);
        }
    }

    private void end(WorkEvent event, Job job, State state) {
        job.keptUntilNanos = event.invoked() + TimeUnit.MILLISECONDS.toNanos(job.tenant.queue.keepDoneMillis - 1);
        job.saved.clear();
        change(job, state);
    }

    private void change(Job job, State state) {
        Tenant tenant = job.tenant;
        if (state == State.READY && tenant.firstReady().isEmpty()) {
            tenant.waitingSince = ++step;
        }
        if (state != State.READY && state != State.DELAYED) {
            job.uniqueKey.ifPresent(key -> {
                if (tenant.queue.waiting.remove(key, job) && job.untilDone) {
                    tenant.queue.begun.put(key, job);
                }
                if (!state.isInQueue()) {
                    tenant.queue.begun.remove(key, job);
                }
            });
        }
        if (state.isInQueue() && !job.state.isInQueue()) {
            job.arrivedAt = ++step;
        }
        job.state = state;
        keepIn(tenant.jobs, job, state.isInQueue());
        keepIn(tenant.queue.deadLetters, job, state == State.DEAD);
    }

    private static void keepIn(Set<Job> jobs, Job job, boolean belongs) {
        if (belongs) {
            jobs.add(job);
        } else {
            jobs.remove(job);
        }
    }

    // ---- batches

    private void open(OpenBatch open) {
        if (batches.containsKey(open.name())) {
            return;
        }
        Job followUp = new Job(queue(open.queue()).tenant(open.group()), open.value());
        Batch batch = new Batch(open.name(), followUp, open.always());
        followUp.followUpOf = Optional.of(batch);
        join(followUp, open.parent());
        byValue.put(followUp.value, followUp);
        batches.put(batch.name, batch);
    }

    private void join(Job job, Optional<String> name) {
        name.flatMap(this::batch).ifPresent(batch -> {
            job.memberOf = Optional.of(batch);
            batch.members.add(job);
        });
    }

    private void close(Batch batch) {
        if (batch.state == BatchInfo.State.OPEN) {
            batch.state = BatchInfo.State.CLOSED;
            closed.add(batch);
        }
    }

    private void remove(Batch batch) {
        batches.remove(batch.name);
        closed.remove(batch);
        if (batch.followUp.state == State.PLANNED) {
            change(batch.followUp, State.DELETED);
        }
    }
}
