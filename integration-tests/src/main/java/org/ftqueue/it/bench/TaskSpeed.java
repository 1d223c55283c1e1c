package org.ftqueue.it.bench;

/** Measures Python's tasks beside Celery on RabbitMQ. */
public final class TaskSpeed {
    private TaskSpeed() {}

    /** Runs it; the arguments are rounds, tasks of each measurement, and rounds of warm-up. */
    public static void main(String[] args) throws Exception {
        PythonSpeed.run("tests/task_speed.py", args, "5", "3000", "2");
    }
}
