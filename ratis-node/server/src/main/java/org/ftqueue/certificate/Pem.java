package org.ftqueue.certificate;

import java.nio.charset.StandardCharsets;
import java.util.Base64;

/** Bytes as text between two lines that say what they are (RFC 7468). */
final class Pem {
    private static final int LINE = 64;

    private Pem() {}

    static String text(String label, byte[] content) {
        String base64 = Base64.getMimeEncoder(LINE, "\n".getBytes(StandardCharsets.US_ASCII))
                .encodeToString(content);
        return "-----BEGIN " + label + "-----\n" + base64 + "\n-----END " + label + "-----\n";
    }
}
