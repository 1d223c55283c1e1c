package org.ftqueue.internal.env;

import io.netty.handler.ssl.NotSslRecordException;
import java.security.cert.CertificateException;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.net.ssl.SSLException;

/** Why a handshake failed, in words for people who run servers and not TLS. */
public final class TlsFailure {
    /** What the other side says, if it says something, as the JDK and BoringSSL have it. */
    private static final Pattern ALERT = Pattern.compile("(?:fatal alert: |_ALERT_)(\\w+)");

    private TlsFailure() {}

    /** Empty if the connection broke: the next one may not. */
    static Optional<String> seenByClient(Throwable cause) {
        for (Throwable each = cause; each != null; each = each.getCause()) {
            if (each instanceof CertificateException) {
                return Optional.of(each.getMessage());
            }
        }
        if (cause instanceof NotSslRecordException) {
            return Optional.of("it does not speak TLS: connect without a certificate, or check the port");
        }
        return alert(cause).map(name -> "it refuses the TLS handshake (" + name + ")");
    }

    public static String seenByServer(Throwable cause) {
        return alert(cause)
                // Which alert it is says little, and depends on the library. The caller knows more, and tells its user.
                .map(name -> "it does not accept the certificate of this node")
                .orElseGet(() -> "the TLS handshake failed: " + cause.getMessage());
    }

    /** Returns whether the other side ended the handshake and said why. */
    static boolean isAlert(Throwable cause) {
        return alert(cause).isPresent();
    }

    private static Optional<String> alert(Throwable cause) {
        Matcher alert = ALERT.matcher(String.valueOf(cause.getMessage()));
        return cause instanceof SSLException && alert.find()
                ? Optional.of(alert.group(1).toLowerCase(Locale.ROOT))
                : Optional.empty();
    }
}
