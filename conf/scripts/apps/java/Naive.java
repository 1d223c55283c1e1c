import static java.nio.file.StandardOpenOption.APPEND;
import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.SYNC;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.ftqueue.client.FtqClient;
import org.ftqueue.client.WorkItem;
import org.ftqueue.client.WorkOptions;

/** A worker that never books twice, but loses the receipt if it dies after the booking. */
class Naive {
    /** The database: a line for each order. Java has no embedded SQL database, and this file is enough for one worker with one thread. */
    static final Path BOOKINGS = Path.of("bookings.txt");

    public static void main(String[] args) {
        try (FtqClient client = FtqClient.connect()) {
            WorkOptions options = WorkOptions.of("orders").withLease(Duration.ofSeconds(2));
            client.work(options, Naive::book).run();
        }
    }

    static void book(WorkItem order) throws IOException, InterruptedException {
        if (isBooked(order.text())) {
            return; // The bug: the earlier run may have died before its push was stored.
        }
        Files.writeString(BOOKINGS, order.text() + "\n", CREATE, APPEND, SYNC);
        System.out.println("booked " + order.text());
        callWarehouse();
        order.push("receipts", order.text());
    }

    static boolean isBooked(String order) throws IOException {
        return Files.exists(BOOKINGS) && Files.readAllLines(BOOKINGS).contains(order);
    }

    /** Stands for any slow call. It hangs as long as the test wants. */
    static void callWarehouse() throws InterruptedException {
        while (Files.exists(Path.of("warehouse-hangs"))) {
            Thread.sleep(50);
        }
    }
}
