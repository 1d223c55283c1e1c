package org.ftqueue.it.console;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import org.ftqueue.it.Browser;
import org.ftqueue.it.process.Distribution;
import org.ftqueue.it.process.FileTree;
import org.ftqueue.it.terminal.FtqCommand;
import org.ftqueue.it.terminal.UserEnvironment;

/** Draws the manual's pictures of {@code ftq test --report}: a worker that books an order twice, and the tour's isolated leader. */
public final class ReportPictures {
    private static final int WIDTH = 1100;
    private static final int ORDERS = 300;

    /** The naive Python example, with more orders and a change of leader. */
    private static final String SHOP = """
            local start --temporary
            queue create orders; queue set orders --rate 40/s; queue push orders --file orders.txt
            app start worker -- sh ./with-clients.sh python3 ./naive.py
            sleep 3s
            local kill leader
            sleep 3s
            run -- touch warehouse-hangs; sleep 300ms
            app kill worker
            run -- rm warehouse-hangs; sleep 1500ms
            app restart worker
            queue wait orders
            expect 300 -- run -- python3 ./count.py
            """;

    private ReportPictures() {}

    /** Writes the PNG files into the manual, whose directory is the only argument. */
    public static void main(String[] args) throws Exception {
        Path home = Files.createTempDirectory("ftq-screens-");
        try {
            run(home);
            try (Browser browser = new Browser("")) {
                draw(browser, home.resolve("shop.html"), ".key", Path.of(args[0], "jobs/test-report.png"));
                draw(
                        browser,
                        home.resolve("leader-cut-off.html"),
                        ".logs",
                        Path.of(args[0], "labs/leader-cut-off.png"));
            }
        } finally {
            FileTree.delete(home);
        }
    }

    private static void run(Path home) throws IOException {
        Path scripts = Distribution.ofSystemProperty().home().resolve("conf/scripts");
        for (String file :
                List.of("apps/python/naive.py", "apps/count.py", "apps/with-clients.sh", "faults/leader-cut-off.ftq")) {
            Files.copy(scripts.resolve(file), home.resolve(Path.of(file).getFileName()));
        }
        Files.writeString(home.resolve("shop.ftq"), SHOP);
        Files.write(
                home.resolve("orders.txt"),
                IntStream.rangeClosed(1, ORDERS)
                        .mapToObj(number -> "order-" + number)
                        .toList());
        FtqCommand ftq = FtqCommand.in(UserEnvironment.at(home)).with("TMPDIR", home.toString());
        require("actual:   \"301\"", ftq.shell("cd; ftq test shop.ftq --report ."));
        require("1 passed", ftq.shell("cd; ftq test leader-cut-off.ftq --report ."));
    }

    private static void require(String text, FtqCommand.Ended ended) {
        if (!ended.out().contains(text)) {
            throw new IllegalStateException("the output lacks '" + text + "':\n" + ended.out() + ended.err());
        }
    }

    /** Draws the page down to the end of the first element that the CSS selector finds. */
    private static void draw(Browser browser, Path page, String selector, Path file) throws Exception {
        browser.display(WIDTH, "light");
        browser.open(page.toUri().toString());
        Number height = (Number) browser.run("document.documentElement.style.overflow = 'hidden';"
                + " return document.querySelector('" + selector + "').getBoundingClientRect().bottom + 14;");
        browser.display(WIDTH, height.intValue(), "light");
        Files.createDirectories(file.getParent());
        browser.screenshot(file);
        System.out.println(file);
    }
}
