package org.ftqueue.shell.command.outbox;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.ftqueue.shell.environment.Failure;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** Chooses the database. A password comes from a file or the environment, since every user can read a command line. */
final class DatabaseOptions {
    private static final String URL = "FTQ_DATABASE_URL";
    private static final String PASSWORD = "FTQ_DATABASE_PASSWORD";
    private static final int MAX_FILE_BYTES = 16 << 10;

    /** Keys that libpq also reads from the environment, after {@code PG}. */
    private static final List<String> LIBPQ_SECURITY = List.of(
            "SSLMODE",
            "SSLROOTCERT",
            "SSLCERT",
            "SSLKEY",
            "SSLCRL",
            "SSLCRLDIR",
            "SSLMINPROTOCOLVERSION",
            "CHANNELBINDING",
            "REQUIREAUTH",
            "GSSENCMODE");

    @Option(
            names = "--database",
            paramLabel = "URL",
            description = {
                "Database, as postgresql://USER@HOST/NAME; also mysql:// and mariadb://.",
                "Give its password in FTQ_DATABASE_PASSWORD."
            })
    private @Nullable String url;

    @Option(
            names = "--database-file",
            paramLabel = "FILE",
            description = "File with the URL, which may have USER:PASSWORD@ (default: the URL in FTQ_DATABASE_URL).")
    private @Nullable Path file;

    boolean isGiven() {
        return url != null || file != null;
    }

    /** Throws a {@link Failure} that does not quote the URL. */
    DatabaseUrl url(Map<String, String> variables) throws IOException {
        DatabaseUrl given = given(variables).withDefault("password", PASSWORD, variables);
        if (given.isPostgres() && given.socket().isEmpty()) {
            for (String key : LIBPQ_SECURITY) {
                given = given.withDefault(key, "PG" + key, variables);
            }
        }
        return given;
    }

    private DatabaseUrl given(Map<String, String> variables) throws IOException {
        if (url != null && file != null) {
            throw Failure.usage("--database and --database-file exclude each other; give one");
        }
        if (url != null) {
            DatabaseUrl parsed = parse(url, "--database", variables);
            if (parsed.hasPassword()) {
                throw Failure.usage(
                        "--database has a password, which the process list shows to every user; put the URL into " + URL
                                + " or into the file of --database-file");
            }
            return parsed;
        }
        if (file != null) {
            Failure.refuseDirectory(file);
            try (InputStream in = Files.newInputStream(file)) {
                byte[] bytes = in.readNBytes(MAX_FILE_BYTES + 1);
                if (bytes.length > MAX_FILE_BYTES) {
                    throw Failure.configuration(file + " is too long for a URL; it must have only that line");
                }
                return parse(new String(bytes, StandardCharsets.UTF_8), file.toString(), variables);
            }
        }
        String variable = variables.getOrDefault(URL, "");
        if (variable.isEmpty()) {
            throw Failure.usage("no database is named; set " + URL + ", or give --database or --database-file");
        }
        return parse(variable, URL, variables);
    }

    private static DatabaseUrl parse(String text, String source, Map<String, String> variables) {
        String stripped = text.replace("\uFEFF", "").strip();
        if (stripped.matches("(?is)(?:(?:jdbc:)?sqlite3?(?:\\+\\w+)?|file):.*")) {
            throw Failure.usage(
                    source
                            + " names SQLite, which this command cannot open; 'ftq outbox schema sqlite' and 'ftq outbox adopt --sql' print statements for it");
        }
        return DatabaseUrl.parse(stripped, variables)
                .orElseThrow(
                        () -> Failure.usage(
                                source + " has no valid database URL; write USER:PASSWORD@HOST:PORT/NAME after"
                                        + " postgresql://, mysql:// or mariadb://, and percent-encode % / ? # & and spaces in a password"));
    }
}
