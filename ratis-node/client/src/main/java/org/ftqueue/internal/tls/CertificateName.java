package org.ftqueue.internal.tls;

import java.security.cert.X509Certificate;
import java.util.HashMap;
import java.util.Map;
import java.util.regex.Pattern;
import javax.naming.InvalidNameException;
import javax.naming.ldap.LdapName;
import javax.naming.ldap.Rdn;
import javax.security.auth.x500.X500Principal;

/**
 * What the subject of a certificate says: {@code O=CLUSTER, OU=nodes, CN=n1} is a node, every other certificate is a client's.
 *
 * @param cluster the organization; empty if there is none
 * @param role    what its holder may be
 * @param name    the common name: the id of a node, the name of a client; empty if there is none
 */
public record CertificateName(String cluster, Role role, String name) {
    private static final Pattern UNPRINTABLE = Pattern.compile("[\\p{C}\\p{Zl}\\p{Zp}]");
    private static final int LONGEST_SHOWN = 100;

    /** What the organizational unit says. */
    public enum Role {
        NODE("nodes"),
        CLIENT("clients"),
        /** A client as well, whose certificate was not made for a cluster in particular. */
        OTHER("");

        private final String unit;

        Role(String unit) {
            this.unit = unit;
        }
    }

    public static CertificateName of(X509Certificate certificate) {
        return of(certificate.getSubjectX500Principal());
    }

    public static CertificateName of(X500Principal subject) {
        Map<String, String> parts = new HashMap<>();
        try {
            for (Rdn part : new LdapName(subject.getName(X500Principal.RFC2253)).getRdns()) {
                // The most specific part of its kind counts. One that is no text has no meaning here.
                if (part.getValue() instanceof String text) {
                    parts.put(part.getType(), text);
                }
            }
        } catch (InvalidNameException impossible) {
            throw new IllegalArgumentException(subject + " is not a valid distinguished name", impossible);
        }
        return new CertificateName(
                parts.getOrDefault("O", ""), role(parts.getOrDefault("OU", "")), parts.getOrDefault("CN", ""));
    }

    private static Role role(String unit) {
        for (Role role : new Role[] {Role.NODE, Role.CLIENT}) {
            if (role.unit.equals(unit)) {
                return role;
            }
        }
        return Role.OTHER;
    }

    /** The subject that reads as this name. */
    public X500Principal subject() {
        return new X500Principal("CN=" + Rdn.escapeValue(name)
                + (role == Role.OTHER ? "" : ",OU=" + role.unit)
                + (cluster.isEmpty() ? "" : ",O=" + Rdn.escapeValue(cluster)));
    }

    /** For people: {@code node n1}, {@code client billing}. */
    @Override
    public String toString() {
        return (role == Role.NODE ? "node " : "client ") + (name.isEmpty() ? "without a name" : shown(name));
    }

    /** One short line, whatever a stranger wrote into a certificate. */
    public static String shown(String text) {
        String line = UNPRINTABLE.matcher(text).replaceAll("?");
        return line.length() > LONGEST_SHOWN ? line.substring(0, LONGEST_SHOWN) + "…" : line;
    }
}
