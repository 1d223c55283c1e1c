package org.ftqueue.it.outbox;

import java.nio.file.Path;
import javax.sql.DataSource;
import org.ftqueue.outbox.RelayRoleTest;
import org.ftqueue.outbox.SqliteOutboxTest;
import org.ftqueue.outbox.TestedRelay;
import org.junit.jupiter.api.io.TempDir;

/** Python's active relays and standbys, on SQLite. */
class PythonRelayRoleIT extends RelayRoleTest {
    @TempDir
    private Path directory;

    @Override
    protected TestedRelay.Language language() {
        return PythonRelays.withDriversOfDjango();
    }

    @Override
    protected DataSource newDatabase() {
        return SqliteOutboxTest.sqlite(directory);
    }
}
