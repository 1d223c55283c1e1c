package org.ftqueue.shell.environment;

import java.io.IOException;
import java.security.PublicKey;
import java.security.cert.X509Certificate;
import java.util.Collections;
import java.util.List;
import org.ftqueue.internal.discovery.ContextFile;
import org.ftqueue.internal.tls.PemContent;
import org.ftqueue.tls.PemSource;

/** Decides whether a new context may take the place and the name of a remembered one. */
final class SameContext {
    private static final List<ContextFile.Key> FILES = List.of(
            ContextFile.Key.CERTIFICATE_FILE,
            ContextFile.Key.PRIVATE_KEY_FILE,
            ContextFile.Key.AUTHORITY_FILE,
            ContextFile.Key.ACCESS_KEY_FILE);

    private SameContext() {}

    /** Returns whether both lead to one cluster: by its CA and name, by its id, or else by an address and its name. */
    static boolean hasCluster(ContextFile old, ContextFile next) {
        if (old.holdsIdentity() && next.holdsIdentity()) {
            return agree(old, next, ContextFile.Key.CLUSTER)
                    && !Collections.disjoint(publicKeys(old), publicKeys(next));
        }
        if (old.get(ContextFile.Key.CLUSTER_ID).isPresent()
                && old.get(ContextFile.Key.CLUSTER_ID).equals(next.get(ContextFile.Key.CLUSTER_ID))) {
            return true;
        }
        // A restored cluster has a new id.
        return agree(old, next, ContextFile.Key.CLUSTER)
                && !Collections.disjoint(
                        old.addresses(ContextFile.Key.ADDRESSES), next.addresses(ContextFile.Key.ADDRESSES));
    }

    /** Returns whether the old one has the same identity, perhaps with another key, or none. */
    static boolean hasIdentity(ContextFile old, ContextFile next) {
        if (old.holdsIdentity()) {
            return next.holdsIdentity() && old.get(ContextFile.Key.IDENTITY).equals(next.get(ContextFile.Key.IDENTITY));
        }
        return FILES.stream().allMatch(key -> old.get(key).isEmpty())
                || FILES.stream().allMatch(key -> old.get(key).equals(next.get(key)));
    }

    private static boolean agree(ContextFile one, ContextFile other, ContextFile.Key key) {
        return one.get(key).isEmpty()
                || other.get(key).isEmpty()
                || one.get(key).equals(other.get(key));
    }

    /** A CA that is renewed has another certificate, and the same key. */
    private static List<PublicKey> publicKeys(ContextFile context) {
        try {
            return PemContent.read(PemSource.text("the context", context.text())).certificates().stream()
                    .map(X509Certificate::getPublicKey)
                    .toList();
        } catch (IOException damaged) {
            return List.of();
        }
    }
}
