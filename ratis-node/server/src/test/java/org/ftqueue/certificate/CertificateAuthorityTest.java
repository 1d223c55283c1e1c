package org.ftqueue.certificate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assumptions.assumeThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPairGenerator;
import java.security.Signature;
import java.security.cert.CertPathValidator;
import java.security.cert.CertificateFactory;
import java.security.cert.PKIXParameters;
import java.security.cert.TrustAnchor;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Date;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import javax.naming.InvalidNameException;
import javax.naming.ldap.LdapName;
import javax.security.auth.x500.X500Principal;
import org.ftqueue.Slow;
import org.ftqueue.internal.tls.CertificateName;
import org.ftqueue.internal.tls.CertificateName.Role;
import org.ftqueue.tls.IdentityFile;
import org.ftqueue.tls.PemSource;
import org.ftqueue.tls.TlsFiles;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What is made here is judged by the JDK and by OpenSSL. */
@Slow
class CertificateAuthorityTest {
    private static final Instant START = Instant.parse("2026-03-01T12:00:00Z");
    private static final Validity YEAR = Validity.lasting(Duration.ofDays(365), START);
    private static final CertificateAuthority AUTHORITY =
            CertificateAuthority.create(new X500Principal("O=orders, CN=authority"), YEAR);

    @TempDir
    private Path directory;

    private static Profile node(String... hosts) {
        return new Profile(
                new CertificateName("orders", Role.NODE, "n1").subject(),
                Purpose.NODE,
                Stream.of(hosts).map(HostName::new).toList());
    }

    private static X509Certificate client(String name) {
        X500Principal subject = new CertificateName("orders", Role.CLIENT, name).subject();
        return AUTHORITY
                .issue(new Profile(subject, Purpose.CLIENT, List.of()), YEAR)
                .certificate();
    }

    private static void validate(CertifiedKey identity, CertificateAuthority authority, Instant when)
            throws GeneralSecurityException {
        PKIXParameters parameters =
                new PKIXParameters(Set.of(new TrustAnchor(authority.identity().certificate(), null)));
        parameters.setRevocationEnabled(false);
        parameters.setDate(Date.from(when));
        CertPathValidator.getInstance("PKIX")
                .validate(
                        CertificateFactory.getInstance("X.509").generateCertPath(List.of(identity.certificate())),
                        parameters);
    }

    @Test
    void aCertificateIsGoodForItsTimeAndItsAuthority() throws GeneralSecurityException {
        CertifiedKey node = AUTHORITY.issue(node(), YEAR);
        validate(node, AUTHORITY, YEAR.from());
        validate(node, AUTHORITY, YEAR.until());
        assertThatThrownBy(() -> validate(node, AUTHORITY, YEAR.from().minusSeconds(1)))
                .hasMessageContaining("validity check failed");
        assertThatThrownBy(() -> validate(node, AUTHORITY, YEAR.until().plusSeconds(1)))
                .hasMessageContaining("validity check failed");
        CertificateAuthority other =
                CertificateAuthority.create(AUTHORITY.identity().certificate().getSubjectX500Principal(), YEAR);
        assertThatThrownBy(() -> validate(node, other, START)).isInstanceOf(GeneralSecurityException.class);
    }

    @Test
    void theKeyFitsTheCertificate() throws GeneralSecurityException {
        CertifiedKey node = AUTHORITY.issue(node(), YEAR);
        Signature signature = Signature.getInstance("SHA256withECDSA");
        signature.initSign(node.key());
        byte[] signed = signature.sign();
        signature.initVerify(node.certificate());
        assertThat(signature.verify(signed)).isTrue();
    }

    @Test
    void certificatesSayWhatTheyAreFor() throws GeneralSecurityException {
        X509Certificate root = AUTHORITY.identity().certificate();
        X509Certificate node = AUTHORITY
                .issue(node("a.example", "10.0.0.1", "fe80::1", "münchen.example", "my_box"), YEAR)
                .certificate();
        X509Certificate client = client("billing");

        assertThat(root.getBasicConstraints()).isZero();
        assertThat(node.getBasicConstraints()).isEqualTo(-1);
        assertThat(node.getExtendedKeyUsage()).containsExactly("1.3.6.1.5.5.7.3.1", "1.3.6.1.5.5.7.3.2");
        assertThat(client.getExtendedKeyUsage()).containsExactly("1.3.6.1.5.5.7.3.2");
        assertThat(node.getSubjectAlternativeNames().stream().map(name -> name.get(1)))
                .isEqualTo(List.of("a.example", "10.0.0.1", "fe80:0:0:0:0:0:0:1", "xn--mnchen-3ya.example", "my_box"));
        assertThat(client.getSubjectAlternativeNames()).isNull();
        assertThat(node.getSerialNumber()).isPositive().isNotEqualTo(client.getSerialNumber());
    }

