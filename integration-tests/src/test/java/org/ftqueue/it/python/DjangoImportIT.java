package org.ftqueue.it.python;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import org.ftqueue.api.Item;
import org.ftqueue.it.once.BookingShop.Database;
import org.ftqueue.it.once.DjangoProject;
import org.ftqueue.it.once.ImportRun;
import org.ftqueue.it.once.Importer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** A task of Django imports 100,000 rows through deployments and crashes, and never finishes without its checkpoints. */
class DjangoImportIT {
    private static final String SETTINGS = """
            TASKS = {"default": {"BACKEND": "ftqueue.django.Backend", "QUEUES": []}}
            """;

    private static final String TASKS = """
            from django.db import connection
            from django.tasks import task
            from ftqueue.django import current_item, once

            def sql(statement, *values):
                with connection.cursor() as cursor:
                    cursor.execute(statement, values)

            @task(queue_name="imported")
            def imported(start):
                pass

            def store(start):
                sql("INSERT INTO imported_rows SELECT generate_series(%s, %s)", start, start + 999)
                imported.enqueue(start)

            @task(queue_name="imports")
            def load(rows):
                item = current_item()
                for start in range(item.checkpoints.get("row", 0), rows, 1000):
                    sql("SELECT read_source(%s)", start)
                    once(f"rows-{start}", lambda: store(start))
                    item.checkpoint("row", start + 1000)
                    item.progress(start + 1000, rows, "rows")
            """;

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path directory;

    @Test
    @Tag("full")
    void aShortImportOutlastsKillsOfWorkersAndOfTheLeader() throws Exception {
        ImportRun.assertShortJobFinishes(siteWith(TASKS), directory);
    }

    @Test
    @Tag("full")
    void eachRowAndEachTaskArrivesOnce() throws Exception {
        ImportRun.assertFinishes(siteWith(TASKS), directory);
    }

    @Test
    @Tag("full")
    void itNeverFinishesWithoutCheckpoints() throws Exception {
        ImportRun.assertNeverFinishes(siteWith(TASKS.replace("item.checkpoint(", "# item.checkpoint(")), directory);
    }

    private Site siteWith(String tasks) throws IOException {
        DjangoProject project = DjangoProject.copyOfShop(directory);
        Files.writeString(project.root().resolve("shop/tasks.py"), tasks, StandardOpenOption.APPEND);
        Files.writeString(project.root().resolve("shop/settings.py"), SETTINGS, StandardOpenOption.APPEND);
        return new Site(project);
    }

    private record Site(DjangoProject project) implements Importer {
        @Override
        public void prepare(Database database) throws IOException, InterruptedException {
            project.migrate(database);
        }

        @Override
        public byte[] job(int rows) {
            return Item.of("{\"task\": \"shop.tasks.load\", \"args\": [" + rows + "]}");
        }

        @Override
        public ProcessBuilder worker(Database database) {
            return project.manage(database, "ftqueue_worker", "--queue", "imports", "--lease", "5s", "--grace", "2s");
        }
    }
}
