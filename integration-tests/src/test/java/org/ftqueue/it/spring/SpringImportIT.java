package org.ftqueue.it.spring;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import org.ftqueue.api.Item;
import org.ftqueue.it.once.BookingShop;
import org.ftqueue.it.once.ImportRun;
import org.ftqueue.it.once.Importer;
import org.ftqueue.it.process.Python;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** The Spring job of {@code jobs/long-jobs.md} outlasts its workers and the leader. */
class SpringImportIT {
    private static final String SOURCE = "com/example/imports/Imports.java";
    private static final String CHECKPOINT = "jobs.checkpoint(item, \"row\", row + 1000);";

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path directory;

    @Test
    @Tag("full")
    void eachRowAndPushArrivesOnce() throws Exception {
        ImportRun.assertFinishes(build(CHECKPOINT), directory);
    }

    /** It reads inside once, so a later run skips the reads too. */
    @Test
    @Tag("full")
    void theSameWithoutCheckpoints() throws Exception {
        ImportRun.assertFinishes(build(""), directory);
    }

    private Application build(String checkpoint) throws Exception {
        String source = Files.readString(Python.repository().resolve("ratis-node/spring/src/test/java/" + SOURCE));
        assertThat(source).containsOnlyOnce(CHECKPOINT);
        return new Application(ShopProcess.build(directory, SOURCE, source.replace(CHECKPOINT, checkpoint)));
    }

    private record Application(Path jar) implements Importer {
        @Override
        public byte[] job(int rows) {
            return Item.of("{\"rows\":" + rows + "}");
        }

        @Override
        public ProcessBuilder worker(BookingShop.Database database) {
            return new ProcessBuilder(ShopProcess.command(
                    jar,
                    "--spring.main.web-application-type=none",
                    "--ftqueue.workers.shutdown-grace=3s",
                    "--spring.datasource.url=jdbc:postgresql://127.0.0.1:" + database.port()
                            + "/postgres?user=postgres"));
        }
    }
}
