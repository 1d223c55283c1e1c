package org.ftqueue.shell.command.cert;

import java.io.IOException;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.ftqueue.shell.render.Cell;
import org.ftqueue.shell.render.Column;
import org.ftqueue.shell.render.Result;
import org.ftqueue.shell.render.Table;
import org.ftqueue.tls.TlsFiles;

/** Certificates as all commands about them print them. */
final class CertificateTable {
    static final String PLAIN = "Plain output has three columns, separated by tabs: file, name, days left.";

    private static final Table<ShownCertificate> TABLE = new Table<ShownCertificate>()
            .column(Column.everywhere("file"), ShownCertificate::file)
            .column(Column.notPlain("role"), ShownCertificate::role)
            .column(Column.everywhere("name"), shown -> shown.name().name())
            .column(Column.notPlain("cluster").rank(1), ShownCertificate::cluster)
            .column(Column.notPlain("hosts").rank(2), shown -> new Cell.Names(shown.hosts()))
            .column(Column.notPlain("issuer").rank(3), ShownCertificate::issuer)
            .column(Column.notPlain("from").rank(4), ShownCertificate::from)
            .column(Column.notPlain("until").rank(1), ShownCertificate::until)
            .column(Column.everywhere("daysLeft").titled("days left"), ShownCertificate::daysLeft)
            .column(Column.notPlain("state"), ShownCertificate::state)
            .column(
                    Column.onlyData("serialNumber"),
                    shown -> shown.certificate().getSerialNumber().toString(16))
            .column(Column.onlyData("fingerprint"), ShownCertificate::fingerprint);

    private CertificateTable() {}

    /** All that are in the files, each once. */
    static List<ShownCertificate> all(List<TlsFiles> files) throws IOException {
        Instant now = Instant.now();
        Set<X509Certificate> seen = new HashSet<>();
        List<ShownCertificate> certificates = new ArrayList<>();
        for (TlsFiles file : files) {
            CertificateFile.read(file).stream()
                    .filter(seen::add)
                    .map(certificate ->
                            new ShownCertificate(file.certificate().path().orElseThrow(), certificate, now))
                    .forEach(certificates::add);
        }
        return certificates;
    }

    /** Those for whom the files were made. */
    static Result ofOwners(List<Path> files) throws IOException {
        Instant now = Instant.now();
        List<ShownCertificate> certificates = new ArrayList<>();
        for (Path file : files) {
            certificates.add(new ShownCertificate(
                    file, CertificateFile.read(TlsFiles.of(file)).get(0), now));
        }
        return of(certificates);
    }

    static Result of(List<ShownCertificate> certificates) {
        return TABLE.of("certificates", certificates);
    }
}
