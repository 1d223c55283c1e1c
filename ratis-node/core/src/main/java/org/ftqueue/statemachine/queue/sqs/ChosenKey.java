package org.ftqueue.statemachine.queue.sqs;

import org.ftqueue.api.ItemId;
import org.ftqueue.api.Reason;
import org.ftqueue.api.SqsCommands;
import org.ftqueue.statemachine.queue.command.Result;

/**
 * The token of an {@code Idempotency-Key}, in its two parts. Rows are found by the key alone. Their details have 22 bits of the
 * content's hash, above 10 bits for their table. So a key that returns with other content neither adds a job nor drops one unnoticed.
 *
 * @param content is 0 in its lower 10 bits
 */
record ChosenKey(String key, int content) {
    private static final int OWN_BITS = 10;

    /** Splits a token. One without {@link SqsCommands#BEFORE_CONTENT} is all key. */
    static ChosenKey of(String token) {
        int end = token.indexOf(SqsCommands.BEFORE_CONTENT);
        return end < 0
                ? new ChosenKey(token, 0)
                : new ChosenKey(
                        token.substring(0, end), token.substring(end + 1).hashCode() << OWN_BITS);
    }

    /** Returns the detail of a row, for a number below 1,024. */
    int detail(int own) {
        return content | own;
    }

    /** Returns the number that {@link #detail} has got. */
    static int own(RecentKeys.Row row) {
        return row.detail() & ((1 << OWN_BITS) - 1);
    }

    boolean hasContentOf(RecentKeys.Row row) {
        return row.detail() - own(row) == content;
    }

    /** Returns the refusal of other content; {@code first} is the first job of the key. */
    static Result reused(ItemId first) {
        return new Result.Rejected(
                Reason.REQUEST_ID_REUSED,
                "this Idempotency-Key has stored job " + first
                        + " with other content; a retry must send the same content, and a new job needs a new key");
    }
}
