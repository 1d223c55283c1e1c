package org.ftqueue.outbox;

import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.ftqueue.wire.OneLine;

/**
 * Tells one {@code ftq_once} from another, since a DataSource can lead to another for each tenant.
 *
 * @param url of JDBC; it may have a password
 * @param schema in MySQL the database; empty in SQLite
 */
record TablePlace(String url, String schema) {
    private static final Pattern SERVER = Pattern.compile("jdbc:[\\w:]{1,40}//([\\w.:,/-]{1,200})(?:[?;]|$)");

    /** Has no secrets. */
    @Override
    public String toString() {
        Matcher server = SERVER.matcher(url);
        return OneLine.of((schema.isEmpty() ? "" : schema + ".") + "ftq_once"
                + (server.lookingAt() ? " at " + server.group(1) : ""));
    }
}
