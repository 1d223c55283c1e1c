package org.ftqueue.it.mutant;

import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.ftqueue.it.fault.FaultKind;

/** Bugs that a replicated queue could have, and what brings each to light. */
public enum Mutant {
    ACKNOWLEDGES_EARLY(
            "the leader answers when the entry is in its own log, before a majority has it",
            List.of(FaultKind.ISOLATE_LEADER, FaultKind.PAUSE_LEADER, FaultKind.ISOLATE_LEADER),
            new Patch("ordering/raft/RaftEngine.java", "submission.submit(batch);", """
                            {
                                submission.submit(batch);
                                long last = division().orElseThrow().getRaftLog().getLastEntryTermIndex().getIndex();
                                synchronized (stateMachine) {
                                    // A majority may have been faster.
                                    if (last > stateMachine.deliveredIndex()) {
                                        stateMachine.deliver(
                                                new org.ftqueue.ordering.OrderedEntry(
                                                        last,
                                                        batch.entry().stampNanos(),
                                                        batch.entry().dayMillis(),
                                                        batch.entry().envelopes(),
                                                        batch.entry().crc()),
                                                batch);
                                    }
                                }
                                batcher.answer(batch);
                            }"""),
            new Patch(
                    "ordering/leader/EntryBatcher.java",
                    "private void turnAway() {",
                    "public void answer(Batch batch) { batch.handOut(background, parked); } private void turnAway() {"),
            new Patch(
                    "ordering/raft/RatisStateMachine.java",
                    "        stateMachine.deliver(\n",
                    "        if (at.getIndex() > stateMachine.deliveredIndex()) stateMachine.deliver(\n")),

    ACKNOWLEDGES_UNWRITTEN(
            "a follower that is asked again while it writes acknowledges what is new in the second request, and has it not",
            // Often: the leader's next heartbeat finds the gap, unless it dies within milliseconds of its answer.
            Collections.nCopies(12, FaultKind.STALL_DISK),
            // As Ratis does without the guard: the second request gets the answer to the first.
            new Patch("ordering/raft/guard/EntryReceiver.java", "        return handover.inTurn(\n", """
                            RaftLog log = org.ftqueue.ordering.raft.rpc.PeerCalls.division(server, request.getServerRequest())
                                    .getRaftLog();
                            TermIndex first = TermIndex.valueOf(request.getEntries(0));
                            if (log.contains(first) && first.getIndex() > log.getFlushIndex()) {
                                var stored = request.toBuilder().clearEntries().addEntries(request.getEntries(0)).build();
                                long last = first.getIndex() + request.getEntriesCount() - 1;
                                return append(stored, reply -> reply.getResult() != AppendResult.SUCCESS
                                        ? reply
                                        : reply.toBuilder().setMatchIndex(last).setNextIndex(last + 1).build());
                            }
                            return append(request, reply -> reply);
                        }

                        private CompletableFuture<AppendEntriesReplyProto> append(
                                AppendEntriesRequestProto request,
                                java.util.function.UnaryOperator<AppendEntriesReplyProto> told) {
                            Timestamp arrived = Timestamp.currentTime();
                            return handover.inTurn(
                    """),
            new Patch(
                    "ordering/raft/guard/EntryReceiver.java",
                    "acknowledge(division, request, reply)));",
                    "told.apply(acknowledge(division, request, reply))));")),

    READS_LOCALLY(
            "strict reads are answered from what the node has, without asking anybody",
            List.of(FaultKind.ISOLATE_LEADER, FaultKind.SLOW_LINKS, FaultKind.ISOLATE_FOLLOWER),
            new Patch("edge/binary/BinaryConnection.java", """
                            reply.turn = large.submitted(submit.envelope());
                    """, """
                            if (submit.envelope().kind() == Envelope.Kind.READ) {
                                Envelope read = submit.envelope();
                                reply.accept(node.local().staleRead(read.machine(), read.command()));
                                return;
                            }
                            reply.turn = large.submitted(submit.envelope());
                    """)),

    FORGETS_SESSIONS(
            "the session table is not in the snapshot",
            List.of(FaultKind.KILL_FOLLOWER, FaultKind.KILL_ALL),
            new Patch(
                    "statemachine/SessionTable.java",
                    "put(new Session(id, index.shared(owner), answers, usedMinute));",
                    "")),

