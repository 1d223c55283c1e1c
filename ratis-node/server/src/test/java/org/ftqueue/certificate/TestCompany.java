package org.ftqueue.certificate;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.KeyPair;
import java.security.cert.CertificateEncodingException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import javax.security.auth.x500.X500Principal;
import org.bouncycastle.asn1.ASN1ObjectIdentifier;
import org.bouncycastle.asn1.x509.ExtendedKeyUsage;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.KeyPurposeId;
import org.ftqueue.tls.TlsFiles;

/** A company's root with two intermediate CAs, which issue what {@code ftq cert} would not, in the files of cert-manager. */
public final class TestCompany {
    public static final Validity VALID = years(2020, 2120);
    public static final Validity EXPIRED = years(2020, 2021);
    public static final Validity FUTURE = years(2100, 2120);
    public static final String SERVER_AUTH = "1.3.6.1.5.5.7.3.1";
    public static final String CLIENT_AUTH = "1.3.6.1.5.5.7.3.2";

    public static final CertificateAuthority ROOT = CertificateAuthority.createRoot(name("CN=Root"), VALID);

    /** The CA of the clusters. */
    public static final CertificateAuthority QUEUES = ROOT.intermediate(name("CN=Queues"), VALID);

    /** Its sister. */
    public static final CertificateAuthority WEB = ROOT.intermediate(name("CN=Web servers"), VALID);

    private TestCompany() {}

    private static Validity years(int from, int until) {
        return new Validity(Instant.parse(from + "-01-01T00:00:00Z"), Instant.parse(until + "-01-01T00:00:00Z"));
    }

    /** Parses a distinguished name. */
    public static X500Principal name(String text) {
        return new X500Principal(text);
    }

    /** Issues a valid certificate to a node of the cluster {@code test}. */
    public static CertifiedKey node(CertificateAuthority issuer, String id) {
        return issue(issuer, "CN=" + id + ",OU=nodes,O=test", VALID, SERVER_AUTH, CLIENT_AUTH);
    }

    /** Issues a valid certificate to an employee. It names no cluster. */
    public static CertifiedKey client(CertificateAuthority issuer, String name) {
        return issue(issuer, "CN=" + name + ",O=Company", VALID, CLIENT_AUTH);
    }

    /** Issues a certificate with these extended key usages, for a new P-256 key. */
    public static CertifiedKey issue(CertificateAuthority issuer, String subject, Validity validity, String... usages) {
        return issue(issuer, subject, validity, CertificateAuthority.newKeys(), usages);
    }

    /** Issues a certificate with these extended key usages, for keys of any type. */
    public static CertifiedKey issue(
            CertificateAuthority issuer, String subject, Validity validity, KeyPair keys, String... usages) {
        return issue(issuer.identity(), subject, validity, keys, usages);
    }

    /** Issues a certificate for a new key, whether or not the signer's certificate says that it is a CA. */
    public static CertifiedKey issue(CertifiedKey signing, String subject, String... usages) {
        return issue(signing, subject, VALID, CertificateAuthority.newKeys(), usages);
    }

    /** Returns a self-signed certificate of version 3 without basic constraints. */
    public static CertifiedKey rootThatIsNoCa() {
        KeyPair keys = CertificateAuthority.newKeys();
        CertifiedKey signing =
                CertificateAuthority.create(name("CN=Old root"), VALID, keys).identity();
        return withoutChain(issue(signing, "CN=Old root", VALID, keys, SERVER_AUTH, CLIENT_AUTH));
    }

    private static CertifiedKey issue(
            CertifiedKey signing, String subject, Validity validity, KeyPair keys, String... usages) {
        KeyPurposeId[] purposes = Stream.of(usages)
                .map(usage -> KeyPurposeId.getInstance(new ASN1ObjectIdentifier(usage)))
                .toArray(KeyPurposeId[]::new);
        return new CertificateAuthority(signing)
                .certify(
                        name(subject),
                        validity,
                        keys,
                        made -> made.addExtension(Extension.extendedKeyUsage, false, new ExtendedKeyUsage(purposes)));
    }

    /** Returns the holder's key and certificate without those of the CAs. */
    public static CertifiedKey withoutChain(CertifiedKey holder) {
        return new CertifiedKey(holder.key(), List.of(holder.certificate()));
    }

    /** Returns the certificates of these CAs, in PEM. */
    public static String certificates(CertificateAuthority... authorities) {
        return pem(List.of(authorities).stream()
                .map(each -> each.identity().certificate())
                .toList());
    }

    /** Returns the certificates in PEM. */
    public static String pem(List<X509Certificate> certificates) {
        StringBuilder text = new StringBuilder();
        try {
            for (X509Certificate each : certificates) {
                text.append(Pem.text("CERTIFICATE", each.getEncoded()));
            }
        } catch (CertificateEncodingException e) {
            throw new IllegalStateException(e);
        }
        return text.toString();
    }

    /** Returns the private key in PEM. */
    public static String keyOf(CertifiedKey holder) {
        return Pem.text("PRIVATE KEY", holder.key().getEncoded());
    }

    /** Writes {@code tls.key}, {@code tls.crt} without the root, and {@code ca.crt} with the trusted CAs. */
    public static TlsFiles write(Path directory, CertifiedKey holder, CertificateAuthority... trusted)
            throws IOException {
        Files.createDirectories(directory);
        List<X509Certificate> chain = holder.chain();
        replace(directory.resolve("ca.crt"), certificates(trusted));
        replace(directory.resolve("tls.key"), keyOf(holder));
        replace(directory.resolve("tls.crt"), pem(chain.subList(0, Math.max(1, chain.size() - 1))));
        return TlsFiles.of(directory);
    }

    /** Replaces a file in one step; only its owner can read it. */
    public static Path replace(Path file, String text) throws IOException {
        Path next = Files.writeString(file.resolveSibling(file.getFileName() + ".new"), text);
        Files.setPosixFilePermissions(next, PosixFilePermissions.fromString("rw-------"));
        return Files.move(next, file, StandardCopyOption.ATOMIC_MOVE);
    }
}
