package org.ftqueue.shell.command.queue;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import org.ftqueue.api.Item;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.shell.environment.Failure;
import org.ftqueue.shell.environment.PipedInput;
import org.ftqueue.text.TextLines;
import org.ftqueue.text.TextReader;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ItemBatchesTest {

    @Test
    void oneItemALine() throws IOException {
        assertThat(texts(lines("a\n\nb c\r\nlast").next())).containsExactly("a", "", "b c", "last");
        assertThat(texts(lines("a\n").next())).containsExactly("a");
        assertThat(lines("").next()).isEmpty();
    }

    @Test
    void bytesStayAsTheyAre() throws IOException {
        byte[] odd = {(byte) 0xEF, (byte) 0xBB, (byte) 0xBF, '1', '\r', '\n', (byte) 0xFF, 0};
        List<byte[]> items = ItemBatches.ofBytes(new ByteArrayInputStream(odd)).next();
        assertThat(items).hasSize(2);
        assertThat(items.get(0)).isEqualTo(Arrays.copyOf(odd, 5));
        assertThat(items.get(1)).isEqualTo(new byte[] {(byte) 0xFF, 0});
    }

    @Test
    void manyItemsAreCutAtTheBatchLimit() throws IOException {
        ItemBatches batches = ItemBatches.of(Collections.nCopies(25_000, new byte[1]));
        assertThat(sizes(batches)).containsExactly(10_000, 10_000, 5_000);
    }

    @Test
    void largeItemsAreCutAtTheByteLimit() throws IOException {
        byte[] half = new byte[QueueCommand.MAX_BATCH_BYTES / 2];
        byte[] whole = new byte[Item.MAX_BYTES];
        assertThat(sizes(ItemBatches.of(List.of(half, half, half, whole, new byte[0]))))
                .containsExactly(2, 1, 2);
    }

    @Test
    void anItemThatNoPushCarriesIsRefused() {
        ItemBatches batches = lines("ok\n" + "x".repeat(Item.MAX_BYTES + 1) + "\n");
        assertThatThrownBy(batches::next).isInstanceOf(Failure.class).hasMessageContaining("item 2 is longer");
    }

    @Test
    void linesCanBeSkipped() throws IOException {
        ItemBatches batches = lines("1\n2\n3\n");
        batches.skip(2);
        assertThat(texts(batches.next())).containsExactly("3");
        assertThatThrownBy(() -> lines("1\n").skip(2)).hasMessageContaining("only 1 lines");
    }

    @Test
    void emptyLinesAreLeftOutOnRequestAndKeepTheirNumbers() throws IOException {
        ItemBatches batches = lines("\na\n \t\r\n\u00a0\n b\n\nc\n\n");
        batches.skipEmpty();
        batches.limit(3, 0);

        assertThat(texts(batches.next())).containsExactly("a", " b");
        assertThat(batches.lastLine()).isEqualTo(5);
        assertThat(texts(batches.next())).containsExactly("c");
        assertThat(batches.lastLine()).isEqualTo(7);
        assertThat(batches.next()).isEmpty();
    }

    @Test
    void aLimitCountsWhatGoesAroundEachItemToo() throws IOException {
        ItemBatches batches = ItemBatches.of(List.of(new byte[6], new byte[6], new byte[40], new byte[1]));
        batches.limit(20, 4);

        assertThat(sizes(batches)).containsExactly(2, 1, 1);
    }

    @Test
    void whatIsAskedForAgainIsCutByItsContentAndNotByTheTimeOfItsLines() throws IOException {
        ItemBatches asTheyCome = ItemBatches.ofBytes(new SlowLines("1\n2\n3\n"));
        assertThat(sizes(asTheyCome)).containsExactly(1, 1, 1);

        ItemBatches again = ItemBatches.ofBytes(new SlowLines("1\n2\n3\n"));
        again.end(2);
        again.holdBack();
        assertThat(sizes(again)).containsExactly(2);
    }

    @Test
    void aFullBatchOfArgumentsCanBeTheLast() throws IOException {
        ItemBatches batches = ItemBatches.of(Collections.nCopies(QueueCommand.MAX_BATCH, new byte[1]));
        assertThat(batches.next()).hasSize(QueueCommand.MAX_BATCH);
        assertThat(batches.next()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16", "x-UTF-16LE-BOM", "X-UTF-32LE-BOM"})
    void aShortPipeIsOneBatchInEachEncoding(String encoding) throws IOException {
        try (ItemBatches batches = piped(("x".repeat(20) + "\n").repeat(5_000).getBytes(encoding))) {
            assertThat(batches.next()).hasSize(5_000);
            assertThat(batches.next()).isEmpty();
        }
    }

    @Test
    void aCutLineThatIsNotPushedIsNotRefused() throws IOException {
        try (ItemBatches batches = piped(Item.of("a\nb\n{\"n\":"))) {
            batches.end(2);
            assertThat(texts(batches.next())).containsExactly("a", "b");
            assertThat(batches.next()).isEmpty();
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{\"n\":2,\"amount\":12",
                "{\"a\":{\"b\":1}",
                "{\"a\":\"}\\\"}",
                "[1, 2",
                "  {",
                "[{\"a\":1},",
                "{\"a\":1},",
                " \n"
            })
    void aSuspectLineIsRefusedAfterTheLinesBeforeIt(String line) throws IOException {
        try (ItemBatches batches = piped(Item.of("a\nb\n" + line))) {
            assertThat(texts(batches.next())).containsExactly("a", "b");
            assertThatThrownBy(batches::next)
                    .hasMessageStartingWith("pipe, line 3: ")
                    .hasMessageContaining("--raw");
        }
        try (ItemBatches atomic = piped(Item.of("a\nb\n" + line))) {
            atomic.holdBack();
            assertThatThrownBy(atomic::next).hasMessageStartingWith("pipe, line 3: ");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"half", "id,name", "{\"a\":\"{\\\\\"}", "[INFO] a [b", "[12:00] \"a", "{{name}", "[1],"})
    void otherLinesAreOrdinaryAlsoWithoutALineEnd(String line) throws IOException {
        try (ItemBatches batches = piped(Item.of(line + "\n" + line))) {
            assertThat(texts(batches.next())).containsExactly(line, line);
        }
    }

    private static ItemBatches piped(byte[] bytes) {
        PipedInput pipe = PipedInput.of(new ByteArrayInputStream(bytes), Duration.ofHours(1), Duration.ZERO);
        ItemBatches batches = ItemBatches.ofText(
                new TextLines(new TextReader("pipe", pipe), TextLines.End.LINE_FEED, Item.MAX_BYTES));
        batches.examine("pipe");
        return batches;
    }

    /** Nobody knows whether there is more. */
    private static final class SlowLines extends ByteArrayInputStream {
        SlowLines(String text) {
            super(text.getBytes(StandardCharsets.UTF_8));
        }

        @Override
        public synchronized int available() {
            return 0;
        }
    }

    private static ItemBatches lines(String text) {
        var in = new ByteArrayInputStream(text.getBytes(StandardCharsets.UTF_8));
        return ItemBatches.ofText(
                new TextLines(new TextReader("items.txt", in), TextLines.End.LINE_FEED, Item.MAX_BYTES));
    }

    private static List<String> texts(List<byte[]> items) {
        return items.stream().map(Item::text).toList();
    }

    private static List<Integer> sizes(ItemBatches batches) throws IOException {
        List<Integer> sizes = new ArrayList<>();
        for (List<byte[]> batch = batches.next(); !batch.isEmpty(); batch = batches.next()) {
            sizes.add(batch.size());
        }
        return sizes;
    }
}
