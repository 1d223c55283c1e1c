package org.ftqueue.it;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** What stands in fenced blocks on the pages of the manual, for tests that use it as readers do. */
public final class PageBlocks {
    private static final Path PAGES = Path.of(System.getProperty("ftq.repository"), "ratis-node/docs");

    private PageBlocks() {}

    /** Returns a whole page, by its path in the manual. */
    public static String text(String page) throws IOException {
        return Files.readString(PAGES.resolve(page));
    }

    /** Those that are marked as being in this language, in their order. */
    public static List<String> of(String page, String language) throws IOException {
        return Pattern.compile("(?s)```" + language + "\n(.*?)```")
                .matcher(text(page))
                .results()
                .map(block -> block.group(1))
                .toList();
    }

    /** Returns the first block in this language that has the text. */
    public static String with(String page, String language, String text) throws IOException {
        return of(page, language).stream()
                .filter(block -> block.contains(text))
                .findFirst()
                .orElseThrow();
    }

    /** Returns the text of each page, by its path in the manual. */
    public static Map<String, String> all() throws IOException {
        Map<String, String> pages = new TreeMap<>();
        try (Stream<Path> files = Files.walk(PAGES)) {
            for (Path file :
                    files.filter(each -> each.toString().endsWith(".md")).toList()) {
                pages.put(PAGES.relativize(file).toString(), Files.readString(file));
            }
        }
        return pages;
    }
}
