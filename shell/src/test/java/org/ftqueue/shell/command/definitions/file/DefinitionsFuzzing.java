package org.ftqueue.shell.command.definitions.file;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.ftqueue.PlantedBug;
import org.ftqueue.config.ConfigException;
import org.ftqueue.fuzz.FuzzTarget;

/** Files of definitions. An accepted file can be written again. */
public final class DefinitionsFuzzing implements FuzzTarget {

    @Override
    public void run(byte[] input) throws IOException {
        try {
            assertThat(DefinitionsWriter.yaml(DefinitionsReader.parse("f", new String(input, UTF_8))))
                    .isNotNull();
        } catch (ConfigException refusal) {
            assertThat(refusal.getMessage()).isNotBlank();
        }
    }

    @Override
    public List<byte[]> seeds() throws IOException {
        return FuzzTarget.bytesOf(Stream.concat(
                FuzzTarget.cellsOf(DefinitionsFileTest.class, "(queues|schedules|grants|scope):.*").stream()
                        .map(cell -> cell.replace('¶', '\n')),
                Stream.of(Files.readString(Path.of("src/test/resources/definitions/format-1.yaml")))));
    }

    @Override
    public PlantedBug bug() {
        return PlantedBug.throwing(
                "shell/command/definitions/file/DefinitionsReader.java",
                "mistakes.throwIfAny();",
                "queues.keySet().stream().anyMatch(label -> label.utf8().length == 4)");
    }
}
