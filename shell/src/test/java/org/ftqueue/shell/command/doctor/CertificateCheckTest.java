package org.ftqueue.shell.command.doctor;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.ftqueue.certificate.CertificateAuthority;
import org.ftqueue.certificate.Profile;
import org.ftqueue.certificate.Purpose;
import org.ftqueue.certificate.Validity;
import org.ftqueue.internal.tls.CertificateName;
import org.ftqueue.internal.tls.CertificateName.Role;
import org.ftqueue.tls.TlsFiles;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CertificateCheckTest {
    private static final Instant START = Instant.parse("2026-01-01T00:00:00Z");
    private static final Validity YEAR = Validity.lasting(Duration.ofDays(365), START);

    @TempDir
    private Path directory;

    private Path file;

    @BeforeEach
    void certify() throws IOException {
        String pem = CertificateAuthority.create(new CertificateName("orders", Role.OTHER, "authority").subject(), YEAR)
                .issue(
                        new Profile(new CertificateName("orders", Role.NODE, "n1").subject(), Purpose.NODE, List.of()),
                        YEAR)
                .pem();
        file = Files.writeString(directory.resolve("n1.pem"), pem);
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-------"));
    }

    private List<Finding> after(int days) {
        return new CertificateCheck(TlsFiles.of(file), START.plus(Duration.ofDays(days))).examine();
    }

    @ParameterizedTest
    @CsvSource({"0, OK", "334, OK", "336, WARNING", "364, WARNING", "366, FAILED"})
    void oneThatEndsIsToldInTime(int days, Verdict verdict) {
        assertThat(after(days)).extracting(Finding::verdict).containsExactly(verdict);
    }

    @ParameterizedTest
    @CsvSource({"0, OK, the certificate", "80, WARNING, the CA", "101, FAILED, the CA"})
    void aRootThatExpiresBeforeTheCertificateIsToldInTime(int days, Verdict verdict, String subject)
            throws IOException {
        CertificateAuthority root = CertificateAuthority.create(
                new CertificateName("orders", Role.OTHER, "authority").subject(),
                Validity.lasting(Duration.ofDays(100), START));
        Files.writeString(
                file,
                root.issue(
                                new Profile(
                                        new CertificateName("orders", Role.NODE, "n1").subject(),
                                        Purpose.NODE,
                                        List.of()),
                                YEAR)
                        .pem());

        assertThat(after(days)).extracting(Finding::verdict).containsExactly(verdict);
        assertThat(after(days).get(0).finding()).startsWith(subject + " of node n1");
    }

    @Test
    void itTellsWhoseAndUntilWhen() {
        assertThat(after(365 - 12).get(0).finding())
                .isEqualTo("the certificate of node n1 is valid until 2027-01-01T00:00:00Z, for 12 days");
    }

    @Test
    void aKeyThatAllCanReadIsWarnedOf() throws IOException {
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-r--r--"));
        assertThat(after(0)).extracting(Finding::verdict).containsExactly(Verdict.OK, Verdict.WARNING);
    }

    @Test
    void aFileThatCannotBeUsedHasFailed() throws IOException {
        Files.writeString(file, "nothing");
        assertThat(after(0)).extracting(Finding::verdict).containsExactly(Verdict.FAILED);
    }
}
