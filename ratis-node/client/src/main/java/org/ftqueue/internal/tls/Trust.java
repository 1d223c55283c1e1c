package org.ftqueue.internal.tls;

import java.security.GeneralSecurityException;
import java.security.cert.CertPathBuilderException;
import java.security.cert.CertPathValidatorException;
import java.security.cert.CertPathValidatorException.BasicReason;
import java.security.cert.CertificateException;
import java.security.cert.PKIXBuilderParameters;
import java.security.cert.PKIXReason;
import java.security.cert.TrustAnchor;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.Date;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import javax.net.ssl.CertPathTrustManagerParameters;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509TrustManager;
import org.jspecify.annotations.Nullable;

/**
 * Checks certificate chains against trust anchors, with the JDK's PKIX trust manager (RFC 5280). A client's certificate must
 * allow TLS client authentication, a node's also TLS server authentication. Thread-safe.
 */
public final class Trust {
    /** How {@link #subject} begins. */
    static final String SUBJECT = "the certificate of ";

    private static final int MAX_REMEMBERED = 1_000;
    private static final int MAX_REMEMBERED_LENGTH = 4;

    /** The time to search a path grows with the fifth power of this. The JDK's TLS has the same limit, BoringSSL has none. */
    private static final int MAX_CHAIN_LENGTH = 10;

    /** The key exchange that the JDK names for TLS 1.3. It requires the key usage digitalSignature. */
    private static final String KEY_EXCHANGE = "UNKNOWN";

    private static final int DIGITAL_SIGNATURE = 0;
    private static final int KEY_CERT_SIGN = 5;
    private static final String ANY_PURPOSE = "2.5.29.37.0";
    private static final String SERVER_AUTH = "1.3.6.1.5.5.7.3.1";
    private static final String CLIENT_AUTH = "1.3.6.1.5.5.7.3.2";

    private final List<X509Certificate> anchors;

    /** Chains that passed. To check signatures takes as long as the rest of a handshake. */
    private final Set<List<X509Certificate>> passed = ConcurrentHashMap.newKeySet();

    /** Creates the check with at least one anchor. They need not be self-signed. */
    public Trust(List<X509Certificate> anchors) {
        this.anchors = anchors;
    }

    /** Returns one line that says why the chain, which begins with the holder's certificate, is refused; empty if it is valid. */
    public Optional<String> fault(List<X509Certificate> chain) {
        return fault(chain, Instant.now());
    }

    /** Returns the same for another time than the machine's. */
    public Optional<String> fault(List<X509Certificate> chain, Instant now) {
        if (chain.size() > MAX_CHAIN_LENGTH) {
            return Optional.of(subject(chain) + " comes in a chain of " + chain.size()
                    + " certificates, and the limit is " + MAX_CHAIN_LENGTH + "; keep only its own intermediate CAs");
        }
        boolean inDate = dateFault(chain, now).isEmpty();
        if (inDate && passed.contains(chain)) {
            return Optional.empty();
        }
        Optional<String> fault = dateFault(chain.subList(0, 1), now).or(() -> pathFault(chain, now));
        if (fault.isEmpty() && inDate && chain.size() <= MAX_REMEMBERED_LENGTH) {
            if (passed.size() >= MAX_REMEMBERED) {
                passed.clear();
            }
            passed.add(List.copyOf(chain));
        }
        return fault;
    }

    /** Returns why a peer is refused that presents a trusted CA's certificate as its own. The JDK checks no key usage of those. */
    public Optional<String> anchorUsageFault(List<X509Certificate> chain) {
        X509Certificate own = chain.get(0);
        if (!anchors.contains(own)) {
            return Optional.empty();
        }
        boolean node = CertificateName.of(own).role() == CertificateName.Role.NODE;
        try {
            List<String> purposes = own.getExtendedKeyUsage();
            boolean signs = own.getKeyUsage() == null || own.getKeyUsage()[DIGITAL_SIGNATURE];
            boolean allowed = purposes == null
                    || purposes.contains(ANY_PURPOSE)
                    || (purposes.contains(CLIENT_AUTH) && (!node || purposes.contains(SERVER_AUTH)));
            return signs && allowed ? Optional.empty() : Optional.of(usageFault(chain, node, "it is a trusted CA's"));
        } catch (CertificateException e) {
            return Optional.of(usageFault(chain, node, e.getMessage()));
        }
    }

    /** Returns which certificate of the chain has expired or is not valid yet; empty if none. */
    public static Optional<String> dateFault(List<X509Certificate> chain) {
        return dateFault(chain, Instant.now());
    }

