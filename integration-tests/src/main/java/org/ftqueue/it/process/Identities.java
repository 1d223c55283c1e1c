package org.ftqueue.it.process;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import javax.security.auth.x500.X500Principal;
import org.ftqueue.api.NodeId;
import org.ftqueue.certificate.CertificateAuthority;
import org.ftqueue.certificate.Profile;
import org.ftqueue.certificate.Purpose;
import org.ftqueue.certificate.Validity;
import org.ftqueue.internal.tls.CertificateName;
import org.ftqueue.internal.tls.CertificateName.Role;
import org.ftqueue.tls.Tls;
import org.ftqueue.wire.Founding;

/** An authority of a test cluster, with an identity for each node and one for all clients. */
public final class Identities {
    private static final Validity VALIDITY =
            Validity.lasting(Duration.ofDays(2), Instant.now().minus(Duration.ofDays(1)));

    private final String cluster;
    private final Path directory;
    private final CertificateAuthority authority;
    private final boolean intermediate;
    private final Tls client;

    /** @param directory where the files of the nodes are; made here */
    Identities(String cluster, Path directory, List<NodeId> nodes, boolean intermediate) {
        this.cluster = cluster;
        this.directory = directory;
        this.intermediate = intermediate;
        X500Principal name = new CertificateName(cluster, Role.OTHER, "authority").subject();
        this.authority = intermediate
                ? CertificateAuthority.createRoot(new X500Principal("CN=root"), VALIDITY)
                        .intermediate(name, VALIDITY)
                : CertificateAuthority.create(name, VALIDITY);
        try {
            Files.createDirectories(directory);
            this.client = Tls.ofClient(issue(Role.CLIENT, Founding.ADMIN, "tester"));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        nodes.forEach(node -> issue(Role.NODE, node.value(), node.value()));
    }

    private Path issue(Role role, String name, String file) {
        Profile profile = new Profile(
                new CertificateName(cluster, role, name).subject(),
                role == Role.NODE ? Purpose.NODE : Purpose.CLIENT,
                List.of());
        try {
            String pem = authority.issue(profile, VALIDITY).pem();
            if (!intermediate) {
                return write(directory.resolve(file + ".pem"), pem);
            }
            // The key, the holder's certificate, the intermediate CA's, the root's.
            String[] blocks = pem.split("(?=-----BEGIN)");
            Path own = Files.createDirectory(directory.resolve(file));
            write(own.resolve("tls.key"), blocks[0]);
            write(own.resolve("tls.crt"), blocks[1] + blocks[2]);
            write(own.resolve("ca.crt"), blocks[2]);
            return own;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static Path write(Path file, String text) throws IOException {
        Files.createFile(file, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
        return Files.writeString(file, text);
    }

    /** Has a file for each node. */
    public Path directory() {
        return directory;
    }

    /** As whom the tests connect: the first admin, in {@code tester.pem}. */
    public Tls client() {
        return client;
    }
}
