package org.ftqueue.shell.jobfile;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.SequenceInputStream;
import java.nio.charset.Charset;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.ftqueue.api.Item;
import org.ftqueue.api.Label;
import org.ftqueue.api.PushOptions;
import org.ftqueue.records.Job;
import org.ftqueue.shell.environment.Failure;
import org.ftqueue.shell.jobfile.JobFile.OddRows;
import org.ftqueue.shell.jobfile.JobFile.Switch;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A file gives the jobs that its author meant, or a message with the place and the cause. */
class JobFileTest {
    private static final JobFile RECORDS = new JobFile(
            "f",
            false,
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            Optional.empty());
    private static final JobFile ROWS = rows(null, null);
    private static final JobFile BELOW_HEADER = rows(null, 1);
    private static final JobFile TENANTS = rows("Tenant", null);

    private final List<String> remarks = new ArrayList<>();

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16", "x-UTF-16LE-BOM", "X-UTF-32LE-BOM", "X-UTF-32BE-BOM"})
    void separatorsLineEndsTitlesAndEmptyRowsDoNotMatter(String encoding) throws IOException {
        for (String separator : List.of(",", ";", "\t", "|", ", ")) {
            for (String end : List.of("\n", "\r\n", "\r")) {
                for (String title : List.of("", "/", "Jobs/", "Jobs~~/~~/", "Jobs/Exported:~today//")) {
                    byte[] saved = (title + "ITEM~Group~delay/\"Grüße; a,b\n\"\"c\"\"\"~acme~5s/~~//7 €~~/")
                            .replace("~", separator)
                            .replace("/", end)
                            .getBytes(Charset.forName(encoding));
                    List<Job> jobs = read(RECORDS, saved);
                    assertThat(bodies(jobs)).containsExactly("Grüße; a,b\n\"c\"", "7 €");
                    assertThat(jobs)
                            .extracting(Job::options)
                            .containsExactly(
                                    PushOptions.NONE.inGroup(Label.of("acme")).delayedBy(5_000), PushOptions.NONE);
                    assertThat(bodies(read(
                                    rows(
                                            null,
                                            (int) title.chars()
                                                            .filter(c -> c == '/')
                                                            .count()
                                                    + 1),
                                    saved)))
                            .hasSize(2)
                            .endsWith("{\"ITEM\":\"7 €\",\"Group\":\"\",\"delay\":\"\"}");
                }
            }
        }
    }

    @ParameterizedTest
    @CsvSource({
        "windows-1252, 'line 2, column 4: is not UTF-8 text', --encoding windows-1252",
        "UTF-16LE, 'line 1, column 2: has a NUL character', --encoding utf-16le",
        "UTF-16BE, 'line 1, column 1: has a NUL character', --encoding"
    })
    void anEncodingWithoutAMarkMustBeNamed(Charset encoding, String cause, String remedy) throws IOException {
        byte[] saved = "item\ncafé\n".getBytes(encoding);
        assertThatThrownBy(() -> read(RECORDS, saved)).hasMessageContainingAll(cause, remedy);
        var named = new JobFile(
                "f",
                false,
                Optional.empty(),
                Optional.of(encoding),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty());
        assertThat(bodies(read(named, saved))).containsExactly("café");
    }

    @Test
    void aSkippedTitleIsReportedAndEachDetectionCanBeOverridden() throws IOException {
        read(RECORDS, "Jobs\nitem\ncafé\n");
        assertThat(String.join("\n", remarks)).contains("line 2 is the header");

        Charset cyrillic = Charset.forName("windows-1251");
        byte[] saved = "x:y\nname:2026\nПривет:7\n".getBytes(cyrillic);
        assertThatThrownBy(() -> read(BELOW_HEADER, saved)).hasMessageContainingAll("line 3, column 1", "--encoding");
        var given = new JobFile(
                "f",
                true,
                Optional.empty(),
                Optional.of(cyrillic),
                Optional.of(":"),
                Optional.of(2),
                Optional.empty(),
                Optional.empty(),
                Optional.empty());
        assertThat(bodies(read(given, saved))).containsExactly("{\"name\":\"Привет\",\"2026\":\"7\"}");
    }