    private static Optional<String> dateFault(List<X509Certificate> chain, Instant now) {
        for (int i = 0; i < chain.size(); i++) {
            Instant from = chain.get(i).getNotBefore().toInstant();
            Instant until = chain.get(i).getNotAfter().toInstant();
            if (now.isAfter(until) || now.isBefore(from)) {
                String subject = (i == 0 ? "" : "an intermediate CA of ") + subject(chain);
                return Optional.of(
                        now.isAfter(until)
                                ? subject + " expired on " + until + "; it needs a new one"
                                : subject + " is not valid before " + from + "; check the clocks of both machines");
            }
        }
        return Optional.empty();
    }

    /** Returns the words with which messages about the chain begin. */
    public static String subject(List<X509Certificate> chain) {
        return SUBJECT + CertificateName.of(chain.get(0));
    }

    private Optional<String> pathFault(List<X509Certificate> chain, Instant now) {
        boolean node = CertificateName.of(chain.get(0)).role() == CertificateName.Role.NODE;
        X509Certificate[] path = chain.toArray(X509Certificate[]::new);
        try {
            X509TrustManager pkix = pkix(now);
            if (node) {
                pkix.checkServerTrusted(path, KEY_EXCHANGE);
            }
            pkix.checkClientTrusted(path, KEY_EXCHANGE);
            return Optional.empty();
        } catch (CertificateException e) {
            Throwable cause = e.getCause();
            return anchorFault(chain)
                    .or(() -> cause == null
                            ? Optional.of(usageFault(chain, node, e.getMessage()))
                            : dateFault(chain, now).or(() -> Optional.of(issuerFault(chain, cause))));
        } catch (GeneralSecurityException e) {
            return Optional.of(subject(chain) + " cannot be checked: " + e.getMessage());
        }
    }

    /** Returns the fault if the chain names an anchor that may not issue certificates. Version 1 has no extensions to say so. */
    private Optional<String> anchorFault(List<X509Certificate> chain) {
        return anchors.stream()
                .filter(anchor -> anchor.getVersion() >= 3
                        && (anchor.getBasicConstraints() < 0
                                || (anchor.getKeyUsage() != null && !anchor.getKeyUsage()[KEY_CERT_SIGN])))
                .map(X509Certificate::getSubjectX500Principal)
                .filter(name -> chain.stream()
                        .anyMatch(each -> each.getIssuerX500Principal().equals(name)))
                .findFirst()
                .map(
                        name -> subject(chain) + " leads to '" + CertificateName.shown(name.getName())
                                + "', which is not a CA; issue that again with basicConstraints CA:TRUE and the key usage keyCertSign");
    }

    private Set<TrustAnchor> trustAnchors() {
        return anchors.stream().map(anchor -> new TrustAnchor(anchor, null)).collect(Collectors.toSet());
    }

    private X509TrustManager pkix(Instant now) throws GeneralSecurityException {
        PKIXBuilderParameters parameters = new PKIXBuilderParameters(trustAnchors(), null);
        parameters.setDate(Date.from(now));
        parameters.setRevocationEnabled(false);
        TrustManagerFactory factory = TrustManagerFactory.getInstance("PKIX");
        factory.init(new CertPathTrustManagerParameters(parameters));
        return (X509TrustManager) factory.getTrustManagers()[0];
    }

    private static String usageFault(List<X509Certificate> chain, boolean node, @Nullable String detail) {
        return subject(chain) + " was issued for another purpose ("
                + CertificateName.shown(String.valueOf(detail))
                + "); it needs a new one with the key usages digitalSignature" + (node ? ", serverAuth" : "")
                + " and clientAuth";
    }

    private static String issuerFault(List<X509Certificate> chain, Throwable cause) {
        boolean unknownIssuer = cause instanceof CertPathBuilderException
                || (cause instanceof CertPathValidatorException invalid
                        && (invalid.getReason() == PKIXReason.NO_TRUST_ANCHOR
                                || invalid.getReason() == BasicReason.INVALID_SIGNATURE));
        String issuer =
                CertificateName.shown(chain.get(0).getIssuerX500Principal().getName());
        return subject(chain) + " was signed by '" + issuer + "', "
                + (unknownIssuer
                        ? "which is not a trusted CA"
                                + (chain.size() == 1 ? "; if that is an intermediate CA, append its certificate" : "")
                        : "and fails verification: " + CertificateName.shown(String.valueOf(cause.getMessage())));
    }
}
