package org.ftqueue;

import java.io.BufferedReader;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/** Connects to loopback ports as another user, through a proxy that this user runs. It needs root. Confined to one thread. */
public final class OtherUser implements AutoCloseable {
    /** The user's id, which needs no account. */
    public static final String ID = "54321";

    private static final String PROXY = """
            import socket, sys, threading
            def start(*call):
                threading.Thread(target=call[0], args=call[1:], daemon=True).start()
            def copy(source, target):
                try:
                    while data := source.recv(65536):
                        target.sendall(data)
                    target.shutdown(socket.SHUT_WR)
                except OSError:
                    target.close()
            def serve(port, target):
                while True:
                    caller = port.accept()[0]
                    node = socket.create_connection(("127.0.0.1", target))
                    start(copy, caller, node)
                    start(copy, node, caller)
            port = socket.create_server(("127.0.0.1", 0))
            start(serve, port, int(sys.argv[1]))
            print(port.getsockname()[1], flush=True)
            sys.stdin.read()
            """;

    private final List<Process> proxies = new ArrayList<>();

    /** Returns a port whose connections reach {@code target} as this user's. */
    public int at(int target) throws IOException {
        Process proxy = new ProcessBuilder(
                        "setpriv",
                        "--reuid=" + ID,
                        "--regid=" + ID,
                        "--clear-groups",
                        "/usr/bin/python3",
                        "-Ic",
                        PROXY,
                        Integer.toString(target))
                .directory(new File("/"))
                .redirectErrorStream(true)
                .start();
        proxies.add(proxy);
        BufferedReader output = proxy.inputReader(StandardCharsets.UTF_8);
        return Integer.parseInt(String.valueOf(output.readLine()));
    }

    @Override
    public void close() {
        proxies.forEach(Process::destroyForcibly);
    }
}
