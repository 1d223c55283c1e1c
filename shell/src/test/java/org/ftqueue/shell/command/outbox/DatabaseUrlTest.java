package org.ftqueue.shell.command.outbox;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.util.Map;
import java.util.Properties;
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
    void theDriverGetsTheCredentialsBesideItsUrl(String text, String jdbc, String user, String password) {
        DatabaseUrl url = DatabaseUrl.parse(text).orElseThrow();
        assertThat(url.jdbc()).isEqualTo(jdbc);
        assertThat(url.toString()).endsWith(jdbc.substring(jdbc.indexOf("://")));
        assertThat(url.properties().get("user")).isEqualTo(user);
        assertThat(url.properties().get("password")).isEqualTo(password);
        assertThat(url.hasPassword()).isEqualTo(password != null);
        assertThat(url.withDefaultPassword("other").properties().get("password"))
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
        Properties properties =
                new DatabaseOptions().url(Map.of("FTQ_DATABASE_URL", text)).properties();
        assertThat(properties.get("targetServerType")).isEqualTo(type);
        assertThat(properties).doesNotContainKey("target_session_attrs");
    }

    @ParameterizedTest
    @ValueSource(strings = {"standby", "prefer-standby", "read-only", "primry"})
    void aUrlThatAsksForAnotherServerIsRefused(String wanted) {
        Map<String, String> variables =
                Map.of("FTQ_DATABASE_URL", "postgres://a,b/shop?target_session_attrs=" + wanted);
        assertThatThrownBy(() -> new DatabaseOptions().url(variables)).hasMessageContaining("write read-write");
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
                "mysql://db",
                "host=db password=secret"
            })
    void noPartOfAPasswordIsTakenForAnAddress(String text) {
        assertThat(DatabaseUrl.parse(text)).isEmpty();
    }
}
