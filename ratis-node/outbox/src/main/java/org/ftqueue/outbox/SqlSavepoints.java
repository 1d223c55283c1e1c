package org.ftqueue.outbox;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Follows the savepoints that one effect writes as SQL, so that a rollback to one drops the pushes since then. Thread-safe. */
final class SqlSavepoints {
    private static final Pattern COMMAND = Pattern.compile(
            "\\s*+(?:SAVEPOINT|(?:(ROLLBACK)(?:\\s++WORK|\\s++TRANSACTION)?\\s++TO|(RELEASE))(?:\\s++SAVEPOINT)?)"
                    + "\\s++[\"`]?([^\\s;\"`]++)[\"`]?\\s*+;?",
            Pattern.CASE_INSENSITIVE);

    private final OnceTransactions.Steps steps;
    private final Map<String, Runnable> rollbacks = new ConcurrentHashMap<>();

    SqlSavepoints(OnceTransactions.Steps steps) {
        this.steps = steps;
    }

    /** Returns the statement for the effect. One that is not a pool's stays as it is, since the effect may cast it to the driver's class. */
    Statement plain(Statement statement) throws SQLException {
        return statement.isWrapperFor(Statement.class)
                        && !statement.unwrap(Statement.class).getClass().isInstance(statement)
                ? followed(Statement.class, statement, "")
                : statement;
    }

    /** Returns the statement for the effect. */
    PreparedStatement prepared(PreparedStatement statement, String sql) {
        return COMMAND.matcher(sql).lookingAt() ? followed(PreparedStatement.class, statement, sql) : statement;
    }

    private <T extends Statement> T followed(Class<T> type, T statement, String preparedSql) {
        return type.cast(Proxy.newProxyInstance(
                SqlSavepoints.class.getClassLoader(), new Class<?>[] {type}, (proxy, method, arguments) -> {
                    if (method.getName().equals("equals")) {
                        return proxy == arguments[0];
                    } else if (method.getName().startsWith("execute")) {
                        follow(arguments != null && arguments[0] instanceof String sql ? sql : preparedSql);
                    }
                    try {
                        return method.invoke(statement, arguments);
                    } catch (InvocationTargetException e) {
                        throw e.getTargetException();
                    }
                }));
    }

    /** Reads no further than the commands on savepoints at the start of the text. */
    private void follow(String sql) {
        for (Matcher found = COMMAND.matcher(sql); found.lookingAt(); found.region(found.end(), sql.length())) {
            String name = found.group(3).toLowerCase(Locale.ROOT);
            if (found.group(1) != null) {
                rollbacks.getOrDefault(name, () -> {}).run();
            } else if (found.group(2) != null) {
                rollbacks.remove(name);
            } else {
                rollbacks.put(name, steps.savepoint());
            }
        }
    }
}
