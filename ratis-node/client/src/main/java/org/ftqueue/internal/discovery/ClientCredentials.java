package org.ftqueue.internal.discovery;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.ftqueue.tls.AccessKey;
import org.ftqueue.tls.KeyFile;
import org.ftqueue.tls.PemSource;
import org.ftqueue.tls.Tls;
import org.ftqueue.tls.TlsFiles;

/** Makes a client's identity of its parts, as variables or a context name them. */
final class ClientCredentials {
    private ClientCredentials() {}

    /**
     * Returns the identity; empty if no part is given. Reads files.
     *
     * @param accessKey the key itself, or the path of its file
     * @throws IOException if a part is missing or cannot be used
     */
    static Optional<Tls> identity(
            Optional<PemSource> certificate,
            Optional<PemSource> privateKey,
            Optional<PemSource> authority,
            Optional<String> accessKey,
            Optional<String> clusterName)
            throws IOException {
        Optional<PemSource> first = certificate.or(() -> accessKey.flatMap(key -> authority));
        if (first.isEmpty()) {
            if (accessKey.isPresent() || authority.isPresent() || privateKey.isPresent()) {
                throw new IOException("TLS needs FTQ_CERTIFICATE, or both FTQ_ACCESS_KEY and FTQ_AUTHORITY");
            }
            return Optional.empty();
        }
        TlsFiles files = new TlsFiles(first.get(), privateKey, authority);
        Tls tls = accessKey.isPresent() ? withKey(files, accessKey.get()) : Tls.ofClient(files);
        return Optional.of(clusterName.isPresent() ? tls.inCluster(clusterName.get()) : tls);
    }

    private static Tls withKey(TlsFiles files, String keyOrFile) throws IOException {
        Path file = Path.of(keyOrFile);
        if (Files.exists(file)) {
            return Tls.ofKeyFile(files, KeyFile.read(file));
        }
        if (file.isAbsolute()) {
            throw new IOException("there is no file " + file + " with an access key");
        }
        return Tls.ofClient(files, AccessKey.parse(keyOrFile));
    }
}
