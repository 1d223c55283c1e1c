package org.ftqueue.shell.render;

import static org.assertj.core.api.Assertions.assertThat;
import static org.ftqueue.shell.render.Rendered.printed;

import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import org.ftqueue.api.QueueLimits;
import org.junit.jupiter.api.Test;

/** Every format on the same results, to the byte. */
class RendererTest {
    private static final Result NODES = Result.rows(
            "nodes",
            List.of(
                    Column.everywhere("id"),
                    Column.everywhere("role"),
                    Column.notPlain("appliedIndex").titled("applied"),
                    Column.onlyData("reachable"),
                    Column.onlyData("endpoints.raft"),
                    Column.notPlain("endpoints.binary").titled("address")),
            List.of(
                    Cell.row("n1", "leader", 1042, true, "127.0.0.1:7101", "127.0.0.1:7201"),
                    Cell.row("n2", "none", Cell.ABSENT, false, Cell.ABSENT, "127.0.0.1:7202")),
            Field.onlyData("cluster", "demo"));

    private static final Result ITEMS = Result.values(
            "items",
            Column.everywhere("item"),
            Cell.row(
                    "plain".getBytes(StandardCharsets.UTF_8),
                    "a,\"b\"\n\u001b[31m".getBytes(StandardCharsets.UTF_8),
                    new byte[] {'x', (byte) 0xff}),
            Field.onlyData("position", "12-0"));

    private static final Result CREATED = Result.one(
            Field.everywhere("id", 3),
            Field.onlyData("label", "jobs"),
            Field.onlyData("rate", new Cell.Real(1.5, 2)),
            Field.onlyData("silent", new Cell.Names(List.of("n1", "n2"))));

    @Test
    void plainIsEscapedOnlyOnATerminal() {
        String item = "\033[2J\u009b\r\\a\tb\nc";
        Result result = Result.one(Field.everywhere("item", item.getBytes(StandardCharsets.UTF_8)));
        assertThat(Rendered.printed(Format.PLAIN, OptionalInt.of(80), result))
                .isEqualTo("\\u001b[2J\\u009b\\r\\a\tb\nc\n");
        assertThat(Rendered.printed(Format.PLAIN, result)).isEqualTo(item + "\n");
    }

    @Test
    void aSpanOfTimeHasItsUnitInATableAndIsANumberElsewhere() {
        Result oldest = Result.one(Field.everywhere("oldestMillis", new Cell.Millis(598_565)));
        assertThat(printed(Format.TABLE, oldest)).isEqualTo("9 min\n");
        assertThat(printed(Format.PLAIN, oldest)).isEqualTo("598565\n");
        assertThat(printed(Format.JSON, oldest)).isEqualTo("{\"oldestMillis\":598565}\n");
        assertThat(printed(Format.CSV, oldest)).isEqualTo("oldestMillis\r\n598565\r\n");
    }

    @Test
    void noLimitIsWordsInATableAndANumberElsewhere() {
        Result none = Result.one(Field.everywhere("maxBytes", new Cell.Limit(QueueLimits.NONE)));
        assertThat(printed(Format.TABLE, none)).isEqualTo("no limit\n");
        assertThat(printed(Format.PLAIN, none)).isEqualTo("9007199254740991\n");
        assertThat(printed(Format.JSON, none)).isEqualTo("{\"maxBytes\":9007199254740991}\n");
        assertThat(printed(Format.TABLE, Result.one(Field.everywhere("maxBytes", new Cell.Limit(7)))))
                .isEqualTo("7\n");

        Result anyDeliveries = Result.one(Field.everywhere("maxDeliveries", Cell.Limit.onDeliveries(0)));
        assertThat(printed(Format.TABLE, anyDeliveries)).isEqualTo("no limit\n");
        assertThat(printed(Format.PLAIN, anyDeliveries)).isEqualTo("0\n");
    }

    @Test
    void tables() {
        assertThat(printed(Format.TABLE, NODES)).isEqualTo("""
                         id | role   | applied | address
                        ----+--------+---------+----------------
                         n1 | leader |    1042 | 127.0.0.1:7201
                         n2 | none   |       - | 127.0.0.1:7202
                        """);
        assertThat(printed(Format.TABLE, CREATED))
                .as("a single value stands alone")
                .isEqualTo("3\n");
    }

    @Test
    void tablesCountTheColumnsOfTheTerminal() {
        Result labels = new Table<String>()
                .column(Column.everywhere("label"), label -> label)
                .column(Column.everywhere("n"), label -> 1)
                .of("queues", List.of("日本語のキュー", "mail📧", "cafe\u0301"));
        assertThat(printed(Format.TABLE, labels).lines())
                .containsExactly(
                        " label          | n",
                        "----------------+---",
                        " 日本語のキュー | 1",
                        " mail📧         | 1",
                        " cafe\u0301           | 1");
        assertThat(printed(Format.TABLE, OptionalInt.of(16), labels)).contains(" 日本語の… | 1\n");
    }

    @Test
    void tablesShowControlCharactersRatherThanObeyThem() {
        assertThat(printed(Format.TABLE, ITEMS))
                .contains("a,\"b\"\\n\\u001b[31m")
                .doesNotContain("\u001b");
    }

