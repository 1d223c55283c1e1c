package org.ftqueue.tls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.ftqueue.certificate.TestCompany.CLIENT_AUTH;
import static org.ftqueue.certificate.TestCompany.QUEUES;
import static org.ftqueue.certificate.TestCompany.ROOT;
import static org.ftqueue.certificate.TestCompany.SERVER_AUTH;
import static org.ftqueue.certificate.TestCompany.VALID;
import static org.ftqueue.certificate.TestCompany.issue;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyPairGenerator;
import java.security.KeyStore;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import org.awaitility.Awaitility;
import org.ftqueue.certificate.CertifiedKey;
import org.ftqueue.certificate.TestCompany;
import org.ftqueue.certificate.Validity;
import org.ftqueue.internal.tls.Caller;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Keys and certificates as other programs write them, and their renewals. */
class TlsFilesTest {
    private static final String N1 = "CN=n1,OU=nodes,O=test";

    private final CertifiedKey ann = TestCompany.client(QUEUES, "ann");
    private final List<String> notices = new ArrayList<>();
    private final List<String> warnings = new ArrayList<>();

    @TempDir
    Path directory;

    private Tls node(TlsFiles files) throws IOException {
        return Tls.ofNode(files, "test", "n1", false, notices::add, warnings::add);
    }

    private void assertIsAnn(TlsFiles files) throws IOException {
        IdentityFile identity = IdentityFile.read(files);
        assertThat(identity.key()).isEqualTo(ann.key());
        assertThat(identity.chain()).isEqualTo(ann.chain().subList(0, 2));
        assertThat(identity.chainFault()).isEmpty();
    }

    private void assertRefused(byte[] content, String why) throws IOException {
        Path file = Files.write(directory.resolve("wrong"), content);
        assertThatThrownBy(() -> IdentityFile.read(file))
                .hasMessageStartingWith(file + ": ")
                .hasMessageContaining(why);
    }

    private void assertRefused(String content, String why) throws IOException {
        assertRefused(content.getBytes(StandardCharsets.US_ASCII), why);
    }

    @Test
    void theFilesOfCertManagerAreReadOneByOneOrAsADirectory() throws IOException {
        assertIsAnn(TestCompany.write(directory, ann, ROOT));
        assertIsAnn(TlsFiles.of(directory.resolve("tls.crt"))
                .withKey(PemSource.file(directory.resolve("tls.key")))
                .withAuthority(PemSource.file(directory.resolve("ca.crt"))));
        assertThatThrownBy(() -> IdentityFile.read(directory.resolve("tls.crt")))
                .hasMessageContaining("name its file with tls.key or --private-key");
    }

    @Test
    void anAuthorityReplacesTheRootsInTheCertificateFile() throws IOException {
        TlsFiles all = TlsFiles.of(PemSource.text("all", ann.pem()));
        assertThat(IdentityFile.read(all).authorities())
                .containsExactly(ROOT.identity().certificate());
        assertThat(IdentityFile.read(all.withAuthority(PemSource.text("ca", TestCompany.certificates(QUEUES))))
                        .authorities())
                .containsExactly(QUEUES.identity().certificate());
    }

    @ParameterizedTest
    @CsvSource({"UTF-8, true", "UTF-16LE, true", "UTF-16BE, true", "UTF-16LE, false", "UTF-16BE, false"})
    void filesFromWindowsAreRead(Charset encoding, boolean marked) throws IOException {
        String text = (marked ? "\uFEFF" : "") + ann.pem().replace("\n", "\r\n");
        assertIsAnn(TlsFiles.of(Files.writeString(directory.resolve("ann.pem"), text, encoding)));
    }

    @Test
    void textIsReadWhateverBecameOfItsLineBreaks() throws IOException {
        for (String lineBreak : List.of("\n", "\\n", "\\r\\n", " ", "")) {
            assertIsAnn(TlsFiles.of(PemSource.text("VARIABLE", ann.pem().replace("\n", lineBreak))));
        }
        String reordered = "Bag Attributes: a-b\n" + TestCompany.pem(ann.chain()) + TestCompany.certificates(QUEUES);
        assertIsAnn(TlsFiles.of(PemSource.text("VARIABLE", reordered + TestCompany.keyOf(ann))));
    }

    @ParameterizedTest
    @CsvSource({
        "Ed448, 448, Ed448",
        "RSASSA-PSS, 1024, RSASSA-PSS",
        "DSA, 1024, DSA",
        "RSA, 512, RSA with only 512 bits"
    })
    void otherKeyTypesAreRefusedByName(String algorithm, int bits, String name) throws Exception {
        KeyPairGenerator keys = KeyPairGenerator.getInstance(algorithm);
        keys.initialize(bits);
        assertRefused(
                issue(QUEUES, "CN=ann", VALID, keys.generateKeyPair(), CLIENT_AUTH)
                        .pem(),
                "keys of type " + name + " are not supported");
    }

