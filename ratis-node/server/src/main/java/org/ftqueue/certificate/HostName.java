package org.ftqueue.certificate;

import java.net.IDN;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.regex.Pattern;
import org.bouncycastle.asn1.DEROctetString;
import org.bouncycastle.asn1.x509.GeneralName;

/**
 * Under which a server can be reached: a DNS name or an IP address. No name is looked up.
 *
 * @param text as it was given
 */
public record HostName(String text) {
    private static final int LONGEST = 253;

    private static final Pattern IPV4 = Pattern.compile("((25[0-5]|2[0-4]\\d|1?\\d?\\d)(\\.(?!$)|$)){4}");
    private static final Pattern IPV6 = Pattern.compile("[0-9a-fA-F.]*:[0-9a-fA-F:.]*");
    private static final Pattern NUMBERS = Pattern.compile("[0-9.]+");
    /** With underscores, which names of containers have. A star may stand for the first part. */
    private static final Pattern NAME = Pattern.compile("(\\*\\.)?[\\w]([\\w-]*\\w)?(\\.[\\w]([\\w-]*\\w)?)*");

    /** @throws IllegalArgumentException if it is neither a name nor an address */
    public HostName {
        encode(text);
    }

    GeneralName generalName() {
        return encode(text);
    }

    private static GeneralName encode(String text) {
        if (IPV4.matcher(text).matches() || IPV6.matcher(text).matches()) {
            return new GeneralName(GeneralName.iPAddress, new DEROctetString(address(text)));
        }
        String name = ascii(text);
        if (name.length() > LONGEST
                || !NAME.matcher(name).matches()
                || NUMBERS.matcher(name).matches()) {
            throw neither(text);
        }
        return new GeneralName(GeneralName.dNSName, name);
    }

    private static byte[] address(String text) {
        try {
            return InetAddress.getByName(text).getAddress();
        } catch (UnknownHostException notAnAddress) {
            throw neither(text);
        }
    }

    private static String ascii(String text) {
        try {
            return IDN.toASCII(text);
        } catch (IllegalArgumentException notAName) {
            throw neither(text);
        }
    }

    private static IllegalArgumentException neither(String text) {
        return new IllegalArgumentException("'" + text + "' is neither a host name nor an IP address");
    }
}