    EXECUTES_AGAIN(
            "a request that comes again is executed again",
            List.of(FaultKind.LOST_ANSWERS, FaultKind.KILL_LEADER, FaultKind.LOST_ANSWERS),
            new Patch("statemachine/SessionTable.java", "        if (!answers.holds(request.number())) {", """
                            if (request.number() < answers.next()) {
                                return execution.apply(at, request);
                            }
                            if (!answers.holds(request.number())) {""")),

    ANSWERS_ANOTHER(
            "a request that comes again gets the answer to the newest one of its session",
            List.of(FaultKind.LOST_ANSWERS, FaultKind.KILL_LEADER, FaultKind.LOST_ANSWERS),
            new Patch(
                    "statemachine/SessionTable.java",
                    "answers.outcome(request.number())",
                    "answers.outcome(answers.next() - 1)"),
            new Patch(
                    "statemachine/SessionTable.java",
                    "answers.fingerprint(request.number()) != request.fingerprint()",
                    "false")),

    OWN_TIME(
            "leases end by the clock of each node",
            List.of(FaultKind.KILL_FOLLOWER),
            new Patch(
                    "statemachine/StateMachineHost.java",
                    "chat.timePasses(stampNanos)",
                    // Nodes on one machine share a clock, so that of n2 is made to go ahead.
                    "chat.timePasses(stampNanos + (System.getProperty(\"sun.java.command\").contains(\"--id n2\")"
                            + " ? 20_000_000_000L : 0))")),

    NO_ORDER(
            "items that are taken together come in the order of their addresses in memory",
            List.of(FaultKind.KILL_FOLLOWER),
            new Patch(
                    "statemachine/queue/command/Result.java",
                    "QueueReplies.items(bodies, store)",
                    "QueueReplies.items(List.copyOf(new java.util.HashSet<>(bodies)), store)")),

    FORGETS_MAIL(
            "messages that wait are not in the snapshot",
            List.of(FaultKind.KILL_ALL, FaultKind.KILL_FOLLOWER),
            new Patch(
                    "statemachine/chat/ChatSnapshot.java",
                    "            out.writeInt((int) account.inbox().size());\n",
                    "            out.writeInt(0);\n"),
            new Patch(
                    "statemachine/chat/ChatSnapshot.java",
                    "            while (cursor.hasNext()) {\n",
                    "            while (cursor == null) {\n")),

    FORGETS_LEASES(
            "who has an item under a lease is not in the snapshot",
            List.of(FaultKind.KILL_ALL, FaultKind.KILL_FOLLOWER),
            new Patch(
                    "statemachine/queue/items/RecordFormat.java",
                    "out.writeBoolean(item.leaseHolds())",
                    "out.writeBoolean(false)")),

    COUNTS_OUTAGES(
            "leases and delays go on while nobody leads",
            List.of(FaultKind.PAUSE_ALL, FaultKind.PAUSE_ALL),
            new Patch(
                    "ordering/leader/EntryClock.java",
                    "stampNanos += Math.min(now - readNanos, pauseNanos)",
                    "stampNanos = Math.max(stampNanos, now)")),

    TAKES_LATE_ACKS(
            "a late acknowledgement counts although another worker has the item",
            List.of(FaultKind.KILL_FOLLOWER),
            new Patch("statemachine/queue/state/QueueTable.java", " || item.deliveries() != lease.delivery()", "")),

    COUNTS_ONE_DELIVERY(
            "deliveries after the first are not counted",
            List.of(FaultKind.KILL_FOLLOWER),
            new Patch("statemachine/queue/store/StoredItem.java", "deliveries + 1", "1")),

    HALVES_TRANSACTIONS(
            "a transaction that is refused leaves what it did before",
            List.of(FaultKind.KILL_FOLLOWER),
            new Patch("statemachine/queue/state/QueueTable.java", "            rollBack(savepoint);\n", "")),

    LOSES_QUIET_TIME(
            "a leader without sessions logs no time for push keys, so the next leader thinks that they are still valid",
            List.of(FaultKind.QUIET_CLUSTER),
            new Patch("statemachine/queue/state/Bookkeeping.java", " || timers.keysNeedTime(nowNanos)", "")),

    TRUSTS_OWN_CLOCK(
            "a leader takes the time of day from its own machine, whatever the others say",
            List.of(FaultKind.WRONG_CLOCK),
            new Patch("ordering/leader/MajorityClock.java", "? own : agreed;", "? own : own;")),

