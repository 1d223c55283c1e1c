package org.ftqueue.env;

import java.io.IOException;

/** This machine does not have the address on which a server is to listen. DHCP, a VPN or the name service may still provide it. */
public final class AddressMissingException extends IOException {
    private static final long serialVersionUID = 1L;

    AddressMissingException(String host, int port, String why) {
        super("cannot listen on " + host + ":" + port + ": " + why);
    }
}
