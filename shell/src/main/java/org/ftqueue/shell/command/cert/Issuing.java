package org.ftqueue.shell.command.cert;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.ftqueue.certificate.CertificateAuthority;
import org.ftqueue.certificate.Profile;
import org.ftqueue.certificate.SigningRequest;
import org.ftqueue.certificate.Validity;
import org.ftqueue.shell.environment.ExitCode;
import org.ftqueue.shell.environment.Failure;
import org.ftqueue.shell.invocation.Invocation;
import org.ftqueue.shell.render.Column;
import org.ftqueue.shell.render.Table;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** What making certificates for nodes and for clients has in common. */
final class Issuing {
    private record Requested(Path request, Path file) {}

    private static final Table<Requested> REQUESTS = new Table<Requested>()
            .column(Column.everywhere("request"), Requested::request)
            .column(Column.notPlain("file"), Requested::file);

    @Mixin
    private ForCluster cluster;

    @Mixin
    private LifetimeOption lifetime;

    @Option(names = "--force", description = "Overwrite existing files.")
    private boolean force;

    @Option(
            names = "--request",
            description = "Create a certificate signing request (CSR) for an external CA: n1.csr is the request, and "
                    + "n1.pem gets the private key. Append the CA's reply to n1.pem.")
    private boolean request;

    ForCluster cluster() {
        return cluster;
    }

    /** Makes them all or, if one of the files is there, none. */
    ExitCode run(Invocation shell, Function<String, Map<String, Profile>> profiles) throws IOException {
        CertificateDirectory directory = CertificateDirectory.of(shell);
        if (request) {
            return request(shell, directory, profiles.apply(cluster.required()));
        }
        CertificateAuthority authority = directory.authority();
        Map<String, Profile> wanted = profiles.apply(clusterOf(directory, authority));
        directory.requireFree(List.copyOf(wanted.keySet()), force);
        Validity validity = lifetime.within(authority, shell);
        List<Path> written = new ArrayList<>();
        for (Map.Entry<String, Profile> one : wanted.entrySet()) {
            written.add(directory.write(one.getKey(), authority.issue(one.getValue(), validity)));
        }
        return shell.print(CertificateTable.ofOwners(written));
    }

    private ExitCode request(Invocation shell, CertificateDirectory directory, Map<String, Profile> wanted)
            throws IOException {
        directory.requireFree(List.copyOf(wanted.keySet()), force);
        List<Requested> requested = new ArrayList<>();
        for (Map.Entry<String, Profile> one : wanted.entrySet()) {
            SigningRequest made = SigningRequest.create(one.getValue());
            Path key = directory.write(one.getKey() + CertificateDirectory.SUFFIX, made.pem());
            requested.add(new Requested(directory.write(one.getKey() + ".csr", made.text()), key));
        }
        return shell.print(REQUESTS.of("requests", requested));
    }

    private String clusterOf(CertificateDirectory directory, CertificateAuthority authority) {
        Optional<String> given = cluster.name();
        Optional<String> known = ShownCertificate.clusterOf(authority.identity().certificate());
        if (given.isPresent() && known.isPresent() && !given.equals(known)) {
            throw Failure.usage(
                    "the CA in " + directory.path() + " belongs to cluster " + known.get() + ", not " + given.get());
        }
        return known.or(() -> given)
                .orElseThrow(() -> Failure.usage("for which cluster? The CA in " + directory.path()
                        + " does not say; add --cluster NAME, or --config FILE of the cluster"));
    }
}
