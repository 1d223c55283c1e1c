package org.ftqueue.tls;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Where a node or client finds its certificate, its private key and the CAs that it trusts.
 *
 * @param certificate its certificate, then the intermediate CAs; or a directory with {@code tls.crt}, {@code tls.key} and
 *                    {@code ca.crt}, as cert-manager writes them
 * @param key         its private key; empty if that is in {@code certificate}
 * @param authority   the trusted CAs, roots or intermediates; empty to trust the self-signed ones in {@code certificate}
 */
@SuppressWarnings("InvalidBlockTag") // Error Prone does not know @hidden.
public record TlsFiles(PemSource certificate, Optional<PemSource> key, Optional<PemSource> authority) {
    /** The name of the certificate in a directory of cert-manager. */
    public static final String CERTIFICATE = "tls.crt";

    private static final String KEY = "tls.key";
    private static final String AUTHORITY = "ca.crt";

    /** Takes certificate, key and authority from one PEM file, or from a directory of cert-manager. */
    public static TlsFiles of(Path certificate) {
        return of(PemSource.file(certificate));
    }

    /** Reads the certificate, its private key and the CA's certificate from one PEM source. */
    public static TlsFiles of(PemSource certificate) {
        return new TlsFiles(certificate, Optional.empty(), Optional.empty());
    }

    /** Returns a copy that has its private key in this source. */
    public TlsFiles withKey(PemSource source) {
        return new TlsFiles(certificate, Optional.of(source), authority);
    }

    /** Returns a copy that trusts the CAs in this source, and no others. */
    public TlsFiles withAuthority(PemSource source) {
        return new TlsFiles(certificate, key, Optional.of(source));
    }

    /** Returns a copy in which the path of each file is replaced. */
    public TlsFiles withPaths(UnaryOperator<Path> change) {
        UnaryOperator<PemSource> changed =
                source -> source.path().map(change).map(PemSource::file).orElse(source);
        return new TlsFiles(changed.apply(certificate), key.map(changed), authority.map(changed));
    }

    /** Returns a copy that names the files of a directory of cert-manager, or this if there is none. Reads the disk. */
    public TlsFiles resolved() {
        return certificate
                .path()
                .flatMap(directory -> existing(directory, CERTIFICATE)
                        .map(own -> new TlsFiles(
                                own,
                                key.or(() -> existing(directory, KEY)),
                                authority.or(() -> existing(directory, AUTHORITY)))))
                .orElse(this);
    }

    private static Optional<PemSource> existing(Path directory, String name) {
        return Optional.of(directory.resolve(name)).filter(Files::exists).map(PemSource::file);
    }

    /** Returns the source that has the private key. */
    public PemSource keySource() {
        return key.orElse(certificate);
    }

    /**
     * Returns a value that changes when one of the files does.
     *
     * @hidden
     */
    public String version() {
        return Stream.concat(Stream.of(certificate), Stream.concat(key.stream(), authority.stream()))
                .map(PemSource::version)
                .collect(Collectors.joining(", "));
    }

    /** Returns the name of the certificate's source. */
    @Override
    public String toString() {
        return certificate.toString();
    }
}
