package org.ftqueue.shell.jobfile;

import com.fasterxml.jackson.core.JsonLocation;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import java.io.IOException;
import java.util.function.Consumer;
import org.ftqueue.records.Job;
import org.ftqueue.records.JobBuilder;
import org.ftqueue.records.JsonFields;
import org.ftqueue.records.JsonValues;
import org.ftqueue.records.RecordField;
import org.ftqueue.shell.environment.Failure;
import org.ftqueue.text.Excerpts;

/** Reads records from JSON objects that follow each other, stand in an array, or are the {@code items} of a listing. */
final class JsonRecords {
    private final JobFile file;
    private final FileText text;

    /** The line of the record that is being read, unless that is written over several lines; otherwise 0. */
    private long openLine;

    JsonRecords(JobFile file, FileText text) {
        this.file = file;
        this.text = text;
    }

    /** Passes each job on, as {@link JobFile#read}. */
    void read(Consumer<Job> jobs) throws IOException {
        try (JsonParser json = JsonValues.FACTORY.createParser(text)) {
            try {
                while (json.nextToken() != null) {
                    if (json.isExpectedStartArrayToken()) {
                        readArray(json, jobs);
                    } else {
                        readObject(json, jobs);
                    }
                }
            } catch (JsonProcessingException error) {
                throw mistake(
                        error.getLocation() == null ? json.currentLocation() : error.getLocation(),
                        JsonValues.cause(error));
            } catch (IllegalArgumentException wrong) {
                throw mistake(json.currentTokenLocation(), String.valueOf(wrong.getMessage()));
            }
        }
    }

    /** The parser notices a line that was cut off only in a later line. */
    private Failure mistake(JsonLocation at, String problem) {
        if (openLine > 0 && at.getLineNr() > openLine) {
            return file.mistake(
                    openLine,
                    "the record does not end in this line, which may be cut off; it was read up to line "
                            + at.getLineNr() + ", column " + at.getColumnNr() + ": " + problem);
        }
        return file.mistake(at.getLineNr(), at.getColumnNr(), problem);
    }

    private void readArray(JsonParser json, Consumer<Job> jobs) throws IOException {
        while (json.nextToken() != JsonToken.END_ARRAY) {
            readObject(json, jobs);
        }
    }

    private void readObject(JsonParser json, Consumer<Job> jobs) throws IOException {
        if (!json.isExpectedStartObjectToken()) {
            throw new IllegalArgumentException(
                    "a record is an object, such as {\"item\": \"hello\"}; with --rows, each line is one body");
        }
        long line = json.currentTokenLocation().getLineNr();
        text.beginRecord(line);
        openLine = line;
        String name = json.nextFieldName();
        openLine = json.currentTokenLocation().getLineNr() == line ? line : 0;
        if ("items".equals(name)
                && json.getParsingContext().getParent().inRoot()
                && json.nextToken() == JsonToken.START_ARRAY) {
            openLine = 0;
            readListing(json, jobs);
            return;
        }
        JobBuilder job = new JobBuilder();
        for (; name != null; name = json.nextFieldName()) {
            readValue(json, RecordField.named(name), job);
        }
        openLine = 0;
        jobs.accept(job.build(line));
    }

    private void readListing(JsonParser json, Consumer<Job> jobs) throws IOException {
        readArray(json, jobs);
        for (String name = json.nextFieldName(); name != null; name = json.nextFieldName()) {
            if (!name.equals("more") && !name.equals("position")) {
                throw new IllegalArgumentException(
                        "a listing of items has no " + Excerpts.quote(name) + "; with --rows, each line is one body");
            }
            json.nextToken();
            json.skipChildren();
        }
    }

    private void readValue(JsonParser json, RecordField field, JobBuilder job) throws IOException {
        JsonToken value = json.nextToken();
        if (value == JsonToken.VALUE_NULL || field == RecordField.IGNORED) {
            json.skipChildren();
        } else if (value == JsonToken.START_OBJECT && field.isPast()) {
            for (String name = json.nextFieldName(); name != null; name = json.nextFieldName()) {
                job.set(field, "{…}");
                if (json.nextToken() == JsonToken.VALUE_STRING && field == RecordField.FAILURE && name.equals("at")) {
                    job.setFailedAt(json.getText());
                }
                json.skipChildren();
            }
        } else if (value == JsonToken.START_ARRAY && field.isPast()) {
            job.set(field, "[…]");
            json.skipChildren();
        } else if (value == JsonToken.START_OBJECT && field == RecordField.ITEM) {
            job.set(RecordField.ITEM_BASE64, listedBytes(json));
        } else if (field.isPast()) {
            job.set(field, json.getText());
        } else {
            JsonFields.read(json, field, job, doubt -> {
                throw file.ambiguous(
                        json.currentTokenLocation().getLineNr(), doubt + "; if the key is meant, write it in quotes");
            });
        }
    }

    /** A listing shows a binary body as an object with the one name {@code base64}. */
    private static String listedBytes(JsonParser json) throws IOException {
        String base64 = "base64".equals(json.nextFieldName()) ? json.nextTextValue() : null;
        if (base64 == null || json.nextToken() != JsonToken.END_OBJECT) {
            throw new IllegalArgumentException(
                    "'item' is an object; write it as a string, for example with jq -c '.item |= tojson'");
        }
        return base64;
    }
}
