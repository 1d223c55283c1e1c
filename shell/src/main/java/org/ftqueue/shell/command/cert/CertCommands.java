package org.ftqueue.shell.command.cert;

import org.ftqueue.shell.environment.Trait;
import org.ftqueue.shell.invocation.CommandGroup;
import org.ftqueue.shell.invocation.Subcommands;
import picocli.CommandLine.Command;

/** {@code ftq cert}. */
@Command(
        name = "cert",
        description = "Create, show and renew the TLS certificates of nodes and clients.",
        footer = {
            "",
            "Each file contains a private key: anyone with the file can act as that node or client.",
            "The files are stored in --dir DIR (default: certs). Only the directory's owner can read them."
        })
@Subcommands({CertInit.class, CertNode.class, CertClient.class, CertShow.class, CertRenew.class})
public final class CertCommands extends CommandGroup implements Trait.OnThisMachine {}
