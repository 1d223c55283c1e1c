package org.ftqueue.certificate;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import javax.security.auth.x500.X500Principal;
import org.bouncycastle.asn1.x509.BasicConstraints;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.asn1.x509.KeyUsage;

/**
 * Whom a certificate is made for.
 *
 * @param hosts under which programs that compare names may reach it; may be empty
 */
public record Profile(X500Principal subject, Purpose purpose, List<HostName> hosts) {
    public Profile {
        Objects.requireNonNull(subject, "subject");
        Objects.requireNonNull(purpose, "purpose");
        hosts = List.copyOf(hosts);
    }

    /** Returns what a certificate or a signing request says about the holder. */
    List<Extension> extensions() throws IOException {
        List<Extension> extensions = new ArrayList<>(List.of(
                Extension.create(Extension.basicConstraints, true, new BasicConstraints(false)),
                Extension.create(Extension.keyUsage, true, new KeyUsage(KeyUsage.digitalSignature)),
                Extension.create(Extension.extendedKeyUsage, false, purpose.extendedKeyUsage())));
        if (!hosts.isEmpty()) {
            GeneralName[] names = hosts.stream().map(HostName::generalName).toArray(GeneralName[]::new);
            extensions.add(Extension.create(Extension.subjectAlternativeName, false, new GeneralNames(names)));
        }
        return extensions;
    }
}
