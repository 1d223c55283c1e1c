package org.ftqueue.it.terminal;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Pattern;
import org.ftqueue.it.protocol.Json;

/**
 * What {@code ftq} answered to commands, in a file that {@code integration-tests/fixtures} writes: {@code ftq> COMMAND}, and below it
 * the answer in JSON or its checksum, and the exit code if that is not 0. {@code {files}} is the directory of the files that it is about.
 * A command {@code AmazonSQS.ACTION JSON} is a request to the SQS port, {@code POST PATH IDEMPOTENCY-KEY JSON} is one to the JSON API,
 * and {@code book.py QUEUE END} runs that worker.
 */
record Transcript(List<Exchange> exchanges, boolean restored) {
    /** The fields that show a queue id or an item number, and what that looks like after its jump. */
    private static final Set<String> NUMBERED = Set.of("id", "lease", "pushed");

    private static final Pattern JUMPED = Pattern.compile("(\\d+-)?\\d{7,}.*");

    private static final String PROMPT = "ftq> ";
    private static final Pattern NEW_AFTER_RESTORE =
            Pattern.compile(",\"ids\":\\[[^]]+]|,\"(ReceiptHandle|followUp)\":\"[^\"]*\"");

    /** From level 4 on, the new receipt handle of a message that was moved ends with its id. */
    private static final Pattern ID_IN_HANDLE = Pattern.compile("(\"ReceiptHandle\":\"[-0-9a-f]+)_[-0-9]+\"");

    record Exchange(String command, List<String> answer) {}

    static Transcript read(Path transcript, Path files) throws IOException {
        List<Exchange> exchanges = new ArrayList<>();
        String text = Files.readString(transcript).replace("{files}", files.toString());
        for (String line : text.lines().toList()) {
            if (line.startsWith(PROMPT)) {
                exchanges.add(new Exchange(line.substring(PROMPT.length()), new ArrayList<>()));
            } else {
                exchanges.get(exchanges.size() - 1).answer().add(line);
            }
        }
        return new Transcript(exchanges, false);
    }

    /**
     * Returns this without what a restore changes on purpose: the ids and numbers of new items and queues, the receipt handles of SQS, and the
     * duplicates of unique keys.
     */
    Transcript afterRestore() {
        return new Transcript(
                exchanges.stream()
                        .filter(exchange -> !exchange.command().contains(" duplicate --unique "))
                        .filter(exchange -> !exchange.command().contains("\"ReceiptHandle\""))
                        .map(exchange -> exchange.command().contains("--request-id")
                                ? exchange
                                : new Exchange(
                                        exchange.command(),
                                        exchange.answer().stream()
                                                .map(line -> NEW_AFTER_RESTORE
                                                        .matcher(line)
                                                        .replaceAll(""))
                                                .toList()))
                        .toList(),
                true);
    }

    /** Gives all commands again, and wants the same answers. Objects may have more fields now, as users were told. */
    void repeat(Function<String, FtqCommand.Ended> ftq) {
        assertThat(exchanges).isNotEmpty();
        for (Exchange exchange : exchanges) {
            FtqCommand.Ended ended = ftq.apply(exchange.command());
            List<Object> then = values(exchange.answer());
            List<Object> now = values(answer(exchange.command(), ended));
            assertThat(common(now, then))
                    .as("%s: %s", exchange.command(), ended.err())
                    .isEqualTo(then);
        }
    }

    private static List<String> answer(String command, FtqCommand.Ended ended) {
        List<String> lines = new ArrayList<>();
        if (command.contains("-o plain")) {
            lines.add("sha256 " + sha256(ended.out()));
        } else {
            ended.out().lines().forEach(lines::add);
        }
        if (ended.code() != 0) {
            lines.add("exit " + ended.code());
        }
        return lines;
    }

    private static List<Object> values(List<String> lines) {
        return lines.stream()
                .map(line -> ID_IN_HANDLE.matcher(line).replaceAll("$1\""))
                .map(Transcript::value)
                .toList();
    }

    private static Object value(String line) {
        return line.startsWith("{") ? Json.object(line) : line;
    }

    /** Without the fields that were not there then. */
    private Object common(Object now, Object then) {
        if (now instanceof Map<?, ?> fields && then instanceof Map<?, ?> known) {
            Map<Object, Object> common = new LinkedHashMap<>();
            fields.forEach((name, value) -> {
                if (known.containsKey(name)) {
                    boolean jumped = restored
                            && NUMBERED.contains(String.valueOf(name))
                            && JUMPED.matcher(String.valueOf(value)).matches();
                    common.put(name, jumped ? known.get(name) : common(value, known.get(name)));
                }
            });
            return common;
        } else if (now instanceof List<?> values && then instanceof List<?> known && values.size() == known.size()) {
            List<Object> common = new ArrayList<>();
            for (int i = 0; i < values.size(); i++) {
                common.add(common(values.get(i), known.get(i)));
            }
            return common;
        }
        return now;
    }

    private static String sha256(String text) {
        try {
            byte[] digest = MessageDigest.getInstance("SHA-256").digest(text.getBytes(StandardCharsets.UTF_8));
            return HexFormat.of().formatHex(digest);
        } catch (NoSuchAlgorithmException e) {
            throw new AssertionError("every JDK has SHA-256", e);
        }
    }
}
