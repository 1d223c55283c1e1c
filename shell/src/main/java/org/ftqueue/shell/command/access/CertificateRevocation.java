package org.ftqueue.shell.command.access;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.ftqueue.api.AccessCommand;
import org.ftqueue.api.Identity;
import org.ftqueue.api.RevokedCertificate;
import org.ftqueue.config.HomePath;
import org.ftqueue.internal.chat.Replies;
import org.ftqueue.internal.tls.CertificateName;
import org.ftqueue.internal.tls.PemContent;
import org.ftqueue.shell.command.cert.IssuedCertificates;
import org.ftqueue.shell.environment.ClusterView;
import org.ftqueue.shell.environment.ExitCode;
import org.ftqueue.shell.environment.Failure;
import org.ftqueue.shell.invocation.Invocation;
import org.ftqueue.shell.invocation.Operations;
import org.ftqueue.shell.invocation.ReadingCommand;
import org.ftqueue.shell.invocation.ShellCommand;
import org.ftqueue.shell.render.Column;
import org.ftqueue.shell.render.Field;
import org.ftqueue.shell.render.Table;
import org.ftqueue.tls.Tls;
import org.ftqueue.tls.TlsFiles;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The commands that change and list the revoked certificates. */
final class CertificateRevocation {
    private static final String WHICH = "The certificate's file, or its serial number in hexadecimal.";

    /** A member that is only slow must not pass for one that is down. */
    private static final Duration HANDSHAKE_TIMEOUT = Duration.ofSeconds(5);

    private CertificateRevocation() {}

    /** {@code ftq access revoke-certificate}. */
    @Command(
            name = "revoke-certificate",
            description = {
                "Revoke the certificate of a client or node. Its open connections are closed.",
                "Other certificates with the same name stay valid; it names those in the CA's issued.txt.",
                "Refused if a member uses it and the other members have no quorum, unless --force is given."
            },
            footer = {
                "",
                "Examples:",
                "  ftq access revoke-certificate certs/ann.pem",
                "  ftq access revoke-certificate 5F:3A:9C:01 --note 'lost laptop'"
            })
    static final class Revoke extends ShellCommand {
        @Parameters(paramLabel = "CERTIFICATE", description = WHICH)
        private String certificate = "";

        @Option(
                names = "--note",
                paramLabel = "TEXT",
                description = "Note to show in the revocation list (default: the name in the file).")
        private @Nullable String note;

        @Option(names = "--force", description = "Revoke even if the remaining members have no quorum.")
        private boolean force;

        @Override
        protected ExitCode run(Invocation shell) throws IOException {
            RevokedCertificate named = named(shell, certificate);
            String text = note == null ? named.note() : note;
            RevokedCertificate revoked = Invocation.checked(() -> new RevokedCertificate(named.serialNumber(), text));
            Set<String> refused = new HashSet<>(Set.of(revoked.serialNumber()));
            Optional<Tls> tls = shell.cluster().nodes().get(0).tls();
            if (tls.isPresent()) {
                // This read comes first: it is refused unless the caller is an admin and the level is high enough.
                list(new Operations(shell).read(new AccessCommand.Query.RevokedCertificates()))
                        .forEach(earlier -> refused.add(earlier.serialNumber()));
                if (!force) {
                    requireQuorumWithout(shell, revoked.serialNumber(), refused);
                }
            }
            ExitCode code = AccessCommands.change(
                    shell,
                    new AccessCommand.RevokeCertificate(revoked),
                    Field.notPlain("serialNumber", revoked.serialNumber()));
            IssuedCertificates.find(placesOfTheList(shell, tls), named.serialNumber())
                    .remarksOn(named, refused, Instant.now())
                    .forEach(shell.output()::remark);
            return code;
        }

        /** Returns the directory of the named file, the usual one of a CA, and that of the caller's certificate. */
        private List<Path> placesOfTheList(Invocation shell, Optional<Tls> tls) {
            Path file = HomePath.of(certificate, shell.environment().variables());
            List<Path> places = new ArrayList<>(List.of(Path.of("certs")));
            places.add(Files.exists(file) ? 0 : 1, file.resolveSibling(""));
            tls.flatMap(own -> own.files().certificate().path()).ifPresent(own -> places.add(own.resolveSibling("")));
            return places;
        }