    private static JobFile rows(String groupFrom, Integer headerLine) {
        return new JobFile(
                "f",
                true,
                Optional.ofNullable(groupFrom),
                Optional.empty(),
                Optional.empty(),
                Optional.ofNullable(headerLine),
                Optional.empty(),
                Optional.empty(),
                Optional.empty());
    }

    @ParameterizedTest
    @ValueSource(strings = {"ann,gold/bob,silver/cy,gold", "f81d4fae/c0ffee00/deadbeef", "ann,/bob,silver/cy,gold"})
    void noRowIsTakenForAHeaderByItsShape(String lines) throws IOException {
        String text = lines.replace('/', '\n');

        assertThatThrownBy(() -> read(ROWS, text))
                .hasMessageContainingAll("f, line 1: '" + text.substring(0, 3), "--header-line 1", "--no-header");
        assertThat(bodies(read(rows(null, JobFile.NO_HEADER), text)))
                .hasSize(3)
                .allMatch(body -> body.startsWith("{\"column1\":"));
    }

    @Test
    void theColumnOfTheGroupConfirmsOnlyTheFirstRow() throws IOException {
        assertThat(bodies(read(TENANTS, "id,tenant\n1,acme\n"))).containsExactly("{\"id\":\"1\",\"tenant\":\"acme\"}");
        assertThatThrownBy(() -> read(TENANTS, "name,role\nann,owner\nbob,tenant\ncy,agent\n"))
                .hasMessageContainingAll("f, line 3: 'bob, tenant' may be the header", "--header-line 3");
        assertThat(read(rows("column2", JobFile.NO_HEADER), "1,acme\n2,zeta\n"))
                .extracting(job -> job.options().group().orElseThrow())
                .containsExactly(Label.of("acme"), Label.of("zeta"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"\t", "|"})
    void quotesThatMaySwallowRowsNeedAnOption(String separator) throws IOException {
        String text = "group~item\na~\"Stop, she said\nb~second\nc~that was all.\"\nd~fourth\n".replace("~", separator);
        for (JobFile file : List.of(RECORDS, BELOW_HEADER)) {
            assertThatThrownBy(() -> read(file, text))
                    .hasMessageContainingAll("f, line 2: the quotes in column 2", "--quotes on", "--quotes off");
        }
        assertThat(bodies(read(with(RECORDS, Switch.OFF, null), text)))
                .containsExactly("\"Stop, she said", "second", "that was all.\"", "fourth");
        assertThat(read(with(RECORDS, Switch.ON, null), text)).hasSize(2);
    }

    @Test
    void quotesThatNoSpreadsheetWritesNeedAnOption() throws IOException {
        String titles = "item\tgroup\n\"Heroes\"\ta\n";
        assertThatThrownBy(() -> read(RECORDS, titles)).hasMessageStartingWith("f, line 2: the quotes in column 1");
        assertThat(bodies(read(with(RECORDS, Switch.OFF, null), titles + "\"Heroes\" live\tb\n")))
                .containsExactly("\"Heroes\"", "\"Heroes\" live");

        assertThat(bodies(read(RECORDS, "\"item\"\t\"group\"\n\"Heroes\"\t\"a\"\n")))
                .containsExactly("Heroes");
        assertThat(bodies(read(RECORDS, "item\tgroup\n\"Low, live\"\t\"\"\n"))).containsExactly("Low, live");
        assertThat(bodies(read(RECORDS, titles.replace('\t', ',')))).containsExactly("Heroes");
    }

    static Stream<Arguments> decoratedTables() {
        return Stream.of(
                arguments("item\n17\n8\n(2 rows)\n", "4: the row looks like a count"),
                arguments("item|group\n17|a\n8|b\n(2 Zeilen)\n", "4: the row looks like a count"),
                arguments(" item \n------\n   17\n    8\n(2 rows)\n\n", "2: the row looks like a rule"),
                arguments(
                        " item | group \n------+-------\n   17 | a\n    8 | b\n(2 rows)\n",
                        "2: the row looks like a rule"),
                arguments("item,group\n----,-\n17,a\n8,b\n\n(2 rows affected)\n", "2: the row looks like a rule"),
                arguments("| item | group |\n|:--|--:|\n| 17 | a |\n| 8 | b |\n", "2: the row looks like a rule"),
                arguments(
                        "+------+\n| item |\n+------+\n|   17 |\n|    8 |\n+------+\n2 rows in set (0.00 sec)\n",
                        "3: the row looks like a rule"),
                arguments(
                        "┌────┬─┐\n│ item │ group │\n├────┼─┤\n│ 17 │ a │\n│ 8 │ b │\n└────┴─┘\n",
                        "3: the row looks like a rule"),
                arguments("item\n17\nitem\n8\n", "3: the row looks like the header again"),
                arguments("item,group\n17,a\nitem,group\n8,b\n", "3: the row looks like the header again"),
                arguments("item;group\n17;a\n8;b\nTotal;25\n;\n", "4: the row looks like a row of totals"));
    }

    @ParameterizedTest
    @MethodSource("decoratedTables")
    void aRowThatAToolAddsNeedsAnOption(String text, String message) throws IOException {
        JobFile rows = rows(null, text.startsWith("+") || text.startsWith("┌") ? 2 : 1);
        for (JobFile file : List.of(RECORDS, rows)) {
            assertThatThrownBy(() -> read(file, text))
                    .hasMessageStartingWith("f, line " + message)
                    .hasMessageContainingAll("--odd-rows skip", "--odd-rows keep");
        }
        assertThat(bodies(read(with(RECORDS, null, OddRows.SKIP), text))).containsExactly("17", "8");
        assertThat(bodies(read(with(rows, null, OddRows.SKIP), text)))
                .hasSize(2)
                .first()
                .asString()
                .startsWith("{\"item\":\"17\"");
    }

    @Test
    void oddRowsCanBeJobsAndOrdinaryOnesNeedNoOption() throws IOException {
        assertThat(bodies(read(with(RECORDS, null, OddRows.KEEP), "item\n---\nitem\n(2 rows)\nTotal\n")))
                .containsExactly("---", "item", "(2 rows)", "Total");
        assertThat(bodies(read(RECORDS, "item\nTotal\n-\n-5\n(2)\n 7\n")))
                .containsExactly("Total", "-", "-5", "(2)", " 7");
    }

    @Test
    void backslashesBetweenTabsNeedAnOption() throws IOException {
        String text = "item\tgroup\nC:\\\\tmp\\n$1\t\\N\n";
        assertThatThrownBy(() -> read(RECORDS, text)).hasMessageContainingAll("f, line 2", "--escapes on");
        assertThat(read(withEscapes(Switch.ON), text)).singleElement().satisfies(job -> {
            assertThat(Item.text(job.body())).isEqualTo("C:\\tmp\n$1");
            assertThat(job.options().group()).isEmpty();
        });
        assertThat(bodies(read(withEscapes(Switch.OFF), text))).containsExactly("C:\\\\tmp\\n$1");
        assertThat(bodies(read(RECORDS, text.replace('\t', ',')))).containsExactly("C:\\\\tmp\\n$1");
    }

    private static JobFile withEscapes(Switch escapes) {
        return new JobFile(
                "f",
                false,
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.of(escapes),
                Optional.empty());
    }

    @Test
    void columnsThatOnlySpacesSeparateAreRefused() {
        assertThatThrownBy(() -> read(with(BELOW_HEADER, null, OddRows.SKIP), "id name\n-- ----\n 1 Ann\n"))
                .hasMessageContaining("save the table as CSV");
    }

    @Test
    void theFilesOfPowerShellAndPandasAreRead() throws IOException {
        String objects = "#TYPE System.Object\r\n\"Id\"\r\n\"17\"\r\n";
        assertThatThrownBy(() -> read(ROWS, objects)).hasMessageContaining("--header-line 2");
        assertThat(bodies(read(rows(null, 2), objects))).containsExactly("{\"Id\":\"17\"}");
        assertThat(bodies(read(BELOW_HEADER, ",name\n0,ann\n1,ben\n")))
                .containsExactly("{\"column1\":\"0\",\"name\":\"ann\"}", "{\"column1\":\"1\",\"name\":\"ben\"}");
    }

    private static JobFile with(JobFile file, Switch quotes, OddRows oddRows) {
        return new JobFile(
                "f",
                file.rows(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                file.headerLine(),
                Optional.ofNullable(quotes),
                Optional.empty(),
                Optional.ofNullable(oddRows));
    }

    @Test
    void aLineThatIsCutAnywhereIsReportedWithItsOwnNumber() {
        String line =
                "{\"id\":\"1-0\",\"item\":\"a\\n\",\"attributes\":{\"a\":\"b\"},\"failure\":{\"at\":null,\"deliveries\":12}}\n";
        for (int length = 1; length < line.length() - 1; length++) {
            for (String rest : List.of("", "\n", "\n" + line, "\r\n" + line + line)) {
                String text = line + line.substring(0, length) + rest;
                assertThatThrownBy(() -> read(RECORDS, text), "%s", text).hasMessageStartingWith("f, line 2");
            }
        }
    }

    @Test
    void aSingleColumnKeepsItsCommas() throws IOException {
        assertThat(bodies(read(RECORDS, "\uFEFFitem\na,b\nc,d\n"))).containsExactly("a,b", "c,d");
        assertThat(read(BELOW_HEADER, "name\nSmith, Ann\nBen\n")).hasSize(2);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "%s\n%s\n",
                "\uFEFF%s\r\r%s",
                "\uFEFF%s\n\uFEFF%s\n",
                "[%s,\n%s]",
                "{\"items\":[%s,%s],\"more\":false,\"position\":\"7-0\"}"
            })
    void recordsAreReadFromLinesArraysAndListings(String form) throws IOException {
        List<Job> jobs = read(RECORDS, form.formatted("""
                {"Item": "a", "group": 7, "due_at": "2020-01-04 09:00+01:00",
                 "attributes": {"n": 1.50}, "ttl": "1h", "unique": "u", "failure": {"reason": "x"}}""", """
                {"item": {"base64": "Yg=="}, "group": null, "dueAt": "2020-01-04T08:00Z", "state": "leased"}"""));
        assertThat(bodies(jobs)).containsExactly("a", "b");
        assertThat(jobs)
                .extracting(Job::options)
                .containsExactly(
                        PushOptions.NONE
                                .inGroup(Label.of(7))
                                .at(Instant.parse("2020-01-04T08:00:00Z"))
                                .withAttribute("n", "1.50")
                                .expiringAfter(3_600_000)
                                .uniqueBy(Label.of("u")),
                        PushOptions.NONE);
    }

    @Test
    void aJsonRowStaysAsItIsWritten() throws IOException {
        String row = "{ \"in\": {\"tenant\": \"no\"}, \"tenant\": \"acme\", \"n\": 1.0e3 }";
        List<Job> jobs = read(TENANTS, row + "\r\n\r\n");
        assertThat(bodies(jobs)).containsExactly(row);
        assertThat(jobs.get(0).options().group()).contains(Label.of("acme"));
    }

    static Stream<Arguments> mistakes() {
        return Stream.of(
                arguments(RECORDS, "#TYPE x\n\"Id\",\"Name\"\n\"1\",\"Ann\"", "2, column 2: unknown name 'Name'"),
                arguments(RECORDS, "item,tenant\na,b", "1, column 2: unknown name 'tenant'"),
                arguments(
                        RECORDS,
                        "item,dueAt\n\"a\nb\",\nc,01/02/2027 09:00",
                        "4, column 2: dueAt: '01/02/2027 09:00' is not"),
                arguments(
                        RECORDS,
                        "item,dueAt\nc,2020-01-02 09:00",
                        "2, column 2: dueAt: '2020-01-02 09:00' has no time zone"),
                arguments(
                        RECORDS,
                        "item,dueAt\nc,9000-01-02 09:00Z",
                        "2, column 2: dueAt: '9000-01-02 09:00Z' is before 1970, or more"),
                arguments(RECORDS, "item,dueAt,delay\nc,2020-01-02 09:00Z,1", "2, column 3: dueAt and delay"),
                arguments(RECORDS, "group,item\na,\"b\nc,d\n", "2, column 2: a cell that begins with a quote"),
                arguments(RECORDS, "group,item\na,b,c", "2, column 3: the header in line 1 has no name for 'c'"),
                arguments(RECORDS, "item,group\na,b\nc", "3, column 2: the row ends before"),
                arguments(RECORDS, "group,item\na,", "2, column 2: the record has no item"),
                arguments(RECORDS, "item\tgroup\n\"Heroes\" live\ta", "2, column 1: a cell that begins with a quote"),
                arguments(RECORDS, "item,attributes\na,b=c", "2, column 2: attributes: write them as a JSON object"),
                arguments(RECORDS, "id,item,holder.identity\n1-0,'=a,", "1, column 3: this is a listing as CSV"),
                arguments(
                        RECORDS, "{\"item\":\"a\"}\n{\"item\":\"b\",\"grup\":1}", "2, column 13: unknown name 'grup'"),
                arguments(RECORDS, "{\"item\":\"a\"}\n{\"item\":\"b", "2, column 11: not valid JSON"),
                arguments(RECORDS, "{\"item\":\"a\",\"item\":\"b\"}", "1, column 20: item is given twice"),
                arguments(RECORDS, "{\"item\":\"\\ud800\"}", "1, column 9: item: an escape is half"),
                arguments(RECORDS, "{\"itemBase64\":\"a!\"}", "1, column 15: itemBase64: 'a!' is not Base64"),
                arguments(RECORDS, "item;delay\na;1.500", "2, column 2: '1.500' may have thousands or a fraction"),
                arguments(ROWS, "// today\n{\"a\":1}", "1, column 2: not valid JSON"),
                arguments(BELOW_HEADER, "a,b\nc,d,e\nf,g,h\n", "2, column 3: the header in line 1 has no name"),
                arguments(
                        BELOW_HEADER,
                        "order, name\n1,\"Lee, Ann\"",
                        "2: the header has a space after each separator, and column 1 has a separator without one;"
                                + " add --separator ',' if it separates two cells"),
                arguments(BELOW_HEADER, "a,a\n1,2", "1, column 2: two columns"),
                arguments(ROWS, "{\n\"a\": 1\n}", "1, column 2: not valid JSON"),
                arguments(ROWS, "[{\"a\":1},{\"a\":2}]", "1, column 1: the whole file is one array"),
                arguments(TENANTS, "a,b\n1,2", "1: there is no column 'Tenant'"),
                arguments(TENANTS, "{\"a\":1}", "1, column 7: the line has no 'Tenant'"));
    }

    @ParameterizedTest
    @MethodSource("mistakes")
    void aMistakeNamesItsPlaceAndCause(JobFile file, String text, String message) {
        assertThatThrownBy(() -> read(file, text))
                .isInstanceOf(Failure.class)
                .hasMessageStartingWith("f, line " + message);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"{\"item\":\"a\"}\n{\"item\":\"", "{\"item\":\"a\"}\n{\"id\":\"", "item\n", "item,group\n\""})
    void anEndlessRecordIsRefused(String start) {
        for (JobFile file : List.of(RECORDS, start.startsWith("{") ? ROWS : BELOW_HEADER)) {
            InputStream endless = new InputStream() {
                @Override
                public int read() {
                    return 'x';
                }

                @Override
                public int read(byte[] into, int offset, int length) {
                    Arrays.fill(into, offset, offset + length, (byte) 'x');
                    return length;
                }
            };
            var in = new SequenceInputStream(new ByteArrayInputStream(start.getBytes(UTF_8)), endless);
            assertThatThrownBy(() -> file.read(in, job -> {}, remarks::add))
                    .hasMessageStartingWith("f, line 2: the record is too long");
        }
    }

    @Test
    void theLargestBodyIsReadHoweverItIsEscaped() throws IOException {
        String line = "{\"item\":\"" + "\\u0000".repeat(Item.MAX_BYTES) + "\"}\n";
        assertThat(read(RECORDS, line + line))
                .hasSize(2)
                .allMatch(job -> Arrays.equals(job.body(), new byte[Item.MAX_BYTES]));
        assertThatThrownBy(() -> read(RECORDS, "item\n" + "ü".repeat(Item.MAX_BYTES / 2) + "x"))
                .hasMessage("f, line 2, column 1: item: it has 1048577 bytes, and the limit is 1048576");
    }

    private List<Job> read(JobFile file, String text) throws IOException {
        return read(file, text.getBytes(UTF_8));
    }

    private List<Job> read(JobFile file, byte[] saved) throws IOException {
        List<Job> jobs = new ArrayList<>();
        file.read(new ByteArrayInputStream(saved), jobs::add, remarks::add);
        return jobs;
    }

    private static List<String> bodies(List<Job> jobs) {
        return jobs.stream().map(job -> Item.text(job.body())).toList();
    }
}
