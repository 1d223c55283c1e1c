package org.ftqueue.outbox.relay;

import java.sql.Connection;
import java.sql.DatabaseMetaData;
import java.sql.SQLException;
import java.util.Collections;
import java.util.Map;
import java.util.WeakHashMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.ftqueue.internal.wire.OneLine;

/**
 * Tells one {@code ftq_once} from another, since a DataSource can lead to another for each tenant.
 *
 * @param url of JDBC; it may have a password
 * @param schema in MySQL the database; empty in SQLite
 */
public record TablePlace(String url, String schema) {
    private static final Pattern SERVER = Pattern.compile("jdbc:[\\w:]{1,40}//([\\w.:,/-]{1,200})(?:[?;]|$)");

    /** By the driver's connection. MariaDB's driver builds its URL at each request, which takes longer than a statement. */
    private static final Map<Connection, String> URLS = Collections.synchronizedMap(new WeakHashMap<>());

    /** Returns the URL of a connection to MySQL or MariaDB. */
    public static String cachedUrlOf(Connection pooled) throws SQLException {
        // A proxy of Spring unwraps to itself, but its metadata is that of the pool's connection.
        DatabaseMetaData about = pooled.getMetaData();
        Connection connection = about.getConnection().unwrap(Connection.class);
        String url = URLS.get(connection);
        if (url == null) {
            url = String.valueOf(about.getURL());
            URLS.put(connection, url);
        }
        return url;
    }

    /** Has no secrets. */
    @Override
    public String toString() {
        Matcher server = SERVER.matcher(url);
        return OneLine.of((schema.isEmpty() ? "" : schema + ".") + "ftq_once"
                + (server.lookingAt() ? " at " + server.group(1) : ""));
    }
}
