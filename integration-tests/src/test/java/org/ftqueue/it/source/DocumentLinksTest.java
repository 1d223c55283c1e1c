package org.ftqueue.it.source;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.ftqueue.Sources;
import org.junit.jupiter.api.Test;

/** Every link of a page leads to a file that is there, and to a heading that it has. */
class DocumentLinksTest {
    private static final Path REPOSITORY = Path.of("..").toAbsolutePath().normalize();
    private static final Pattern BLOCK = Pattern.compile("(?ms)^\\s*```.*?^\\s*```$");
    private static final Pattern CODE = Pattern.compile("``.+?``|`[^`\n]*`");
    private static final Pattern LINK = Pattern.compile("\\]\\((?!\\w+:)([^)#\\s]*)(?:#([^)\\s]+))?\\)");
    private static final Pattern HEADING = Pattern.compile("(?m)^#+ (.+)$");

    /** A path in the manual: it follows the manual's directory, or begins with one of its folders. */
    private static final Pattern PAGE = Pattern.compile(
            "(?:docs/|doc/ftqueue/|[ `](?=(?:jobs|clients|operating|reference|internals|labs)/))([a-z0-9/-]+\\.md)");

    private static final List<String> SHIPPED = List.of(
            "conf/prometheus",
            "conf/python",
            "conf/sqs",
            "conf/systemd",
            "ratis-node/client/src/main",
            "ratis-node/core/src/main",
            "ratis-node/python/src",
            "ratis-node/server/src/main",
            "shell/src/deb",
            "shell/src/main");

    @Test
    void everyLinkLeadsSomewhere() throws IOException {
        List<Path> pages = pages();
        assertThat(pages)
                .contains(REPOSITORY.resolve("README.md"), REPOSITORY.resolve("ratis-node/docs/reference/protocol.md"));
        List<String> broken = new ArrayList<>();
        for (Path page : pages) {
            Matcher link = LINK.matcher(CODE.matcher(text(page)).replaceAll("code"));
            while (link.find()) {
                Path target = link.group(1).isEmpty()
                        ? page
                        : page.resolveSibling(link.group(1)).normalize();
                if (!Files.exists(target) || !hasHeading(target, Optional.ofNullable(link.group(2)))) {
                    broken.add(REPOSITORY.relativize(page) + ": " + link.group());
                }
            }
        }
        assertThat(broken).isEmpty();
    }

    @Test
    void everyPageThatCodeOrAnAlertNamesExists() throws IOException {
        List<String> named = new ArrayList<>();
        for (String directory : SHIPPED) {
            try (Stream<Path> tree = Files.walk(REPOSITORY.resolve(directory))) {
                for (Path file : tree.filter(Files::isRegularFile).toList()) {
                    PAGE.matcher(Files.readString(file, StandardCharsets.ISO_8859_1))
                            .results()
                            .forEach(page -> named.add(page.group(1)));
                }
            }
        }
        assertThat(named).contains("operating/full-cluster.md", "operating/installing.md");
        assertThat(named)
                .filteredOn(page -> !Files.exists(REPOSITORY.resolve("ratis-node/docs/" + page)))
                .isEmpty();
    }

    private static String text(Path page) throws IOException {
        return BLOCK.matcher(Files.readString(page)).replaceAll("");
    }

    private static List<Path> pages() throws IOException {
        try (Stream<Path> top = Files.list(REPOSITORY)) {
            List<Path> pages = new ArrayList<>();
            for (Path entry : top.toList()) {
                if (entry.toString().endsWith(".md")) {
                    pages.add(entry);
                } else if (Sources.modules().stream()
                        .anyMatch(module -> module.getName(1).equals(entry.getFileName()))) {
                    pages.addAll(below(entry, 1));
                    pages.addAll(below(entry.resolve("docs"), 3));
                }
            }
            return pages;
        }
    }

    private static List<Path> below(Path directory, int depth) throws IOException {
        if (!Files.isDirectory(directory)) {
            return List.of();
        }
        try (Stream<Path> tree = Files.walk(directory, depth)) {
            return tree.filter(file -> file.toString().endsWith(".md")).toList();
        }
    }

    private static boolean hasHeading(Path page, Optional<String> anchor) throws IOException {
        return anchor.isEmpty()
                || HEADING.matcher(text(page))
                        .results()
                        .map(heading -> anchor(heading.group(1)))
                        .anyMatch(anchor.get()::equals);
    }

    /** As GitHub makes it. */
    private static String anchor(String heading) {
        return heading.toLowerCase(Locale.ROOT)
                .replaceAll("[^\\p{L}\\p{N} _-]", "")
                .replace(' ', '-');
    }
}
