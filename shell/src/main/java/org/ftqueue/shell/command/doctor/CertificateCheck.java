package org.ftqueue.shell.command.doctor;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.ftqueue.internal.text.ShellWord;
import org.ftqueue.internal.tls.CertificateName;
import org.ftqueue.tls.IdentityFile;
import org.ftqueue.tls.TlsFiles;

/**
 * The file with which a node proves who it is, or the person who runs this.
 *
 * @param now when it is looked at
 */
record CertificateCheck(TlsFiles file, Instant now) implements Check {
    /** Time enough to renew it, also for somebody who is away for some weeks. */
    private static final Duration WARNING = Duration.ofDays(30);

    @Override
    public String name() {
        return "certificate";
    }

    @Override
    public String subject() {
        return file.toString();
    }

    @Override
    public List<Finding> examine() {
        try {
            IdentityFile identity = IdentityFile.read(file);
            Optional<Path> keyFile = file.keySource().path();
            return (keyFile.isPresent() ? IdentityFile.warning(keyFile.get()) : Optional.<String>empty())
                    .map(exposed -> List.of(
                            judge(identity),
                            warning(exposed, "anyone who can read the key can act as that node or client")))
                    .orElseGet(() -> List.of(judge(identity)));
        } catch (IOException e) {
            return List.of(failed(e.getMessage(), "'ftq help cert' explains how to create a certificate"));
        }
    }

    private Finding judge(IdentityFile identity) {
        Instant end = identity.end();
        String whose = CertificateName.of(identity.certificate()).toString();
        String renew = "'ftq cert renew "
                + ShellWord.of(file.certificate().path().map(Object.class::cast).orElse("FILE"))
                + "' on the machine with the CA's key, or ask the issuing CA to renew it; for a bundle, repeat 'ftq init' and 'ftq node install'";
        if (now.isAfter(end)) {
            return failed("the certificate of " + whose + " expired on " + end, renew);
        }
        Optional<Instant> authorityEnd =
                identity.authorityEnd().filter(end::isAfter).filter(now.plus(WARNING)::isAfter);
        if (authorityEnd.isPresent()) {
            String replace =
                    "replace the CA, as operating/security.md says; Python, curl and Prometheus refuse an expired one";
            return now.isAfter(authorityEnd.get())
                    ? failed("the CA of " + whose + " expired on " + authorityEnd.get(), replace)
                    : warning("the CA of " + whose + " is valid only until " + authorityEnd.get(), replace);
        }
        Optional<String> fault = identity.chainFault();
        if (fault.isPresent()) {
            return warning(fault.get(), "nodes that trust the same CAs as this file refuse it");
        }
        String left = "the certificate of " + whose + " is valid until " + end + ", for "
                + Words.count(Duration.between(now, end).toDays(), "day");
        return now.plus(WARNING).isAfter(end) ? warning(left, renew) : ok(left);
    }
}
