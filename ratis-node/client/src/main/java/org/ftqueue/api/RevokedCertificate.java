package org.ftqueue.api;

import java.math.BigInteger;
import java.util.regex.Pattern;

/**
 * A certificate that the nodes refuse. It is named by its serial number, which its holder cannot change, unlike its fingerprint.
 *
 * @param serialNumber in lower-case hexadecimal, without leading zeros
 * @param note         for people, at most {@link Identity#MAX_NAME_BYTES} bytes of UTF-8; may be empty
 * @hidden
 */
@SuppressWarnings("InvalidBlockTag") // Error Prone does not know @hidden.
public record RevokedCertificate(String serialNumber, String note) {
    /** How many a cluster keeps. */
    public static final int MAX_COUNT = 2_000;

    /** RFC 5280 allows 20 bytes. Some CAs have issued longer numbers, and negative ones. */
    private static final Pattern SERIAL_NUMBER = Pattern.compile("0|-?[1-9a-f][0-9a-f]{0,63}");

    private static final Pattern AS_PRINTED = Pattern.compile("-?[0-9a-fA-F]{1,66}");

    /** Refuses a serial number in another form, and a note that is too long. */
    public RevokedCertificate {
        requireSerialNumber(serialNumber);
        if (!note.isEmpty() && !Identity.isName(note)) {
            throw new IllegalArgumentException(
                    "a note has at most " + Identity.MAX_NAME_BYTES + " bytes and no control characters");
        }
    }

    /**
     * Returns a serial number in the form that this record has. Accepts hexadecimal digits of either case, with colons or
     * spaces between them, and {@code 0x} or {@code serial=} before them.
     *
     * @throws IllegalArgumentException if it is none
     */
    public static String parseSerialNumber(String text) {
        String digits = text.strip().replaceFirst("^(serial=|0x)", "").replaceAll("[: ]", "");
        return requireSerialNumber(AS_PRINTED.matcher(digits).matches() ? new BigInteger(digits, 16).toString(16) : "");
    }

    /**
     * Returns the text, if it is a serial number in the form that this record has.
     *
     * @throws IllegalArgumentException if it is none
     */
    public static String requireSerialNumber(String text) {
        if (!SERIAL_NUMBER.matcher(text).matches()) {
            throw new IllegalArgumentException(
                    "a serial number has 1 to 64 hexadecimal digits; 'ftq cert show FILE -o json' prints it");
        }
        return text;
    }
}
