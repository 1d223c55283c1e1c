package org.ftqueue.it.terminal;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import org.ftqueue.it.process.MySql;
import org.ftqueue.it.process.PgBouncer;
import org.ftqueue.it.process.Postgres;
import org.ftqueue.it.terminal.FtqCommand.Ended;
import org.ftqueue.outbox.relay.Sql;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** URLs as other tools write them, on real servers: first without TLS, and then with nothing else. In a URL, ~ is the certificates' folder. */
class DatabaseUrlIT {
    @TempDir
    private static Path home;

    /** Each is its own CA, and is valid for 127.0.0.1, but not for localhost. */
    @BeforeAll
    static void createCertificates() {
        Ended ended = FtqCommand.in(UserEnvironment.at(home)).shell("""
                set -e; cd '%s'
                for name in server client; do
                  openssl req -x509 -newkey rsa:2048 -nodes -days 2 -subj /CN=$name -addext subjectAltName=IP:127.0.0.1 \
                    -keyout $name.key -out $name.crt
                done
                openssl pkcs12 -export -name user -passout pass:sesame -inkey client.key -in client.crt -out client.p12
                """.formatted(home));
        assertThat(ended.code()).as(ended.err()).isZero();
    }

    @Test
    void postgresGetsWhatTheUrlDemands() throws Exception {
        try (Postgres server = new Postgres()) {
            String url = "postgresql+psycopg://postgres:sesame@127.0.0.1:" + server.port() + "/postgres?";
            String[] demands = {
                "sslmode=require",
                "ssl=require",
                "channel_binding=require",
                "sslrootcert=~/server.crt",
                "sslmode=verify-full&sslrootcert=~/server.crt",
                "sslaccept=strict&sslcert=~/server.crt"
            };
            fails("SSL|binding", url, demands);
            fails("authentication", url, "require_auth=scram-sha-256");
            fails("invalid|binding", url, "channel_binding=requir");

            Sql.run(server.dataSource(), "CREATE SCHEMA \"Shop\"");
            works(url, "schema=Shop&connection_limit=5");
            assertThat(server.number("SELECT count(*) FROM \"Shop\".ftq_outbox"))
                    .isZero();
            works("postgresql://postgres@?", "host=" + server.directory() + "&port=" + server.port());
            fails("cannot connect to /.*PGSQL.5432", "postgresql:///postgres?", "host=~");
            try (PgBouncer pooler = new PgBouncer(server)) {
                works(pooler.url(), "&schema=public&pgbouncer=true");
            }
            Ended warned = createTables(url + "colour=red");
            assertThat(warned.code()).isZero();
            assertThat(warned.err())
                    .isEqualTo("warning: the database's key 'colour' is unknown to the driver; correct or remove it\n");

            Sql.run(server.dataSource(), "CREATE USER client SUPERUSER; CREATE USER shop SUPERUSER PASSWORD 'sesame'");
            requireTls(server);
            url = url.replace("postgres:", "shop:");
            works(url, demands);
            fails("pg_hba", url, "sslmode=disable");
            fails("PKIX", url, "sslrootcert=system", "sslaccept=strict", "sslmode=require&sslrootcert=~/client.crt");
            fails("hostname", url.replace("127.0.0.1", "localhost"), "sslaccept=strict&sslcert=~/server.crt");
            works(
                    url.replace("shop:sesame", "client"),
                    "sslcert=~/client.crt&sslkey=~/client.key",
                    "sslcert=~/server.crt&sslidentity=~/client.p12&sslpassword=sesame");
        }
    }

    private static void requireTls(Postgres server) throws Exception {
        Path data = server.directory().resolve("data");
        for (String name : List.of("server.crt", "server.key", "client.crt")) {
            copyForOwner(name, data);
        }
        server.configure("ssl = on", "ssl_ca_file = 'client.crt'");
        Files.writeString(data.resolve("pg_hba.conf"), """
                host    all postgres 127.0.0.1/32 trust
                hostssl all shop     127.0.0.1/32 scram-sha-256
                hostssl all client   127.0.0.1/32 cert
                """);
        server.restart();
    }

    private static void copyForOwner(String name, Path directory) throws IOException {
        Path copy = Files.copy(home.resolve(name), directory.resolve(name));
        Files.setPosixFilePermissions(copy, PosixFilePermissions.fromString("rw-------"));
        Files.setOwner(copy, Files.getOwner(directory));
    }

    @Test
    void mariaDbGetsWhatTheUrlDemands() throws Exception {
        try (MySql server = new MySql()) {
            String url = "mysql2://shop:sesame@127.0.0.1:" + server.port() + "/shop?";
            String[] demands = {
                "ssl-mode=REQUIRED",
                "sslca=~/server.crt",
                "ssl=true&ssl_ca=~/server.crt",
                "ssl_mode=VERIFY_IDENTITY&ssl_ca=~/server.crt",
                "sslaccept=strict&sslcert=~/server.crt"
            };
            Sql.run(server.dataSource(), "GRANT ALL ON shop.* TO shop@localhost IDENTIFIED BY 'sesame'");
            fails("ssl not enabled", url, demands);
            works(url, "ssl-mode=PREFERRED", "pool=5&encoding=utf8mb4&connect_timeout=30");
            works("mysql+pymysql://root@/shop?", "unix_socket=" + server.socket());
            fails("cannot connect to /.*none", "mysql://root@/shop?", "socket=~/none");

            server.restartWith(
                    "--ssl-cert=" + home.resolve("server.crt"),
                    "--ssl-key=" + home.resolve("server.key"),
                    "--ssl-ca=" + home.resolve("client.crt"));
            Sql.run(server.dataSource(), "ALTER USER shop@localhost REQUIRE SSL");
            works(url, demands);
            works(url, "", "ssl-mode=PREFERRED");
            fails("Access denied", url, "ssl-mode=DISABLED");
            fails("certif", url, "ssl=true", "sslaccept=strict", "sslca=~/client.crt");
            fails("hostname", url.replace("127.0.0.1", "localhost"), "ssl_mode=VERIFY_IDENTITY&ssl_ca=~/server.crt");
            Sql.run(server.dataSource(), "ALTER USER shop@localhost REQUIRE X509");
            works(url, "sslcert=~/server.crt&sslidentity=~/client.p12&sslpassword=sesame");
        }
    }

    private static void works(String url, String... queries) {
        for (String query : queries) {
            Ended ended = createTables(url + query);
            assertThat(ended.err()).as(query).isEmpty();
            assertThat(ended.code()).as(query).isZero();
        }
    }

    private static void fails(String cause, String url, String... queries) {
        for (String query : queries) {
            Ended ended = createTables(url + query);
            assertThat(ended.code()).as(query).isNotZero();
            assertThat(ended.err())
                    .as(query)
                    .hasLineCount(1)
                    .containsPattern("(?i)" + cause)
                    .doesNotContain("sesame");
        }
    }

    private static Ended createTables(String url) {
        return new InProcessFtq(UserEnvironment.at(home).with("FTQ_DATABASE_URL", url.replace("~", home.toString())))
                .run("outbox", "create-tables");
    }
}
