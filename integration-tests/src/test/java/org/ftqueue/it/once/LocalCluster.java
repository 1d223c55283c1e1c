package org.ftqueue.it.once;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.ftqueue.client.ClientOptions;
import org.ftqueue.client.FtqClient;
import org.ftqueue.it.terminal.InProcessFtq;
import org.ftqueue.it.terminal.UserEnvironment;

/** A cluster of {@code ftq local}, with a client. For one thread. */
final class LocalCluster implements AutoCloseable {
    private final Path directory;
    private final InProcessFtq ftq;
    private String connect;
    private FtqClient client;

    LocalCluster(Path directory) {
        this.directory = directory;
        this.ftq = new InProcessFtq(UserEnvironment.at(directory.resolveSibling("home")));
    }

    void start(String... options) {
        command(Stream.concat(Stream.of("local", "start"), Stream.of(options)).toArray(String[]::new));
        connect = String.join(",", texts("binary", "cluster", "status"));
        client = FtqClient.connect(ClientOptions.fromEnvironment(Map.of("FTQ_CONNECT", connect)));
    }

    /** Returns the value for {@code FTQ_CONNECT}. */
    String connect() {
        return connect;
    }

    FtqClient client() {
        return client;
    }

    /** Runs a command, which must succeed, and returns its output. */
    String command(String... words) {
        return ftq.done(Stream.concat(Stream.of("--dir", directory.toString(), "-o", "json"), Stream.of(words))
                .toList());
    }

    /** Returns each text with this name in the JSON of a command. */
    List<String> texts(String name, String... words) {
        return Pattern.compile('"' + name + "\":\"([^\"]*)")
                .matcher(command(words))
                .results()
                .map(text -> text.group(1))
                .toList();
    }

    @Override
    public void close() {
        if (client != null) {
            client.close();
        }
        ftq.run("--dir", directory.toString(), "local", "stop");
    }
}
