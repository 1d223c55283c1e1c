package org.ftqueue.shell.command.cert;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Optional;
import org.ftqueue.internal.tls.PemContent;
import org.ftqueue.tls.IdentityFile;
import org.ftqueue.tls.TlsFiles;

/** Any file with certificates, whoever made it: with a private key or without. */
final class CertificateFile {
    private static final int LONGEST_BYTES = 1 << 20;

    private CertificateFile() {}

    /** Those of a file without a key that the JDK can read: DER and PKCS #7 can be shown, though nodes do not take them. */
    private static List<X509Certificate> inOtherFormats(TlsFiles files) {
        try (InputStream in = Files.newInputStream(files.certificate().path().orElseThrow())) {
            byte[] content = in.readNBytes(LONGEST_BYTES);
            if (new String(content, StandardCharsets.ISO_8859_1).contains("PRIVATE KEY-----")) {
                return List.of();
            }
            return CertificateFactory.getInstance("X.509")
                    .generateCertificates(new ByteArrayInputStream(content))
                    .stream()
                    .map(X509Certificate.class::cast)
                    .toList();
        } catch (IOException | CertificateException saidByThePemReader) {
            return List.of();
        }
    }

    /**
     * In their order, at least one.
     *
     * @throws IOException if there is none, or if no node or client could use the private key that is with them
     */
    static List<X509Certificate> read(TlsFiles files) throws IOException {
        Optional<IdentityFile> identity = identity(files);
        if (identity.isPresent()) {
            return CertificateDirectory.certified(identity.get()).chain();
        }
        List<X509Certificate> found = inOtherFormats(files);
        if (found.isEmpty()) {
            found = PemContent.read(files.certificate()).certificates();
        }
        if (found.isEmpty()) {
            throw new IOException(files + " holds no certificate");
        }
        return found;
    }

    /** Empty if there is no private key with the certificates. */
    static Optional<IdentityFile> identity(TlsFiles files) throws IOException {
        return files.key().isPresent()
                        || inOtherFormats(files).isEmpty()
                                && PemContent.read(files.certificate()).hasKey()
                ? Optional.of(IdentityFile.read(files))
                : Optional.empty();
    }
}
