package org.ftqueue.it.release;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The section "Breaks" of one version in the change log. It lists a break if it has the broken name in backticks, whole or its last
 * words. Punctuation does not count, and a listed break covers those of its members. Python's {@code tests/released.py} has the same rule.
 *
 * @param spans the words of each code span, each word between spaces
 */
record ChangeLog(List<String> spans) {
    private static final Pattern VERSION = Pattern.compile("<version>(.*?)</version>");
    private static final Pattern SPAN = Pattern.compile("`[^`]+`");
    private static final Pattern WORD = Pattern.compile("[\\w-]+");

    static ChangeLog ofThisVersion() {
        try {
            String version = VERSION.matcher(Files.readString(Path.of("..", "pom.xml")))
                    .results()
                    .findFirst()
                    .orElseThrow()
                    .group(1);
            return of(Files.readString(Path.of("..", "ratis-node", "CHANGELOG.md")), version);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    static ChangeLog of(String text, String version) {
        String breaks = between(between(text, "## " + version + "\n", "\n## "), "### Breaks\n", "\n### ");
        return new ChangeLog(
                SPAN.matcher(breaks).results().map(span -> spaced(span.group())).toList());
    }

    void assertLists(List<Break> breaks) {
        assertThat(unlisted(breaks))
                .as(
                        "Programs of the previous release rely on these names. Keep each. If users gain by the break, write its"
                                + " step under '### Breaks' in ratis-node/CHANGELOG.md, with the name in backticks")
                .isEmpty();
    }

    List<Break> unlisted(List<Break> breaks) {
        List<String> listed = breaks.stream()
                .map(one -> spaced(one.name()))
                .filter(name -> spans.stream().anyMatch(name::endsWith))
                .toList();
        return breaks.stream()
                .filter(one -> listed.stream().noneMatch(spaced(one.name())::startsWith))
                .toList();
    }

    private static String spaced(String name) {
        return WORD.matcher(name).results().map(MatchResult::group).collect(Collectors.joining(" ", " ", " "));
    }

    /** Returns nothing if the heading is missing, and the rest of the text if the end is missing. */
    private static String between(String text, String heading, String end) {
        int from = text.indexOf(heading);
        if (from < 0) {
            return "";
        }
        int to = text.indexOf(end, from);
        return text.substring(from, to < 0 ? text.length() : to);
    }
}
