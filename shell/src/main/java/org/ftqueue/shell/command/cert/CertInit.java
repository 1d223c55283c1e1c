package org.ftqueue.shell.command.cert;

import java.io.IOException;
import java.util.List;
import org.ftqueue.certificate.CertificateAuthority;
import org.ftqueue.shell.environment.ExitCode;
import org.ftqueue.shell.invocation.Invocation;
import org.ftqueue.shell.invocation.ShellCommand;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

@Command(
        name = "init",
        description = {
            "Create a certificate authority (CA), which signs a cluster's node and client certificates.",
            "Anyone with certs/authority.pem can issue certificates. Nodes and clients do not need that file:",
            "keep it on one machine, or offline.",
            CertificateTable.PLAIN
        },
        footer = {
            "",
            "Examples:",
            "  ftq cert init --config cluster.yaml",
            "  ftq cert init --cluster orders --dir /etc/ftqueue/certs"
        })
final class CertInit extends ShellCommand {
    /** Renewing it means a new file for everybody, and nobody but its owner needs its key. */
    static final int DAYS = 3650;

    @Mixin
    private ForCluster cluster;

    @Mixin
    private LifetimeOption lifetime;

    @Option(
            names = "--force",
            description = "Overwrite an existing CA. The certificates that it issued are left without their CA.")
    private boolean force;

    @Override
    protected ExitCode run(Invocation shell) throws IOException {
        String name = cluster.required();
        CertificateDirectory directory = CertificateDirectory.of(shell);
        directory.requireFree(List.of(CertificateDirectory.AUTHORITY), force);
        CertificateAuthority authority = Identities.authority(name, lifetime.ofAuthority());
        return shell.print(CertificateTable.ofOwners(
                List.of(directory.write(CertificateDirectory.AUTHORITY, authority.identity()))));
    }
}
