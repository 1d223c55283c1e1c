package org.ftqueue.lab.clock.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import org.ftqueue.lab.clock.RunSettings;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Two processes that say nothing, and a test that speaks for them. Each look at the clock takes a second. */
class StartWaitTest {
    private final BlockingQueue<MachineHandle.Said> said = new LinkedBlockingQueue<>();
    private final List<MachineHandle> machines = new ArrayList<>();
    private final List<String> told = new ArrayList<>();
    private StartWait wait;

    @BeforeEach
    void start() throws IOException {
        for (int machine = 0; machine < 2; machine++) {
            machines.add(new MachineHandle(machine, new ProcessBuilder("sleep", "600"), new LinkedBlockingQueue<>()));
        }
        long[] now = {0};
        wait = new StartWait(machines, said, () -> now[0] += RunSettings.SECOND, Duration.ofSeconds(8), told::add);
    }

    @AfterEach
    void end() {
        machines.forEach(MachineHandle::kill);
        machines.forEach(MachineHandle::awaitEnd);
    }

    @Test
    void answersComeByMachine() throws Exception {
        said.add(new MachineHandle.Said(machines.get(1), "listening 11"));
        said.add(new MachineHandle.Said(machines.get(0), "listening 10"));
        assertThat(wait.answers("listening ", "start")).containsExactly("10", "11");
        assertThat(told).isEmpty();
    }

    @Test
    void onlyWhoIsMissingIsNamed() {
        said.add(new MachineHandle.Said(machines.get(0), "connected"));
        assertThatExceptionOfType(IOException.class)
                .isThrownBy(() -> wait.answers("connected", "connect with the others"))
                .withMessage("machine B did not connect with the others within 8 s; raise the timeout with --wait");
        assertThat(told).containsExactly("waiting for machine B to connect with the others");
    }
}
