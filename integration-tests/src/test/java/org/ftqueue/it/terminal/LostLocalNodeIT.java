package org.ftqueue.it.terminal;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("release")
class LostLocalNodeIT {
    @Test
    void theCommandsInTheErrorReplaceTheNode(@TempDir Path directory) throws IOException {
        InProcessFtq ftq = new InProcessFtq(UserEnvironment.at(directory.resolve("home")));
        String cluster = directory.resolve("cluster").toString();
        try {
            ftq.done("local", "start", "--dir", cluster);
            ftq.done("queue", "create", "jobs");
            ftq.done("queue", "push", "jobs", "hello");
            ftq.done("local", "kill", "n3");
            Files.move(Path.of(cluster, "data", "n3"), directory.resolve("lost"));

            String error = ftq.run("local", "start", "--dir", cluster).err();
            List<String> advised = Pattern.compile("'ftq ([^']*)'")
                    .matcher(error)
                    .results()
                    .map(found -> found.group(1))
                    .toList();
            assertThat(error).contains("n3 is empty").doesNotContain("--join", "--bootstrap");
            assertThat(advised).hasSize(2);
            advised.forEach(command -> ftq.done((command + " --yes").split(" ", -1)));

            assertThat(ftq.done("cluster", "members")).contains("n4").doesNotContain("n3");
            assertThat(ftq.done("queue", "pop", "jobs")).isEqualTo("hello\n");
        } finally {
            ftq.done("local", "stop", "--dir", cluster);
        }
    }
}
