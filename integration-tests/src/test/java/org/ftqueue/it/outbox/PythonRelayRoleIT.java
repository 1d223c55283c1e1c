package org.ftqueue.it.outbox;

import java.nio.file.Path;
import javax.sql.DataSource;
import org.ftqueue.outbox.relay.RelayRoleTest;
import org.ftqueue.outbox.relay.SqliteOutboxTest;
import org.ftqueue.outbox.relay.TestedRelay;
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
