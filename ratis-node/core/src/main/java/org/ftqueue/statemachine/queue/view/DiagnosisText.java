package org.ftqueue.statemachine.queue.view;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import org.ftqueue.api.GroupHold;
import org.ftqueue.api.Label;
import org.ftqueue.api.QueueDetails;
import org.ftqueue.api.RecentJobs.Attempts;
import org.ftqueue.api.Right;
import org.ftqueue.internal.wire.GroupHoldText;
import org.ftqueue.internal.wire.SuggestedCommand;
import org.ftqueue.statemachine.queue.delivery.Next;
import org.ftqueue.statemachine.queue.items.FairGroup;
import org.ftqueue.statemachine.queue.items.Hold;
import org.ftqueue.statemachine.queue.items.Standing;
import org.ftqueue.statemachine.queue.state.Batch;
import org.ftqueue.statemachine.queue.state.BatchTable;
import org.ftqueue.statemachine.queue.state.QueueView;
import org.ftqueue.statemachine.queue.view.Diagnoser.Verdict;
import org.ftqueue.wire.BatchRemedy;
import org.ftqueue.wire.SqsConsumers;

/**
 * Words the verdict of a {@link Diagnoser}. No replica compares these sentences, so they may change.
 *
 * @param withNames whether the reader may read the queue's items, and so gets workers, groups and the texts of jobs
 */
record DiagnosisText(QueueFacts facts, QueueDetails details, Standstills.Times times, boolean withNames) {
    private static final int QUOTED_CHARACTERS = 256;
    private static final Pattern STEP = Pattern.compile("operation \\d+ of \\d+: ");
    private static final Pattern QUEUE = Pattern.compile("queue '(.{1,255}?)(?:'(?![\\p{L}\\d])|$)");

    record Sentence(String finding, String remedy) {}

    Sentence of(Verdict verdict) {
        Sentence sentence = verdict.cause() == Cause.GROUP_HELD ? sentence(verdict) : andHolds(sentence(verdict));
        // The other jobs of the queue may finish beside these.
        boolean partial = verdict.cause() == Cause.GROUP_PAUSED
                || verdict.cause() == Cause.GROUP_HELD
                || verdict.cause() == Cause.PUSH_REFUSED
                || verdict.cause() == Cause.BATCH_BLOCKED
                || (verdict.cause() == Cause.LONG_RUN && verdict.stillMillis() > times.finishedMillis());
        return verdict.isStuck() && !partial
                ? new Sentence(
                        "nothing has finished for " + span(verdict.stillMillis()) + ": " + sentence.finding(),
                        sentence.remedy())
                : sentence;
    }

    private Sentence sentence(Verdict verdict) {
        return switch (verdict.cause()) {
            case IDLE -> new Sentence("no job is due", "");
            case STORAGE ->
                new Sentence(
                        queue().isOfRelay()
                                ? "the queue holds the checkpoint of an outbox"
                                : "the queue is for dead letters, which wait for a person",
                        "");
            case WORKING -> new Sentence(working(), "");
            case BEHIND ->
                new Sentence(
                        "all workers are busy, and the backlog of " + jobs(ready()) + " does not shrink",
                        "start more workers, or let each run more jobs at once");
            case RATE -> rate();
            case MAX_LEASED -> maxLeased(verdict);
            case RUNNING ->
                new Sentence(
                        leased(), verdict.isStuck() ? askHolder() + "; if such runs are normal, report progress" : "");
            case LONG_RUN -> longRun(verdict);
            case PAUSED -> new Sentence("the queue is paused", "run " + command("queue resume"));
            case GROUP_PAUSED -> pausedGroup(facts.pausedGroup().orElseThrow(), verdict);
            case GROUP_BLOCKED ->
                new Sentence(
                        "each ready job waits behind a delayed job of its group" + blockedGroup() + lastFailure(),
                        "wait, or retry or delete that job; " + command("queue items --state delayed") + " lists it");
            case BATCH_BLOCKED -> blockedBatch(verdict);
            case GROUP_HELD -> heldGroups().orElseThrow();
            case NO_WORKER -> noWorker();
            case FAILING ->
                new Sentence(
                        failedRuns() + lastFailure(),
                        "read why with " + command("queue failures") + ", or in the workers' logs");
            case PUSH_REFUSED -> pushRefused(verdict);
            case DEAD_LETTERS_FULL ->
                new Sentence(
                        "the dead-letter queue is full, so jobs that have failed for good run again" + lastFailure(),
                        "retry or delete dead letters with " + command("queue failures") + ", or raise that limit");
            case NO_SPACE ->
                new Sentence(
                        "the heap or the disk is too full to deliver jobs",
                        "purge or pop items, or add space; 'ftq doctor' names the largest queues");
            case MISSING_CHUNK ->
                new Sentence(
                        "jobs are in a chunk that no running node can read",
                        "start the nodes that are down; if no copy is left, " + command("queue skip-lost")
                                + " deletes these jobs");
            case SEARCHING ->
                new Sentence(
                        "the cluster sorts the backlog or removes expired jobs, and has yet to find the next job",
                        "wait; if this lasts, free heap or disk space");
        };
    }

