package org.ftqueue.shell.interactive;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.Pipe;
import java.nio.file.Path;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.FutureTask;
import java.util.concurrent.LinkedBlockingQueue;
import org.ftqueue.harness.Waits;
import org.ftqueue.internal.env.DaemonThreads;
import org.ftqueue.shell.command.CommandGrammar;
import org.ftqueue.shell.environment.TestEnvironment;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(Waits.TEST_SECONDS)
class PlainShellTest {
    @Test
    void controlCEndsAQuestionAndTheNextLineIsACommand(@TempDir Path state) throws Exception {
        BlockingQueue<String> events = new LinkedBlockingQueue<>();
        Pipe keys = Pipe.open();
        try (Pipe.SinkChannel typed = keys.sink();
                BufferedReader lines =
                        new BufferedReader(new InputStreamReader(Channels.newInputStream(keys.source()), UTF_8))) {
            PlainShell shell =
                    new PlainShell(new TestEnvironment(state).build().withLines(lines), () -> "> ", world -> words -> {
                        events.add(words.get(0));
                        try {
                            if (words.contains("purge")) {
                                events.add("answer " + world.questions().ask("sure? "));
                            }
                            return 0;
                        } catch (IOException interrupted) {
                            events.add("interrupted");
                            return 130;
                        }
                    });
            FutureTask<Boolean> ended = new FutureTask<>(() -> {
                shell.run(new CommandGrammar());
                return true;
            });
            DaemonThreads.start("plain-shell", ended);

            typed.write(ByteBuffer.wrap("purge\n".getBytes(UTF_8)));
            assertThat(events.take()).isEqualTo("purge");
            shell.controlC();
            assertThat(events.take()).isEqualTo("interrupted");
            typed.write(ByteBuffer.wrap("yes\nquit\n".getBytes(UTF_8)));

            ended.get();
            assertThat(events).containsExactly("yes");
        }
    }
}
