package org.ftqueue.statemachine.machine;

import java.util.Optional;
import org.ftqueue.internal.cluster.Level;
import org.jspecify.annotations.Nullable;

/**
 * The changes in what replicas do, each with the level at which it begins. Below that level a replica must do what the earlier
 * releases did, so a released row never changes. The level of a command or an option is in its own row in {@code wire}.
 */
public enum LevelRule {
    /** A leader orders only commands that every replica knows. At level 1, replicas reject the others as malformed. */
    LEADER_ORDERS_KNOWN_COMMANDS(Level.SECOND),
    /** Sessions have owners, and snapshots store grants and access keys. */
    ACCESS_CONTROL(Level.SECOND),
    /** A queue records when its items arrived. */
    ITEM_AGES(Level.SECOND),

    /** The leader moves items to chunks and back. */
    BACKLOG_ON_DISK(Level.THIRD, "a backlog"),
    /** An item has an id, a holder and a last failure, keeps them when it is moved, and can be deleted. */
    ITEM_RECORDS(Level.THIRD, "ids, attributes, times and failures of items"),
    /** Log entries carry the leader's time of day. */
    TIME_OF_DAY(Level.THIRD),
    /** The leases count towards the size of a take's reply. Before, the node that ordered a take limited its count. */
    TAKE_FILLS_REPLY(Level.THIRD, "a take of more than 2,051 items"),
    /** A timer removes expired push keys. Before, the next push with a key did. */
    KEYS_EXPIRE_BY_TIMER(Level.THIRD, "expired push keys"),
    /** A push is recognised as a duplicate before the limits of its queue are checked. */
    DUPLICATE_CHECKED_FIRST(Level.THIRD, "a push with a duplicate key to a full queue"),
    /** An item that cannot become a dead letter is delayed. Before, it was ready again at once. */
    STRANDED_ITEM_WAITS(Level.THIRD, "an item that cannot become a dead letter"),
    /** A lease that expires because its worker lost access uses up no delivery. */
    LOCKOUT_EXCUSES_LEASE(Level.THIRD, "the expired lease of a worker that"),
    /** Choosing another dead-letter queue needs the right {@code take}. */
    REDIRECT_NEEDS_TAKE(Level.THIRD, "changing the dead-letter queue of a queue"),
    /** The rights of a transaction's step are checked again when it runs, since an earlier step can create its queue. */
    RIGHTS_CHECKED_AT_EACH_STEP(Level.THIRD, "a step of a transaction on a dead-letter queue"),
    /** Certificates can be revoked, and chat needs a right. Snapshots store both, and who lost access. */
    REVOCATIONS_AND_CHAT_RIGHT(Level.THIRD, "chat, while access control is on"),
    /** An answer from before access control needs the rights for its queues, and is refused with {@code SESSION_EXPIRED}. */
    EARLIER_ANSWERS_PROTECTED(Level.THIRD),
    /** A new session can evict an idle one. */
    SESSION_EVICTION(Level.THIRD, "sessions of crashed clients"),
    /** Admins can list and close sessions. */
    SESSION_COMMANDS(Level.THIRD),

    /** Any tracked item can go to disk with its failure, and keeps only an index entry in the heap. */
    TRACKED_ITEMS_ON_DISK(Level.FOURTH, "a leased, delayed or expiring item"),
    /** A queue has no fixed limit on its delayed or expiring items. */
    UNLIMITED_DELAYED_ITEMS(Level.FOURTH, "delayed or expiring items of a queue"),
    /** The leader limits the items behind blocked groups by its free space. Before, the limit was fixed. */
    LEADER_LIMITS_SEARCH(Level.FOURTH, "interleaved items behind blocked groups"),
    /** A load is ignored if items have left its part since it was planned. Before, it was malformed. */
    OUTDATED_LOAD_IGNORED(Level.FOURTH),
    /** A command that names items waits for no load of ids that it finds in the heap. */
    KNOWN_IDS_NEED_NO_LOAD(Level.FOURTH),
    /** Each queue counts its acknowledged, failed, dead-lettered and dropped items. */
    QUEUE_OUTCOMES(Level.FOURTH, "[outcomes]"),
    /** A dead-letter queue counts its items by the queue that they came from. */
    DEAD_LETTERS_BY_ORIGIN(Level.FOURTH, "`dead`, if queues share a dead-letter queue"),
    /** A delivery suspends the time to live, and an uncounted return resumes it. Before, a delivery ended it. */
    TTL_SURVIVES_UNCOUNTED_DELIVERY(Level.FOURTH, "an uncounted delivery"),
    /** A take is throttled while expired items are being removed. Before, it found the queue empty. */
    EXPIRY_THROTTLES_TAKE(Level.FOURTH, "a take while more items expire"),
    /** A take of several queues names the one that is stalled. */
    TAKE_REPORTS_STALL(Level.FOURTH, "a take of several queues, one of them stalled"),
    /** The redelivery of an item ends the expired leases of the later items of its group. */
    REDELIVERY_ENDS_LATER_LEASES(Level.FOURTH),
    /** The time of day follows a leader's clock back if that is a minute behind. Before, it had to be an hour. */
    TIME_OF_DAY_CORRECTED_SOONER(Level.FOURTH, "the cluster's time of day follows a leader's clock back"),
    /** A delete with an expired receipt handle deletes its message or fails, and the handle of a moved message has its id. */
    SQS_LATE_DELETE(Level.FOURTH, "SQS: a [late delete]"),
    /** A visibility timeout of 0 releases the message in the same entry. Before, its lease expired in the next one. */
    SQS_RELEASE_AT_ONCE(Level.FOURTH, "SQS: the reason of a message returned with a timeout of 0"),
    /** The retention period removes ready tracked items without loading them. */
    SQS_RETENTION_WITHOUT_LOADS(Level.FOURTH),

