package org.ftqueue.outbox.once;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import javax.sql.DataSource;
import org.ftqueue.outbox.relay.Statements;

/**
 * Reaches one {@code ftq_once}. Statements name its schema, so no setting stays on a pooled connection. All methods block.
 *
 * @param schema empty for the table that a connection finds by itself
 */
public record OnceDatabase(DataSource source, String schema) {
    private static final int SCHEMAS_PER_QUERY = 100;

    public OnceDatabase(DataSource source) {
        this(source, "");
    }

    /** Each statement commits by itself, so a worker that freezes holds no lock. */
    public <T> T autoCommitted(OnceTable.Work<T> work) throws SQLException {
        return Statements.autoCommitted(source, connection -> work.on(new OnceTable(connection, schema)));
    }

    /** Returns those of the schemas that may have a row with this condition, which has one parameter. */
    List<String> withRow(List<String> schemas, String condition, Object parameter) throws SQLException {
        List<String> found = new ArrayList<>();
        for (int from = 0; from < schemas.size(); from += SCHEMAS_PER_QUERY) {
            List<String> some = schemas.subList(from, Math.min(from + SCHEMAS_PER_QUERY, schemas.size()));
            found.addAll(autoCommitted(table -> {
                String sql = IntStream.range(0, some.size())
                        .mapToObj(i -> "(SELECT " + i + " FROM "
                                + table.dialect().tableIn(some.get(i)) + " WHERE " + condition + " LIMIT 1)")
                        .collect(Collectors.joining(" UNION ALL "));
                try {
                    return table.query(
                            sql,
                            row -> some.get(row.getInt(1)),
                            Collections.nCopies(some.size(), parameter).toArray());
                } catch (SQLException reportedForItsSchema) {
                    return some;
                }
            }));
        }
        return found;
    }
}
