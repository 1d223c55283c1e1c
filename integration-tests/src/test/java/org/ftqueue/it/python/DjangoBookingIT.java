package org.ftqueue.it.python;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.ftqueue.api.Item;
import org.ftqueue.it.once.BookingRun;
import org.ftqueue.it.once.BookingShop;
import org.ftqueue.it.once.DjangoProject;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** The shop of {@code conf/django} books each job once through all faults, and a copy without once does not. */
class DjangoBookingIT {
    private static final String ONCE = "from ftqueue.django import once";
    private static final String ONLY_A_TRANSACTION =
            "from django.db.transaction import atomic\ndef once(name, function): atomic(function)()";

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path directory;

    @Test
    @Tag("hunt")
    void theBalanceIsExactOnPostgres() throws Exception {
        BookingRun.assertExact(copyWith(ONCE), true, directory);
    }

    @Test
    @Tag("release")
    void theBalanceIsExactOnMariaDb() throws Exception {
        BookingRun.assertExact(copyWith(ONCE), false, directory);
    }

    @Test
    @Tag("hunt")
    void theBalanceIsWrongWithoutOnce() throws Exception {
        BookingRun.assertWrong(copyWith(ONLY_A_TRANSACTION), true, directory);
    }

    private Shop copyWith(String once) throws IOException {
        DjangoProject project = DjangoProject.copyOfShop(directory);
        Path tasks = project.root().resolve("shop/tasks.py");
        assertThat(Files.readString(tasks)).containsOnlyOnce(ONCE);
        Files.writeString(tasks, Files.readString(tasks).replace(ONCE, once));
        return new Shop(project);
    }

    private record Shop(DjangoProject project) implements BookingShop {
        @Override
        public String queue() {
            return "default";
        }

        @Override
        public byte[] job(long number, long cents) {
            return Item.of("{\"task\": \"shop.tasks.credit\", \"args\": [" + cents + "]}");
        }

        @Override
        public String table() {
            return "shop_account";
        }

        @Override
        public void prepare(Database database) throws IOException, InterruptedException {
            project.migrate(database);
        }

        @Override
        public ProcessBuilder worker(Database database) {
            return project.manage(database, "ftqueue_worker", "--parallel", "4", "--lease", "5s");
        }
    }
}