    /** The run of a unique schedule is skipped only for its own previous run, and replacing that run needs {@code manage}. */
    SCHEDULE_OWNS_ITS_KEY(Level.FIFTH, "a client's push with the unique key of a schedule"),
    /** A push that replaces a waiting item is checked against the limit on bytes only. */
    REPLACE_IGNORES_ITEM_LIMIT(Level.FIFTH, "`--replace` with a longer body"),
    /** A close or an equal open gives a batch the caller's rights as soon as its creator has lost them. Before, it had to be blocked. */
    BATCH_ADOPTED_BEFORE_BLOCKED(Level.FIFTH, "`batch close`, if the creator has lost its rights"),
    /** An acknowledgement whose result has no space keeps the done item. */
    DONE_ITEM_KEPT_WITHOUT_RESULT(Level.FIFTH, "an acknowledgement whose result has no space"),
    /** Dead letters whose batches have ended share one count. */
    ENDED_BATCHES_LEAVE_LEDGER(Level.FIFTH, "dead letters of batches that have ended"),
    /** The late delete of a dead letter is an acknowledgement in the queue that delivered it, and counts as done in its batch. */
    SQS_LATE_DELETE_COUNTS_AT_SOURCE(Level.FIFTH, "SQS: the late delete of a dead letter"),

    /** A queue with items can become fair. */
    FAIR_AT_ANY_TIME(Level.SIXTH, "`--fair on` for a queue with items"),

    /** A group whose next item has expired or is in a missing chunk loses no turn, and holds up no other group. */
    BLOCKED_GROUPS_PASSED(Level.SIXTH, "a tenant whose next item has expired or is in a lost chunk"),

    /** Expiries and a changed rate for all groups take few steps of each entry in a fair queue. */
    FAIR_WORK_IN_SMALL_STEPS(Level.SIXTH, "many expiries, or a new `--group-rate`"),

    /** The limit on the items of a group does not refuse a transaction that acknowledges an item of that group and queue. */
    RUNNING_JOB_PASSES_GROUP_LIMIT(Level.SIXTH, "the pushes of a job to its own full group"),
    /** A queue above its limits accepts the pushes of a transaction that acknowledges as much there. Checkpoints can bring it above them. */
    RESULTS_REPLACE_THEIR_JOBS(Level.SIXTH, "the pushes of a job to its own queue above its limits"),

    /** Schedules, batches and move tasks from before access control keep all rights. Before, they had none. */
    EARLIER_WORK_KEEPS_RIGHTS(Level.SIXTH, "a schedule, batch or SQS move task from before `access enable`"),

    /** An item from before a restore absorbs no push. It may have run since the backup, so its worker may skip it. */
    RESTORE_FREES_UNIQUE_KEYS(Level.SIXTH, "a unique job that a restore has brought back"),
    /** The rejection of a status says if the item is in another queue. */
    STATUS_REPORTS_MOVE(Level.SIXTH, "the status of an item that was moved"),

    /** Destroying a queue also destroys the empty queue that remembers its imports. */
    IMPORT_KEYS_GO_WITH_QUEUE(Level.SEVENTH, "`LABEL.import-keys`"),

    /** The first entry of a restored or recovered cluster skips queue ids and item numbers. Below this level, the restore itself does. */
    RESTORE_SKIPS_NUMBERS(Level.SEVENTH, "the first entry of a restored or recovered cluster"),
    /** A retry from the start keeps the checkpoint that names the stored pushes of once. */
    RESTART_KEEPS_SENT_SERIALS(Level.SEVENTH, "the pushes of `once` after `retry --from-start`"),
    /** When a queue becomes fair, the own group of each of its schedules keeps one lease at a time. */
    FAIR_QUEUE_KEEPS_RUNS_APART(Level.SEVENTH, "the group `schedule:NAME` of a schedule at `--fair on`"),
    /** A conversion and a push to a fair queue take the group from the attribute of an SQS message, as a move does. */
    SQS_TENANT_KEPT(Level.SEVENTH, "SQS: `MessageGroupId` at `--fair on`"),

