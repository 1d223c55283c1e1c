package org.ftqueue.it.bench;

import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.ftqueue.client.NodeAddress;
import org.ftqueue.it.process.Distribution;

/**
 * Runs {@link FtqTarget} on the client library of a distribution, in this JVM. It has a class loader of its own, which shares only the
 * JDK and {@link Target} with this program. Its threads live until the JVM exits.
 */
final class ClientLibrary {
    private final ClassLoader classes;

    ClientLibrary(Distribution distribution) throws IOException {
        List<URL> path = new ArrayList<>();
        path.add(FtqTarget.class.getProtectionDomain().getCodeSource().getLocation());
        for (Path jar : distribution.jars("")) {
            path.add(jar.toUri().toURL());
        }
        classes = new URLClassLoader(path.toArray(URL[]::new), ClassLoader.getPlatformClassLoader()) {
            @Override
            protected Class<?> findClass(String name) throws ClassNotFoundException {
                return name.startsWith(Target.class.getName())
                        ? ClientLibrary.class.getClassLoader().loadClass(name)
                        : super.findClass(name);
            }
        };
    }

    /** Opens connections to the node that leads. Blocks. */
    Target.Purgeable connect(List<NodeAddress> nodes, int connections) throws ReflectiveOperationException {
        Object addresses = classes.loadClass(NodeAddress.class.getName())
                .getMethod("parseList", String.class)
                .invoke(null, NodeAddress.join(nodes));
        return (Target.Purgeable) classes.loadClass(FtqTarget.class.getName())
                .getMethod("connect", List.class, int.class)
                .invoke(null, addresses, connections);
    }
}
