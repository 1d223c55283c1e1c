package org.ftqueue.shell.command.doctor;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.UnknownHostException;
import org.ftqueue.shell.local.LocalHost;

/** The ports of this machine. */
final class LocalPorts {

    private LocalPorts() {}

    static PortsCheck.Use use(String host, int port) {
        InetAddress address;
        try {
            address = InetAddress.getByName(host);
        } catch (UnknownHostException e) {
            return PortsCheck.Use.UNKNOWN_HOST;
        }
        if (!LocalHost.has(address)) {
            return PortsCheck.Use.ELSEWHERE;
        }
        try (ServerSocket socket = new ServerSocket()) {
            socket.bind(new InetSocketAddress(address, port));
            return PortsCheck.Use.FREE;
        } catch (IOException taken) {
            return PortsCheck.Use.TAKEN;
        }
    }
}
