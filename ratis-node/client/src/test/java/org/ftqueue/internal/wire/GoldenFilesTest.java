package org.ftqueue.internal.wire;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Golden files are read by people who write clients in other languages. */
class GoldenFilesTest {
    @Test
    void everyFileBeginsWithWhatItIs() {
        List<String> names = Stream.concat(Golden.names().stream(), Golden.datagrams().stream())
                .toList();
        assertThat(names)
                .isNotEmpty()
                .allSatisfy(name ->
                        assertThat(Golden.lines(name)).first().asString().startsWith("# "));
    }
}
