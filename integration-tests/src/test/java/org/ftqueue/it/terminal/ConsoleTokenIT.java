package org.ftqueue.it.terminal;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.stream.Stream;
import org.ftqueue.api.Item;
import org.ftqueue.edge.http.ConsoleToken;
import org.ftqueue.it.process.SharedCluster;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The token that {@code ftq console} prints opens the items of its node, and is stored in one file only. */
@Tag("release")
class ConsoleTokenIT {
    @RegisterExtension
    static final Desk DESK = new Desk(SharedCluster.PROCESSES);

    @Test
    void theTokenShowsItemsAndReachesNoLogDumpOrBackup() throws Exception {
        InProcessFtq ftq = DESK.inProcess();
        ftq.done("queue", "create", "payroll");
        ftq.done("queue", "push", "payroll", "private");
        assertThat(ftq.done("console"))
                .as("asked over the network")
                .startsWith("n1\thttp://")
                .doesNotContain("#");
        String file = DESK.cluster().file().toString();
        URI console = URI.create(
                ftq.done("console", "--config", file, "--id", "n1").strip().split("\t", -1)[1]);
        String token = console.getFragment().replace("token=", "");

        assertThat(item(console, token).body()).contains(Base64.getEncoder().encodeToString(Item.of("private")));
        assertThat(item(console, token + "0").statusCode()).isEqualTo(401);

        Path dump = DESK.home().resolve("dump.zip");
        ftq.done("support-dump", "--config", file, "--out", dump.toString());
        ftq.done("backup", "create", DESK.home().resolve("backup.ftqb").toString());
        try (FileSystem zip = FileSystems.newFileSystem(dump)) {
            assertThat(namesOfFilesWith(
                            token.replace(ConsoleToken.PREFIX, ""),
                            zip.getPath("/"),
                            DESK.home(),
                            DESK.cluster().directory()))
                    .containsOnly(ConsoleToken.FILE);
        }
    }

    private static HttpResponse<String> item(URI console, String token) throws Exception {
        HttpRequest request = HttpRequest.newBuilder(console.resolve("/items?queue=payroll"))
                .header("FTQueue-Console", "yes")
                .header("Authorization", "Bearer " + token)
                .build();
        return HttpClient.newHttpClient().send(request, HttpResponse.BodyHandlers.ofString());
    }

    private static List<String> namesOfFilesWith(String text, Path... directories) throws IOException {
        List<String> names = new ArrayList<>();
        for (Path directory : directories) {
            try (Stream<Path> files = Files.walk(directory)) {
                // Raft renames its temporary files meanwhile.
                for (Path file : files.filter(each -> !each.toString().matches(".*\\.(tmp|new)"))
                        .filter(Files::isRegularFile)
                        .toList()) {
                    if (new String(Files.readAllBytes(file), StandardCharsets.ISO_8859_1).contains(text)) {
                        names.add(file.getFileName().toString());
                    }
                }
            }
        }
        return names;
    }
}
