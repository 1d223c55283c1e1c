package org.ftqueue.shell.local;

import java.io.IOException;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.UnknownHostException;

/** The addresses of this machine. */
public final class LocalHost {
    private LocalHost() {}

    /** Returns whether a node with this host would run here. Blocks to resolve the name. */
    public static boolean isHere(String host) {
        try {
            return has(InetAddress.getByName(host));
        } catch (UnknownHostException e) {
            return false;
        }
    }

    /** Returns whether a program on this machine can listen on the address. */
    public static boolean has(InetAddress address) {
        try {
            return address.isAnyLocalAddress()
                    || address.isLoopbackAddress()
                    || NetworkInterface.getByInetAddress(address) != null;
        } catch (IOException unknown) {
            return false;
        }
    }
}