    FORGETS_DELETIONS(
            "which items were deleted from the middle of a queue is not in the snapshot",
            Collections.nCopies(3, FaultKind.KILL_ALL),
            new Patch(
                    "statemachine/queue/items/FreshItems.java",
                    "tombstones.writeTo(out)",
                    "Tombstones.NONE.writeTo(out)")),

    RETRIES_A_COPY(
            "a retry pushes a copy of the dead letter, and leaves the dead letter where it is",
            List.of(FaultKind.KILL_FOLLOWER),
            new Patch(
                    "statemachine/queue/command/ItemCommands.java",
                    "        from.remove(item, Departure.RETRIED);\n",
                    "")),

    FORGETS_PAUSES(
            "whether a queue is paused is not in the snapshot",
            Collections.nCopies(3, FaultKind.KILL_ALL),
            new Patch(
                    "statemachine/queue/QueueSnapshot.java",
                    "out.writeBoolean(queue.settings().paused())",
                    "out.writeBoolean(false)")),

    DELIVERS_IN_A_PAUSE(
            "a paused queue still delivers when its first item was delayed or delivered before",
            List.of(FaultKind.KILL_FOLLOWER),
            new Patch(
                    "statemachine/queue/delivery/ReadyItems.java",
                    "if (queue.settings().paused())",
                    "if (queue.settings().paused() && firstIsFresh(queue))")),

    REPEATS_IDS(
            "the snapshot has only the low bits of the id of a dead letter, which then gets the id of an earlier item",
            Collections.nCopies(3, FaultKind.KILL_ALL),
            new Patch(
                    "statemachine/queue/items/RecordFormat.java",
                    "out.writeLong(id.number())",
                    "out.writeLong(id.number() & 0xF)")),

    FIRES_TWICE(
            "a schedule fires twice: a new leader runs the last due time again",
            List.of(FaultKind.KILL_LEADER),
            new Patch("schedule/Planner.java", "            if (step != null) {\n", """
                    if (plans.isEmpty() && schedule.last().isPresent()) {
                        long due = schedule.last().get().due().toEpochMilli();
                        step = step(schedule, due, new Progress.Span(due, due));
                    }
                    if (step != null) {
                    """),
            new Patch(
                    "schedule/StoredSchedule.java",
                    "progress.doneWithin(run.toMillis(), run.toMillis()) == null",
                    "true")),

    LEASES_TWO_OF_A_GROUP(
            "a leased item does not hold back the later items of its group",
            List.of(FaultKind.KILL_FOLLOWER),
            new Patch(
                    "statemachine/queue/items/Groups.java",
                    "return group != null && group.first() < number;",
                    "return false;")),
    SKIPS_DEAD_LETTERS(
            "a dead letter does not hold its group",
            List.of(FaultKind.KILL_FOLLOWER),
            new Patch("statemachine/queue/command/DeadLetters.java", "&& queue.holdsGroups()", "&& false")),
    RETRIES_OUT_OF_ORDER(
            "an item that is released joins the end of its group",
            List.of(FaultKind.KILL_FOLLOWER),
            new Patch("statemachine/queue/command/Deliveries.java", "        boolean stranded = dead &&", """
                    if (!dead && delayMillis == 0 && item.extras().group() != null) {
                        queue.remove(item, org.ftqueue.statemachine.queue.state.Departure.MOVED);
                        queue.arrive(after.with(after.extras().moved(queue.idOf(item), false)), stampNanos);
                        return new GivenBack(Optional.empty(), 0);
                    }
                    boolean stranded = dead &&""")),
    RESTARTS_RATES(
            "a rate starts again with each leader",
            Collections.nCopies(3, FaultKind.HAND_OVER),
            new Patch("ordering/raft/RatisStateMachine.java", "            stateMachine.deliver(\n", """
                    System.setProperty("mutant.term", Long.toString(at.getTerm()));
                    stateMachine.deliver(
                    """),
            new Patch("statemachine/queue/state/Bookkeeping.java", "void afterTimePassed(long stampNanos) {\n", """
                    void afterTimePassed(long stampNanos) {
                        String term = System.getProperty("mutant.term", "");
                        if (!term.equals(System.setProperty("mutant.lastTerm", term))) {
                            for (int id = 1; id < 1_000; id++) {
                                if (queues.read(id) != null && queues.read(id).settings().rate().limits()) {
                                    queues.write(id).setPace(org.ftqueue.statemachine.queue.items.Pace.FREE);
                                }
                            }
                        }
                    """)),
    FORGETS_FAILED_MEMBERS(
            "how many members of a batch have failed is not in the snapshot",
            List.of(FaultKind.KILL_ALL),
            new Patch("statemachine/queue/BatchFormat.java", "u64(batch.failed())", "u64(0)")),
    MISSES_UNIQUE_KEYS(
            "a push does not find the item with its unique key once that is on disk",
            List.of(FaultKind.KILL_FOLLOWER),
            new Patch(
                    "statemachine/queue/command/UniquePushes.java",
                    "return restored || ",
                    "return item.isOnDisk() || restored || ")),
    KEEPS_LATE_RESULTS(
            "an acknowledgement with a result counts although another worker has the item",
            List.of(FaultKind.KILL_FOLLOWER),
            new Patch(
                    "statemachine/queue/command/Deliveries.java",
                    "Optional<byte[]> result, long stampNanos) {\n",
                    """
                    Optional<byte[]> result, long stampNanos) {
                        if (queues.held(lease) == null) {
                            lease = new Lease(lease.queueId(), lease.item(), lease.delivery() + 1);
                        }
                    """)),
    KEEPS_STALE_CHECKPOINTS(
            "a checkpoint is stored although another worker has the item",
            List.of(FaultKind.KILL_FOLLOWER),
            new Patch(
                    "statemachine/queue/command/CheckpointCommands.java",
                    "StoredItem item = queues.held(lease);",
                    "StoredItem item = queues.read(lease.queueId()).tracked().get(lease.item());")),

