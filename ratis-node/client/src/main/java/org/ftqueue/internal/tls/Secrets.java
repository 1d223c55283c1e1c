package org.ftqueue.internal.tls;

import java.util.regex.Pattern;
import org.ftqueue.internal.env.UserSecret;
import org.ftqueue.tls.AccessKey;

/** Removes secrets from messages. People paste a key where the name of its file belongs, and messages quote that name. */
public final class Secrets {
    private static final Pattern PEM = Pattern.compile("-----BEGIN (?:.*-----END [A-Z0-9 ]+-----|.*)", Pattern.DOTALL);

    /** Base64 of a PEM file, as in a Kubernetes secret, or of a DER sequence, as between the markers of a PEM block. */
    private static final Pattern BASE64 =
            Pattern.compile("(?<![A-Za-z0-9])(?:LS0tLS1|MI[GHI]|M[CEHI][4AEQc])[A-Za-z0-9+/=]{56}[A-Za-z0-9+/=\\s]*");

    private static final Pattern ACCESS_KEY =
            Pattern.compile("(" + AccessKey.PREFIX + "[0-9a-f]{8}_|" + UserSecret.PREFIX + ")[0-9a-f]+");

    /** To the end of the line or of its quotes, since a password may have any character. A long URL is hidden unread. */
    private static final Pattern DATABASE_URL = Pattern.compile(
            "(?i)((?:postgres(?:ql)?|postgis|pg?sql|timescale|mysql(?:-connector)?|trilogy|mariadb)[+\\w]{0,20}:/)"
                    + "(?=\\S{300}|\\S*(?:@|password)|/[^\\s/:\\[]*:(?!\\d+[/,])(?:.{300}|.*@))(?:.*(?=')|.*)");

    private Secrets() {}

    /** Returns the text with placeholders for PEM text, keys in Base64, access keys, users' secrets, and database URLs with a user or password. */
    public static String hide(String text) {
        String withoutPem = PEM.matcher(DATABASE_URL.matcher(text).replaceAll("$1/(hidden)"))
                .replaceAll("(PEM text)");
        String withoutKeys = ACCESS_KEY.matcher(withoutPem).replaceAll("$1(secret)");
        return BASE64.matcher(withoutKeys).replaceAll("(Base64 text)");
    }
}
