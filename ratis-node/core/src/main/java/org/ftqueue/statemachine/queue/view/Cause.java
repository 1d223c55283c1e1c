package org.ftqueue.statemachine.queue.view;

/** The causes that a diagnosis names. Their words are in JSON, metrics and alerts, and never change. */
public enum Cause {
    /** No job is due. */
    IDLE("idle", true),
    /** Its items wait for a person, or are records of FTQueue itself. */
    STORAGE("storage", true),
    WORKING("working", true),
    RATE("rate", true),
    /** Healthy only while the leased jobs finish. */
    MAX_LEASED("maxLeased", true),
    /** Jobs finish, but the backlog does not shrink. */
    BEHIND("behind", false),
    /** Jobs are leased, and nothing tells how long they should take. */
    RUNNING("running", false),
    LONG_RUN("longRun", false),
    PAUSED("paused", false),
    GROUP_PAUSED("groupPaused", false),
    /** Each ready job waits for a delayed job of its group. */
    GROUP_BLOCKED("groupBlocked", false),
    /** A batch whose follow-up goes to this queue is blocked. */
    BATCH_BLOCKED("batchBlocked", false),
    /** A group waits for its dead letter. */
    GROUP_HELD("groupHeld", false),
    NO_WORKER("noWorker", false),
    FAILING("failing", false),
    PUSH_REFUSED("pushRefused", false),
    DEAD_LETTERS_FULL("deadLettersFull", false),
    NO_SPACE("noSpace", false),
    MISSING_CHUNK("missingChunk", false),
    /** The cluster has yet to find the next item. */
    SEARCHING("searching", false);

    private final String word;
    private final boolean healthy;

    Cause(String word, boolean healthy) {
        this.word = word;
        this.healthy = healthy;
    }

    public String word() {
        return word;
    }

    boolean canBeHealthy() {
        return healthy;
    }
}