    KEEPS_CALLS_AT_CHECKPOINTS(
            "a job still skips a call after a checkpoint",
            List.of(FaultKind.KILL_FOLLOWER),
            new Patch(
                    "statemachine/queue/command/CheckpointCommands.java",
                    "!Checkpoints.isReserved(checkpoint.name())",
                    "false")),

    REPAIRS_ANY_FAILURE(
            "a repair does not compare the time of the last failure",
            List.of(FaultKind.KILL_FOLLOWER),
            new Patch("statemachine/queue/command/Repairs.java", "!= seen.failedAtMillis()", "< 0")),

    PUSHES_WITHOUT_CHECKPOINT(
            "a transaction stores its pushes, but only checks the lease of its checkpoint",
            List.of(FaultKind.KILL_FOLLOWER),
            new Patch(
                    "statemachine/queue/command/CheckpointCommands.java",
                    "-> save(checkpoint)",
                    "-> save(call.running().save(checkpoint.lease()) ? checkpoint.dropped() : checkpoint)")),

    FINISHES_CANCELLED_JOBS(
            "a cancelled job keeps its lease, so its worker can still acknowledge it",
            List.of(FaultKind.KILL_FOLLOWER),
            new Patch(
                    "statemachine/queue/command/ItemCommands.java",
                    "if (!found.isDeadLetter()) {",
                    "if (!found.isDeadLetter() && !found.item().leaseHolds()) {")),

    EXCEEDS_TENANT_LEASES(
            "a tenant gets one lease more than its limit",
            List.of(FaultKind.KILL_FOLLOWER),
            new Patch(
                    "statemachine/queue/items/Turns.java", "most - group.allLeases()", "most + 1 - group.allLeases()")),
    FAVOURS_SLOW_TENANTS(
            "the turn of a tenant does not depend on its leases, so slow jobs can occupy all workers",
            List.of(FaultKind.KILL_FOLLOWER),
            new Patch("statemachine/queue/items/Turns.java", " | group.allLeases();", ";")),
    DELETES_LISTED_CHUNKS(
            "a chunk is deleted once a snapshot is newer, although that snapshot lists it",
            List.of(FaultKind.KILL_FOLLOWER),
            new Patch("ordering/raft/chunk/Sweeper.java", "return !newer && !listed;", "return !newer;")),

    TRUSTS_CHUNKS(
            "the bytes of a chunk are not checked when they are read",
            List.of(FaultKind.FLIP_CHUNKS, FaultKind.FLIP_CHUNKS),
            new Patch("ordering/raft/chunk/LocalReads.java", "if (!name.matches(bytes)) {", "if (bytes == null) {")),

