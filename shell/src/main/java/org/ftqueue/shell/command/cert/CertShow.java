package org.ftqueue.shell.command.cert;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.ftqueue.shell.environment.Credentials;
import org.ftqueue.shell.environment.ExitCode;
import org.ftqueue.shell.environment.Failure;
import org.ftqueue.shell.invocation.Invocation;
import org.ftqueue.shell.invocation.ReadingCommand;
import org.ftqueue.tls.IdentityFile;
import org.ftqueue.tls.PemSource;
import org.ftqueue.tls.TlsFiles;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

@Command(
        name = "show",
        description = {
            "Show the subject, issuer and validity of the certificates in files.",
            "Use it to check files from your company's CA before a node uses them. A certificate that occurs in",
            "several files is shown once. Exit code 1 if a certificate has expired, is not valid yet, lacks an",
            "intermediate CA or has the wrong key usages.",
            CertificateTable.PLAIN
        },
        footer = {
            "",
            "Examples:",
            "  ftq cert show",
            "  ftq cert show /etc/ftqueue/n1.pem",
            "  ftq cert show tls.crt --private-key tls.key --authority ca.crt",
            "  ftq cert show company-root.crt -o json"
        })
final class CertShow extends ReadingCommand {
    @Parameters(paramLabel = "FILE", arity = "0..*", description = "Files to show (default: all in the directory).")
    private List<Path> files = List.of();

    @Override
    protected ExitCode run(Invocation shell) throws IOException {
        Credentials options = shell.options().credentials();
        List<TlsFiles> shown = new ArrayList<>();
        for (Path file : files.isEmpty() ? CertificateDirectory.of(shell).files() : files) {
            TlsFiles one = new TlsFiles(
                            PemSource.file(file),
                            options.privateKey().map(PemSource::file),
                            options.authority().map(PemSource::file))
                    .resolved();
            Failure.refuseDirectory(one.certificate().path().orElseThrow());
            shown.add(one);
        }
        List<ShownCertificate> certificates = CertificateTable.all(shown);
        shell.print(CertificateTable.of(certificates));
        if (!certificates.stream().allMatch(ShownCertificate::isGood)) {
            return ExitCode.REJECTED;
        }
        for (TlsFiles one : shown) {
            Optional<String> fault = CertificateFile.identity(one).flatMap(IdentityFile::chainFault);
            if (fault.isPresent()) {
                throw new Failure(ExitCode.REJECTED, one + ": " + fault.get());
            }
        }
        return ExitCode.APPLIED;
    }
}
