package org.ftqueue.shell.command.queue;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import org.ftqueue.api.Attributes;
import org.ftqueue.api.Checkpoints;
import org.ftqueue.api.Item;
import org.ftqueue.api.ItemId;
import org.ftqueue.api.ItemState;
import org.ftqueue.api.Label;
import org.ftqueue.api.QueuedItem;
import org.ftqueue.shell.render.Format;
import org.ftqueue.shell.render.Rendered;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** What others wrote into an item stays text wherever it is shown, and tables fit a terminal. */
class ItemOutputTest {
    private static final Instant NOW = Instant.parse("2027-01-04T08:00:00Z");
    private static final String HOSTILE = "=1+1\u001b[2J\u009b\u202e\r\nstate       ready";
    private static final Label JOBS = Label.of("jobs");

    private static QueuedItem item(ItemState state, String text, byte[] body, int length) {
        var holder = new QueuedItem.Holder(text, text, Optional.of(NOW.minusSeconds(90)));
        return new QueuedItem(
                new ItemId(12, 1_000_000, 0x9f3a1c2e),
                JOBS,
                state,
                3,
                Optional.of(NOW.minusSeconds(600)),
                Optional.of(NOW.plusSeconds(30)),
                Optional.empty(),
                Optional.of(holder),
                Optional.of(
                        new QueuedItem.Failure(text, Optional.of(NOW.minusSeconds(300)), Optional.of(holder), JOBS, 3)),
                Optional.empty(),
                Attributes.NONE.with("a.b", text),
                length,
                body,
                Optional.of(Label.of(text.substring(0, Math.min(text.length(), 40)) + ".")),
                Optional.of(NOW).filter(at -> state == ItemState.DONE),
                Optional.of(body).filter(result -> state == ItemState.DONE),
                Checkpoints.NONE,
                false);
    }

    private static QueuedItem item(ItemState state, String text) {
        return item(state, text, Item.of(text), Item.of(text).length);
    }

    private static String table(QueuedItem item, Optional<ItemState> state, int width) {
        OptionalInt columns = OptionalInt.of(width);
        return Rendered.printed(Format.TABLE, columns, new ItemOverview(state, false, columns).of(List.of(item), NOW));
    }

    private static String printed(Format format, OptionalInt columns, QueuedItem item) {
        return Rendered.printed(format, columns, ItemColumns.of(format).of("items", List.of(item)));
    }

    @ParameterizedTest
    @EnumSource(ItemState.class)
    void aTerminalObeysNothingInAnItem(ItemState state) {
        QueuedItem item = item(state, HOSTILE);
        List<String> sheet = ItemSheet.of(item, NOW, ZoneOffset.UTC);
        assertThat(List.of(
                        table(item, Optional.of(state), 400),
                        table(item, Optional.empty(), 400),
                        printed(Format.PLAIN, OptionalInt.empty(), item),
                        printed(Format.CSV, OptionalInt.of(80), item),
                        String.join("\n", sheet)))
                .allSatisfy(
                        shown -> assertThat(shown).contains("\\u001b[2J").doesNotContain("\u001b", "\u009b", "\u202e"));
        assertThat(printed(Format.PLAIN, OptionalInt.empty(), item).lines()).hasSize(1);
        assertThat(sheet).filteredOn(line -> line.startsWith("state")).hasSize(1);
    }

    @Test
    void aSpreadsheetRunsNothingInAnItem() {
        String row = printed(Format.CSV, OptionalInt.empty(), item(ItemState.LEASED, "=1+1"))
                .lines()
                .toList()
                .get(1);
        assertThat(row).contains(",\"{\"\"a.b\"\":\"\"=1+1\"\"}\",").doesNotContain(",=");
        assertThat(row.split(",'=1\\+1", -1))
                .as("body, holder's names, reason, worker's names, batch")
                .hasSize(8);
        assertThat(printed(Format.CSV, OptionalInt.empty(), item(ItemState.DONE, "=1+1")))
                .endsWith(",'=1+1\r\n");
    }

    @Test
    void aBinaryResultIsShownAsText() {
        QueuedItem item = item(ItemState.DONE, "x", new byte[] {-1, 27}, 2);
        assertThat(table(item, Optional.of(ItemState.DONE), 80)).endsWith("| hex ff1b\n");
        assertThat(ItemSheet.of(item, NOW, ZoneOffset.UTC))
                .endsWith("result      2 bytes that are not UTF-8, in hex:", "            ff 1b");
        assertThat(printed(Format.JSON, OptionalInt.empty(), item)).contains("\"result\":{\"base64\":\"/xs=\"}");
        assertThat(printed(Format.CSV, OptionalInt.empty(), item)).endsWith(",/xs=\r\n");
    }

    @Test
    void aTableShowsTheExceptionAndTheSheetItsFrames() {
        QueuedItem item = item(ItemState.DEAD, "IOException: full\n\tat A.b(A.java:1)\n\t... 3 more", Item.of("x"), 1);
        assertThat(table(item, Optional.of(ItemState.DEAD), 99)).endsWith("| IOException: full\n");
        assertThat(ItemSheet.of(item, NOW, ZoneOffset.UTC))
                .containsSequence("reason      IOException: full", "              at A.b(A.java:1)");
        assertThat(ItemWords.summary("KeyError: 7\n  File \"a.py\", line 1, in f"))
                .isEqualTo("KeyError: 7");
        assertThat(ItemWords.summary("exit code 1: Traceback\n  File \"a.py\", line 1\n    f()\nKeyError: 7\n"))
                .isEqualTo("KeyError: 7");
    }

    @ParameterizedTest
    @EnumSource(ItemState.class)
    void aTableFitsEightyColumnsAndNeverCutsAnId(ItemState state) {
        QueuedItem item = item(state, "long ".repeat(60));
        for (Optional<ItemState> asked : List.of(Optional.of(state), Optional.<ItemState>empty())) {
            assertThat(table(item, asked, 80)).contains(" 12-1000000.9f3a1c2e ");
            assertThat(table(item, asked, 80).lines()).hasSize(3).allMatch(line -> line.length() <= 80);
        }
    }

    @Test
    void aBodyThatWasCutInsideACharacterIsStillText() {
        byte[] cut = {'a', (byte) 0xc3};
        assertThat(table(item(ItemState.READY, "x", cut, 3), Optional.empty(), 80))
                .contains(" a… ");
        assertThat(table(item(ItemState.READY, "x", cut, 2), Optional.empty(), 80))
                .contains(" hex 61c3 ");
    }

    @Test
    void theIdsOfAPushKeepTheirOrderAcrossGaps() {
        PushedIds ids = new PushedIds();
        ids.add(List.of(ItemId.parse("3-0"), ItemId.parse("3-1")));
        ids.add(List.of(ItemId.parse("3-2")));
        ids.add(List.of(ItemId.parse("3-7"), ItemId.parse("3-8")));
        assertThat(ids).containsExactly("3-0", "3-1", "3-2", "3-7", "3-8");
        assertThat(ids.brief()).contains("3-0 … 3-8");
    }
}
