package org.ftqueue.it.bench;

import org.ftqueue.it.bench.peer.Peer;
import org.ftqueue.it.bench.peer.RabbitSystem;
import org.ftqueue.it.process.Distribution;
import org.ftqueue.it.process.Python;

/** Starts three nodes each of FTQueue and RabbitMQ, for the script that measures the Python client beside pika. */
public final class PythonSpeed {
    private PythonSpeed() {}

    /** Runs it; the arguments are pairs of measurements, items of each, and pairs of warm-up. */
    public static void main(String[] args) throws Exception {
        run("tests/speed.py", args, "11", "5000", "3");
    }

    /** Runs a script of the Python project with RabbitMQ's port and three arguments, and exits with its code. */
    static void run(String script, String[] args, String... defaults) throws Exception {
        if (Peer.installed(Peer.RABBITMQ).isEmpty()) {
            System.exit(2);
        }
        int code;
        try (FtqSystem ours = new FtqSystem(Distribution.ofSystemProperty());
                RabbitSystem rabbit = new RabbitSystem()) {
            code = Python.withSources()
                    .command(
                            ours.addresses(),
                            Python.project().resolve(script).toString(),
                            Integer.toString(rabbit.firstPort()),
                            args.length > 0 ? args[0] : defaults[0],
                            args.length > 1 ? args[1] : defaults[1],
                            args.length > 2 ? args[2] : defaults[2])
                    .inheritIO()
                    .start()
                    .waitFor();
        }
        System.exit(code);
    }
}
