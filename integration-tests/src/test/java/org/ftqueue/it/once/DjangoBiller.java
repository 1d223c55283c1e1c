package org.ftqueue.it.once;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Optional;
import org.ftqueue.api.Item;
import org.ftqueue.it.once.BookingShop.Database;
import org.ftqueue.it.upgrade.Release;

/** The billing loop as a task of Django. */
record DjangoBiller(DjangoProject project) implements Biller {
    private static final String SETTINGS = """
            TASKS = {"default": {"BACKEND": "ftqueue.django.Backend", "QUEUES": []}}
            """;

    private static final String TASKS = """
            from django.db import connection

            @task(queue_name="receipts")
            def receipt(text):
                pass

            def bill(order):
                with connection.cursor() as cursor:
                    cursor.execute("UPDATE orders SET bills = bills + 1 WHERE id = %s", [order])
                receipt.enqueue(f"order-{order}")

            @task(queue_name="billing")
            def bill_all(customer, rereads):
                with connection.cursor() as cursor:
                    cursor.execute("SELECT id FROM orders WHERE customer = %s AND (bills = 0 OR %s) ORDER BY id", [customer, rereads])
                    orders = cursor.fetchall()
                for (order,) in orders:
                    once(f"bill {order}", lambda: bill(order))
            """;

    static DjangoBiller in(Path directory) throws IOException {
        DjangoProject project = DjangoProject.copyOfShop(directory);
        Files.writeString(project.root().resolve("shop/tasks.py"), TASKS, StandardOpenOption.APPEND);
        Files.writeString(project.root().resolve("shop/settings.py"), SETTINGS, StandardOpenOption.APPEND);
        return new DjangoBiller(project);
    }

    @Override
    public void prepare(Database database) throws IOException, InterruptedException {
        project.migrate(database);
    }

    @Override
    public byte[] job(int customer, boolean rereads) {
        return Item.of("{\"task\": \"shop.tasks.bill_all\", \"args\": [" + customer + ", " + rereads + "]}");
    }

    @Override
    public ProcessBuilder worker(Database database, Optional<Release> release) {
        ProcessBuilder command = project.manage(database, "ftqueue_worker", "--queue", "billing", "--lease", "3s");
        release.map(old -> old.distribution(System.out::println)
                        .home()
                        .resolve("python/ftqueue-" + old + "-py3-none-any.whl"))
                .ifPresent(wheel -> command.environment().put("PYTHONPATH", wheel.toString()));
        return command;
    }
}
