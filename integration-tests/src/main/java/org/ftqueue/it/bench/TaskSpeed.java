package org.ftqueue.it.bench;

import org.ftqueue.it.bench.peer.Peer;
import org.ftqueue.it.bench.peer.RabbitSystem;
import org.ftqueue.it.process.Distribution;
import org.ftqueue.it.process.Python;

/** Measures Python's tasks beside Celery on RabbitMQ. */
public final class TaskSpeed {
    private TaskSpeed() {}

    /** Runs it; the arguments are rounds, tasks of each measurement, and rounds of warm-up. */
    public static void main(String[] args) throws Exception {
        if (Peer.installed(Peer.RABBITMQ).isEmpty()) {
            System.exit(2);
        }
        int code;
        try (FtqSystem ours = new FtqSystem(Distribution.ofSystemProperty());
                RabbitSystem rabbit = new RabbitSystem()) {
            code = Python.withSources()
                    .command(
                            ours.addresses(),
                            Python.project().resolve("tests/task_speed.py").toString(),
                            Integer.toString(rabbit.firstPort()),
                            args.length > 0 ? args[0] : "5",
                            args.length > 1 ? args[1] : "3000",
                            args.length > 2 ? args[2] : "2")
                    .inheritIO()
                    .start()
                    .waitFor();
        }
        System.exit(code);
    }
}
