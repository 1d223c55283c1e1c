package org.ftqueue.shell.render;

import com.fasterxml.jackson.core.JsonGenerator;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Prints one list of rows that arrives in pages, and keeps none of them. JSON, CSV and plain output are as if the list had been one
 * {@link Result}. Without {@link #end}, JSON stays unfinished, so that no parser takes a part for the whole. For one thread.
 */
public final class RowPages {
    private final Output output;
    private @Nullable JsonGenerator json;
    private boolean begun;

    public RowPages(Output output) {
        this.output = output;
    }

    /**
     * Prints the rows of a result of {@link Result#rows}. All pages have the same name and columns.
     *
     * @throws Output.ReaderGone if the output is closed
     */
    public void print(Result page) {
        write(page, false);
    }

    /** Prints the last page, which may be empty or the only one, and its facts about the whole. Throws as {@link #print}. */
    public void end(Result page) {
        write(page, true);
    }

    private void write(Result page, boolean last) {
        if (output.format() == Format.JSON) {
            try {
                writeJson(page, last);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        } else if (begun) {
            output.printNext(page);
        } else {
            output.print(page);
        }
        begun = true;
    }

    private void writeJson(Result page, boolean last) throws IOException {
        if (json == null) {
            json = JsonRenderer.generator(output.terminal(), output.out());
            json.writeStartObject();
            json.writeArrayFieldStart(((Result.Shape.Rows) page.shape()).name());
        }
        for (List<Cell> row : page.rows()) {
            json.writeStartObject();
            JsonRenderer.fields(page.columns(), row, json);
            json.writeEndObject();
        }
        if (last) {
            json.writeEndArray();
            JsonRenderer.fields(
                    page.about().stream().map(Field::column).toList(),
                    page.about().stream().map(Field::cell).toList(),
                    json);
            json.writeEndObject();
            json.writeRaw('\n');
        }
        json.flush();
        if (output.out().checkError()) {
            throw new Output.ReaderGone();
        }
    }
}
