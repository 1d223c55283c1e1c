package org.ftqueue.internal.worker;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvFileSource;

class EnvironmentSecretsTest {
    @ParameterizedTest
    @CsvFileSource(resources = "/secrets.txt", delimiter = '|', quoteCharacter = '`')
    void eachCaseGetsItsText(String variable, String text, String stored) {
        String[] pair = variable.replace("\\n", "\n").split("=", 2);
        EnvironmentSecrets secrets = EnvironmentSecrets.in(Map.of(pair[0], pair[1]));

        assertThat(secrets.hide(text, EnvironmentSecrets.HIDDEN)).isEqualTo(stored);
        assertThat(secrets.hide(stored, EnvironmentSecrets.HIDDEN)).isEqualTo(stored);
    }
}
