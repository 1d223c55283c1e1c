package org.ftqueue.edge.http;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.ftqueue.observe.Health;
import org.ftqueue.observe.Health.Check;
import org.ftqueue.report.Sight;

/**
 * What is answered to which request. Health is {@code ok}, or a line for each check that failed; with
 * {@code ?verbose} a line for every check, as the parts of Kubernetes answer.
 */
final class Pages {
    static final String METRICS_TYPE = "text/plain; version=0.0.4; charset=utf-8";

    /** The modules that the console's page loads. */
    private static final List<String> SCRIPTS = List.of(
            "actions",
            "address",
            "batches",
            "body",
            "causes",
            "chart",
            "console",
            "diagnosis",
            "failure-scan",
            "failures",
            "groups",
            "headline",
            "item",
            "items",
            "keep-done",
            "live",
            "nodes",
            "patch",
            "progress",
            "queue",
            "queues",
            "repair",
            "requests",
            "schedules",
            "secret",
            "space",
            "steady",
            "stored",
            "tasks",
            "text",
            "workers");

    /** The console: a page, and what it loads. */
    private static final Map<String, Page> FILES = files();

    /** The figures that only the console reads. */
    private static final Set<String> FIGURES = Set.of("/console.json", "/history.json");

    private final Map<String, BiFunction<URI, Sight, Page>> pages;

    Pages(Supplier<Health> health, Figures figures) {
        this.pages = Map.of(
                "/livez", (target, sight) -> health("livez", health.get().live(), "", verbose(target)),
                "/readyz", (target, sight) -> ready(health.get(), verbose(target)),
                "/metrics",
                        (target, sight) -> new Page(
                                Page.OK, METRICS_TYPE, figures.metrics().apply(sight)),
                "/console.json", (target, sight) -> Page.json(figures.console().apply(sight)),
                "/history.json",
                        (target, sight) ->
                                history(target, id -> figures.history().apply(sight, id)));
    }

    static Set<String> filePaths() {
        return FILES.keySet();
    }

    private static Page history(URI target, IntFunction<String> history) {
        try {
            return Page.json(history.apply(
                    HttpRequest.number(target, "id", 1, Integer.MAX_VALUE).orElse(0)));
        } catch (IllegalArgumentException e) {
            return Page.plain(Page.BAD_REQUEST, e.getMessage() + "\n");
        }
    }

    private static Map<String, Page> files() {
        Map<String, Page> files = new HashMap<>();
        files.put("/", file("console.html", "text/html; charset=utf-8"));
        files.put("/console.css", file("console.css", "text/css; charset=utf-8"));
        SCRIPTS.forEach(name -> files.put("/" + name + ".js", file(name + ".js", "text/javascript; charset=utf-8")));
        return Map.copyOf(files);
    }

    private static Page file(String name, String type) {
        try (InputStream file = Pages.class.getResourceAsStream(name)) {
            return new Page(Page.OK, type, new String(file.readAllBytes(), StandardCharsets.UTF_8));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    Page answer(String method, URI target, Sight sight) {
        String path = target.getPath() == null ? "" : target.getPath();
        if (!FILES.containsKey(path) && !pages.containsKey(path)) {
            return Page.plain(
                    Page.NOT_FOUND, "nothing is here; there are /livez, /readyz and /metrics, and / for a browser\n");
        }
        if (!method.equals("GET") && !method.equals("HEAD")) {
            return Page.wrongMethod("GET, HEAD", path + " can be read with GET only, not " + method + "\n");
        }
        Page file = FILES.get(path);
        return file == null ? pages.get(path).apply(target, sight) : file;
    }

    /**
     * Returns whether the answer must be withheld from a web page under a foreign host name. Probes and Prometheus use any name, so
     * they are told from browsers by Accept-Language: every browser sends that field, and a page cannot remove it.
     */
    static boolean dependsOnHost(HttpRequest request) {
        return FIGURES.contains(request.path())
                || (!FILES.containsKey(request.path()) && request.fields().containsKey("accept-language"));
    }

    /** Answers without a word about the cluster. Health keeps its status, for probes that look like browsers. */
    Page answerUnderForeignHost(String method, URI target) {
        if (target.getPath() == null || !(target.getPath().equals("/metrics") || FIGURES.contains(target.getPath()))) {
            int status = answer(method, target, Sight.NODE).status();
            return Page.plain(status, status == Page.OK ? "ok\n" : "not ok\n");
        }
        return Page.unauthorized(
                "This is not the node's own host name, so this page needs the token that 'ftq console' prints.\n");
    }

    static boolean verbose(URI target) {
        return target.getQuery() != null
                && Arrays.stream(target.getQuery().split("&"))
                        .anyMatch(word -> word.equals("verbose") || word.startsWith("verbose="));
    }

    /** Little room and lost chunks are said, and change nothing. Every caller may read this, so it names no queue. */
    private static Page ready(Health now, boolean verbose) {
        String room =
                now.room().failure().map(little -> "[!]room: " + little + "\n").orElse("[+]room ok\n");
        String backlog = now.backlog().stream()
                .map(check -> "[!]" + check.name() + ": " + Health.withoutQueues(check) + "\n")
                .collect(Collectors.joining());
        return health("readyz", now.ready(), room + backlog, verbose);
    }

    /** @param beside lines that are shown with the others, whatever they say */
    static Page health(String name, List<Check> checks, String beside, boolean verbose) {
        boolean passed = Health.passed(checks);
        String lines = checks.stream()
                .filter(check -> verbose || !check.passed())
                .map(check -> verbose ? line(check) : check.failure().orElseThrow())
                .map(line -> line + "\n")
                .collect(Collectors.joining());
        String last =
                verbose ? beside + name + " check " + (passed ? "passed" : "failed") + "\n" : passed ? "ok\n" : "";
        return Page.plain(passed ? Page.OK : Page.UNAVAILABLE, lines + last);
    }

    private static String line(Check check) {
        return check.failure()
                .map(failure -> "[-]" + check.name() + " failed: " + failure)
                .orElse("[+]" + check.name() + " ok");
    }
}