    @Test
    void otherFormatsAreRefusedByName() throws Exception {
        String pem = ann.pem();
        String traditional = pem.replace("PRIVATE KEY", "EC PRIVATE KEY")
                .replaceFirst("KEY-----\n", "KEY-----\nProc-Type: 4,ENCRYPTED\nDEK-Info: AES-128-CBC,00\n\n");
        assertRefused(traditional, "is encrypted; remove the password");
        assertRefused(pem.replace("PRIVATE KEY", "ENCRYPTED PRIVATE KEY"), "is encrypted; remove the password");
        assertRefused(pem.replace("PRIVATE KEY", "OPENSSH PRIVATE KEY"), "OpenSSH format");
        assertRefused(pem.replace("PRIVATE KEY", "DSA PRIVATE KEY"), "DSA PRIVATE KEY is not supported");
        assertRefused(TestCompany.certificates(ROOT).replace("CERTIFICATE", "PKCS7"), "PKCS #7");
        assertRefused(pem.substring(0, pem.length() - 100), "the END line is missing");
        assertRefused(Base64.getEncoder().encode(pem.getBytes(StandardCharsets.US_ASCII)), "encoded in Base64");
        assertRefused("PuTTY-User-Key-File-3: ssh-rsa", "PuTTY");
        assertRefused(ann.certificate().getEncoded(), "it is DER");
        assertRefused(ann.key().getEncoded(), "it is DER");
        assertRefused(keyStore("PKCS12"), "PKCS #12");
        assertRefused(keyStore("JKS"), "Java key store");
    }

    private byte[] keyStore(String type) throws Exception {
        KeyStore store = KeyStore.getInstance(type);
        char[] password = "example".toCharArray();
        store.load(null, null);
        store.setKeyEntry("ann", ann.key(), password, ann.chain().toArray(X509Certificate[]::new));
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        store.store(out, password);
        return out.toByteArray();
    }

    @Test
    void contentInPlaceOfAFileNameIsNotQuoted() {
        String key = TestCompany.keyOf(ann);
        String body = key.replaceAll("-----.*-----\n", "");
        String accessKey = AccessKey.of(new byte[AccessKey.RANDOM_BYTES]).text();
        String encoded = Base64.getEncoder().encodeToString(key.getBytes(StandardCharsets.US_ASCII));
        for (String secret : List.of(key, ann.pem(), key.substring(0, 100), body, encoded, accessKey)) {
            assertThatThrownBy(() -> Tls.ofClient(Path.of(secret)))
                    .hasMessageMatching(
                            "there is no file (ftqkey_0{8}_)?\\([\\w ]+\\)\\s*; that looks like the content.*")
                    .hasNoCause();
        }
    }

    @Test
    void aRenewalThatLacksItsIntermediateIsRefusedWithOneWarning() throws IOException {
        CertifiedKey first = TestCompany.node(QUEUES, "n1");
        Path file = TestCompany.replace(directory.resolve("n1.pem"), first.pem());
        Tls tls = node(TlsFiles.of(file));
        CertifiedKey second = TestCompany.node(QUEUES, "n1");

        TestCompany.replace(file, TestCompany.withoutChain(second).pem() + TestCompany.certificates(ROOT));
        assertThat(tls.isRenewalRefused()).isTrue();
        assertThat(tls.identity().certificate()).isEqualTo(first.certificate());
        assertThat(warnings)
                .singleElement()
                .asString()
                .contains("append its certificate")
                .endsWith("stays in use");

        TestCompany.replace(file, second.pem());
        assertThat(tls.isRenewalRefused()).isFalse();
        assertThat(tls.identity().certificate()).isEqualTo(second.certificate());
        assertThat(notices).hasSize(1);
    }

    @Test
    void aNewKeyIsNotTakenBeforeItsCertificateHasArrived() throws IOException {
        CertifiedKey first = TestCompany.node(QUEUES, "n1");
        Tls tls = node(TestCompany.write(directory, first, QUEUES));
        CertifiedKey second = TestCompany.node(QUEUES, "n1");

        TestCompany.replace(directory.resolve("tls.key"), TestCompany.keyOf(second));
        assertThat(tls.identity().key()).isEqualTo(first.key());
        TestCompany.replace(directory.resolve("tls.crt"), TestCompany.pem(second.chain()));
        assertThat(tls.identity().key()).isEqualTo(second.key());
    }

    /** The same retry finds a file whose permissions were fixed. */
    @Test
    void aRenewalFromAFastClockIsTakenOnceItIsValid() throws IOException {
        Tls tls = node(TestCompany.write(directory, TestCompany.node(QUEUES, "n1"), QUEUES));
        Instant from = Instant.now().plusSeconds(2);
        CertifiedKey early = issue(QUEUES, N1, new Validity(from, VALID.until()), SERVER_AUTH, CLIENT_AUTH);

        TestCompany.write(directory, early, QUEUES);

        Awaitility.await().until(() -> tls.identity().certificate().equals(early.certificate()));
        assertThat(Instant.now())
                .isAfterOrEqualTo(early.certificate().getNotBefore().toInstant());
    }

