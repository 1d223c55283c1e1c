package org.ftqueue.tls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class AccessKeyTest {
    private static final String TEXT = "ftqkey_1a2b3c4d_" + "0123456789abcdef".repeat(4);

    @Test
    void aKeyHasAnIdAndIsReadWithTheLineEndOfItsFile() {
        AccessKey key = AccessKey.parse(" " + TEXT + "\r\n");
        assertThat(key.text()).isEqualTo(TEXT);
        assertThat(key.id()).isEqualTo("1a2b3c4d");
        assertThat(key).hasToString("access key 1a2b3c4d");
    }

    @Test
    void allItsBytesCount() {
        byte[] random = new byte[AccessKey.RANDOM_BYTES];
        AccessKey key = AccessKey.of(random);
        assertThat(AccessKey.parse(key.text())).isEqualTo(key);
        for (int i = 0; i < random.length; i++) {
            random[i] = 1;
            assertThat(AccessKey.of(random)).isNotEqualTo(key);
            random[i] = 0;
        }
    }

    @Test
    void aMistypedKeyIsNotBlamedOnItsLength() {
        assertThatThrownBy(() -> AccessKey.parse("ftqkey_1a2b3c4d_" + "0".repeat(63) + "O"))
                .hasMessageContaining("a character that no key has");
    }

    /** It may be a part of one, or a password. */
    @ParameterizedTest
    @ValueSource(strings = {"", "hunter2", "ftqkey_1a2b3c4d_0123", "FTQKEY_1a2b3c4d_0123456789abcdef"})
    void whatIsNoKeyIsNotRepeated(String text) {
        assertThatThrownBy(() -> AccessKey.parse(text))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessage("the access key is not valid: a key begins with ftqkey_ and has 80 characters, not "
                        + text.length());
    }
}
