package org.ftqueue.shell.command.cert;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Set;
import org.ftqueue.api.RevokedCertificate;
import org.ftqueue.certificate.CertificateAuthority;
import org.ftqueue.certificate.Validity;
import org.ftqueue.internal.tls.CertificateName;
import org.ftqueue.shell.environment.TestEnvironment;
import org.ftqueue.tls.IdentityFile;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** From the command line to files that nodes and clients can use. */
class CertCommandsTest {
    @TempDir
    private Path directory;

    private Path certs;

    @BeforeEach
    void makeAuthority() {
        certs = directory.resolve("certs");
        ftq("cert", "init", "--cluster", "orders");
    }

    /** Runs it on the directory; returns what it printed. */
    private String ftq(String... words) {
        return ftq(0, words);
    }

    private String ftq(int code, String... words) {
        TestEnvironment world = new TestEnvironment(directory);
        List<String> line = new ArrayList<>(List.of(words));
        line.addAll(List.of("--dir", certs.toString()));
        assertThat(world.run(line.toArray(String[]::new))).as(world.err()).isEqualTo(code);
        return world.out() + world.err();
    }

    private IdentityFile read(String name) throws IOException {
        return IdentityFile.read(certs.resolve(name + ".pem"));
    }

    @Test
    void nodesOfAFileAndClientsGetFilesOfTheirOwn() throws IOException {
        certs = directory.resolve("others");
        ftq("cert", "init", "--config", "../conf/raft-3.yaml");
        ftq("cert", "node", "--config", "../conf/raft-3.yaml");
        ftq("cert", "client", "Jörg \"x\", y");

        assertThat(read("n2")).hasToString("node n2");
        assertThat(CertificateName.of(read("Jörg \"x\", y").certificate()))
                .isEqualTo(new CertificateName("demo", CertificateName.Role.CLIENT, "Jörg \"x\", y"));
        assertThat(read("n2").authorities())
                .containsExactly(read("authority").certificate())
                .isEqualTo(read("Jörg \"x\", y").authorities());
        for (Path file : List.of(certs.resolve("authority.pem"), certs.resolve("n1.pem"))) {
            assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file)))
                    .isEqualTo("rw-------");
        }
        assertThat(ftq("cert", "show").lines().map(line -> line.substring(line.indexOf('\t') + 1)))
                .element(1)
                .isEqualTo("Jörg \"x\", y\t3650");
    }

    @Test
    void nothingIsWrittenOverUnlessAsked() throws IOException {
        ftq("cert", "node", "n2");
        IdentityFile before = read("n2");
        assertThat(ftq(7, "cert", "node", "n1", "n2"))
                .contains("n2.pem already exists", "n2.pem --dir " + certs + "' renews it");
        assertThat(certs.resolve("n1.pem")).doesNotExist();
        assertThat(ftq(7, "cert", "init", "--cluster", "orders")).contains("authority.pem already exists");
        assertThat(read("n2").certificate()).isEqualTo(before.certificate());
        ftq("cert", "node", "n1", "n2", "--force");
        assertThat(read("n2").certificate()).isNotEqualTo(before.certificate());
    }

    @Test
    void eachLineOfAScriptReadsItsOwnConfiguration() {
        assertThat(
                        ftq(
                                7,
                                "-e",
                                "cert client ann --request --config ../conf/raft-3.yaml; cert client bob --request --config missing.yaml"))
                .contains("missing.yaml");
    }

    @Test
    void anAuthorityCertifiesForItsOwnCluster() {
        assertThat(ftq(2, "cert", "node", "n1", "--cluster", "other")).contains("belongs to cluster orders, not other");
    }

    @Test
    void whatIsRenewedKeepsItsNamesAndWhomItTrusts() throws IOException {
        ftq("cert", "node", "n1", "--host", "a.example, 10.0.0.1 ::1", "--days", "3");
        Path file = certs.resolve("n1.pem");
        CertificateAuthority company = CertificateAuthority.create(
                new CertificateName("Company", CertificateName.Role.OTHER, "root").subject(),
                Validity.lasting(Duration.ofDays(9), Instant.now()));
        Files.writeString(
                file,
                Files.readString(file) + company.identity().pem().replaceFirst("(?s).*?-----END PRIVATE KEY-----", ""));
        Path link = Files.createSymbolicLink(certs.resolve("link.pem"), file);
        IdentityFile before = IdentityFile.read(file);

        assertThat(ftq("cert", "renew", link.toString())).endsWith("link.pem\tn1\t3650\n");

        IdentityFile after = IdentityFile.read(file);
        assertThat(link).isSymbolicLink();
        assertThat(after.key()).isNotEqualTo(before.key());
        assertThat(after.authorities()).isEqualTo(before.authorities()).hasSize(2);
        assertThat(ftq("cert", "show", file.toString(), "-o", "json"))
                .contains(
                        "\"name\":\"n1\",\"cluster\":\"orders\",\"hosts\":[\"a.example\",\"10.0.0.1\",\"0:0:0:0:0:0:0:1\"]");
    }

    /** Who was certified before need not notice. */
    @Test
    void aRenewedAuthorityKeepsItsKey() throws Exception {
        ftq("cert", "node", "n1");
        Path file = certs.resolve("authority.pem");
        IdentityFile before = IdentityFile.read(file);
        ftq("cert", "renew", file.toString(), "--days", "5000");
        IdentityFile after = IdentityFile.read(file);
        assertThat(after.certificate().getNotAfter())
                .isAfter(before.certificate().getNotAfter());
        read("n1").certificate().verify(after.certificate().getPublicKey());
    }

    @Test
    void nobodyIsCertifiedForLongerThanTheAuthority() {
        ftq("cert", "renew", certs.resolve("authority.pem").toString(), "--days", "10");
        assertThat(ftq("cert", "client", "billing")).contains("billing\t10\n", "expires with the CA certificate");
    }

    @Test
    void oneThatHasEndedIsToldAndMakesTheExitCode() throws IOException {
        Instant now = Instant.now();
        CertificateAuthority old = CertificateAuthority.create(
                new CertificateName("orders", CertificateName.Role.OTHER, "authority 1").subject(),
                new Validity(now.minus(Duration.ofDays(9)), now.minus(Duration.ofDays(2))));
        Files.writeString(certs.resolve("authority.pem"), old.identity().pem());
        assertThat(ftq(1, "cert", "show")).endsWith("\tauthority 1\t-2\n");
        assertThat(ftq(1, "cert", "show", "-o", "csv")).contains(",expired,");
        assertThat(ftq(7, "cert", "node", "n1")).contains("the CA certificate expired");
    }

    @Test
    void anotherAuthorityCanBeAsked() throws IOException {
        assertThat(ftq("cert", "node", "n1", "--cluster", "orders", "--request"))
                .isEqualTo(certs.resolve("n1.csr") + "\n");
        assertThat(certs.resolve("n1.csr")).content().startsWith("-----BEGIN CERTIFICATE REQUEST-----");
        assertThat(ftq(7, "cert", "show", certs.resolve("n1.pem").toString())).contains("it holds no certificate");
    }

    /** What was certified before is certified anew by the renewed authority. */
    @Test
    void allCanBeRenewedTogether() throws IOException {
        ftq("cert", "node", "n1");
        String authority = certs.resolve("authority.pem").toString();
        ftq("cert", "renew", certs.resolve("n1.pem").toString(), authority, "--days", "4000");
        assertThat(read("n1").authorities()).containsExactly(read("authority").certificate());
    }

    @Test
    void certificatesWithoutAKeyCanBeShown() throws Exception {
        Path root = Files.write(
                directory.resolve("root.crt"), read("authority").certificate().getEncoded());
        assertThat(ftq("cert", "show", root.toString())).startsWith(root + "\tauthority ");
    }

    /** Keys reach no output, whatever the format. */
    @Test
    void noSecretIsPrinted() throws IOException {
        ftq("cert", "client", "billing");
        String key = Base64.getEncoder().encodeToString(read("billing").key().getEncoded());
        String file = Files.readString(certs.resolve("billing.pem"), StandardCharsets.US_ASCII)
                .replace("\n", "");
        assertThat(file).contains(key);
        for (String format : List.of("table", "plain", "json", "csv")) {
            assertThat(ftq("cert", "show", "-o", format)).doesNotContain(key.substring(50), "PRIVATE");
        }
    }

    private static List<String> remarks(Path place, String serialNumber, String... revoked) {
        return IssuedCertificates.find(List.of(place), serialNumber)
                .remarksOn(
                        new RevokedCertificate(serialNumber, ""),
                        Set.of(revoked),
                        Instant.parse("2026-06-01T00:00:00Z"));
    }

    private String serialNumber(String name) throws IOException {
        return read(name).certificate().getSerialNumber().toString(16);
    }

    @Test
    void theListOfTheFixtureNamesOnlyValidCertificatesOfTheSameOwner() {
        Path fixture = Path.of("src/test/resources/certs");
        assertThat(remarks(fixture, "a3", "a2"))
                .containsExactly(
                        "an earlier certificate of client ann is valid until 2028-01-01T00:00:00Z; if it is lost, run: ftq access revoke-certificate a1");
        assertThat(remarks(fixture, "a1", "a2"))
                .singleElement()
                .asString()
                .startsWith("the newest")
                .endsWith(" a3");
        assertThat(remarks(fixture, "b1")).singleElement().asString().contains("may be incomplete");
        assertThat(remarks(fixture, "c1")).singleElement().asString().contains("is not listed");
    }

    @Test
    void anOverwrittenCertificateStaysListed() throws IOException {
        ftq("cert", "client", "ann", "bob");
        String first = serialNumber("ann");
        assertThat(ftq("cert", "renew", certs.resolve("ann.pem").toString(), "-o", "table"))
                .contains("revoke-certificate " + first);
        String second = serialNumber("ann");
        ftq("cert", "client", "ann", "--force");
        assertThat(remarks(certs, serialNumber("ann")))
                .map(line -> line.substring(line.lastIndexOf(' ') + 1))
                .containsExactly(first, second);

        Files.writeString(certs.resolve(IssuedCertificates.FILE), "issued\t12", StandardOpenOption.APPEND);
        assertThat(remarks(certs, serialNumber("bob")))
                .singleElement()
                .asString()
                .contains("may be incomplete");
    }

    @Test
    void theListOfAnOlderAuthoritySaysThatItMayBeIncomplete() throws IOException {
        ftq("cert", "client", "ann");
        String first = serialNumber("ann");
        Files.delete(certs.resolve(IssuedCertificates.FILE));
        ftq("cert", "renew");
        assertThat(remarks(certs, serialNumber("ann")))
                .hasSize(2)
                .anyMatch(line -> line.endsWith(first))
                .anyMatch(line -> line.contains("may be incomplete"));
    }
}
