package org.ftqueue.tls;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import org.ftqueue.certificate.CertificateAuthority;
import org.ftqueue.certificate.HostName;
import org.ftqueue.certificate.Profile;
import org.ftqueue.certificate.Purpose;
import org.ftqueue.certificate.Validity;
import org.ftqueue.internal.tls.CertificateName;
import org.ftqueue.internal.tls.CertificateName.Role;

/** Identity files for tests: of cluster {@code jobs}, of cluster {@code other}, and of another one called {@code jobs}. */
public enum TestIdentities {
    N1(Authority.JOBS, Role.NODE, "n1", Time.GOOD),
    N2(Authority.JOBS, Role.NODE, "n2", Time.GOOD),
    N3(Authority.JOBS, Role.NODE, "n3", Time.GOOD),
    BILLING(Authority.JOBS, Role.CLIENT, "billing", Time.GOOD),
    EXPIRED(Authority.JOBS, Role.CLIENT, "billing", Time.OVER),
    FUTURE(Authority.JOBS, Role.CLIENT, "billing", Time.TO_COME),
    EXPIRED_NODE(Authority.JOBS, Role.NODE, "n1", Time.OVER),
    OTHER_NODE(Authority.OTHER, Role.NODE, "n1", Time.GOOD),
    OTHER_BILLING(Authority.OTHER, Role.CLIENT, "billing", Time.GOOD),
    NAMESAKE(Authority.JOBS_AGAIN, Role.CLIENT, "billing", Time.GOOD);

    private final String text;

    TestIdentities(Authority authority, Role role, String name, Time time) {
        Profile profile = new Profile(
                new CertificateName(authority.cluster, role, name).subject(),
                role == Role.NODE ? Purpose.NODE : Purpose.CLIENT,
                List.of(new HostName("localhost"), new HostName("127.0.0.1")));
        this.text = authority.authority.issue(profile, time.validity).pem();
    }

    private enum Time {
        GOOD("2020-01-01T00:00:00Z", "2120-01-01T00:00:00Z"),
        OVER("2020-01-01T00:00:00Z", "2021-01-01T00:00:00Z"),
        TO_COME("2100-01-01T00:00:00Z", "2120-01-01T00:00:00Z");

        private final Validity validity;

        Time(String from, String until) {
            this.validity = new Validity(Instant.parse(from), Instant.parse(until));
        }
    }

    private enum Authority {
        JOBS("jobs"),
        OTHER("other"),
        JOBS_AGAIN("jobs");

        private final String cluster;
        private final CertificateAuthority authority;

        Authority(String cluster) {
            this.cluster = cluster;
            this.authority = CertificateAuthority.create(
                    new CertificateName(cluster, Role.OTHER, "authority of " + cluster).subject(), Time.GOOD.validity);
        }
    }

    /** Puts it into the directory, under a name of its own. */
    public Path in(Path directory) {
        return at(directory.resolve(name().toLowerCase(Locale.ROOT) + ".pem"));
    }

    /** Puts it there, in one step and in place of what is there. */
    public Path at(Path file) {
        try {
            Path written = Files.writeString(file.resolveSibling(file.getFileName() + ".new"), text);
            Files.setPosixFilePermissions(written, PosixFilePermissions.fromString("rw-------"));
            return Files.move(written, file, StandardCopyOption.REPLACE_EXISTING);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
