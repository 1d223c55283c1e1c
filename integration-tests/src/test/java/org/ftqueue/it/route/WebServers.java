package org.ftqueue.it.route;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Stream;
import org.ftqueue.FreePorts;
import org.ftqueue.api.ItemId;
import org.ftqueue.client.NodeAddress;
import org.ftqueue.it.process.ClassArchive;
import org.ftqueue.it.process.Python;
import org.ftqueue.it.process.TestCluster;
import org.ftqueue.it.sqs.SqsPrograms;

/** Debian's nginx in front of PHP-FPM, and Go's server, with the routes in {@code src/test/route}. For one thread. */
final class WebServers implements AutoCloseable {
    private static final Path SOURCES = Python.repository().resolve("integration-tests/src/test/route");

    final int http = FreePorts.take();
    final int https = FreePorts.take();
    final int go = FreePorts.take();
    final SqsPrograms programs;

    private final Path directory;
    private Process nginx;
    private String trustOptions = "";

    WebServers(Path directory) {
        this.directory = directory;
        programs = new SqsPrograms(directory, SqsPrograms.freeEndpoint());
        programs.set("DIRECTORY", directory);
        programs.set("FTQ_URL_SECRET", TestRoute.SECRET);
    }

    /** The certificate is valid for localhost, and workers trust it. */
    void startPhp() throws IOException, InterruptedException {
        Files.createDirectory(directory.resolve("running"));
        programs.start("sh", "-ec", """
                openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=localhost -keyout route.key -out route.pem
                "$JAVA_HOME/bin/keytool" -importcert -noprompt -file route.pem -keystore trust.p12 -storepass trusted
                """).finish();
        trustOptions = " -Djavax.net.ssl.trustStore=trust.p12 -Djavax.net.ssl.trustStorePassword=trusted";
        Files.writeString(
                directory.resolve("nginx.conf"),
                Files.readString(SOURCES.resolve("nginx.conf"))
                        .replace("@HTTP@", Integer.toString(http))
                        .replace("@HTTPS@", Integer.toString(https))
                        .replace("@SOURCES@", SOURCES.toString()));
        programs.start("/usr/sbin/php-fpm8.2", "-F", "-R", "-p", directory, "-y", SOURCES.resolve("php-fpm.conf"));
        startProxy();
    }

    void startGo() throws IOException {
        programs.start("go", "run", SOURCES.resolve("jobs.go"), "127.0.0.1:" + go);
    }

    void startProxy() throws IOException {
        nginx = programs.start("/usr/sbin/nginx", "-p", directory, "-e", "stderr", "-c", "nginx.conf")
                .process();
    }

    /** Closes all its connections at once. */
    void stopProxy() {
        nginx.destroy();
        nginx.onExit().join();
    }

    void reloadProxy() throws IOException, InterruptedException {
        programs.start("kill", "-HUP", nginx.pid()).finish();
    }

    /** Starts {@code ftq work} with these words, which are separated by spaces. */
    SqsPrograms.Running work(TestCluster cluster, String words) throws IOException {
        Map<String, String> variables = ClassArchive.variables(cluster.distribution());
        variables.forEach(programs::set);
        programs.set("FTQ_CLI_OPTS", variables.getOrDefault("FTQ_CLI_OPTS", "") + trustOptions);
        programs.set("FTQ_CONNECT", NodeAddress.join(cluster.addresses()));
        return programs.start(Stream.concat(
                        Stream.of(cluster.distribution().home().resolve("bin/ftq"), "work"),
                        Stream.of(words.split(" ")))
                .toArray());
    }

    boolean isRunning(ItemId job) {
        return Files.exists(directory.resolve("running/" + job));
    }

    /** Returns whether a job has reached PHP on a reused connection since the last call. */
    boolean sawReuse() throws IOException {
        return Files.deleteIfExists(directory.resolve("reused"));
    }

    /** Lets the jobs with the body "held" end. */
    void release() throws IOException {
        Files.createFile(directory.resolve("release"));
    }

    @Override
    public void close() {
        programs.close();
    }
}
