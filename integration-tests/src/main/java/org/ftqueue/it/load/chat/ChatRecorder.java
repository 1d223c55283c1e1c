package org.ftqueue.it.load.chat;

import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import java.util.function.ToLongFunction;
import org.ftqueue.api.Outcome;
import org.ftqueue.it.check.Ending;
import org.ftqueue.it.check.Result;
import org.ftqueue.it.check.chat.ChatEvent;
import org.ftqueue.it.check.chat.ChatHistory;
import org.ftqueue.it.check.chat.ChatOperation;
import org.ftqueue.it.check.chat.Shown;
import org.ftqueue.it.load.ClientRecorder;

/** The history of all chat clients of one scenario. */
public final class ChatRecorder extends ClientRecorder<ChatEvent> {
    private final Queue<Shown> shown = new ConcurrentLinkedQueue<>();
    private final AtomicLong texts = new AtomicLong();

    /** @param clock nanoseconds, for example those of the log of faults */
    public ChatRecorder(LongSupplier clock) {
        super(clock);
    }

    /** A text that no other message of this history has. */
    public String nextText() {
        return "m" + texts.incrementAndGet();
    }

    /**
     * Records an operation that gets this outcome now.
     *
     * @param number what the history keeps of the reply
     */
    Ending record(
            int client,
            long id,
            long invoked,
            ChatOperation operation,
            Outcome outcome,
            ToLongFunction<byte[]> number) {
        Ending ending = Ending.of(outcome, now(), reply -> new Result.Number(number.applyAsLong(reply)));
        record(new ChatEvent(client, id, invoked, operation, ending));
        return ending;
    }

    /** To be called in the order in which a client shows. */
    void record(Shown message) {
        shown.add(message);
    }

    public ChatHistory history() {
        return new ChatHistory(events(), List.copyOf(shown));
    }
}
