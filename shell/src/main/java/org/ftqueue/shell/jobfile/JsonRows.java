package org.ftqueue.shell.jobfile;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import java.io.BufferedReader;
import java.io.IOException;
import java.util.Optional;
import java.util.function.Consumer;
import org.ftqueue.records.Job;
import org.ftqueue.records.JobBuilder;
import org.ftqueue.records.JsonValues;
import org.ftqueue.records.RecordField;
import org.ftqueue.text.Excerpts;

/** Reads JSON Lines of which each line, as it is written, is one body. */
record JsonRows(JobFile file, FileText text) {
    private static final String ONE_A_LINE =
            "; --rows needs one value on each line, as jq -c writes them, or jq -c '.[]' for an array";

    /** Passes each job on, as {@link JobFile#read}. */
    void read(Consumer<Job> jobs) throws IOException {
        BufferedReader lines = new BufferedReader(text);
        Optional<String> groupName = file.groupFrom().map(RecordField::normal);
        long number = 1;
        long rows = 0;
        String last = "";
        for (String line = lines.readLine(); line != null; line = lines.readLine()) {
            if (!line.isBlank()) {
                jobs.accept(job(line, number, groupName));
                rows++;
                last = line;
            }
            text.beginRecord(++number);
        }
        if (rows == 1 && last.matches("(?s)\\s*+\\[\\s*+\\{.*")) {
            throw file.mistake(1, 1, "the whole file is one array" + ONE_A_LINE);
        }
    }

    private Job job(String line, long number, Optional<String> groupName) throws IOException {
        try (JsonParser json = JsonValues.FACTORY.createParser(line)) {
            try {
                JobBuilder job = new JobBuilder();
                json.nextToken();
                job.set(RecordField.ITEM, line);
                if (groupName.isPresent()) {
                    readGroup(json, groupName.get(), job);
                }
                json.skipChildren();
                if (json.nextToken() != null) {
                    throw new IllegalArgumentException("a second value begins" + ONE_A_LINE);
                }
                return job.build(number);
            } catch (JsonProcessingException error) {
                throw file.mistake(number, json.currentLocation().getColumnNr(), JsonValues.cause(error) + ONE_A_LINE);
            } catch (IllegalArgumentException wrong) {
                throw file.mistake(
                        number, json.currentTokenLocation().getColumnNr(), String.valueOf(wrong.getMessage()));
            }
        }
    }

    private void readGroup(JsonParser json, String wanted, JobBuilder job) throws IOException {
        boolean found = false;
        for (String name = json.nextFieldName(); name != null; name = json.nextFieldName()) {
            JsonToken value = json.nextToken();
            if (RecordField.normal(name).equals(wanted)) {
                found = true;
                job.set(RecordField.GROUP, value == JsonToken.VALUE_NULL ? "" : JsonValues.text(json, name));
            }
            json.skipChildren();
        }
        if (!found) {
            throw new IllegalArgumentException(
                    "the line has no " + Excerpts.quote(file.groupFrom().orElseThrow())
                            + " for --group-from; give it null for an item without a group");
        }
    }
}
