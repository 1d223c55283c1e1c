package org.ftqueue.it.load;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import org.ftqueue.it.check.Event;
import org.ftqueue.it.check.History;
import org.ftqueue.it.check.Operation;
import org.ftqueue.it.check.Result;

/** The history of all clients of the queues in one scenario. Its time begins when it is made. */
public final class Recorder extends ClientRecorder<Event> {
    /** Through failover and restart; this is only where patience ends. */
    private static final Duration PATIENCE = Duration.ofSeconds(60);

    private final AtomicLong answered = new AtomicLong();
    private final Translation translation;

    /** Of a cluster that has had no queue yet. */
    public Recorder() {
        this(new Translation(0));
    }

    /** Of a cluster that has no queues now. */
    public Recorder(Translation translation) {
        super(sinceNow());
        this.translation = translation;
    }

    private static LongSupplier sinceNow() {
        long epoch = System.nanoTime();
        return () -> System.nanoTime() - epoch;
    }

    Translation translation() {
        return translation;
    }

    @Override
    public void record(Event event) {
        super.record(event);
        if (event.isAnswered()) {
            answered.incrementAndGet();
        }
    }

    public long answered() {
        return answered.get();
    }

    /** Waits until clients have had this many further answers. */
    public void awaitFurtherAnswers(long count) {
        awaitFurther(count, "answers", answered, PATIENCE);
    }

    public History history() {
        return new History(events());
    }

    /** Ids that creates have answered so far, each once. */
    public List<Integer> queueIds() {
        return events().stream()
                .filter(event -> event.operation() instanceof Operation.Create && event.isAnswered())
                .map(event -> event.answer().result())
                .filter(Result.Number.class::isInstance)
                .map(id -> (int) ((Result.Number) id).value())
                .distinct()
                .sorted()
                .toList();
    }
}
