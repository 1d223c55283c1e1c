package com.example.imports;

import org.ftqueue.client.WorkItem;
import org.ftqueue.spring.FtqTemplate;
import org.ftqueue.spring.FtqWorker;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.jdbc.core.JdbcTemplate;

/** The Spring job of {@code jobs/long-jobs.md}, so that it compiles. */
@SpringBootApplication
public class Imports {
    private final JdbcTemplate database;
    private final FtqTemplate jobs;

    record Upload(int rows) {}

    Imports(JdbcTemplate database, FtqTemplate jobs) {
        this.database = database;
        this.jobs = jobs;
    }

    public static void main(String[] arguments) {
        SpringApplication.run(Imports.class, arguments);
    }

    @FtqWorker(value = "imports", lease = "5s")
    void load(Upload upload, WorkItem item) throws Exception {
        for (int row = jobs.readCheckpoint(item, "row", int.class).orElse(0); row < upload.rows(); row += 1000) {
            int first = row;
            jobs.once(item, "rows-" + row, () -> {
                Page page = read(first);
                insert(page);
                jobs.pushResult(item, "imported", page.first());
            });
            jobs.checkpoint(item, "row", row + 1000);
            item.progress(row + 1000, upload.rows(), "rows");
        }
    }

    private record Page(long first) {}

    private Page read(int row) {
        return new Page(database.queryForObject("SELECT read_source(?)", Long.class, row));
    }

    private void insert(Page page) {
        database.update("INSERT INTO imported_rows SELECT ? + generate_series(0, 999)", page.first());
    }
}
