package org.ftqueue.edge.http;

import com.fasterxml.jackson.core.JsonGenerator;
import java.io.IOException;
import java.util.Map;
import java.util.OptionalLong;
import org.ftqueue.api.QueueDetails;
import org.ftqueue.api.RecentJobs;
import org.ftqueue.api.RecentJobs.Percentiles;

/** Writes the recent jobs of a queue into an open object, under the names of {@code ftq queue show -o json}. Thread-safe. */
final class RecentJobsJson {
    private RecentJobsJson() {}

    /** Writes the figures that everybody may read. */
    static void times(JsonGenerator json, QueueDetails queue) throws IOException {
        for (Map.Entry<String, OptionalLong> time : queue.times().entrySet()) {
            JsonText.optional(json, time.getKey(), time.getValue());
        }
        json.writeNumberField(
                "recentAttempts", queue.traffic().jobs().attempts().count());
    }

    /** Writes the parts with names, which need the right to read items. */
    static void tasksAndWorkers(JsonGenerator json, RecentJobs jobs) throws IOException {
        json.writeArrayFieldStart("tasks");
        for (RecentJobs.Task task : jobs.tasks()) {
            json.writeStartObject();
            json.writeStringField("task", task.name().isEmpty() ? null : task.name());
            attempts(json, task.attempts());
            json.writeEndObject();
        }
        json.writeEndArray();
        json.writeArrayFieldStart("workers");
        for (RecentJobs.Worker worker : jobs.workers()) {
            json.writeStartObject();
            json.writeStringField("identity", worker.identity());
            json.writeStringField("worker", worker.name());
            json.writeNumberField("idleMillis", worker.idleMillis());
            attempts(json, worker.attempts());
            json.writeEndObject();
        }
        json.writeEndArray();
    }

    private static void attempts(JsonGenerator json, RecentJobs.Attempts attempts) throws IOException {
        json.writeNumberField("perSecond", attempts.perSecond());
        json.writeNumberField("acknowledged", attempts.acknowledged());
        json.writeNumberField("failed", attempts.failed());
        JsonText.optional(json, "runP50Millis", attempts.runTime().known(Percentiles::p50Millis));
        JsonText.optional(json, "runP95Millis", attempts.runTime().known(Percentiles::p95Millis));
    }
}