    private String working() {
        long drainMillis = details.drainMillis().orElse(0);
        long heldBack = queue().ordersGroups() ? queue().heldBackCount() : 0;
        return (facts.sample().reports() == 0 ? "jobs finish" : "jobs report progress")
                + (drainMillis >= 1_000 ? ", and the backlog will be gone in " + span(drainMillis) : "")
                + (heldBack > 0 ? "; waiting for an earlier job of the same group: " + heldBack : "");
    }

    private Sentence longRun(Verdict verdict) {
        return new Sentence(
                facts.silentRun(times)
                                .filter(run -> run.millis() >= verdict.stillMillis())
                                .map(this::silent)
                                .orElseGet(this::leased)
                        + ", and earlier runs took at most " + span(times.usualMillis()),
                askHolder() + "; if such runs are normal, report progress");
    }

    private String silent(QueueFacts.SilentRun run) {
        String worker = run.holder().worker();
        return (withNames ? "job " + queue().idOf(run.item()) : "a job") + " has run"
                + (withNames && !worker.isEmpty() ? " on " + worker : "") + " for " + span(run.millis())
                + " without progress";
    }

    private Sentence rate() {
        return facts.next() == Next.RATE
                ? new Sentence(
                        "ready jobs wait for the queue's rate of "
                                + queue().settings().rate(),
                        "to go faster, run " + command("queue set --rate RATE"))
                : new Sentence("ready jobs wait for the rates of their groups", command("group list") + " shows them");
    }

    private Sentence maxLeased(Verdict verdict) {
        boolean ofQueue = facts.next() == Next.MAX_LEASED;
        String limit = ofQueue
                ? "the queue has reached its limit of " + queue().settings().maxLeased() + " leased"
                : "the groups with ready jobs have reached their limits on leases";
        String raise = ofQueue
                ? "raise the limit with " + command("queue set --max-leased N")
                : "see the limits with " + command("group list");
        List<String> workers = facts.sample().workers();
        if (workers.stream().anyMatch(SqsConsumers::isOne)) {
            // SQS has one action for a backoff and for a longer run, so the cluster cannot tell which of these jobs
            // run.
            String share = workers.stream().allMatch(SqsConsumers::isOne) ? "the" : "some of the";
            return new Sentence(
                    limit + "; " + leased() + "; SQS consumers hold " + share
                            + " leases, and their jobs stay leased while they wait for a retry",
                    "replace the limit with a rate, as in "
                            + command(
                                    ofQueue
                                            ? "queue set --max-leased none --rate RATE"
                                            : "queue set --group-max-leased none --group-rate RATE")
                            + ", or " + raise);
        }
        return new Sentence(
                limit + "; " + leased(), (verdict.isStuck() ? askHolder() + ", or " : "to go faster, ") + raise);
    }

    private Sentence pausedGroup(FairGroup group, Verdict verdict) {
        Label name = Objects.requireNonNull(group.name());
        String waiting =
                " is paused with " + jobs(group.readyCount()) + ", the oldest ready for " + span(verdict.stillMillis());
        return withNames
                ? new Sentence(
                        "group '" + name + "'" + waiting,
                        "run " + SuggestedCommand.of("group resume", queue().label(), name))
                : new Sentence("a group" + waiting, command("group list") + " names it");
    }

    private Sentence andHolds(Sentence other) {
        return heldGroups()
                .map(held -> new Sentence(
                        other.finding() + "; also, " + held.finding(),
                        other.remedy() + "; for the held group, " + held.remedy()))
                .orElse(other);
    }

    private Optional<Sentence> heldGroups() {
        return Holds.oldest(queue()).map(this::heldGroups);
    }

    private Sentence heldGroups(Hold hold) {
        QueueListing listing = facts.listing();
        int count = queue().heldGroups().size();
        if (!withNames) {
            return new Sentence(
                    count == 1 ? "a group waits for its dead letter" : count + " groups wait for their dead letters",
                    "retry or delete dead letters; " + command("queue show") + " has the commands");
        }
        GroupHold shown = Holds.shown(queue(), hold, listing.queues().get(hold.deadQueueId()), listing.caller());
        return new Sentence(
                GroupHoldText.finding(shown) + ", which failed " + span(listing.readyMillis(hold.sinceNanos())) + " ago"
                        + (count == 1 ? "" : "; " + count + " groups are held in all"),
                GroupHoldText.remedy(shown) + (count == 1 ? "" : "; " + command("queue retry --all") + " retries all"));
    }

