package org.ftqueue.it.terminal;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.ftqueue.api.Item;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A node on a machine of its own runs G1, which rounds large arrays up to whole regions. The other tests run the serial collector. */
@Tag("hunt")
class LargestItemsIT {
    private static final int HEAP_MEBIBYTES = 512;

    @Test
    void asManyBytesAsTheHeapHasAreStored(@TempDir Path directory) throws IOException {
        Path item = Files.writeString(directory.resolve("item"), "x".repeat(Item.MAX_BYTES));
        String cluster = directory.resolve("cluster").toString();
        FtqCommand ftq = FtqCommand.in(UserEnvironment.at(directory.resolve("home")))
                .with("FTQ_NODE_OPTS", "-XX:-UseSerialGC -XX:+UseG1GC -Xmx" + HEAP_MEBIBYTES + "m");
        try {
            assertThat(ftq.run("local", "start", "--nodes", "1", "--dir", cluster)
                            .code())
                    .isZero();
            Path pushes = Files.writeString(
                    directory.resolve("pushes"),
                    "queue create big\n" + ("queue push big --file '" + item + "'\n").repeat(HEAP_MEBIBYTES));
            FtqCommand.Ended filled =
                    ftq.script(Files.writeString(directory.resolve("fill"), "ftq -f '" + pushes + "'"));
            assertThat(filled.code()).as(filled.err()).isZero();
            assertThat(Integer.parseInt(ftq.run("queue", "size", "big").out().strip()))
                    .isEqualTo(HEAP_MEBIBYTES);
        } finally {
            ftq.run("local", "stop", "--dir", cluster);
        }
    }
}
