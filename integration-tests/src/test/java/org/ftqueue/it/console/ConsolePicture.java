package org.ftqueue.it.console;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.ftqueue.api.Item;
import org.ftqueue.api.Label;
import org.ftqueue.api.QueueRef;
import org.ftqueue.client.ClientOptions;
import org.ftqueue.client.FtqClient;
import org.ftqueue.client.NodeAddress;
import org.ftqueue.client.PermanentFailureException;
import org.ftqueue.client.WorkItem;
import org.ftqueue.client.WorkListener;
import org.ftqueue.client.WorkOptions;
import org.ftqueue.it.Browser;
import org.ftqueue.it.process.FileTree;
import org.ftqueue.it.terminal.FtqCommand;
import org.ftqueue.it.terminal.UserEnvironment;

/** Draws the manual's picture of the console: a shop's worker is catching up with a backlog, and some of its payments fail. */
public final class ConsolePicture {
    private static final String QUEUE = "orders";
    private static final int WIDTH = 1200;
    private static final int BACKLOG = 1_300;
    private static final int SECONDS = 100;
    private static final int PUSHES_A_SECOND = 5;
    private static final Pattern ADDRESS = Pattern.compile("127\\.0\\.0\\.1:[0-9]+");
    /** Hides the scroll bar, and returns the height of the page down to the end of the charts. */
    private static final String END_OF_CHARTS = """
            document.documentElement.style.overflow = 'hidden';
            const shown = [...document.querySelectorAll('h2, h3')].filter(each => each.getClientRects().length);
            return shown.find(each => each.textContent.startsWith('Totals')).getBoundingClientRect().top + scrollY;
            """;

    private static final Random RANDOM = new Random(1);

    private record Task(String name, int millis) {}

    private static final Task CHARGE = new Task("shop.charge_card", 200);
    private static final Task RECEIPT = new Task("shop.send_receipt", 90);
    private static final Task INDEX = new Task("shop.update_index", 30);

    /** The frequent tasks are listed twice. */
    private static final List<Task> TASKS = List.of(
            new Task("shop.render_invoice", 1_100),
            new Task("shop.resize_image", 430),
            CHARGE,
            RECEIPT,
            RECEIPT,
            INDEX,
            INDEX);

    /** Logs none of the intended failures. */
    private static final class Quiet implements WorkListener {
        @Override
        public void failed(WorkItem item, Throwable why, Duration delay) {}

        @Override
        public void dead(WorkItem item, Throwable why, Optional<Label> deadLetters) {}
    }

    private ConsolePicture() {}

    /** Writes the PNG file that the only argument names. */
    public static void main(String[] args) throws Exception {
        Path home = Files.createTempDirectory("ftq-screens-");
        FtqCommand ftq = FtqCommand.in(UserEnvironment.at(home));
        try {
            ftq.run("local", "start");
            String node = ADDRESS.matcher(
                            ftq.run("cluster", "status", "-o", "table").out())
                    .results()
                    .findFirst()
                    .orElseThrow()
                    .group();
            draw(node, firstLine(ftq.run("console").out()).split("\t", -1)[1], Path.of(args[0]));
        } finally {
            ftq.run("local", "stop");
            FileTree.delete(home);
        }
        System.out.println(args[0]);
    }

    private static void draw(String node, String console, Path file) throws Exception {
        try (FtqClient client = FtqClient.connect(ClientOptions.of(NodeAddress.parseList(node)));
                Browser browser = new Browser("")) {
            client.create(Label.of(QUEUE)).join();
            push(client, BACKLOG);
            WorkOptions options =
                    WorkOptions.of(QUEUE).withParallel(4).withDelays(Duration.ofMinutes(5), Duration.ofMinutes(10));
            var worker = client.work(options, ConsolePicture::run, new Quiet());
            browser.display(WIDTH, 100, "light");
            browser.open(console);
            browser.run("location.hash = 'queue=" + QUEUE + "';");
            // The charts show only the time for which the page has been open.
            for (int second = 0; second < SECONDS; second++) {
                push(client, PUSHES_A_SECOND);
                Thread.sleep(1_000);
            }
            Number height = (Number) browser.run(END_OF_CHARTS);
            browser.display(WIDTH, height.intValue(), "light");
            browser.screenshot(file);
            worker.close();
        }
    }

    private static void push(FtqClient client, int count) {
        List<byte[]> jobs = Stream.generate(() -> TASKS.get(RANDOM.nextInt(TASKS.size())))
                .map(task -> Item.of("{\"task\": \"" + task.name() + "\"}"))
                .limit(count)
                .toList();
        client.push(QueueRef.of(Label.of(QUEUE)), jobs).join();
    }

    private static void run(WorkItem item) throws InterruptedException, IOException {
        Task task = TASKS.stream()
                .filter(each -> item.text().contains(each.name()))
                .findFirst()
                .orElseThrow();
        Thread.sleep(Math.round(task.millis() * RANDOM.nextDouble(0.4, 1.6)));
        int order = RANDOM.nextInt(10_000);
        if (task.equals(CHARGE) && order % 12 == 0) {
            throw new PermanentFailureException("payment " + order + " was refused by the bank");
        }
        if (task.equals(CHARGE) && order % 4 == 1) {
            throw new IOException("the bank timed out for order " + order);
        }
    }

    private static String firstLine(String text) {
        return text.lines().findFirst().orElseThrow();
    }
}