    /** The key that a user has given an SQS send belongs to the id of the queue, and is refused with other content. */
    CHOSEN_KEY_ENDS_WITH_QUEUE(Level.SEVENTH, "SQS: an `Idempotency-Key`"),

    /** The state has the certificates that each node has presented, and those of a member that leaves are revoked. */
    LEAVING_REVOKES_CERTIFICATES(Level.NINTH, "the certificates of a member that is removed or replaced"),

    /** A queue that SQS has created has the setting {@code skipDead}, from its creation or from the raise to this level. */
    SQS_QUEUES_SKIP_DEAD(Level.NINTH),

    /** The rights {@code declare}, {@code backup} and {@code monitor} exist, and a refusal names {@code declare} where it is enough. */
    NARROW_RIGHTS(Level.NINTH, "creating queues, schedules and batches"),
    /** A client that may declare any queue may create the queue of a relay, and gets a grant on it. */
    CREATOR_GETS_RELAY_QUEUE(Level.NINTH, "the queue of an outbox relay"),
    /** A chat account without a password belongs to the identity that makes it. Snapshots store that owner. */
    CHAT_ACCOUNTS_HAVE_OWNERS(Level.NINTH, "a new chat account without a password"),

    /** A dead letter keeps its place in its ordered group, and returns to it. Snapshots store these places. */
    DEAD_LETTER_HOLDS_GROUP(Level.NINTH, "an item with a group that becomes a dead letter"),

    /** A batch whose follow-up is rejected notes since when, and counts towards the limit on batches only for its own queue. */
    BLOCKED_BATCHES_LIMIT_OWN_QUEUE(Level.NINTH, "blocked batches and the limit on unfinished batches"),
    /** The last due time of a schedule is pushed later if its push was rejected. Before, it was skipped. */
    REJECTED_DUE_TIME_STAYS_DUE(Level.NINTH, "a due time whose push is rejected"),
    /** A queue with a schedule or with kept jobs is not empty for a destroy. */
    SCHEDULES_AND_KEPT_JOBS_PREVENT_DESTROY(Level.NINTH, "`queue destroy` without `--force`"),

    /** With access control, figures are only for callers who may read their queues. Before, every caller saw all figures. */
    FIGURES_NEED_RIGHTS(Level.NINTH, "metrics, the console's figures and a node's status, with access control"),

    /** The delay of a push, a time to live and the lifetime of an access key go by elapsed time. Before, they went by replicated time. */
    OUTAGES_COUNT(Level.NINTH, "an outage, or the age of a restored backup"),
    /** The retention period counts from when an item first becomes ready. Before, it counted from the item's arrival. */
    RETENTION_FROM_READY(Level.NINTH, "SQS: the retention period of a delayed job"),
    /** Writing back the retention period that a queue without one shows changes nothing. Before, it turned deletion on. */
    SHOWN_RETENTION_STAYS_OFF(Level.NINTH, "SQS: `SetQueueAttributes` with the default retention period"),

    /** The queue of a relay is in no listing, and accepts only a relay's requests. The cluster has an id as an owner of databases. */
    CHECKPOINT_IS_NO_JOB(Level.TENTH, "the checkpoint of an outbox relay"),

    /** An item counts its attempts that have ended by an expired lease, and a take tells the worker. */
    EXPIRED_LEASES_COUNTED(Level.TENTH, "an attempt that ends by an expired lease"),

    /** A new cron line that other schedulers read differently is refused. */
    CRON_HAS_ONE_READING(Level.TENTH, "a cron line that restricts both fields of days");

    private final int firstLevel;
    private final @Nullable String upgradeNote;

    /** A rule that needs no row in {@code levels.md}. */
    LevelRule(Level first) {
        this(first, null);
    }

    LevelRule(Level first, @Nullable String upgradeNote) {
        this.firstLevel = first.number();
        this.upgradeNote = upgradeNote;
    }

    /** Returns whether replicas follow this rule in a cluster at this level. */
    public boolean appliesAt(Level level) {
        return level.number() >= firstLevel;
    }

    int firstLevel() {
        return firstLevel;
    }

    /** Returns how the rule's row begins in the table "Changes at level N" of {@code levels.md}; empty if it has no row. */
    Optional<String> upgradeNote() {
        return Optional.ofNullable(upgradeNote);
    }
}
