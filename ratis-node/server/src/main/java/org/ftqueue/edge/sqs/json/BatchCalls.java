package org.ftqueue.edge.sqs.json;

import com.fasterxml.jackson.core.JsonParser;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.ftqueue.api.BatchDefinition;
import org.ftqueue.api.BatchInfo;
import org.ftqueue.api.Label;
import org.ftqueue.api.PushOptions;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.internal.text.Durations;
import org.ftqueue.internal.wire.queue.JobOps;
import org.ftqueue.internal.wire.queue.QueueReplies;
import org.ftqueue.records.JsonValues;
import org.ftqueue.records.PushRecord;
import org.ftqueue.records.PushRecords;
import org.ftqueue.records.SettingWords;
import org.ftqueue.view.BatchView;
import org.ftqueue.view.View;
import org.jspecify.annotations.Nullable;

/** The requests about batches. Each answer is the JSON of the {@code ftq batch} command. Thread-safe. */
final class BatchCalls {
    private static final View<BatchInfo> VIEW = BatchView.create();

    private BatchCalls() {}

    /** The fields of a body. */
    private static final class Fields {
        private @Nullable PushRecord followUp;
        private long withinMillis = BatchDefinition.DEFAULT_WITHIN_MILLIS;
        private boolean always;

        void read(String name, JsonParser json) throws IOException {
            switch (name) {
                case "followUp" -> followUp = PushRecords.read(json, true, warning -> {});
                case "within" ->
                    withinMillis =
                            Durations.parsePositive(JsonValues.text(json, name)).toMillis();
                default -> always = SettingWords.parseSwitch(JsonValues.text(json, name));
            }
        }
    }

    static JobRequest open(Given given) {
        Fields fields = new Fields();
        given.readBody(List.of("followUp", "within", "always"), fields::read);
        PushRecord followUp = fields.followUp;
        if (followUp == null) {
            throw new IllegalArgumentException(
                    "the body names the follow-up, such as {\"followUp\": {\"queue\": \"mail\", \"item\": \"all done\"}}");
        }
        PushOptions options = followUp.options();
        if (!options.withoutBatch()
                .equals(options.group().map(PushOptions.NONE::inGroup).orElse(PushOptions.NONE))) {
            throw new IllegalArgumentException("followUp: a follow-up has no options but group and batch");
        }
        BatchDefinition batch = new BatchDefinition(
                given.name(),
                followUp.queue().orElseThrow(),
                followUp.item(),
                fields.withinMillis,
                options.batch(),
                options.group(),
                fields.always);
        return change(batch.name(), new QueueCommand.OpenBatch(batch));
    }

    static JobRequest show(Given given) {
        return new JobRequest.Wait(
                new QueueCommand.Query.ShowBatch(given.name()),
                given.waitTime(),
                reply -> VIEW.of(JobOps.SHOW_BATCH.decodeReply(reply)));
    }

    static JobRequest close(Given given) {
        Fields fields = new Fields();
        given.readBody(List.of("always"), fields::read);
        Label name = given.name();
        return change(
                name, fields.always ? new QueueCommand.CloseBatchAlways(name) : new QueueCommand.CloseBatch(name));
    }

    private static JobRequest change(Label name, QueueCommand command) {
        return JobRequest.Call.changing(
                command, true, reply -> Map.of("name", name, "changed", QueueReplies.decodeNumber(reply) > 0));
    }
}
