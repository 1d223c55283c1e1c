package org.ftqueue.shell.render;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.StreamWriteFeature;
import java.io.IOException;
import java.io.OutputStreamWriter;
import java.io.PrintStream;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.nio.charset.StandardCharsets;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** One object on one line. Bytes that are not UTF-8 become {@code {"base64": "…"}}. */
final class JsonRenderer {
    private static final JsonFactory FACTORY =
            JsonFactory.builder().disable(StreamWriteFeature.AUTO_CLOSE_TARGET).build();

    private JsonRenderer() {}

    static void render(Result result, boolean terminal, PrintStream out) {
        // Not as a text first: a whole mailbox is a quarter of the heap already.
        try (JsonGenerator json = generator(terminal, out)) {
            json.writeStartObject();
            if (result.shape() instanceof Result.Shape.One) {
                fields(result.columns(), result.rows().get(0), json);
            } else if (result.shape() instanceof Result.Shape.Rows rows) {
                json.writeFieldName(rows.name());
                objects(result.columns(), result.rows(), json);
            } else if (result.shape() instanceof Result.Shape.Values values) {
                json.writeArrayFieldStart(values.name());
                for (List<Cell> row : result.rows()) {
                    value(row.get(0), json);
                }
                json.writeEndArray();
            }
            fields(
                    result.about().stream().map(Field::column).toList(),
                    result.about().stream().map(Field::cell).toList(),
                    json);
            json.writeEndObject();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        out.print('\n');
    }

    static JsonGenerator generator(boolean terminal, PrintStream out) throws IOException {
        Writer text = new OutputStreamWriter(out, StandardCharsets.UTF_8);
        return FACTORY.createGenerator(terminal ? new VisibleWriter(text) : text);
    }

    /** Returns one value as JSON. */
    static String text(Cell cell) {
        Writer text = new StringWriter();
        try (JsonGenerator json = FACTORY.createGenerator(text)) {
            value(cell, json);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return text.toString();
    }

    private static void objects(List<Column> columns, List<List<Cell>> rows, JsonGenerator json) throws IOException {
        json.writeStartArray();
        for (List<Cell> row : rows) {
            json.writeStartObject();
            fields(columns, row, json);
            json.writeEndObject();
        }
        json.writeEndArray();
    }

    /** Columns of one object ({@code endpoints.raft}, {@code endpoints.sqs}) are written where the first of them stands. */
    static void fields(List<Column> columns, List<Cell> row, JsonGenerator json) throws IOException {
        Set<String> written = new HashSet<>();
        for (int i = 0; i < columns.size(); i++) {
            String path = columns.get(i).path();
            int dot = path.indexOf('.');
            if (dot < 0) {
                json.writeFieldName(path);
                value(row.get(i), json);
            } else if (written.add(path.substring(0, dot))) {
                group(path.substring(0, dot), columns, row, json);
            }
        }
    }

    private static void group(String name, List<Column> columns, List<Cell> row, JsonGenerator json)
            throws IOException {
        String prefix = name + ".";
        json.writeObjectFieldStart(name);
        for (int i = 0; i < columns.size(); i++) {
            if (columns.get(i).path().startsWith(prefix)) {
                json.writeFieldName(columns.get(i).path().substring(prefix.length()));
                value(row.get(i), json);
            }
        }
        json.writeEndObject();
    }

    private static void value(Cell cell, JsonGenerator json) throws IOException {
        if (cell instanceof Cell.Text text) {
            json.writeString(text.value());
        } else if (cell instanceof Cell.Json value) {
            json.writeRawValue(value.text());
        } else if (cell instanceof Cell.Hash hash) {
            json.writeString(hash.hex());
        } else if (cell instanceof Cell.Whole whole) {
            json.writeNumber(whole.value());
        } else if (cell instanceof Cell.Limit limit) {
            json.writeNumber(limit.value());
        } else if (cell instanceof Cell.Millis millis) {
            json.writeNumber(millis.value());
        } else if (cell instanceof Cell.Real real) {
            json.writeNumber(BigDecimal.valueOf(real.value()).setScale(real.decimals(), RoundingMode.HALF_UP));
        } else if (cell instanceof Cell.Flag flag) {
            json.writeBoolean(flag.value());
        } else if (cell instanceof Cell.Names names) {
            json.writeStartArray();
            for (String name : names.values()) {
                json.writeString(name);
            }
            json.writeEndArray();
        } else if (cell instanceof Cell.Sequence sequence) {
            json.writeStartArray();
            for (String each : sequence.values()) {
                json.writeString(each);
            }
            json.writeEndArray();
        } else if (cell instanceof Cell.Members members) {
            json.writeStartObject();
            for (Field field : members.fields()) {
                json.writeFieldName(field.column().path());
                value(field.cell(), json);
            }
            json.writeEndObject();
        } else if (cell instanceof Cell.Rows rows) {
            objects(rows.columns(), rows.rows(), json);
        } else if (cell instanceof Cell.Bytes bytes) {
            bytes(bytes, json);
        } else {
            json.writeNull();
        }
    }

    private static void bytes(Cell.Bytes bytes, JsonGenerator json) throws IOException {
        if (bytes.text().isPresent()) {
            json.writeString(bytes.text().get());
        } else {
            json.writeStartObject();
            json.writeBinaryField("base64", bytes.value());
            json.writeEndObject();
        }
    }
}
