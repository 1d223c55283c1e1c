package org.ftqueue.outbox;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Follows the savepoints that one effect writes as SQL, so that a rollback to one drops the pushes since then. Thread-safe. */
final class SqlSavepoints {
    private static final Pattern COMMAND = Pattern.compile(
            "\\s*+(?:SAVEPOINT|(?:(ROLLBACK)(?:\\s++WORK|\\s++TRANSACTION)?\\s++TO|(RELEASE))(?:\\s++SAVEPOINT)?)"
                    + "\\s++([^\\s;]++)\\s*+;?",
            Pattern.CASE_INSENSITIVE);
    private static final Pattern MENTION = Pattern.compile(
            "SAVEPOINT(?<!RELEASE SAVEPOINT|ROLLBACK TO SAVEPOINT)\\s++([^\\s;]++)", Pattern.CASE_INSENSITIVE);

    private final OnceTransactions.Steps steps;
    /** For each name, the newest first. */
    private final Map<String, Deque<Runnable>> rollbacks = new HashMap<>();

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
        return COMMAND.matcher(sql).lookingAt() || MENTION.matcher(sql).find()
                ? followed(PreparedStatement.class, statement, sql)
                : statement;
    }

    private <T extends Statement> T followed(Class<T> type, T statement, String preparedSql) {
        return type.cast(Proxy.newProxyInstance(
                SqlSavepoints.class.getClassLoader(), new Class<?>[] {type}, (proxy, method, arguments) -> {
                    String sql = arguments != null && arguments[0] instanceof String given ? given : preparedSql;
                    boolean executes = method.getName().startsWith("execute");
                    boolean releases = executes && isRelease(sql);
                    if (method.getName().equals("equals")) {
                        return proxy == arguments[0];
                    } else if (executes && !releases) {
                        follow(sql);
                    } else if (method.getName().equals("addBatch")) {
                        forget(sql);
                    }
                    try {
                        Object answer = method.invoke(statement, arguments);
                        if (releases) {
                            follow(sql);
                        }
                        return answer;
                    } catch (InvocationTargetException e) {
                        throw e.getTargetException();
                    }
                }));
    }

    /** A release fails in an aborted transaction, and its savepoint then stays. */
    private static boolean isRelease(String sql) {
        Matcher found = COMMAND.matcher(sql.strip());
        return found.matches() && found.group(2) != null;
    }

    /** Notes a savepoint that has begun now. It hides an earlier one with its name. */
    synchronized void begin(String name) {
        rollbacksTo(name).push(steps.savepoint());
    }

    /** Reads the commands on savepoints at the start of the text. */
    private synchronized void follow(String sql) {
        Matcher found = COMMAND.matcher(sql);
        for (; found.lookingAt(); found.region(found.end(), sql.length())) {
            Deque<Runnable> open = rollbacksTo(found.group(3));
            if (found.group(1) != null) {
                open.stream().limit(1).forEach(Runnable::run);
            } else if (found.group(2) != null) {
                open.poll();
            } else {
                begin(found.group(3));
            }
        }
        forget(sql.substring(found.regionStart()));
    }

    /** This text may set a savepoint again. A rollback to its earlier place would drop the pushes of writes that commit. */
    private synchronized void forget(String sql) {
        if (!rollbacks.isEmpty()) {
            MENTION.matcher(sql).results().forEach(found -> rollbacks.remove(folded(found.group(1))));
        }
    }

    private Deque<Runnable> rollbacksTo(String name) {
        return rollbacks.computeIfAbsent(folded(name), absent -> new ArrayDeque<>());
    }

    private static String folded(String name) {
        return name.startsWith("\"")
                ? name.replace("\"", "")
                : name.replace("`", "").toLowerCase(Locale.ROOT);
    }
}
