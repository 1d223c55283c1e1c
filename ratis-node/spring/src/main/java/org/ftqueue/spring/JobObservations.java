package org.ftqueue.spring;

import io.micrometer.observation.Observation;
import io.micrometer.observation.ObservationRegistry;
import io.micrometer.observation.transport.ReceiverContext;
import io.micrometer.observation.transport.SenderContext;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.ftqueue.api.Label;
import org.ftqueue.api.PushOptions;
import org.ftqueue.client.JobInterruptedError;
import org.ftqueue.client.WorkHandler;

/** The observations {@code ftqueue.push} and {@code ftqueue.process}. A tracer's context travels in the attributes of the item. */
record JobObservations(ObservationRegistry registry, Returns returns, JobScopes scopes) {
    JobObservations(ObservationRegistry registry, Returns returns) {
        this(registry, returns, new JobScopes());
    }

    /** The counters of jobs that go back uncounted. The application may lack Micrometer's meters. */
    @FunctionalInterface
    interface Returns {
        Returns NONE = queue -> () -> {};

        /** Registers the counter of a queue, and returns what increments it. */
        Runnable of(Label queue);
    }

    /** Runs a push, and gives it the options with the trace context. */
    void push(String queue, PushOptions options, Consumer<PushOptions> push) {
        AtomicReference<PushOptions> traced = new AtomicReference<>(options);
        SenderContext<AtomicReference<PushOptions>> context = new SenderContext<>(
                (carrier, name, value) -> traced.updateAndGet(before -> withIfFits(before, name, value)));
        context.setCarrier(traced);
        observation("push", queue, context).observe(() -> push.accept(Objects.requireNonNull(traced.get())));
    }

    private static PushOptions withIfFits(PushOptions options, String name, String value) {
        try {
            return options.attributes().values().containsKey(name) ? options : options.withAttribute(name, value);
        } catch (IllegalArgumentException doesNotFit) {
            return options;
        }
    }

    /** Returns the handler, observed. */
    WorkHandler process(String queue, WorkHandler handler) {
        return item -> {
            ReceiverContext<Map<String, String>> context = new ReceiverContext<>(Map::get);
            context.setCarrier(item.attributes());
            AtomicReference<JobInterruptedError> interruption = new AtomicReference<>();
            Observation attempt = observation("process", queue, context)
                    .highCardinalityKeyValue("messaging.message.id", item.id().toString());
            attempt.observeChecked(() -> {
                scopes.add(item, attempt);
                try {
                    handler.handle(item);
                } catch (JobInterruptedError ended) {
                    // The worker has ended the run and reports why. A deployment is no error of the span.
                    interruption.set(ended);
                }
            });
            if (interruption.get() != null) {
                throw interruption.get();
            }
        };
    }

    private Observation observation(String operation, String queue, Observation.Context context) {
        return Observation.createNotStarted("ftqueue." + operation, () -> context, registry)
                .contextualName(queue + " " + operation)
                .lowCardinalityKeyValue("messaging.system", "ftqueue")
                .lowCardinalityKeyValue("messaging.destination.name", queue);
    }
}
