package org.ftqueue.internal.env;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

/** Python's {@code test_settings.py} makes the same proof of the same file. */
class UserSecretTest {
    private static final long MADE = 1_800_000_000_000L;
    private static final String PROOF =
            "ftqproof_1800000000000_88135a6414c05527d2dfb020f7063c5562964dafb66160fd2cfa00f6ee163c06";

    private final UserSecret secret =
            UserSecret.read(Path.of("src/test/resources/format-1.secret")).orElseThrow();

    private static InetSocketAddress at(String host, int port) throws UnknownHostException {
        return new InetSocketAddress(InetAddress.getByName(host), port);
    }

    @Test
    void aProofCountsOnlyAtItsAddressAndForItsSecret() throws UnknownHostException {
        assertThat(secret.proof(at("127.0.0.1", 7201), MADE)).isEqualTo(PROOF);

        assertThat(secret.isProvedIn(PROOF, at("127.0.0.1", 7201), MADE, 0)).isTrue();
        assertThat(secret.isProvedIn(PROOF, at("127.0.0.1", 7202), MADE, 0)).isFalse();
        assertThat(secret.isProvedIn(PROOF, at("::1", 7201), MADE, 0)).isFalse();
        assertThat(UserSecret.of(new byte[UserSecret.RANDOM_BYTES]).isProvedIn(PROOF, at("127.0.0.1", 7201), MADE, 0))
                .isFalse();
    }

    @Test
    void aProofThatAnEarlierListenerHasReceivedDoesNotCount() throws UnknownHostException {
        InetSocketAddress port = at("127.0.0.1", 7201);

        assertThat(secret.isProvedIn(PROOF, port, MADE + 500, 500)).isTrue();
        assertThat(secret.isProvedIn(PROOF, port, MADE + 500, 499)).isFalse();
        assertThat(secret.isProvedIn(PROOF.replace("000_", "500_"), port, MADE + 500, 499))
                .isFalse();
        assertThat(secret.isProvedIn(PROOF, port, MADE + 60_001, Long.MAX_VALUE))
                .isFalse();
        assertThat(secret.isProvedIn(PROOF, port, MADE - 60_001, Long.MAX_VALUE))
                .isFalse();
    }

    @Test
    void aServerOnAnotherMachineGetsNoProof() throws UnknownHostException {
        assertThat(UserSecret.proofOfProcess(at("192.0.2.1", 7201))).isEmpty();
    }
}
