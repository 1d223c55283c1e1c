package org.ftqueue.records;

import com.fasterxml.jackson.core.JsonParser;
import java.io.IOException;
import java.util.Optional;
import java.util.function.Consumer;
import org.ftqueue.api.Label;
import org.ftqueue.api.PushOptions;
import org.ftqueue.text.Excerpts;

/**
 * Reads records that programs send. An import ignores names such as {@code id}, and warns. A program would not see a
 * warning, so they are refused here. Unlike in an import, {@code batch} makes the job a member. Thread-safe.
 */
public final class PushRecords {
    private PushRecords() {}

    /**
     * Reads the record that begins at the current token, up to its last token.
     *
     * @param withQueue whether it must have a {@code queue}; otherwise it must have none
     * @param warnings as for {@link JsonFields#read}
     * @throws IllegalArgumentException with the wrong field and its right form
     * @throws IOException if it is not JSON; see {@link JsonValues#cause}
     */
    public static PushRecord read(JsonParser json, boolean withQueue, Consumer<String> warnings) throws IOException {
        if (!json.isExpectedStartObjectToken()) {
            throw new IllegalArgumentException("a record is an object, such as " + example(withQueue));
        }
        JobBuilder builder = new JobBuilder();
        for (String name = json.nextFieldName(); name != null; name = json.nextFieldName()) {
            RecordField field = field(name, withQueue);
            json.nextToken();
            JsonFields.read(json, field, builder, warnings);
        }
        if (!builder.hasBody()) {
            throw new IllegalArgumentException("the record has no item; write it like " + example(withQueue));
        }
        Job job = builder.build(1);
        Optional<Label> queue = job.past().queue().map(Label::of);
        if (withQueue && queue.isEmpty()) {
            throw new IllegalArgumentException("the record has no queue; write it like " + example(true));
        }
        PushOptions options = job.options();
        return new PushRecord(
                queue,
                job.body(),
                job.past().batch().map(PushRecords::batch).map(options::inBatch).orElse(options));
    }

    private static Label batch(String name) {
        try {
            return JobBuilder.key(name);
        } catch (IllegalArgumentException wrong) {
            throw new IllegalArgumentException("batch: " + wrong.getMessage(), wrong);
        }
    }

    private static RecordField field(String name, boolean withQueue) {
        RecordField field = RecordField.find(name);
        if (field == null
                || field == RecordField.IGNORED
                || (field.isPast() && field != RecordField.BATCH && !(withQueue && field == RecordField.QUEUE))) {
            throw new IllegalArgumentException(
                    "unknown name " + Excerpts.quote(name) + "; " + RecordField.NAMES + ", and batch");
        }
        return field;
    }

    private static String example(boolean withQueue) {
        return "{" + (withQueue ? "\"queue\": \"mail\", " : "") + "\"item\": \"hello\"}";
    }
}
