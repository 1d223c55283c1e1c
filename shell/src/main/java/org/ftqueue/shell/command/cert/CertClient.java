package org.ftqueue.shell.command.cert;

import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.ftqueue.certificate.Profile;
import org.ftqueue.shell.environment.ExitCode;
import org.ftqueue.shell.environment.Failure;
import org.ftqueue.shell.invocation.Invocation;
import org.ftqueue.shell.invocation.ShellCommand;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

@Command(
        name = "client",
        description = {
            "Create a client certificate, which authenticates a person or a program.",
            "Rights are granted to the name in it. Several people or programs may share one certificate.",
            CertificateTable.PLAIN
        },
        footer = {"", "Examples:", "  ftq cert client billing", "  ftq cert client 'Ann Lee' bob --days 30"})
final class CertClient extends ShellCommand {
    /** RFC 5280, appendix A. */
    private static final int LONGEST_NAME = 64;

    /** What would be the file of a node or of the authority. */
    private static final Pattern TAKEN = Pattern.compile("n?[0-9]+|" + CertificateDirectory.AUTHORITY);

    private static final Pattern NO_FILE_NAME = Pattern.compile("\\..*|.*[/\\p{Cntrl}].*", Pattern.DOTALL);

    @Parameters(paramLabel = "NAME", arity = "1..*", description = "Client name, also used as the file name.")
    private List<String> names;

    @Mixin
    private Issuing issuing;

    @Override
    protected ExitCode run(Invocation shell) throws IOException {
        names.forEach(CertClient::check);
        return issuing.run(shell, cluster -> {
            Map<String, Profile> profiles = new LinkedHashMap<>();
            for (String name : names) {
                profiles.put(name, Identities.client(cluster, name));
            }
            return profiles;
        });
    }

    private static void check(String name) {
        int length = name.codePointCount(0, name.length());
        if (name.isBlank() || length > LONGEST_NAME) {
            throw Failure.usage("a client's name has 1 to " + LONGEST_NAME + " characters, not "
                    + (name.isBlank() ? "none" : length));
        }
        if (TAKEN.matcher(name).matches()) {
            throw Failure.usage("a client cannot be called '" + name + "': that name is reserved for a node or the CA");
        }
        if (NO_FILE_NAME.matcher(name).matches()) {
            throw Failure.usage("a client's name is also its file name: '" + name
                    + "' must not begin with a dot, or contain slashes or control characters");
        }
    }
}
