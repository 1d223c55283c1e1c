package org.ftqueue.shell.environment;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import org.ftqueue.tls.AccessKey;
import org.ftqueue.tls.KeyFile;
import org.ftqueue.tls.PemContent;
import org.ftqueue.tls.TlsFiles;

/**
 * The files with which the user proves who that is to a cluster with TLS.
 *
 * @param certificate the user's; beside a key, that of the authority that is trusted
 * @param key         holds an access key
 * @param privateKey  of the certificate, if it is not in the same file
 * @param authority   the trusted CAs, if they are not in the file of the certificate
 * @param clusterName that nodes must have in their certificates
 */
public record Credentials(
        Optional<Path> certificate,
        Optional<Path> key,
        Optional<Path> privateKey,
        Optional<Path> authority,
        Optional<String> clusterName) {
    public static final Credentials NONE = new Credentials(Optional.empty(), Optional.empty());

    /** With a certificate that has everything, or an access key. */
    public Credentials(Optional<Path> certificate, Optional<Path> key) {
        this(certificate, key, Optional.empty(), Optional.empty(), Optional.empty());
    }

    public boolean isEmpty() {
        return equals(NONE);
    }

    /** Whether they say who is trusted, so that nothing that was remembered for the same address applies. */
    public boolean namesTrust() {
        return certificate.isPresent() || authority.isPresent();
    }

    /** These, completed by the others. */
    public Credentials or(Credentials others) {
        return new Credentials(
                certificate.or(others::certificate),
                key.or(others::key),
                privateKey.or(others::privateKey),
                authority.or(others::authority),
                clusterName.or(others::clusterName));
    }

    /** The same, for the cluster of this name. */
    public Credentials inCluster(Optional<String> name) {
        return new Credentials(certificate, key, privateKey, authority, name);
    }

    /** Whether the certificate is one's own, and not only that of an authority. */
    boolean hasPrivateKey() {
        try {
            return certificate.isPresent()
                    && (privateKey.isPresent()
                            || PemContent.read(TlsFiles.of(certificate.get())
                                            .resolved()
                                            .keySource())
                                    .hasKey());
        } catch (IOException unreadable) {
            // Whoever uses it says so.
            return true;
        }
    }

    /** @throws Failure if there is none in the file */
    static KeyFile read(Path file) {
        if (file.toString().startsWith(AccessKey.PREFIX)) {
            throw Failure.usage("--access-key takes the file with a key: other users can read a command line;"
                    + " FTQ_ACCESS_KEY takes the key itself");
        }
        try {
            return KeyFile.read(file);
        } catch (IllegalArgumentException e) {
            throw Failure.configuration(file + ": " + e.getMessage());
        } catch (IOException e) {
            throw Failure.configuration("cannot read the key: " + Failures.fileLine(e));
        }
    }

    /** @param place where it stands, for people */
    static AccessKey parse(String text, String place) {
        try {
            return AccessKey.parse(text);
        } catch (IllegalArgumentException e) {
            throw Failure.configuration(place + ": " + e.getMessage());
        }
    }
}