        /** A cluster without a quorum cannot reinstate the certificate. A single node has no peer that would refuse it. */
        private static void requireQuorumWithout(Invocation shell, String serialNumber, Set<String> revoked) {
            List<ClusterView.Member> members = ClusterView.of(
                            shell.cluster(), Collections.min(List.of(shell.deadline(), HANDSHAKE_TIMEOUT)))
                    .members();
            Optional<ClusterView.Member> holder = members.stream()
                    .filter(member -> shownBy(member).equals(Optional.of(serialNumber)))
                    .findFirst();
            long left = members.stream()
                    .flatMap(member -> shownBy(member).stream())
                    .filter(shown -> !revoked.contains(shown))
                    .count();
            if (holder.isPresent() && members.size() > 1 && left <= members.size() / 2) {
                String node = holder.get().name();
                throw new Failure(
                        ExitCode.REJECTED,
                        "member " + node + " uses this certificate; without it " + left + " of " + members.size()
                                + " members are left, and the cluster stops; give " + node
                                + " a new certificate first, or add --force");
            }
        }

        /** Returns the serial number of the member's certificate; empty if it does not answer. */
        private static Optional<String> shownBy(ClusterView.Member member) {
            return member.status()
                    .flatMap(answered -> member.address().tls())
                    .flatMap(tls -> tls.certificateOf(member.name()))
                    .map(shown -> shown.getSerialNumber().toString(16));
        }
    }

    /** {@code ftq access reinstate-certificate}. */
    @Command(
            name = "reinstate-certificate",
            description = "Remove a certificate from the revocation list, after a mistake or when it has expired.",
            footer = {
                "",
                "Examples:",
                "  ftq access revoked-certificates",
                "  ftq access reinstate-certificate 5f3a9c01"
            })
    static final class Reinstate extends ShellCommand {
        @Parameters(paramLabel = "CERTIFICATE", description = WHICH)
        private String certificate = "";

        @Override
        protected ExitCode run(Invocation shell) throws IOException {
            String serialNumber = named(shell, certificate).serialNumber();
            return AccessCommands.change(
                    shell,
                    new AccessCommand.ReinstateCertificate(serialNumber),
                    Field.notPlain("serialNumber", serialNumber));
        }
    }

    /** {@code ftq access revoked-certificates}. */
    @Command(
            name = "revoked-certificates",
            description = {
                "List the revoked certificates.",
                "Plain output has two columns, separated by tabs: serial number, note."
            },
            footer = {"", "Examples:", "  ftq access revoked-certificates", "  ftq access revoked-certificates -o json"
            })
    static final class Listing extends ReadingCommand {
        @Override
        protected ExitCode run(Invocation shell) {
            Operations.Done done = new Operations(shell).read(new AccessCommand.Query.RevokedCertificates());
            Table<RevokedCertificate> table = new Table<RevokedCertificate>()
                    .column(Column.everywhere("serialNumber").titled("serial number"), RevokedCertificate::serialNumber)
                    .column(Column.everywhere("note"), RevokedCertificate::note);
            return shell.print(table.of("certificates", list(done), done.position()));
        }
    }

    private static List<RevokedCertificate> list(Operations.Done read) {
        return Replies.revokedCertificates(read.applied());
    }

    /** Reads a file, or else a serial number. */
    private static RevokedCertificate named(Invocation shell, String word) throws IOException {
        Path file =
                Invocation.checked(() -> HomePath.of(word, shell.environment().variables()));
        if (!Files.exists(file)) {
            try {
                return new RevokedCertificate(RevokedCertificate.parseSerialNumber(word), "");
            } catch (IllegalArgumentException e) {
                throw Failure.usage("there is no file '" + word + "', and " + e.getMessage());
            }
        }
        List<X509Certificate> found =
                PemContent.read(TlsFiles.of(file).resolved().certificate()).certificates();
        if (found.isEmpty() || found.get(0).getBasicConstraints() >= 0) {
            throw Failure.configuration(file + " does not begin with the certificate of a client or node; to distrust"
                    + " a CA, remove it from the files of the nodes");
        }
        String name = CertificateName.of(found.get(0)).toString();
        return Invocation.checked(() ->
                new RevokedCertificate(found.get(0).getSerialNumber().toString(16), Identity.isName(name) ? name : ""));
    }
}