    SWAPS_IN_ONE_STEP(
            "a replacement adds one node and removes another in the same change",
            List.of(FaultKind.LOSE_DISK),
            new Patch(
                    "ordering/raft/GroupChanges.java",
                    "steps.next(now.members(), raft.heard(patienceMillis));",
                    "steps.change();")),

    TRUSTS_HEARTBEATS(
            "a member is removed if the others answer, whether or not they store entries",
            List.of(FaultKind.CHANGE_BESIDE_FAILURE),
            new Patch("ordering/raft/GroupChanges.java", "if (step.force() || ", "if (true || ")),

    DROPS_APPLIED_ENTRIES(
            "a node lets a leader replace entries that it has applied",
            List.of(FaultKind.OLD_IMAGE),
            new Patch("ordering/raft/ChunkTransfers.java", "Optional.of(forks)", "Optional.empty()")),

    LEADS_ON_HUNG_DISK(
            "a leader whose disk hangs does not hand over",
            List.of(FaultKind.HANG_DISK),
            new Patch("ordering/raft/ProgressWatch.java", "handOverIfStalled(division, leader);", "")),

    HURRIES_ELECTIONS(
            "a candidate waits for votes no longer on slow disks than on fast ones",
            List.of(FaultKind.SLOW_DISKS),
            new Patch(
                    "ordering/raft/guard/ElectionPace.java",
                    "return Math.max(forOwnDisk, backoffMillis);",
                    "return 0;")),

    STAYS_CANDIDATE(
            "a candidate that could not store its vote never holds an election again",
            Collections.nCopies(4, FaultKind.FULL_DISK),
            new Patch("ordering/raft/FailedWrites.java", "if (hasLostElectionThread()) {", "if (false) {")),

    REFUSES_EMPTY_VOTE(
            "a node does not start after its vote did not fit on the disk",
            Collections.nCopies(4, FaultKind.KILL_ON_FULL_DISK),
            new Patch(
                    "ordering/raft/disk/StorageVerifier.java",
                    "boolean empty = Files.size(file) == 0;",
                    "boolean empty = false;")),

    SKIPS_THE_DISK(
            "entries count as written before they are forced to the disk",
            List.of(FaultKind.CUT_POWER, FaultKind.CUT_POWER),
            // Ratis' unsafe flush still forces a moment later. This runs just before the log's flush, and disarms it.
            new Patch("ordering/raft/RatisStateMachine.java", "    // ---- events\n", """
                    @Override
                    public CompletableFuture<Void> flush(long index) {
                        try {
                            Object part = getServer().join().getDivision(getGroupId()).getRaftLog();
                            for (String name : List.of("fileLogWorker", "out", "out")) {
                                var field = part.getClass().getDeclaredField(name);
                                field.setAccessible(true);
                                part = field.get(part);
                            }
                            var write = part.getClass().getDeclaredMethod("flushBuffer");
                            var forced = part.getClass().getDeclaredField("forced");
                            write.setAccessible(true);
                            forced.setAccessible(true);
                            write.invoke(part);
                            forced.set(part, true);
                            return CompletableFuture.completedFuture(null);
                        } catch (IOException | ReflectiveOperationException e) {
                            throw new IllegalStateException(e);
                        }
                    }
                    """));

    private final String bug;
    private final List<FaultKind> kinds;
    private final List<Patch> patches;

    Mutant(String bug, List<FaultKind> kinds, Patch... patches) {
        this.bug = bug;
        this.kinds = kinds;
        this.patches = List.of(patches);
    }

    /** What is wrong with it. */
    public String bug() {
        return bug;
    }

    /** Faults that show it. */
    public List<FaultKind> kinds() {
        return kinds;
    }

    /**
     * Returns whether spills would hide the bug: they replace its state, or fail on a full disk, so that its node is restarted. Or the
     * logged loads do not fit a wrong snapshot, so that all sessions get stuck.
     */
    public boolean needsItemsInHeap() {
        return List.of(FORGETS_DELETIONS, FORGETS_LEASES, FORGETS_PAUSES, REPEATS_IDS, STAYS_CANDIDATE)
                .contains(this);
    }

    List<Patch> patches() {
        return patches;
    }

    /** {@code reads-locally}. */
    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    public static Optional<Mutant> named(String name) {
        return Arrays.stream(values())
                .filter(mutant -> mutant.toString().equals(name))
                .findFirst();
    }
}
