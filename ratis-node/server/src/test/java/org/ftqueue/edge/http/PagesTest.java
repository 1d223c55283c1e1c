package org.ftqueue.edge.http;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.ftqueue.observe.Health;
import org.ftqueue.observe.Health.Check;
import org.ftqueue.report.Sight;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PagesTest {
    private static final Check GOOD = new Check("raft", Optional.empty());
    private static final Check BAD = new Check("leader", Optional.of("none is known"));
    private static final Check WORSE = new Check("applied", Optional.of("far behind"));

    private static final Check LITTLE_ROOM = new Check("room", Optional.of("3 MiB left"));

    private final Pages pages = new Pages(
            () -> new Health(List.of(GOOD), List.of(GOOD, BAD, WORSE), LITTLE_ROOM),
            new Figures(() -> true, sight -> "ftqueue_live 1.0\n", sight -> "{}", (sight, id) -> "[" + id + "]"));

    private Page get(String target) {
        return pages.answer("GET", URI.create(target), Sight.ALL);
    }

    @Test
    void whatPassesSaysOk() {
        assertThat(get("/livez")).isEqualTo(Page.plain(200, "ok\n"));
    }

    @Test
    void whatFailsSaysALineForEachReason() {
        assertThat(get("/readyz")).isEqualTo(Page.plain(503, "none is known\nfar behind\n"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"?verbose", "?verbose=1", "?a=b&verbose"})
    void verboseListsEveryCheck(String query) {
        assertThat(get("/livez" + query)).isEqualTo(Page.plain(200, "[+]raft ok\nlivez check passed\n"));
        assertThat(get("/readyz" + query))
                .isEqualTo(Page.plain(
                        503,
                        "[+]raft ok\n[-]leader failed: none is known\n[-]applied failed: far behind\n"
                                + "[!]room: 3 MiB left\nreadyz check failed\n"));
    }

    @Test
    void anotherQueryIsIgnored() {
        assertThat(get("/livez?verbosely")).isEqualTo(get("/livez"));
    }

    @Test
    void metricsSayInWhichFormatTheyAre() {
        assertThat(get("/metrics"))
                .isEqualTo(new Page(200, "text/plain; version=0.0.4; charset=utf-8", "ftqueue_live 1.0\n"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"/console", "/health", "/metrics/", "/livez/raft", "/LIVEZ", "//livez", "*"})
    void otherPathsNameThoseThatExist(String path) {
        assertThat(get(path))
                .isEqualTo(Page.plain(
                        404, "nothing is here; there are /livez, /readyz and /metrics, and / for a browser\n"));
    }

    /** It works without internet access, and nothing that a user called a queue becomes a part of it. */
    @Test
    void theConsoleLoadsOnlyWhatIsServedHereAndWritesTextAsText() {
        String page = get("/").text();
        List<String> loaded = Pattern.compile("(?:src|href)=\"([^\"]*)\"")
                .matcher(page)
                .results()
                .map(match -> match.group(1))
                .filter(target -> !target.equals("data:,") && !target.startsWith("#"))
                .collect(Collectors.toCollection(ArrayList::new));
        assertThat(loaded).containsExactlyInAnyOrder("console.css", "console.js");
        for (int i = 0; i < loaded.size(); i++) {
            Pattern.compile("from '(?:\\./)?([^']*)';")
                    .matcher(get("/" + loaded.get(i)).text())
                    .results()
                    .map(match -> match.group(1))
                    .filter(module -> !loaded.contains(module))
                    .forEach(loaded::add);
        }
        assertThat(loaded).contains("items.js", "secret.js");
        assertThat(page).doesNotContain("<style", "<script>", "style=\"").doesNotContainPattern(" on[a-z]+=");
        for (String file : loaded) {
            assertThat(get("/" + file).status()).isEqualTo(200);
            assertThat(get("/" + file).text())
                    .doesNotContain("//cdn", "http:", "https:", "@import", "url(")
                    .doesNotContain("innerHTML", "outerHTML", "insertAdjacentHTML", "document.write", "eval(");
        }
        assertThat(get("/console.json")).isEqualTo(new Page(200, "application/json", "{}"));
    }

    @Test
    void theHistoryIsThatOfOneQueueOrOfAll() {
        assertThat(get("/history.json?id=7")).isEqualTo(Page.json("[7]"));
        assertThat(get("/history.json")).isEqualTo(Page.json("[0]"));
        assertThat(get("/history.json?id=jobs"))
                .isEqualTo(Page.plain(400, "id is a whole number from 1 to 2147483647\n"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"POST", "PUT", "DELETE", "OPTIONS", "get"})
    void nothingCanBeChanged(String method) {
        assertThat(pages.answer(method, URI.create("/metrics"), Sight.ALL))
                .isEqualTo(Page.wrongMethod("GET, HEAD", "/metrics can be read with GET only, not " + method + "\n"));
        assertThat(pages.answer("HEAD", URI.create("/metrics"), Sight.ALL).status())
                .isEqualTo(200);
    }
}