    @Test
    void tablesShortenHashes() {
        Result hash = Result.one(Field.everywhere("chain", new Cell.Hash("0123456789abcdef0123")));
        assertThat(printed(Format.TABLE, hash)).isEqualTo("0123456789abcdef…\n");
        assertThat(printed(Format.PLAIN, hash)).isEqualTo("0123456789abcdef0123\n");
    }

    @Test
    void plain() {
        assertThat(printed(Format.PLAIN, NODES)).isEqualTo("n1\tleader\nn2\tnone\n");
        assertThat(printed(Format.PLAIN, CREATED)).isEqualTo("3\n");
        Result push = Result.one(Field.notPlain("pushed", 2), Field.onlyData("position", "1-0"));
        assertThat(printed(Format.PLAIN, push)).as("push prints nothing").isEmpty();
    }

    @Test
    void plainItemsAreTheirBytes() {
        assertThat(Rendered.bytes(Format.PLAIN, OptionalInt.empty(), ITEMS))
                .isEqualTo("plain\na,\"b\"\n\u001b[31m\nx\u00ff\n".getBytes(StandardCharsets.ISO_8859_1));
    }

    @Test
    void plainColumnsAreSeparatedByTabsOnly() {
        Result queue = Result.one(Field.everywhere("id", 1), Field.everywhere("label", "a\tb\nc"));
        assertThat(printed(Format.PLAIN, queue)).isEqualTo("1\ta\\tb\\nc\n");
    }

    @Test
    void json() {
        assertThat(printed(Format.JSON, NODES))
                .isEqualTo("{\"nodes\":["
                        + "{\"id\":\"n1\",\"role\":\"leader\",\"appliedIndex\":1042,\"reachable\":true,"
                        + "\"endpoints\":{\"raft\":\"127.0.0.1:7101\",\"binary\":\"127.0.0.1:7201\"}},"
                        + "{\"id\":\"n2\",\"role\":\"none\",\"appliedIndex\":null,\"reachable\":false,"
                        + "\"endpoints\":{\"raft\":null,\"binary\":\"127.0.0.1:7202\"}}],"
                        + "\"cluster\":\"demo\"}\n");
        assertThat(printed(Format.JSON, ITEMS))
                .isEqualTo("{\"items\":[\"plain\",\"a,\\\"b\\\"\\n\\u001B[31m\",{\"base64\":\"eP8=\"}],"
                        + "\"position\":\"12-0\"}\n");
        assertThat(printed(Format.JSON, CREATED))
                .isEqualTo("{\"id\":3,\"label\":\"jobs\",\"rate\":1.50,\"silent\":[\"n1\",\"n2\"]}\n");
    }

    @Test
    void csv() {
        assertThat(printed(Format.CSV, NODES))
                .isEqualTo("id,role,appliedIndex,reachable,endpoints.raft,endpoints.binary\r\n"
                        + "n1,leader,1042,true,127.0.0.1:7101,127.0.0.1:7201\r\n"
                        + "n2,none,,false,,127.0.0.1:7202\r\n");
        assertThat(printed(Format.CSV, ITEMS)).isEqualTo("item\r\nplain\r\n\"a,\"\"b\"\"\n\u001b[31m\"\r\neP8=\r\n");
    }

    /** Its line without the apostrophe is what a program gets back. */
    @Test
    void textInCsvIsNoFormula() {
        Map<String, String> cells = new LinkedHashMap<>();
        for (String text :
                List.of("=1+1", "@SUM(A1)", "+49 170", "-x", "- item", "\t=1", "\uFF1D1", "'=1", "''-x", "-")) {
            cells.put(text, "'" + text);
        }
        for (String text : List.of("-42", "+7", "-1.5e-3", "7", "12-0.1", "a=b", "it's", "'quoted'", "", "ann@home")) {
            cells.put(text, text);
        }
        cells.forEach((text, cell) -> {
            for (Cell given : Cell.row(text, text.getBytes(StandardCharsets.UTF_8))) {
                assertThat(printed(Format.CSV, Result.one(Field.everywhere("x", given))))
                        .isEqualTo("x\r\n" + cell + "\r\n");
            }
        });
    }

    @Test
    void anEmptyListIsStillAnAnswer() {
        Result none = Result.rows("queues", List.of(Column.everywhere("id")), List.of());
        assertThat(printed(Format.PLAIN, none)).isEmpty();
        assertThat(printed(Format.JSON, none)).isEqualTo("{\"queues\":[]}\n");
        assertThat(printed(Format.CSV, none)).isEqualTo("id\r\n");
        assertThat(printed(Format.TABLE, none)).startsWith(" id\n");
    }

    @Test
    void aLabelIsCutOnlyIfLeavingOutOtherColumnsIsNotEnough() {
        List<Column> columns = List.of(
                Column.everywhere("label"),
                Column.everywhere("size"),
                Column.notPlain("delayed").rank(1));
        Result queues = Result.rows("queues", columns, List.of(Cell.row("orders.confirmations", 1, 2)));
        assertThat(inColumns(queues, 32)).contains("orders.confirmations").doesNotContain("delayed");
        assertThat(inColumns(queues, 28)).contains("orders.c…", "delayed");
    }

    private static String inColumns(Result result, int columns) {
        return new String(Rendered.bytes(Format.TABLE, OptionalInt.of(columns), result), StandardCharsets.UTF_8);
    }
}
