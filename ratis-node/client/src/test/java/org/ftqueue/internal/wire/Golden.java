package org.ftqueue.internal.wire;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The golden bytes: commented hex files, made from {@code docs/reference/protocol.md}, {@code docs/labs/datagrams.md} and {@code docs/labs/causal-wire.md} by
 * another encoder than the one they check. Clients in other languages are tested with them too. The first line of each says what it is;
 * everything after a {@code #} is comment.
 */
public final class Golden {
    /** Those of the module that is tested. */
    private static final Path DIRECTORY = Path.of("src/test/resources/golden");

    private static final String SUFFIX = ".hex";

    private Golden() {}

    /** The bytes of {@code golden/NAME.hex}. */
    public static byte[] bytes(String name) {
        return parse(lines(name));
    }

    /** The value is exactly the bytes of {@code golden/NAME.hex}, in both directions. */
    public static <T> void assertGolden(String name, T value, Function<T, byte[]> encode, Function<byte[], T> decode) {
        byte[] golden = bytes(name);
        assertThat(encode.apply(value)).as(name).containsExactly(golden);
        T read = decode.apply(golden);
        assertThat(read).as(name).usingRecursiveComparison().isEqualTo(value);
        // That comparison takes records of two types for equal if their fields are.
        assertThat(encode.apply(read)).as(name).containsExactly(golden);
    }

    /** Stands for hashes and salts in the files: each byte is one more than the one before. */
    static byte[] counting(int first, int length) {
        byte[] bytes = new byte[length];
        for (int i = 0; i < length; i++) {
            bytes[i] = (byte) (first + i);
        }
        return bytes;
    }

    /** The file itself: bytes in hexadecimal, and comments. */
    static List<String> lines(String name) {
        try (InputStream file = Golden.class.getResourceAsStream("/golden/" + name + SUFFIX)) {
            return new String(file.readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Names of all golden files of the binary protocol and the log, in order. */
    public static List<String> names() {
        return names(DIRECTORY);
    }

    /** Names of all golden datagrams, in order, as {@link #bytes} takes them. */
    public static List<String> datagrams() {
        return names(DIRECTORY.resolve("datagrams")).stream()
                .map(name -> "datagrams/" + name)
                .toList();
    }

    /** Names of all golden frames of causal data centres, in order, as {@link #bytes} takes them. */
    public static List<String> causal() {
        return names(DIRECTORY.resolve("causal")).stream()
                .map(name -> "causal/" + name)
                .toList();
    }

    public static List<String> names(Path directory) {
        try (Stream<Path> files = Files.list(directory)) {
            return files.map(file -> file.getFileName().toString())
                    .filter(file -> file.endsWith(SUFFIX))
                    .map(file -> file.substring(0, file.length() - SUFFIX.length()))
                    .sorted()
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static byte[] parse(List<String> lines) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        for (String line : lines) {
            int comment = line.indexOf('#');
            String hex = (comment < 0 ? line : line.substring(0, comment)).replace(" ", "");
            bytes.writeBytes(HexFormat.of().parseHex(hex));
        }
        return bytes.toByteArray();
    }
}
