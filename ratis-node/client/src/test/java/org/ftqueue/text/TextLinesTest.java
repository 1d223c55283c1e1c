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
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.ftqueue.Tier;
import org.ftqueue.text.TextLines.End;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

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
                Arguments.of("UTF-16, big-endian", (MARK + "1\nGrüße\n").getBytes(UTF_16BE)));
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
                            open(new ByteArrayInputStream(saved), End.THAT_OF_THE_TEXT)
                                    .rest(),
                            UTF_8))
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
        assertThatThrownBy(new TextLines("notes.txt", in, End.LINE_FEED, 100)::next)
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
        assertThat(lines.line()).isEqualTo(3);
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
            assertThatThrownBy(() -> lines(units, End.ANY)).hasMessageContaining("line 2: is not UTF-16 text");
        }
        assertThatThrownBy(() -> lines(new byte[] {(byte) 0xFF, (byte) 0xFE, 'a', 0, '\n', 0, 'b'}, End.ANY))
                .hasMessageContaining("line 2: is not UTF-16 text");
    }

    @Test
    void aLineThatIsTooLongIsCutForThoseWhoRefuseItThemselves() throws IOException {
        byte[] saved = (MARK + "aaaa\r\n" + "b".repeat(200_000) + "\nc\n").getBytes(UTF_8);
        TextLines lines = new TextLines("notes.txt", new ByteArrayInputStream(saved), End.LINE_FEED, 4);
        assertThat(lines.nextBytes()).hasSize(4);
        assertThat(lines.nextBytes()).hasSizeBetween(5, 10);
        assertThat(lines.next()).isEqualTo("c");
        TextLines refused = new TextLines("notes.txt", new ByteArrayInputStream(saved), End.ANY, 4);
        assertThat(refused.next()).isEqualTo("aaaa");
        assertThatThrownBy(refused::next).hasMessage("notes.txt, line 2: is longer than 4 bytes");
        assertThat(new TextLines("x", new ByteArrayInputStream(saved), End.ANY, 4).rest())
                .hasSizeBetween(5, 16);
    }

    /** Whoever reads lines as they come must get each before the next is written. */
    @Test
    void nothingIsReadBeforeItIsAskedFor() throws IOException {
        List<String> written = new ArrayList<>(List.of("\uFEFFa\r", "\nb\r\n", "c\r\n"));
        InputStream slow = new FilterInputStream(InputStream.nullInputStream()) {
            @Override
            public int read(byte[] bytes, int offset, int length) {
                byte[] next =
                        written.isEmpty() ? new byte[0] : written.remove(0).getBytes(UTF_8);
                System.arraycopy(next, 0, bytes, offset, next.length);
                return next.length == 0 ? -1 : next.length;
            }
        };
        BufferedReader lines = TextLines.reader("standard input", slow);
        assertThat(lines.readLine()).isEqualTo("a");
        assertThat(written).hasSize(2);
        assertThat(lines.readLine()).isEqualTo("b");
        assertThat(written).hasSize(1);
        assertThat(lines.readLine()).isEqualTo("c");
        assertThat(lines.readLine()).isNull();
    }

    @Test
    void howTheBytesArriveChangesNothing() throws IOException {
        String[] parts = {"a", "ü", "–", "😀", "\r", "\n", "\r\n", MARK, "bcd"};
        for (long seed : Tier.seeds(2_000)) {
            Random chance = new Random(seed);
            String text = chance.ints(chance.nextInt(40), 0, parts.length)
                    .mapToObj(part -> parts[part])
                    .collect(Collectors.joining());
            List<String> expected = new BufferedReader(new java.io.StringReader(text))
                    .lines()
                    .map(line -> line.startsWith(MARK) ? line.substring(1) : line)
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
        return new TextLines("notes.txt", in, lineEnd, LONGEST);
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
