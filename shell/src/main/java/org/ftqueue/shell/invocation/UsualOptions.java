package org.ftqueue.shell.invocation;

import java.util.List;
import java.util.Optional;

/** The names that other queues and tools have for our options. Spelling alone would take {@code --max-retries} for {@code --max-items}. */
final class UsualOptions {
    /**
     * @param ours the first of these that a command has is meant
     * @param otherwise the hint for a command that has none of them
     */
    private record Meaning(List<String> usual, List<String> ours, String otherwise) {}

    private static final List<Meaning> MEANINGS = List.of(
            new Meaning(
                    List.of("--concurrency", "--max-concurrency", "--threads", "--workers", "--processes"),
                    List.of("--parallel", "--max-leased", "--clients"),
                    "for jobs at the same time, use 'ftq work --parallel N'"),
            new Meaning(
                    List.of(
                            "--retries",
                            "--max-retries",
                            "--attempts",
                            "--max-attempts",
                            "--tries",
                            "--max-deliveries"),
                    List.of("--max-attempts"),
                    "the queue limits the attempts: 'ftq queue set LABEL --max-attempts N'"),
            new Meaning(
                    List.of("--timeout", "--time-limit", "--job-timeout"),
                    List.of("--timeout", "--wait"),
                    "'--deadline' limits a request, and 'ftq work --timeout' a job"),
            new Meaning(
                    List.of("--retry-delay", "--retry-backoff"),
                    List.of("--backoff", "--delay"),
                    "the worker delays retries: 'ftq work --backoff'"),
            new Meaning(
                    List.of("--dlq", "--dead-letter-queue"),
                    List.of("--dead-letters"),
                    "use 'ftq queue set LABEL --dead-letters OTHER'"),
            new Meaning(
                    List.of("--rate-limit", "--throttle"), List.of("--rate"), "use 'ftq queue set LABEL --rate 100/s'"),
            new Meaning(List.of("--countdown", "--delay-seconds"), List.of("--delay"), "use 'ftq queue push --delay'"),
            new Meaning(List.of("--tenant"), List.of("--group"), "a tenant is a group; see 'ftq help group'"),
            new Meaning(List.of("--json", "-j"), List.of(), "did you mean '-o json'?"),
            new Meaning(List.of("--csv"), List.of(), "did you mean '-o csv'?"),
            new Meaning(List.of("--format", "--write-out", "--formatter"), List.of(), "did you mean '--output'?"),
            new Meaning(
                    List.of(
                            "--server",
                            "--host",
                            "--port",
                            "--url",
                            "--endpoint",
                            "--endpoints",
                            "--endpoint-url",
                            "-s"),
                    List.of(),
                    "did you mean '--connect HOST:PORT'?"),
            new Meaning(
                    List.of("--header", "-H", "--message-attributes"),
                    List.of("--attr"),
                    "use 'ftq queue push --attr NAME=VALUE'"),
            new Meaning(List.of("--message-group-id"), List.of("--group"), "use 'ftq queue push --group KEY'"),
            new Meaning(
                    List.of("--message-deduplication-id", "--dedup"),
                    List.of("--key"),
                    "use 'ftq queue push --key KEY --for 5m'"),
            new Meaning(
                    List.of("--max-number-of-messages", "--batch-size"),
                    List.of("--count"),
                    "use 'ftq queue take --count N'"),
            new Meaning(List.of("--wait-time-seconds", "--block"), List.of("--wait"), "use 'ftq queue take --wait'"),
            new Meaning(
                    List.of("--visibility-timeout", "--ack-wait"), List.of("--lease"), "use 'ftq queue take --lease'"),
            new Meaning(
                    List.of("--timezone", "--time-zone", "--tz"), List.of("--zone"), "use 'ftq schedule add --zone'"),
            new Meaning(
                    List.of(
                            "--queue",
                            "--queue-name",
                            "--queue-url",
                            "--body",
                            "--message",
                            "--message-body",
                            "--payload"),
                    List.of(),
                    "the queue and its jobs are arguments, as in 'ftq queue push LABEL JOB'"));

    private UsualOptions() {}

    /** Returns the hint for an option that is not among a command's options; empty if it is no usual name either. */
    static Optional<String> hint(String typed, List<String> options) {
        return MEANINGS.stream()
                .filter(meaning -> meaning.usual().contains(typed))
                .findFirst()
                .map(meaning -> meaning.ours().stream()
                        .filter(options::contains)
                        .findFirst()
                        .map(ours -> "did you mean '" + ours + "'?")
                        .orElse(meaning.otherwise()));
    }
}
