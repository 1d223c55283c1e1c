package org.ftqueue.shell.environment;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import org.ftqueue.config.HomePath;
import org.ftqueue.internal.discovery.ContextFile;
import org.ftqueue.internal.env.UserSecret;
import org.ftqueue.internal.tls.PemContent;
import org.ftqueue.tls.AccessKey;
import org.ftqueue.tls.KeyFile;
import org.ftqueue.tls.PemSource;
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

    /** Whether they say who is trusted. */
    public boolean namesTrust() {
        return certificate.isPresent() || authority.isPresent();
    }

    /**
     * Returns those that the variables name.
     *
     * @throws Failure if a variable holds a certificate or a key itself
     */
    public static Credentials inVariables(Environment environment) {
        return new Credentials(
                fileIn(ClusterChoice.CERTIFICATE_VARIABLE, environment),
                fileIn(ClusterChoice.KEY_VARIABLE, environment),
                fileIn(ClusterChoice.PRIVATE_KEY_VARIABLE, environment),
                fileIn(ClusterChoice.AUTHORITY_VARIABLE, environment),
                Optional.ofNullable(environment.variables().get(ClusterChoice.CLUSTER_NAME_VARIABLE))
                        .filter(name -> !name.isBlank()));
    }

    private static Optional<Path> fileIn(String variable, Environment environment) {
        String value = environment.variables().getOrDefault(variable, "").strip();
        if (PemSource.isText(value) || value.contains(AccessKey.PREFIX)) {
            throw Failure.configuration(variable + " holds text, and a context remembers the paths of files; put the"
                    + " text into a file, or name the cluster with FTQ_CONNECT");
        }
        return value.isEmpty() || UserSecret.isOne(value)
                ? Optional.empty()
                : Optional.of(HomePath.of(value, environment.variables()));
    }

    /** These, completed by the others. A certificate with its private key needs no access key. */
    public Credentials or(Credentials others) {
        return new Credentials(
                certificate.or(others::certificate),
                key.or(() -> others.key.filter(any -> !hasPrivateKey())),
                privateKey.or(others::privateKey),
                authority.or(others::authority),
                clusterName.or(others::clusterName));
    }

    /** Returns the context with these files. They replace all of its own if they {@linkplain #namesTrust say who is trusted}. */
    public ContextFile namedIn(ContextFile context) {
        key.ifPresent(Credentials::read);
        ContextFile changed = context;
        for (var line : Map.of(
                        ContextFile.Key.CERTIFICATE_FILE, certificate,
                        ContextFile.Key.ACCESS_KEY_FILE, key,
                        ContextFile.Key.PRIVATE_KEY_FILE, privateKey,
                        ContextFile.Key.AUTHORITY_FILE, authority)
                .entrySet()) {
            Optional<String> path = line.getValue()
                    .map(file -> file.toAbsolutePath().normalize().toString());
            if (path.isPresent() || namesTrust()) {
                changed = changed.with(line.getKey(), path.orElse(""));
            }
        }
        return clusterName.isPresent() ? changed.with(ContextFile.Key.CLUSTER, clusterName.get()) : changed;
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
