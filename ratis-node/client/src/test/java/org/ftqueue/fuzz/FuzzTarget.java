package org.ftqueue.fuzz;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.ftqueue.PlantedBug;
import org.ftqueue.Sources;

/** Code that reads outside input, prepared for a fuzzer. An implementation has a public constructor without parameters. */
public interface FuzzTarget {
    /** Runs one input. Returns if the input is accepted or properly refused; any exception is a finding. */
    void run(byte[] input) throws Exception;

    /** Returns the inputs from which the fuzzer starts. */
    List<byte[]> seeds() throws Exception;

    /** Returns a bug that no seed shows, and that the fuzzer must find. */
    PlantedBug bug();

    /**
     * Returns whether the fuzzer should learn from comparisons, and from how often a branch runs. That finds magic values. But each run is
     * several times slower, and a target with long inputs would keep most of them.
     */
    default boolean tracesDetails() {
        return true;
    }

    /** Returns the trimmed cells of the tables in a test's source file that match a regular expression. */
    static List<String> cellsOf(Class<?> test, String regex) throws IOException {
        String source =
                Files.readString(Sources.find("src/test/java/" + test.getName().replace('.', '/') + ".java"));
        return Arrays.stream(source.split("[|\n]"))
                .map(String::strip)
                .filter(cell -> cell.matches(regex))
                .distinct()
                .toList();
    }

    /** Returns the UTF-8 bytes of each text. */
    static List<byte[]> bytesOf(Stream<String> texts) {
        return texts.map(text -> text.getBytes(UTF_8)).toList();
    }
}
