package org.ftqueue.edge;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.ftqueue.api.ChatRules;
import org.ftqueue.api.Right;
import org.ftqueue.api.Rights;

/** The table of {@code docs/operating/access.md}: which right each operation needs. */
public final class AccessTable {
    private static final Path DOCUMENT = Path.of("../docs/operating/access.md");
    private static final Pattern RIGHT = Pattern.compile("`([a-z]+)`");

    private final Map<String, Needed> operations = new TreeMap<>();

    /**
     * @param rights none if anybody may do it
     * @param any    whether one of them is enough
     */
    public record Needed(Rights rights, boolean any) {
        /** Of a caller with these rights on every queue. */
        public boolean allows(Rights held) {
            return rights.isEmpty()
                    || (any
                            ? rights.list().stream().anyMatch(held::allow)
                            : rights.list().stream().allMatch(held::allow));
        }
    }

    private AccessTable() {}

    /** @param column of the operations of one protocol, as it is headed */
    public static AccessTable of(String column) throws IOException {
        AccessTable table = new AccessTable();
        int at = -1;
        for (String line : Files.readAllLines(DOCUMENT)) {
            String[] cells = line.split("\\|", -1);
            if (line.startsWith("| to | right |")) {
                at = Arrays.stream(cells).map(String::strip).toList().indexOf(column);
            } else if (at > 0 && cells.length > at) {
                Needed needed = needed(cells[2].strip());
                for (String operation : cells[at].strip().split(", ")) {
                    assertThat(table.operations.put(operation, needed))
                            .as("rows of '%s'", operation)
                            .satisfiesAnyOf(
                                    before -> assertThat(before).isNull(),
                                    before -> assertThat(operation).isEmpty());
                }
            } else {
                at = -1;
            }
        }
        table.operations.remove("");
        table.operations.remove("---");
        assertThat(table.operations).isNotEmpty();
        return table;
    }

    /** What stands behind a semicolon is about another case. */
    private static Needed needed(String text) {
        String first = text.split(";")[0];
        Rights rights = Rights.NONE;
        Matcher each = RIGHT.matcher(first);
        while (each.find()) {
            // The right to chat is granted apart. Of the others, only admin includes it.
            rights = rights.plus(
                    each.group(1).equals(ChatRules.RIGHT) ? Rights.of(Right.ADMIN) : Rights.parse(each.group(1)));
        }
        boolean free = first.startsWith("none") || first.startsWith("those");
        return new Needed(free ? Rights.NONE : rights, first.contains(" or "));
    }

    public Set<String> operations() {
        return operations.keySet();
    }

    public Needed needs(String operation) {
        assertThat(operations).as("the table has a row for each operation").containsKey(operation);
        return operations.get(operation);
    }
}
