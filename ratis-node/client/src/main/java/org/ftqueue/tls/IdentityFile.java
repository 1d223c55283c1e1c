package org.ftqueue.tls;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.PosixFilePermission;
import java.security.GeneralSecurityException;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.ftqueue.internal.text.ShellWord;
import org.ftqueue.internal.tls.CertificateName;
import org.ftqueue.internal.tls.PemContent;
import org.ftqueue.internal.tls.PrivateKeys;
import org.ftqueue.internal.tls.Trust;

/**
 * All that a node or a client needs for TLS, as read from its {@link TlsFiles}: its private key, its certificate, the
 * intermediate CAs, and the CAs that it trusts.
 *
 * @param key         never shown; null for those that only {@link #trusted} others
 * @param chain       what the other side is sent: the own certificate first
 * @param authorities at least one
 */
public record IdentityFile(PrivateKey key, List<X509Certificate> chain, List<X509Certificate> authorities) {
    private static final String CONTENT =
            "; such a file holds, in PEM: the private key, its certificate, the intermediate CAs, the root CA";

    /** @throws IOException if there is something wrong with it, with one line that names the file */
    public static IdentityFile read(Path file) throws IOException {
        return read(TlsFiles.of(file));
    }

    /** @throws IOException if there is something wrong with them, with one line that names the file */
    public static IdentityFile read(TlsFiles named) throws IOException {
        TlsFiles files = named.resolved();
        PemContent content = PemContent.read(files.certificate());
        PemContent keys = files.key().isPresent() ? PemContent.read(files.keySource()) : content;
        PemContent.Block block = keys.key()
                .orElseThrow(() -> files.keySource()
                        .problem("it holds no private key"
                                + (files.key().isPresent()
                                        ? ""
                                        : "; add it, or name its file with tls.key or --private-key")));
        List<X509Certificate> certificates = requireCertificates(files.certificate(), content, CONTENT);
        X509Certificate first = certificates.get(0);
        String owner = files.key().isPresent() ? "the first certificate in " + files : "its first certificate";
        PrivateKey key = PrivateKeys.read(files.keySource(), block, first.getPublicKey(), owner);
        List<X509Certificate> authorities = files.authority().isPresent()
                ? authorities(files.authority().get())
                : certificates.stream().filter(IdentityFile::isSelfSigned).toList();
        if (authorities.isEmpty()) {
            throw files.certificate()
                    .problem("it holds no self-signed CA certificate; append the root CA, or name the trusted CAs"
                            + " with tls.authority or --authority");
        }
        List<X509Certificate> chain = certificates.stream()
                .filter(each -> each.equals(first) || !isSelfSigned(each))
                .toList();
        return new IdentityFile(key, chain, authorities);
    }

    /** Reads only the trusted CAs. A file without a self-signed certificate may consist of intermediate CAs. */
    static IdentityFile trusted(TlsFiles files) throws IOException {
        if (files.authority().isPresent()) {
            return new IdentityFile(
                    null, List.of(), authorities(files.authority().get()));
        }
        List<X509Certificate> all = authorities(files.certificate());
        List<X509Certificate> roots =
                all.stream().filter(IdentityFile::isSelfSigned).toList();
        if (roots.isEmpty() && all.stream().anyMatch(each -> each.getBasicConstraints() < 0)) {
            throw files.certificate().problem("it holds no CA certificate; name the certificate of the cluster's CA");
        }
        return new IdentityFile(null, List.of(), roots.isEmpty() ? all : roots);
    }

    private static List<X509Certificate> authorities(PemSource source) throws IOException {
        return requireCertificates(source, PemContent.read(source), "; it needs that of each trusted CA, in PEM");
    }

    private static List<X509Certificate> requireCertificates(PemSource source, PemContent content, String remedy)
            throws IOException {
        if (content.certificates().isEmpty()) {
            throw source.problem("it holds no certificate" + remedy);
        }
        return content.certificates();
    }

    /** By its names: to check a signature takes a new process longer than all the rest, and the file's owner vouches for it. */
    private static boolean isSelfSigned(X509Certificate certificate) {
        return certificate.getSubjectX500Principal().equals(certificate.getIssuerX500Principal());
    }

    /** Returns why the chain does not lead to a trusted CA, or lacks a key usage; empty if all is right or it has expired. */
    public Optional<String> chainFault() {
        return Trust.dateFault(chain.subList(0, 1)).isPresent()
                ? Optional.empty()
                : new Trust(authorities).fault(chain);
    }

    /** That of the node or client itself; without one, that of an authority. */
    public X509Certificate certificate() {
        return chain.isEmpty() ? authorities.get(0) : chain.get(0);
    }

    /** When the first of those ends that the other side is sent. */
    public Instant end() {
        return end(chain);
    }

    public static Instant end(List<X509Certificate> chain) {
        return chain.stream()
                .map(certificate -> certificate.getNotAfter().toInstant())
                .min(Comparator.naturalOrder())
                .orElseThrow();
    }

    /**
     * Returns when the trusted CA of the chain expires; empty if no trusted CA has signed it. Java ignores that date, but OpenSSL and Go
     * refuse the chain from then on.
     */
    public Optional<Instant> authorityEnd() {
        return authorities.stream()
                .filter(authority -> chain.stream().anyMatch(each -> hasSigned(authority, each)))
                .map(authority -> authority.getNotAfter().toInstant())
                .max(Comparator.naturalOrder());
    }

    private static boolean hasSigned(X509Certificate authority, X509Certificate certificate) {
        try {
            certificate.verify(authority.getPublicKey());
            return true;
        } catch (GeneralSecurityException another) {
            return false;
        }
    }

    /** What its owner should know about a file that works all the same, in one line. */
    public static Optional<String> warning(Path file) throws IOException {
        PosixFileAttributeView view = Files.getFileAttributeView(file, PosixFileAttributeView.class);
        return view != null && view.readAttributes().permissions().contains(PosixFilePermission.OTHERS_READ)
                ? Optional.of("everyone on this machine can read the private key in " + file + "; chmod 600 "
                        + ShellWord.of(file))
                : Optional.empty();
    }

    /** Without the key. */
    @Override
    public String toString() {
        return CertificateName.of(certificate()).toString();
    }
}