    private String blockedGroup() {
        return Optional.ofNullable(queue().tracked().first(Standing.HELD_BACK))
                .filter(item -> withNames)
                .map(item -> item.extras().group())
                .map(group -> ", such as '" + group + "'")
                .orElse("");
    }

    private Sentence blockedBatch(Verdict verdict) {
        BatchTable batches = facts.listing().batches();
        Batch batch = batches.firstBlocked(queue().label()).orElseThrow();
        int others = batches.blockedCount(queue().label()) - 1;
        String blocked = " with a follow-up for this queue has been blocked for " + span(verdict.stillMillis());
        String further = others == 0 ? "" : "; further blocked batches: " + others;
        return withNames
                ? new Sentence(
                        "batch '" + batch.name() + "'" + blocked + quoted(": ", batch.failure()) + further,
                        BatchRemedy.of(batch.info(facts.listing().stampNanos())))
                : new Sentence("a batch" + blocked + further, "'ftq batch list' names it");
    }

    private Sentence noWorker() {
        String ready = jobs(ready()) + (ready() == 1 ? " is" : " are") + " ready, and ";
        return details.traffic().waiting() == 0
                ? new Sentence(
                        ready + "no worker asks for jobs" + lastFailure(),
                        "start a worker for this queue, or check that its workers use this cluster and are not busy with other queues")
                : new Sentence(ready + "the waiting workers take none", "read their logs, or restart them");
    }

    private String failedRuns() {
        Attempts recent = details.traffic().jobs().attempts();
        return recent.failed() > 0
                ? recent.failed() + " of " + recent.count() + " recent runs failed"
                : "jobs go back without finishing";
    }

    private Sentence pushRefused(Verdict verdict) {
        String job = withNames
                ? "job "
                        + queue().idOf(queue().tracked().existing(facts.sample().refusedNumber()))
                : "a job";
        return new Sentence(
                job + " is done, but its push "
                        + (verdict.isStuck() ? "has been refused for " + span(verdict.stillMillis()) : "is refused")
                        + quoted(": ", facts.sample().refusal()),
                "the worker goes on when the target has free space and may be pushed to");
    }

    private String leased() {
        long count = queue().leasedCount();
        String holder = facts.sample()
                .holder()
                .filter(any -> withNames && !any.worker().isEmpty())
                .map(any -> " by " + any.worker())
                .orElse("");
        String held = holder
                + facts.leasedMillis().map(millis -> " for " + span(millis)).orElse("");
        return count == 1
                ? "1 job is leased" + held
                : count + " jobs are leased" + (held.isEmpty() ? "" : ", the first" + held);
    }

    private String askHolder() {
        return "check the workers that " + command("queue items --state leased") + " lists";
    }

    private String lastFailure() {
        return Optional.ofNullable(facts.sample().lastFailure())
                .map(failure -> quoted("; last failure: ", new String(failure.reason(), UTF_8)))
                .orElse("");
    }

    /** Returns the first line of a worker's text after the prefix; nothing if it names a queue that the reader may not read. */
    private String quoted(String prefix, String text) {
        String line = STEP.matcher(text.strip().lines().findFirst().orElse("")).replaceFirst("");
        boolean hidden = QUEUE.matcher(line).results().anyMatch(found -> !mayRead(found.group(1)));
        int end = line.offsetByCodePoints(0, Math.min(QUOTED_CHARACTERS, line.codePointCount(0, line.length())));
        return !withNames || hidden || line.isEmpty() ? "" : prefix + line.substring(0, end);
    }

    private boolean mayRead(String label) {
        return label.getBytes(UTF_8).length <= Label.MAX_BYTES
                && facts.listing().caller().has(Right.READ, Label.of(label));
    }

    private String command(String words) {
        return SuggestedCommand.of(words, queue().label());
    }

    private QueueView queue() {
        return facts.queue();
    }

    private long ready() {
        return queue().readyCount();
    }

    private static String jobs(long count) {
        return count + (count == 1 ? " job" : " jobs");
    }

    private static String span(long millis) {
        long seconds = millis / 1_000;
        if (seconds < 120) {
            return seconds == 0 ? millis + " ms" : seconds + " s";
        }
        return seconds < 7_200 ? seconds / 60 + " min" : seconds / 3_600 + " h";
    }
}