    @Test
    void aClientWhoseOwnCaIsNotInItsFilesStillRenews() throws IOException {
        Tls tls = Tls.ofClient(TestCompany.write(directory, TestCompany.client(TestCompany.WEB, "ann"), QUEUES));
        CertifiedKey renewed = TestCompany.client(TestCompany.WEB, "ann");
        TestCompany.write(directory, renewed, QUEUES);
        assertThat(tls.identity().certificate()).isEqualTo(renewed.certificate());
    }

    @Test
    void aClientWhoseOwnCaIsNotInItsFilesRenewsAnExpiredCertificate() throws IOException {
        CertifiedKey expired = issue(TestCompany.WEB, "CN=ann", TestCompany.EXPIRED, CLIENT_AUTH);
        Tls tls = Tls.ofClient(TestCompany.write(directory, expired, QUEUES));
        CertifiedKey renewed = TestCompany.client(TestCompany.WEB, "ann");
        TestCompany.write(directory, renewed, QUEUES);
        assertThat(tls.identity().certificate()).isEqualTo(renewed.certificate());
    }

    @Test
    void aRootWithoutBasicConstraintsIsRefusedWithTheRemedy() throws Exception {
        CertifiedKey root = TestCompany.rootThatIsNoCa();
        CertifiedKey n1 = issue(root, N1, SERVER_AUTH, CLIENT_AUTH);
        Tls tls = node(TlsFiles.of(PemSource.text("n1", n1.pem())));

        X509Certificate[] ben = issue(root, "CN=ben", CLIENT_AUTH).chain().toArray(X509Certificate[]::new);
        assertThatThrownBy(() -> tls.judge(ben))
                .hasMessageContaining(
                        "'CN=Old root', which is not a CA; issue that again with basicConstraints CA:TRUE");
        assertThat(warnings).singleElement().asString().contains("which is not a CA");
    }

    @Test
    void aClientCannotIssueCertificates() throws Exception {
        Tls tls = node(TestCompany.write(directory, TestCompany.node(QUEUES, "n1"), QUEUES));
        X509Certificate[] chain = issue(ann, "CN=ben", CLIENT_AUTH).chain().toArray(X509Certificate[]::new);
        assertThatThrownBy(() -> tls.judge(chain)).isInstanceOf(CertificateException.class);
    }

    @Test
    void aChainHasAtMostTenCertificates() throws Exception {
        Tls tls = node(TestCompany.write(directory, TestCompany.node(QUEUES, "n1"), QUEUES));
        List<X509Certificate> chain = new ArrayList<>(ann.chain());
        while (chain.size() < 10) {
            chain.add(TestCompany.WEB.identity().certificate());
        }
        assertThat(tls.judge(chain.toArray(X509Certificate[]::new))).isEqualTo(Caller.client("ann"));

        chain.add(TestCompany.WEB.identity().certificate());
        assertThatThrownBy(() -> tls.judge(chain.toArray(X509Certificate[]::new)))
                .hasMessageContaining("a chain of 11 certificates, and the limit is 10");
    }

    @Test
    void aNodeWarnsAtItsStartOfItsOwnMissingKeyUsage() throws Exception {
        node(TlsFiles.of(
                PemSource.text("n1", issue(QUEUES, N1, VALID, SERVER_AUTH).pem())));
        assertThat(warnings).singleElement().asString().contains("another purpose", "serverAuth and clientAuth");
    }

    @ParameterizedTest
    @CsvSource({
        "CN=ann, " + SERVER_AUTH,
        "'CN=n2,OU=nodes,O=test', " + CLIENT_AUTH,
        "'CN=n2,OU=nodes,O=test', " + SERVER_AUTH
    })
    void aMissingKeyUsageIsRefusedWithAndWithoutAnAuthority(String subject, String usage) throws Exception {
        CertifiedKey own = TestCompany.node(QUEUES, "n1");
        CertifiedKey other = issue(QUEUES, subject, VALID, usage);
        X509Certificate[] chain = other.chain().toArray(X509Certificate[]::new);
        String fault = IdentityFile.read(TlsFiles.of(PemSource.text("other", other.pem())))
                .chainFault()
                .orElseThrow();

        assertThat(fault).contains("another purpose", "it needs a new one with the key usages digitalSignature");
        for (TlsFiles files :
                List.of(TlsFiles.of(PemSource.text("n1", own.pem())), TestCompany.write(directory, own, ROOT))) {
            assertThatThrownBy(() -> node(files).judge(chain)).hasMessage(fault);
        }
    }

    @Test
    void theCertificateOfATrustedCaIsNoClientCertificate() throws Exception {
        Tls node = node(TestCompany.write(directory, TestCompany.node(QUEUES, "n1"), QUEUES));

        assertThatThrownBy(() -> node.judge(QUEUES.identity().certificate())).hasMessageContaining("another purpose");
    }
}
