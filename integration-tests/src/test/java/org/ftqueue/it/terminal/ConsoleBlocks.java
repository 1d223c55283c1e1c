package org.ftqueue.it.terminal;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.assertj.core.api.SoftAssertions;

/** The examples of a page of the manual: commands of {@code ftq}, each with what it prints. */
final class ConsoleBlocks {
    static final String PROMPT = "$ ftq ";

    private static final Pattern BLOCK = Pattern.compile("(?s)```console\n(.*?)```");

    private ConsoleBlocks() {}

    /** Returns the blocks of a page, in their order. */
    static List<String> of(String page) {
        return BLOCK.matcher(page).results().map(block -> block.group(1)).toList();
    }

    /** Runs the commands on a new cluster in this home directory. Each must print what its block shows, apart from times. */
    static void assertPrinted(List<String> blocks, Path home) {
        InProcessFtq ftq = new InProcessFtq(UserEnvironment.at(home));
        ftq.done("local", "start", "--nodes", "1");
        SoftAssertions softly = new SoftAssertions();
        try {
            for (String step : String.join("", blocks).split("(?m)^(?=\\$ )")) {
                String[] commandAndOutput = step.substring(PROMPT.length()).split("\n", 2);
                FtqCommand.Ended ended = ftq.run("-o", "table", "-e", commandAndOutput[0]);
                assertThat(ended.code())
                        .as("%s: %s", commandAndOutput[0], ended.err())
                        .isZero();
                softly.assertThat(timeless(ended.err() + ended.out()))
                        .as(commandAndOutput[0])
                        .isEqualTo(timeless(commandAndOutput[1]));
            }
        } finally {
            ftq.run("local", "stop");
        }
        softly.assertAll();
    }

    /** Times also change the widths of columns. */
    private static String timeless(String output) {
        return output.replaceAll("[0-9-]{10} [0-9:]{8}(Z|[-+][0-9:]{5})", "TIME")
                .replaceAll("[0-9]+ (s|min|h)\\b", "SPAN")
                .replaceAll("([- ])\\1+", "$1");
    }
}
