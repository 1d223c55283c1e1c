package org.ftqueue.shell.command.outbox;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.ftqueue.PlantedBug;
import org.ftqueue.fuzz.FuzzTarget;
import org.ftqueue.shell.environment.Failure;

/** Database URLs. They are only parsed: no driver gets them, and no file or connection is opened. */
public final class DatabaseUrlFuzzing implements FuzzTarget {

    @Override
    public void run(byte[] input) throws IOException {
        try {
            DatabaseUrl.parse(new String(input, UTF_8), Map.of())
                    .ifPresent(url -> assertThat(url.jdbc()).startsWith("jdbc:"));
        } catch (Failure refusal) {
            assertThat(refusal.getMessage()).isNotBlank();
        }
    }

    @Override
    public List<byte[]> seeds() throws IOException {
        return FuzzTarget.bytesOf(FuzzTarget.cellsOf(DatabaseUrlTest.class, "[a-z:+0-9]+://\\S+").stream());
    }

    @Override
    public PlantedBug bug() {
        return PlantedBug.throwing("shell/command/outbox/DatabaseUrl.java", "require(address.matches());", "i == 4");
    }
}
