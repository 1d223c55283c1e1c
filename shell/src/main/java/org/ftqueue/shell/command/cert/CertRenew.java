package org.ftqueue.shell.command.cert;

import java.io.IOException;
import java.nio.file.Path;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.ftqueue.certificate.CertificateAuthority;
import org.ftqueue.certificate.CertifiedKey;
import org.ftqueue.certificate.HostName;
import org.ftqueue.certificate.Profile;
import org.ftqueue.certificate.Purpose;
import org.ftqueue.certificate.Validity;
import org.ftqueue.internal.tls.CertificateName;
import org.ftqueue.shell.environment.ExitCode;
import org.ftqueue.shell.environment.Failure;
import org.ftqueue.shell.environment.Failures;
import org.ftqueue.shell.invocation.Invocation;
import org.ftqueue.shell.invocation.ShellCommand;
import org.ftqueue.shell.render.ErrorLines;
import org.ftqueue.tls.IdentityFile;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

@Command(
        name = "renew",
        description = {
            "Renew certificates: same names, a new key and a new validity period.",
            "Each file is replaced atomically, and the nodes and clients that use it reload it automatically.",
            "A replaced certificate stays valid; issued.txt beside the CA keeps its serial number.",
            "The CA keeps its key, so the certificates that it issued stay valid.",
            CertificateTable.PLAIN
        },
        footer = {
            "",
            "Examples:",
            "  ftq cert renew",
            "  ftq cert renew certs/n1.pem",
            "  ftq cert renew /etc/ftqueue/n1.pem --dir certs"
        })
final class CertRenew extends ShellCommand {
    /** DNS names and IP addresses (RFC 5280, 4.2.1.6). */
    private static final Set<Integer> HOST_TYPES = Set.of(2, 7);

    private static final String SERVER = "1.3.6.1.5.5.7.3.1";

    @Parameters(
            paramLabel = "FILE",
            arity = "0..*",
            description = "Files to renew (default: all in the directory, except the CA's).")
    private List<Path> files = List.of();

    @Mixin
    private LifetimeOption lifetime;

    @Override
    protected ExitCode run(Invocation shell) throws IOException {
        CertificateDirectory directory = CertificateDirectory.of(shell);
        List<Path> wanted = new ArrayList<>(files);
        if (wanted.isEmpty()) {
            wanted.addAll(directory.files());
            wanted.remove(directory.file(CertificateDirectory.AUTHORITY));
        }
        // All are read before one is written, and authorities are renewed before those that they certify.
        Map<Path, IdentityFile> authorities = new LinkedHashMap<>();
        Map<Path, IdentityFile> others = new LinkedHashMap<>();
        for (Path file : wanted) {
            Failure.refuseDirectory(file);
            IdentityFile identity = IdentityFile.read(file);
            (CertificateDirectory.isAuthority(identity.certificate()) ? authorities : others).put(file, identity);
        }
        for (Map.Entry<Path, IdentityFile> one : authorities.entrySet()) {
            CertificateDirectory.replace(one.getKey(), renewed(one.getValue()).pem());
        }
        if (!others.isEmpty()) {
            CertificateAuthority authority = directory.authority();
            Validity validity = lifetime.within(authority, shell);
            for (Map.Entry<Path, IdentityFile> one : others.entrySet()) {
                CertifiedKey issued = authority.issue(profile(one.getValue().certificate()), validity);
                X509Certificate old = one.getValue().certificate();
                list(directory, issued.certificate(), old, shell);
                CertificateDirectory.replace(
                        one.getKey(), trustingAsBefore(issued, one.getValue()).pem());
                if (!files.isEmpty()
                        && shell.output().forPeople()
                        && old.getNotAfter().toInstant().isAfter(Instant.now())) {
                    // Not as a suggestion, which would get --dir: here that names the CA, not a cluster.
                    new ErrorLines(shell.output().err()).remark(IssuedCertificates.remarkOnReplaced(old));
                }
            }
        }
        return shell.print(CertificateTable.ofOwners(wanted));
    }

    /** A CA on a read-only medium must still renew the files of other directories. */
    private static void list(
            CertificateDirectory directory, X509Certificate issued, X509Certificate old, Invocation shell) {
        try {
            IssuedCertificates.add(directory.path(), issued, Optional.of(old));
        } catch (IOException e) {
            shell.output()
                    .remark("ftq: warning: " + Failures.of(e).getMessage() + "; to revoke " + CertificateName.of(old)
                            + " later, note the serial numbers "
                            + old.getSerialNumber().toString(16) + " (old) and "
                            + issued.getSerialNumber().toString(16) + " (new)");
        }
    }

    private CertifiedKey renewed(IdentityFile authority) {
        X509Certificate certificate = authority.certificate();
        if (!authority.authorities().contains(certificate)) {
            throw Failure.configuration("the certificate of '"
                    + CertificateName.of(certificate).name() + "' was issued by another CA, which has to renew it");
        }
        return new CertificateAuthority(new CertifiedKey(authority.key(), List.of(certificate)))
                .renewed(lifetime.ofAuthority())
                .identity();
    }

    private static Profile profile(X509Certificate certificate) throws IOException {
        try {
            List<String> usages = certificate.getExtendedKeyUsage();
            Collection<List<?>> names = certificate.getSubjectAlternativeNames();
            return new Profile(
                    certificate.getSubjectX500Principal(),
                    usages != null && usages.contains(SERVER) ? Purpose.NODE : Purpose.CLIENT,
                    (names == null ? List.<List<?>>of() : names)
                            .stream()
                                    .filter(name -> HOST_TYPES.contains(name.get(0)))
                                    .map(name -> new HostName((String) name.get(1)))
                                    .toList());
        } catch (CertificateParsingException e) {
            throw new IOException("the names in a certificate are damaged", e);
        }
    }

    /** With every other authority that the file had: while one takes the place of another, both are trusted. */
    static CertifiedKey trustingAsBefore(CertifiedKey identity, IdentityFile old) {
        List<X509Certificate> chain = new ArrayList<>(identity.chain());
        old.authorities().stream()
                .filter(other ->
                        chain.stream().noneMatch(one -> one.getPublicKey().equals(other.getPublicKey())))
                .forEach(chain::add);
        return new CertifiedKey(identity.key(), chain);
    }
}