    /** After 2049, the year has four digits. */
    @Test
    void datesStayRightInEveryCentury() {
        Validity change = new Validity(Instant.parse("2049-12-31T23:59:59Z"), Instant.parse("2050-01-01T00:00:00Z"));
        X509Certificate certificate = AUTHORITY.issue(node(), change).certificate();
        assertThat(certificate.getNotBefore().toInstant()).isEqualTo(change.from());
        assertThat(certificate.getNotAfter().toInstant()).isEqualTo(change.until());
    }

    @ParameterizedTest
    @ValueSource(strings = {"billing", "Jörg", "李雷 😀", " a, \"b\" = c+d;<e> #\\ ", "#1", "'", "a/b\\,c"})
    void namesStayAsTheyAre(String name) throws InvalidNameException {
        LdapName parts = new LdapName(client(name).getSubjectX500Principal().getName());
        assertThat(parts.getRdns().stream().map(part -> part.getType() + "=" + part.getValue()))
                .containsExactly("O=orders", "OU=clients", "CN=" + name);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"", "a b", "-a", "1.2.3", "1.2.3.256", "10.0.0.1:80", "http://a", "fe80::1%lo", ":", "a..b"})
    void whatIsNoHostIsRefused(String text) {
        assertThatThrownBy(() -> new HostName(text)).hasMessage("'%s' is neither a host name nor an IP address", text);
    }

    @Test
    void openSslFindsNothingWrong() throws IOException, InterruptedException, GeneralSecurityException {
        assumeThat(openssl("version")).as("there is no openssl").startsWith("OpenSSL");
        KeyPairGenerator rsa = KeyPairGenerator.getInstance("RSA");
        rsa.initialize(2048);
        CertificateAuthority company =
                CertificateAuthority.create(new X500Principal("CN=Company, C=DE"), YEAR, rsa.generateKeyPair());
        for (CertificateAuthority authority : List.of(AUTHORITY, company)) {
            Path root = write("root.pem", authority.identity());
            Path node = write("n1.pem", authority.issue(node("a.example", "fe80::1"), YEAR));
            String at = Long.toString(START.getEpochSecond());
            for (List<String> name : List.of(List.of("hostname", "a.example"), List.of("ip", "fe80::1"))) {
                assertThat(openssl(
                                "verify",
                                "-x509_strict",
                                "-attime",
                                at,
                                "-purpose",
                                "sslserver",
                                "-verify_" + name.get(0),
                                name.get(1),
                                "-CAfile",
                                root.toString(),
                                node.toString()))
                        .isEqualTo(node + ": OK\n");
            }
        }
    }

    /** A verifier finds the CA by the issuer's name and key identifier. */
    @Test
    void aRenewedRootKeepsTheKeyIdentifierThatAnotherProgramGaveIt() throws IOException, InterruptedException {
        assumeThat(openssl("version")).as("there is no openssl").startsWith("OpenSSL");
        Path key = directory.resolve("root.key");
        Path root = directory.resolve("root.crt");
        openssl(
                "req",
                "-x509",
                "-newkey",
                "rsa:2048",
                "-nodes",
                "-subj",
                "/O=Company/CN=Root",
                "-keyout",
                key.toString(),
                "-out",
                root.toString());
        IdentityFile read = IdentityFile.read(TlsFiles.of(root).withKey(PemSource.file(key)));
        CertificateAuthority company = new CertificateAuthority(new CertifiedKey(read.key(), read.chain()));
        String node = write("n1.pem", company.issue(node(), YEAR)).toString();

        String renewed = write("renewed.pem", company.renewed(YEAR).identity()).toString();

        assertThat(openssl("verify", "-x509_strict", "-attime", "" + START.getEpochSecond(), "-CAfile", renewed, node))
                .isEqualTo(node + ": OK\n");
    }

    @Test
    void anotherAuthorityCanReadWhatIsAskedOfIt() throws IOException, InterruptedException {
        assumeThat(openssl("version")).as("there is no openssl").startsWith("OpenSSL");
        SigningRequest request = SigningRequest.create(node("a.example"));
        Path file = Files.writeString(directory.resolve("n1.csr"), request.text());
        assertThat(openssl("req", "-in", file.toString(), "-verify", "-noout", "-text"))
                .contains("verify OK", "O = orders, OU = nodes, CN = n1", "DNS:a.example", "Digital Signature")
                .doesNotContain("rror");
    }

    private Path write(String name, CertifiedKey identity) throws IOException {
        return Files.writeString(directory.resolve(name), identity.pem());
    }

    /** What it prints; empty if it cannot be started. */
    private static String openssl(String... words) throws InterruptedException {
        List<String> command = new ArrayList<>(List.of("openssl"));
        command.addAll(List.of(words));
        try {
            Process process =
                    new ProcessBuilder(command).redirectErrorStream(true).start();
            String said = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            process.waitFor();
            return said;
        } catch (IOException notThere) {
            return "";
        }
    }
}
