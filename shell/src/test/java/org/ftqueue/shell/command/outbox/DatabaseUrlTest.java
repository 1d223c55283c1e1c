package org.ftqueue.shell.command.outbox;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import org.ftqueue.shell.environment.Failure;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class DatabaseUrlTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            postgres://u:p@db/shop                           | jdbc:postgresql://db/shop        | u   | p
            postgresql://u%40x:a%2Fb+c:d@e@[::1]:5433/shop   | jdbc:postgresql://[::1]:5433/shop | u@x | a/b+c:d@e
            jdbc:postgresql://a:1,b:2/shop?user=u&password=p | jdbc:postgresql://a:1,b:2/shop   | u   | p
            mysql://db/shop?user=u@x&password=a@b/c=d        | jdbc:mariadb://db/shop           | u@x | a@b/c=d
            jdbc:mariadb://u:@db/shop?sslMode=verify-full    | jdbc:mariadb://db/shop           | u   |
            """)
    void theDriverGetsTheCredentialsBesideItsUrl(String text, String jdbc, String user, String password)
            throws IOException {
        DatabaseUrl url = DatabaseUrl.parse(text, Map.of()).orElseThrow();
        assertThat(url.jdbc()).isEqualTo(jdbc);
        assertThat(url.toString()).endsWith(jdbc.substring(jdbc.indexOf("://")));
        assertThat(settings(text).properties().get("user")).isEqualTo(user);
        assertThat(settings(text).properties().get("password")).isEqualTo(password);
        assertThat(url.hasPassword()).isEqualTo(password != null);
        assertThat(settings(Map.of("FTQ_DATABASE_URL", text, "FTQ_DATABASE_PASSWORD", "other"))
                        .properties()
                        .get("password"))
                .isEqualTo(password == null ? "other" : password);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            postgresql://a,b:2/shop                             | primary
            postgresql://a,b/shop?target_session_attrs=any      | primary
            postgresql://a/shop?target_session_attrs=read-write | primary
            postgresql://a,b/shop?targetServerType=any          | any
            postgresql://a/shop                                 |
            mysql://a,b/shop                                    |
            """)
    void amongSeveralHostsThePrimaryIsChosen(String text, String type) throws IOException {
        Properties properties = settings(text).properties();
        assertThat(properties.get("targetServerType")).isEqualTo(type);
        assertThat(properties).doesNotContainKey("target_session_attrs");
    }

    @ParameterizedTest
    @ValueSource(strings = {"standby", "prefer-standby", "read-only", "primry"})
    void aUrlThatAsksForAnotherServerIsRefused(String wanted) {
        Map<String, String> variables =
                Map.of("FTQ_DATABASE_URL", "postgres://a,b/shop?target_session_attrs=" + wanted);
        assertThatThrownBy(() -> settings(variables)).hasMessageContaining("write read-write");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"sqlite:///a.db", "sqlite+aiosqlite:///a.db", "sqlite3:a.db", "jdbc:sqlite:a.db", "file:./a.db"})
    void aUrlOfSqliteLeadsToItsSchema(String url) {
        assertThatThrownBy(() -> settings(Map.of("FTQ_DATABASE_URL", url)))
                .hasMessageContaining("ftq outbox schema sqlite");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "postgresql://u:12/secret@db/shop",
                "postgresql://u:12/secret?x=y@db/shop",
                "postgresql://u:secret#@db/shop",
                "postgresql://u:secret/shop",
                "postgresql://u:100%secret@db/shop",
                "postgresql://db/shop?password=a&secret",
                "postgresql://db/shop&password=secret",
                "mysql://db/shop;password=secret",
                "postgresql://u:secret",
                "postgresql://u:12?secret=x@db",
                "postgresql://u:/secret@db",
                "mysql://db",
                "host=db password=secret"
            })
    void noPartOfAPasswordIsTakenForAnAddress(String text) {
        assertThat(DatabaseUrl.parse(text, Map.of())).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            postgresql+psycopg://u:a b@db:1/shop               | postgresql://db:1/shop
            postgis://u@db:/shop                               | postgresql://db/shop
            POSTGRES://u@db                                    | postgresql://db/
            postgresql://?host=db&port=1&dbname=shop           | postgresql://db:1/shop
            postgresql+psycopg2://u@/shop?host=a:1&host=b:2    | postgresql://a:1,b:2/shop
            postgresql:///shop?host=a,b&port=1,2               | postgresql://a:1,b:2/shop
            postgresql:///shop                                 | postgresql://elsewhere:7/shop
            postgresql://%2Frun%2Fpg:1/shop                    | postgresql:///shop?socket=/run/pg/.s.PGSQL.1
            postgresql://u@localhost:1/shop?host=/run/pg/      | postgresql:///shop?socket=/run/pg/.s.PGSQL.1
            postgresql://u@/shop?host=/cloudsql/a:b:c          | postgresql:///shop?socket=/cloudsql/a:b:c/.s.PGSQL.5432
            mysql+pymysql://u@/shop?unix_socket=/run/my.sock   | mysql:///shop?socket=/run/my.sock
            mysql2://u@localhost/shop?socket=%2Frun%2Fmy.sock& | mysql:///shop?socket=/run/my.sock
            trilogy://u@/shop                                  | mysql://localhost/shop
            mariadb+mariadbconnector://db/shop                 | mariadb://db/shop
            """)
    void theAddressesOfOtherToolsAreUnderstood(String text, String shown) {
        assertThat(DatabaseUrl.parse(text, Map.of("PGHOST", "elsewhere", "PGPORT", "7"))
                        .orElseThrow())
                .hasToString(shown);
        assertThat(DatabaseUrl.parse(shown, Map.of()).orElseThrow()).hasToString(shown);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            mysql    | pool=5                                          | sslMode         | trust
            mysql    | socket=/run/my.sock                             | sslMode         | disable
            mysql    | ssl-mode=REQUIRED                               | sslMode         | trust
            mysql    | ssl_mode=VERIFY_IDENTITY                        | sslMode         | verify-full
            mysql    | sslca=ca.pem                                    | sslMode         | verify-ca
            mysql    | serverSslCert=ca.pem                            | sslMode         | verify-ca
            mysql    | ssl_ca=ca.pem&ssl_check_hostname=true           | sslMode         | verify-full
            mysql    | sslcert=ca.pem&sslaccept=accept_invalid_certs   | sslMode         | trust
            mysql    | sslidentity=me.p12                              | sslMode         | trust
            mysql    | ssl=true                                        | sslMode         | verify-full
            mysql    | useSSL=true&requireSSL=true                     | sslMode         | verify-full
            mysql    | useSSL=true&trustServerCertificate=true         | sslMode         | trust
            mysql    | useSsl=true&disableSslHostnameVerification=true | sslMode         | verify-ca
            mysql    | sslmode=verify-full&ssl_verify_cert=false       | sslMode         | verify-full
            mysql    | useSSL=false&pool=5&charset=utf8mb4             | sslMode         | disable
            mysql    | connect_timeout=3                               | connectTimeout  | 3000
            mysql    | connectTimeout=3                                | connectTimeout  | 3
            postgres | connect_timeout=3                               | connectTimeout  | 3
            postgres | ssl=require                                     | sslmode         | require
            postgres | ssl=                                            | sslmode         | verify-full
            postgres | ssl=true&sslmode=require                        | sslmode         | require
            postgres | sslMode=verify-full&sslmode=prefer              | sslmode         | verify-full
            postgres | sslmode=require&sslrootcert=ca.pem              | sslmode         | verify-ca
            postgres | sslrootcert=system                              | sslmode         | verify-full
            postgres | channel_binding=require                         | channelBinding  | require
            postgres | require_auth=scram-sha-256                      | requireAuth     | scram-sha-256
            postgres | gssencmode=require                              | gssEncMode      | require
            postgres | application_name=shop                           | ApplicationName | shop
            postgres | options=-c+search_path%3Dshop                   | options         | -c search_path=shop
            postgres | schema=Shop                                     | currentSchema   | "Shop"
            postgres | schema=public&pgbouncer=true&connection_limit=1 | currentSchema   |
            """)
    void theKeysOfOtherToolsAreTranslated(String scheme, String query, String property, String value)
            throws IOException {
        DriverSettings settings = settings(scheme + "://db/shop?" + query);
        assertThat(settings.properties().get(property)).isEqualTo(value);
        assertThat(settings.warnings()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            mysql    | ssl-mode=sesame                    | 'ssl-mode'' has an unknown value'
            mysql    | ssl_verify_cert=sesame             | write true or false
            mysql    | ssl=false&sslaccept=strict         | turns off TLS
            mysql    | ssl_cert=sesame&ssl_key=sesame     | openssl pkcs12
            mysql    | ssl_cipher=sesame                  | demand for security
            mysql    | read_default_file=sesame           | demand for security
            mysql    | channel_binding=require            | demand for security
            postgres | sslmod=require                     | demand for security
            postgres | sslcrl=sesame                      | demand for security
            postgres | requirepeer=sesame                 | demand for security
            postgres | ssl_min_protocol_version=TLSv1.3   | demand for security
            postgres | service=sesame                     | not supported
            postgres | sslrootcert=system&sslmode=require | only with sslmode=verify-full
            postgres | password=open&sesamessl=1          | key number 2
            """)
    void aDemandThatCannotBeObeyedIsRefused(String scheme, String query, String message) {
        assertThatThrownBy(() -> settings(scheme + "://db/shop?" + query))
                .isInstanceOf(Failure.class)
                .hasMessageContaining(message)
                .hasMessageNotContaining("sesame");
    }

    @Test
    void otherUnknownKeysGetAWarningWithoutASecret() throws IOException {
        assertThat(settings("mysql://db/shop?colour=sesame&password=open&sesame=1")
                        .warnings())
                .containsExactly(
                        "the database's key 'colour' is unknown to the driver; correct or remove it",
                        "the database's key number 3 is unknown to the driver; correct or remove it");
    }

    @ParameterizedTest
    @CsvSource({"'', verify-full", "?sslmode=disable, disable"})
    void libpqsEnvironmentHasTheDefaultsForTls(String query, String mode) throws IOException {
        assertThat(settings(Map.of("FTQ_DATABASE_URL", "postgres://db/shop" + query, "PGSSLMODE", "verify-full"))
                        .properties())
                .containsEntry("sslmode", mode);
    }

    private static DriverSettings settings(String url) throws IOException {
        return settings(Map.of("FTQ_DATABASE_URL", url));
    }

    /** Connects to nothing. */
    private static DriverSettings settings(Map<String, String> variables) throws IOException {
        try (Database database = new Database(new DatabaseOptions().url(variables), Optional.empty())) {
            return database.settings();
        }
    }
}
