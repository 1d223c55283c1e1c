package org.ftqueue.tls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Base64;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class IdentityFileTest {
    @TempDir
    private Path directory;

    /** Files that OpenSSL wrote, with keys in the forms of PKCS #1 and SEC 1. */
    @ParameterizedTest
    @CsvSource({"rsa.pem, client reports", "sec1.pem, client old form"})
    void olderFormsOfKeysAreRead(String file, String name) throws Exception {
        IdentityFile identity = IdentityFile.read(
                Path.of(IdentityFileTest.class.getResource(file).toURI()));
        assertThat(identity).hasToString(name);
        assertThat(identity.chain()).hasSize(1).doesNotContainAnyElementsOf(identity.authorities());
        assertThat(identity.authorities()).hasSize(1);
    }

    @Test
    void whatIsWrongWithAFileIsSaidInOneLine() throws IOException {
        String billing = Files.readString(TestIdentities.BILLING.in(directory));
        String node = Files.readString(TestIdentities.N1.in(directory));
        int certificate = billing.indexOf("-----BEGIN CERT");
        int authority = billing.lastIndexOf("-----BEGIN CERT");
        String key = billing.substring(0, certificate);
        assertRefused("", "no private key");
        assertRefused(billing.substring(certificate), "no private key");
        assertRefused(key, "no certificate");
        assertRefused(billing.substring(0, authority), "no self-signed CA certificate");
        assertRefused(key + node, "more than one private key");
        assertRefused(
                key + node.substring(node.indexOf("-----BEGIN CERT")), "does not belong to its first certificate");
        assertRefused(billing.replace("PRIVATE KEY", "ENCRYPTED PRIVATE KEY"), "openssl pkey");
        assertRefused(billing.replace("MII", "!II"), "damaged");
        assertRefused(" ".repeat(2 << 20), "longer than");
        assertThatThrownBy(() -> IdentityFile.read(directory.resolve("none"))).hasMessageContaining("there is no file");
    }

    private void assertRefused(String text, String why) throws IOException {
        Path file = Files.writeString(directory.resolve("wrong.pem"), text);
        assertThatThrownBy(() -> IdentityFile.read(file))
                .isInstanceOf(IOException.class)
                .hasMessageStartingWith(file + ": ")
                .hasMessageContaining(why)
                .hasMessageNotContaining("\n");
    }

    /** The octets of a key that is cut short differ with each key; none of them may be in a message. */
    @Test
    void aDamagedKeyIsNotQuoted() throws IOException {
        String billing = Files.readString(TestIdentities.BILLING.in(directory));
        byte[] bytes = {0x30, 0x03, 0x02, 0x01, 0x00};
        String text = "-----BEGIN PRIVATE KEY-----\n" + Base64.getEncoder().encodeToString(bytes)
                + "\n-----END PRIVATE KEY-----\n" + billing.substring(billing.indexOf("-----BEGIN CERT"));
        assertRefused(text, "its private key does not belong to its first certificate");
    }

    @Test
    void aKeyThatOthersCanReadIsWorthAWarning() throws IOException {
        Path file = TestIdentities.BILLING.in(directory);
        assertThat(IdentityFile.warning(file)).isEmpty();
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-r--r--"));
        assertThat(IdentityFile.warning(file))
                .hasValueSatisfying(line -> assertThat(line).contains("chmod 600 " + file));
    }
}
