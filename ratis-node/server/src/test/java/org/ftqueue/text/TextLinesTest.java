package org.ftqueue.text;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_16BE;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.BufferedReader;
import java.io.ByteArrayInputStream;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.StringReader;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.ftqueue.Tier;
import org.ftqueue.text.TextLines.End;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

class TextLinesTest {
    private static final String MARK = "\uFEFF";
    private static final int LONGEST = 1 << 20;

    /** The same two lines as different programs save them. */
    static Stream<Arguments> savedTexts() {
        return Stream.of(
                Arguments.of("clean", "1\nGrüße\n".getBytes(UTF_8)),
                Arguments.of("without a last line feed", "1\nGrüße".getBytes(UTF_8)),
                Arguments.of("Windows", "1\r\nGrüße\r\n".getBytes(UTF_8)),
                Arguments.of("on two systems", "1\r\nGrüße\n".getBytes(UTF_8)),
                Arguments.of("with a mark", (MARK + "1\r\nGrüße").getBytes(UTF_8)),
                Arguments.of("put together", (MARK + "1\n" + MARK + "Grüße\n").getBytes(UTF_8)),
                Arguments.of("UTF-16", (MARK + "1\r\nGrüße\r\n").getBytes(UTF_16LE)),
                Arguments.of("UTF-16, big-endian", (MARK + "1\nGrüße\n").getBytes(UTF_16BE)),
                Arguments.of("UTF-16, put together", (MARK + "1\n" + MARK + "Grüße\n").getBytes(UTF_16LE)),
                Arguments.of("UTF-32", (MARK + "1\nGrüße\n").getBytes(Charset.forName("UTF-32LE"))));
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("savedTexts")
    void givesTheLinesThatAPersonSees(String how, byte[] saved) throws IOException {
        for (End lineEnd : End.values()) {
            assertThat(lines(saved, lineEnd)).containsExactly("1", "Grüße");
        }
        assertThat(new String(open(new ByteArrayInputStream(saved), End.ANY).rest(), UTF_8))
                .isEqualTo("1\nGrüße");
    }

    /** A message may be the output of a program that draws over its lines. */
    @Test
    void aTextThatIsTakenWholeSaysByItselfWhatEndsItsLines() throws IOException {
        Map<String, String> seen = Map.of(
                "one\rtwo\r", "one\ntwo",
                "one\r\ntwo\r\n", "one\ntwo",
                "10%\r20%\ndone\r,", "10%\r20%\ndone\r,",
                "one", "one");
        for (Map.Entry<String, String> text : seen.entrySet()) {
            byte[] saved = text.getKey().getBytes(UTF_8);
            assertThat(new String(
                            open(new ByteArrayInputStream(saved), End.LINE_FEED).rest(), UTF_8))
                    .isEqualTo(text.getValue());
        }
    }

    @Test
    void aCarriageReturnAloneMayEndALineOrBelongToIt() throws IOException {
        byte[] progress = "10%\r20%\r\n\rdone".getBytes(UTF_8);
        assertThat(lines(progress, End.LINE_FEED)).containsExactly("10%\r20%", "\rdone");
        assertThat(lines(progress, End.ANY)).containsExactly("10%", "20%", "", "done");
    }

    @Test
    void inATextWithoutAnyLineFeedCarriageReturnsEndTheLines() throws IOException {
        for (String saved : List.of("1\r2\r", MARK + "1\r2")) {
            assertThat(lines(saved.getBytes(UTF_8), End.LINE_FEED)).containsExactly("1", "2");
        }
        List<String> many =
                IntStream.range(0, 300_000).mapToObj(Integer::toString).toList();
        assertThat(lines(String.join("\r", many).getBytes(UTF_8), End.LINE_FEED))
                .isEqualTo(many);
    }

    @Test
    void aLineThatIsTooLongIsRefusedBeforeItsEndIsRead() {
        ByteArrayInputStream in = new ByteArrayInputStream("x".repeat(1_000_000).getBytes(UTF_8));
        assertThatThrownBy(new TextLines(new TextReader("notes.txt", in), End.LINE_FEED, 100)::next)
                .hasMessageContaining("longer than 100");
        assertThat(in.available()).isGreaterThan(900_000);
    }

    @Test
    void emptyLinesAreLines() throws IOException {
        assertThat(lines(new byte[0], End.ANY)).isEmpty();
        assertThat(lines("\n\r\n\n".getBytes(UTF_8), End.ANY)).containsExactly("", "", "");
        assertThat(lines((MARK + "\n").getBytes(UTF_8), End.LINE_FEED)).containsExactly("");
    }

    @Test
    void whatIsNoTextIsRefusedInItsLineAndTheOthersAreRead() throws IOException {
        TextLines lines = open(new ByteArrayInputStream("a\nGrüße\nc".getBytes(ISO_8859_1)), End.ANY);
        assertThat(lines.next()).isEqualTo("a");
        assertThatThrownBy(lines::next)
                .isInstanceOf(TextException.class)
                .hasMessage("notes.txt, line 2: is not UTF-8 text; save it as UTF-8");
        assertThat(lines.next()).isEqualTo("c");
    }

    @Test
    void utf16NeedsItsMark() {
        assertThatThrownBy(() -> lines("1\n".getBytes(UTF_16LE), End.ANY))
                .hasMessage("notes.txt, line 1: has a NUL character, as UTF-16 without a byte-order mark does;"
                        + " save it as UTF-8");
    }

    @Test
    void halfACharacterOfUtf16IsRefusedInItsLine() {
        for (String damaged : List.of("a\n\uD83D", "a\n\uD83Db", "a\n\uDE00\nb")) {
            byte[] units = new byte[2 + 2 * damaged.length()];
            units[0] = (byte) 0xFE;
            units[1] = (byte) 0xFF;
            for (int i = 0; i < damaged.length(); i++) {
                units[2 + 2 * i] = (byte) (damaged.charAt(i) >> 8);
                units[3 + 2 * i] = (byte) damaged.charAt(i);
            }
            assertThatThrownBy(() -> lines(units, End.ANY)).hasMessageContaining("line 2: is not UTF-16BE text");
        }
        assertThatThrownBy(() -> lines(new byte[] {(byte) 0xFF, (byte) 0xFE, 'a', 0, '\n', 0, 'b'}, End.ANY))
                .hasMessageContaining("line 2: is not UTF-16LE text");
    }

    @Test
    void aLineThatIsTooLongIsCutForThoseWhoRefuseItThemselves() throws IOException {
        byte[] saved = (MARK + "aaaa\r\n" + "b".repeat(200_000) + "\nc\n").getBytes(UTF_8);
        TextLines lines = new TextLines(new TextReader("notes.txt", new ByteArrayInputStream(saved)), End.LINE_FEED, 4);
        assertThat(lines.nextBytes()).hasSize(4);
        assertThat(lines.nextBytes()).hasSizeBetween(5, 10);
        assertThat(lines.next()).isEqualTo("c");
        TextLines refused = new TextLines(new TextReader("notes.txt", new ByteArrayInputStream(saved)), End.ANY, 4);
        assertThat(refused.next()).isEqualTo("aaaa");
        assertThatThrownBy(refused::next).hasMessage("notes.txt, line 2: is longer than 4 bytes");
        assertThat(new TextLines(new TextReader("x", new ByteArrayInputStream(saved)), End.ANY, 4).rest())
                .hasSizeBetween(5, 16);
    }

    /** A person who types, or a slow program, writes the next line only after the answer to this one. */
    @ParameterizedTest
    @ValueSource(strings = {"\n", "q\n", "q\r", "ab\n", "ü\n", "abc\n", "version\n", MARK + "\n", MARK + "a\r"})
    void aLineIsReturnedBeforeAnyMoreIsWritten(String first) throws IOException {
        Pipe pipe = new Pipe();
        BufferedReader lines = TextLines.reader("standard input", pipe);
        pipe.write(first.getBytes(UTF_8));
        assertThat(lines.readLine()).isEqualTo(first.replace(MARK, "").strip());
        pipe.write("b\r".getBytes(UTF_8));
        assertThat(lines.readLine()).isEqualTo("b");
        pipe.write("\nc\n".getBytes(UTF_8));
        assertThat(lines.readLine()).isEqualTo("c");
    }

    /** Fails where a real pipe would block. */
    private static final class Pipe extends ByteArrayInputStream {
        Pipe() {
            super(new byte[0]);
        }

        synchronized void write(byte[] bytes) {
            assertThat(available()).isZero();
            buf = bytes;
            pos = 0;
            count = bytes.length;
        }

        @Override
        public synchronized int read(byte[] into, int offset, int length) {
            assertThat(available()).as("bytes that a read finds").isPositive();
            return super.read(into, offset, length);
        }
    }

    @Test
    void aMarkDecidesBeforeTheNamedEncoding() throws IOException {
        Optional<Charset> western = Optional.of(Charset.forName("windows-1252"));
        assertThat(named("7 €".getBytes(western.get()), western)).containsExactly("7 €");
        for (Charset saved : List.of(UTF_8, UTF_16LE, UTF_16BE)) {
            assertThat(named((MARK + "7 €").getBytes(saved), western)).containsExactly("7 €");
            assertThat(named(MARK.getBytes(saved), western)).isEmpty();
            assertThat(named("7\0€".getBytes(saved), Optional.of(saved))).containsExactly("7\0€");
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            610ae9     |              | 2: is not UTF-8 text; save it as UTF-8, or name its encoding, as in --encoding windows-1252
            610d620de9 |              | 3: is not UTF-8 text; save it as UTF-8, or name its encoding, as in --encoding windows-1252
            0a610de282 |              | 2: is not UTF-8 text; save it as UTF-8, or name its encoding, as in --encoding windows-1252
            0a81       | windows-1252 | 2: is not windows-1252 text; save it as UTF-8, or name another encoding with --encoding
            efbbbfe9   | windows-1252 | 1: is not UTF-8 text; save it as UTF-8
            fffe0a00feff0061 |        | 2: is not UTF-16LE text; save it as UTF-8
            2d4e0a00   |              | 2: has a NUL character, as UTF-16 without a byte-order mark does; save it as UTF-8, or name its encoding, as in --encoding utf-16le
            """)
    void theOptionIsSuggestedWhereItCanHelp(String hex, String encoding, String message) {
        Optional<Charset> given = Optional.ofNullable(encoding).map(Charset::forName);
        assertThatThrownBy(() -> named(HexFormat.of().parseHex(hex), given)).hasMessage("notes.txt, line " + message);
    }

    @Test
    void allLinesBeforeALateInvalidByteAreReturned() throws IOException {
        byte[] saved = ("line\r\n".repeat(50_000) + "é é\r\nlast").getBytes(ISO_8859_1);
        for (End lineEnd : End.values()) {
            TextLines lines = open(new ByteArrayInputStream(saved), lineEnd);
            for (int i = 0; i < 50_000; i++) {
                assertThat(lines.next()).isEqualTo("line");
            }
            assertThatThrownBy(lines::next).hasMessageContaining("line 50001: is not UTF-8");
            assertThat(all(lines)).containsExactly("last");
        }
    }

    @Test
    void aReplacementCharacterInTheFileIsValid() throws IOException {
        assertThat(lines("\uFFFD\uD83D\uDFFF".getBytes(UTF_8), End.ANY)).containsExactly("\uFFFD\uD83D\uDFFF");
    }

    @Test
    void aFileOfFtqueueMayEndInHalfACharacter(@TempDir Path directory) throws IOException {
        Path file = Files.write(directory.resolve("own"), HexFormat.of().parseHex("efbbbf610d0a62e282"));
        assertThat(TextReader.readOwnFile(file)).isEqualTo("a\nb\uFFFD");
    }

    private static List<String> named(byte[] saved, Optional<Charset> encoding) throws IOException {
        TextReader text = new TextReader("notes.txt", new ByteArrayInputStream(saved), encoding);
        return all(new TextLines(text, End.LINE_FEED, LONGEST));
    }

    @Test
    void howTheBytesArriveChangesNothing() throws IOException {
        String[] parts = {"a", "ü", "–", "😀", "\r", "\n", "\r\n", MARK, "bcd"};
        for (long seed : Tier.seeds(2_000)) {
            Random chance = new Random(seed);
            String text = chance.ints(chance.nextInt(40), 0, parts.length)
                    .mapToObj(part -> parts[part])
                    .collect(Collectors.joining());
            List<String> expected = new BufferedReader(new StringReader(text.replaceAll("(?m)^" + MARK + "+", "")))
                    .lines()
                    .toList();
            var encoding = List.of(UTF_8, UTF_16LE, UTF_16BE).get(chance.nextInt(3));
            byte[] saved = (encoding == UTF_8 ? text : MARK + text).getBytes(encoding);
            InputStream pieces = new FilterInputStream(new ByteArrayInputStream(saved)) {
                @Override
                public int read(byte[] bytes, int offset, int length) throws IOException {
                    return super.read(bytes, offset, Math.min(length, 1 + chance.nextInt(5)));
                }
            };
            assertThat(all(open(pieces, End.ANY))).as("seed %d", seed).isEqualTo(expected);
        }
    }

    private static TextLines open(InputStream in, End lineEnd) {
        return new TextLines(new TextReader("notes.txt", in), lineEnd, LONGEST);
    }

    private static List<String> lines(byte[] saved, End lineEnd) throws IOException {
        return all(open(new ByteArrayInputStream(saved), lineEnd));
    }

    private static List<String> all(TextLines lines) throws IOException {
        List<String> all = new ArrayList<>();
        for (String line = lines.next(); line != null; line = lines.next()) {
            all.add(line);
        }
        return all;
    }

    @Test
    void theFirstEndOfInputAtATerminalIsNotSkipped() throws IOException {
        InputStream terminal = new ByteArrayInputStream("y\n".getBytes(UTF_8)) {
            private boolean ended;

            @Override
            public synchronized int read(byte[] into, int from, int length) {
                int result = ended ? super.read(into, from, length) : -1;
                ended = true;
                return result;
            }
        };
        assertThat(TextLines.reader("standard input", terminal).readLine()).isNull();
    }
}
