package com.example.billing;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.ftqueue.client.WorkItem;
import org.ftqueue.spring.FtqTemplate;
import org.ftqueue.spring.FtqWorker;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.dao.OptimisticLockingFailureException;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.support.TransactionTemplate;

/**
 * The Spring application of {@code DeploymentIT}, which builds it outside the checkout. Its handlers are written in the usual ways, also
 * the careless ones. Each job stores ten steps and pushes one receipt.
 */
@SpringBootApplication
@SuppressWarnings("SameNameButDifferent") // Two versions of one job.
public class Billing {
    private final JdbcTemplate database;
    private final TransactionTemplate transactions;
    private final FtqTemplate jobs;

    /** While this file exists, jobs wait halfway. */
    private final Path hold;

    Billing(
            JdbcTemplate database,
            TransactionTemplate transactions,
            FtqTemplate jobs,
            @Value("${billing.hold}") String hold) {
        this.database = database;
        this.transactions = transactions;
        this.jobs = jobs;
        this.hold = Path.of(hold);
    }

    public static void main(String[] arguments) {
        SpringApplication.run(Billing.class, arguments);
    }

    /** Has no transaction, so each step is idempotent by itself. */
    @FtqWorker(value = "spring-flag", parallel = 2, lease = "5s")
    public void setsTheFlagAgain(Long job, WorkItem item) {
        jobs.pushResult(item, "receipts", "spring-flag " + job);
        try {
            steps("spring-flag", job, true);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    @FtqWorker(value = "spring-checked", parallel = 2, lease = "5s")
    @Transactional
    public void throwsCheckedExceptions(Long job, WorkItem item) throws InterruptedException, IOException {
        jobs.pushResult(item, "receipts", "spring-checked " + job);
        if (isNew(item)) {
            if (job % 5 == 4 && item.deliveries() == 1) {
                throw new IOException("the printer is busy");
            }
            steps("spring-checked", job, false);
        }
    }

    @FtqWorker(value = "spring-both", parallel = 2, lease = "5s")
    @Transactional
    public void setsTheFlagAgainInATransaction(Long job, WorkItem item) {
        jobs.pushResult(item, "receipts", "spring-both " + job);
        try {
            if (isNew(item)) {
                steps("spring-both", job, false);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** The first two transactions of each run meet a conflict. */
    @FtqWorker(value = "spring-retried", parallel = 2, lease = "5s")
    public void retriesItsTransaction(Long job, WorkItem item) {
        for (int attempt = 1; ; attempt++) {
            boolean conflicts = attempt < 3;
            try {
                transactions.executeWithoutResult(transaction -> attempt(job, item, conflicts));
                return;
            } catch (OptimisticLockingFailureException conflict) {
                // The next attempt follows.
            }
        }
    }

    private void attempt(long job, WorkItem item, boolean conflicts) {
        jobs.pushResult(item, "receipts", "spring-retried " + job);
        try {
            if (isNew(item)) {
                steps("spring-retried", job, false);
            }
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
        if (conflicts) {
            throw new OptimisticLockingFailureException("another transaction was first");
        }
    }

    @FtqWorker(value = "spring-bad", maxBackoff = "1s")
    public void lacksAClassForJob0(Long job) {
        database.update("INSERT INTO runs VALUES ('spring-bad', ?)", job);
        if (job == 0) {
            throw new NoClassDefFoundError("com/example/Converter");
        }
    }

    /** Stores an invoice in either version. */
    public void invoice(long job, WorkItem item) throws InterruptedException {
        jobs.pushResult(item, "receipts", "spring-invoices " + job);
        steps("spring-invoices", job, true);
    }

    private boolean isNew(WorkItem item) {
        return database.update(
                        "INSERT INTO seen VALUES (?) ON CONFLICT DO NOTHING",
                        item.id().toString())
                == 1;
    }

    private void steps(String queue, long job, boolean idempotent) throws InterruptedException {
        for (int step = 1; step <= 10; step++) {
            while (step == 6 && Files.exists(hold)) {
                tellHeld(queue);
                Thread.sleep(50);
            }
            database.update(
                    "INSERT INTO steps VALUES (?, ?, ?, ?) ON CONFLICT DO NOTHING",
                    queue,
                    job,
                    step,
                    idempotent ? true : null);
        }
    }

    private void tellHeld(String queue) {
        try {
            Files.writeString(Path.of(hold + "." + queue), "");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Component
    @ConditionalOnProperty(name = "billing.version", havingValue = "1")
    record FirstVersion(Billing billing) {
        enum Channel {
            PAPER
        }

        record Invoice(long job, Channel channel) {}

        @FtqWorker(value = "spring-invoices", parallel = 2, lease = "5s")
        public void send(Invoice invoice, WorkItem item) throws InterruptedException {
            billing.invoice(invoice.job(), item);
        }
    }

    @Component
    @ConditionalOnProperty(name = "billing.version", havingValue = "2")
    record SecondVersion(Billing billing) {
        enum Channel {
            PAPER,
            MAIL
        }

        record Invoice(long job, Channel channel) {}

        @FtqWorker(value = "spring-invoices", parallel = 2, lease = "5s")
        public void send(Invoice invoice, WorkItem item) throws InterruptedException {
            billing.invoice(invoice.job(), item);
        }
    }
}
