package org.ftqueue.it.outbox;

import org.ftqueue.outbox.relay.SqliteOutboxTest;
import org.ftqueue.outbox.relay.TestedRelay;

/** Python's relay on SQLite. */
class PythonSqliteOutboxIT extends SqliteOutboxTest {
    @Override
    protected TestedRelay.Language language() {
        return PythonRelays.withDriversOfDjango();
    }
}
