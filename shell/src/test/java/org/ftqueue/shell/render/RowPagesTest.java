package org.ftqueue.shell.render;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.OptionalInt;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A list that is printed in pages reads as if it had been printed at once. */
class RowPagesTest {
    private static final Table<String> WORDS = new Table<String>()
            .column(Column.everywhere("word"), word -> word)
            .column(Column.everywhere("length"), String::length);
    private static final Field MORE = Field.onlyData("more", false);

    private final ByteArrayOutputStream bytes = new ByteArrayOutputStream();

    private RowPages pages(Format format) {
        return new RowPages(new Output(
                new PrintStream(bytes, false, StandardCharsets.UTF_8), System.err, format, OptionalInt.empty()));
    }

    private String printed() {
        return bytes.toString(StandardCharsets.UTF_8);
    }

    @ParameterizedTest
    @EnumSource(names = {"JSON", "CSV", "PLAIN"})
    void eachPageIsWrittenAtOnce(Format format) {
        RowPages pages = pages(format);
        pages.print(WORDS.of("words", List.of("first", "second")));
        assertThat(printed()).contains("second").doesNotContain("]");
        pages.print(WORDS.of("words", List.of("third")));
        pages.end(WORDS.of("words", List.of(), MORE));
        assertThat(printed())
                .isEqualTo(Rendered.printed(format, WORDS.of("words", List.of("first", "second", "third"), MORE)));
    }

    @ParameterizedTest
    @EnumSource(names = {"JSON", "CSV", "PLAIN"})
    void aListWithoutRowsIsComplete(Format format) {
        Result none = WORDS.of("words", List.of(), MORE);
        pages(format).end(none);
        assertThat(printed()).isEqualTo(Rendered.printed(format, none));
    }
}
