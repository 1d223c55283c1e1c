package org.ftqueue.shell.command.work;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import org.ftqueue.env.ChildProcesses;
import org.ftqueue.shell.environment.RunSocket;

/**
 * A shell that ends the runs of a worker that has died, since other workers will get their items. It learns of that death, however it
 * comes, from the end of its input. Needs {@code setsid}. Thread-safe.
 */
final class Watchdog implements AutoCloseable {
    /**
     * A run is {@code PID:MARK}. Its processes are its group, and on Linux its session and those with its mark, as in {@link
     * ProcessTree}. Signals are ignored: a supervisor may send them to every process of the service.
     */
    private static final String SCRIPT = """
            trap '' HUP INT TERM
            running=
            while read -r what run; do
              case "$what" in
                BEGUN) running="$running $run" ;;
                ENDED)
                  kill -s 0 "${run%:*}" || kill -s TERM -- "-${run%:*}"
                  left=
                  for other in $running; do [ "$other" = "$run" ] || left="$left $other"; done
                  running="$left" ;;
              esac
            done
            [ -n "$running" ] || exit 0
            rm -f -- "$1"*/socket; rmdir -- "$1"*
            read -r self rest </proc/self/stat
            send() {
              signal=$1
              for run in $running; do kill -s "$signal" -- "-${run%:*}"; done
              [ "$self" = $$ ] || return
              for process in /proc/[0-9]*; do
                read -r stat <"$process/stat" || continue
                set -- ${stat##*) }
                case "$running" in *" $4:"*) [ "$3" = "$4" ] || kill -s "$signal" "${process#/proc/}" ;; esac
              done
              for run in $running; do
                for file in $(grep -lsxzF "FTQ_RUN=${run#*:}" /proc/[0-9]*/environ); do
                  file=${file%/environ}
                  kill -s "$signal" "${file#/proc/}"
                done
              done
            }
            send TERM
            sleep 2
            send KILL
            """;

    private final OutputStream input;

    private Watchdog(OutputStream input) {
        this.input = input;
    }

    /** Starts one. It also removes the directories of {@link RunSocket} whose paths begin with {@code sockets}. */
    static Watchdog start(Path sockets) throws IOException {
        return new Watchdog(ChildProcesses.builder(List.of("setsid", "sh", "-c", SCRIPT, "sh", sockets.toString()))
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .redirectError(ProcessBuilder.Redirect.DISCARD)
                .start()
                .getOutputStream());
    }

    /** Returns one that does nothing, for a system without {@code setsid}. */
    static Watchdog none() {
        return new Watchdog(OutputStream.nullOutputStream());
    }

    /** Watches a run that leads its own session. */
    void begun(Process run, String mark) {
        send("BEGUN", run, mark);
    }

    /**
     * Forgets a run whose program has ended, and sends SIGTERM to what is left of its process group, which Java cannot do. If another
     * process has its pid by now, the group is that one's and gets no signal.
     */
    void ended(Process run, String mark) {
        send("ENDED", run, mark);
    }

    private synchronized void send(String what, Process run, String mark) {
        try {
            input.write((what + " " + run.pid() + ":" + mark + "\n").getBytes(StandardCharsets.US_ASCII));
            input.flush();
        } catch (IOException killed) {
            // The worker can still end its runs itself.
        }
    }

    @Override
    public synchronized void close() {
        try {
            input.close();
        } catch (IOException killed) {
            // It has ended already.
        }
    }
}
