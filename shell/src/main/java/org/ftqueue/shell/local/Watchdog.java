package org.ftqueue.shell.local;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.ftqueue.env.ChildProcesses;
import org.ftqueue.shell.environment.RunSocket;

/**
 * A shell that ends the programs of an {@code ftq} that has died: the runs of a worker, since other workers will get their items, or the
 * programs of a test. It learns of that death, however it comes, from the end of its input. Needs {@code setsid}. Thread-safe.
 */
public final class Watchdog implements AutoCloseable {
    /**
     * A run is {@code PID:MARK}. Its processes are its group, and on Linux its session, those with its mark and the
     * descendants of both, as in {@link ProcessTree}. Signals are ignored: a supervisor may send them to every process of the service.
     */
    private static final String SCRIPT = """
            trap '' HUP INT TERM
            variable=$1 first=$2 seconds=$3 sockets=$4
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
            [ -z "$sockets" ] || { rm -f -- "$sockets"*/socket; rmdir -- "$sockets"*; }
            read -r self rest </proc/self/stat
            find_members() {
              members=
              [ "$self" = $$ ] || return
              for run in $running; do
                for file in $(grep -lsxzF "$variable=${run#*:}" /proc/[0-9]*/environ); do
                  file=${file%/environ}
                  members="$members ${file#/proc/}"
                done
              done
              before=none
              until [ "$before" = "$members" ]; do
                before=$members
                for process in /proc/[0-9]*; do
                  pid=${process#/proc/}
                  case "$members " in *" $pid "*) continue ;; esac
                  read -r stat <"$process/stat" || continue
                  set -- ${stat##*) }
                  case "$running $members " in *" $4:"* | *" $2 "*) members="$members $pid" ;; esac
                done
              done
            }
            send() {
              find_members
              for run in $running; do kill -s "$1" -- "-${run%:*}"; done
              for pid in $members; do
                read -r stat <"/proc/$pid/stat" || continue
                stat=${stat##*) }; stat=${stat#* * }
                case "$running" in *" ${stat%% *}:"*) ;; *) kill -s "$1" "$pid" ;; esac
              done
            }
            send "$first"
            sleep "$seconds"
            send KILL
            """;

    /** Stands for the pid of a program that is about to start. */
    private static final String NO_PID = "none";

    private static final Duration TIME_TO_EXIT = Duration.ofSeconds(10);

    private final Optional<Process> shell;
    private final OutputStream input;

    /** Starts a process. */
    public interface Start {
        Process run() throws IOException;
    }

    private Watchdog(Optional<Process> shell) {
        this.shell = shell;
        this.input = shell.map(Process::getOutputStream).orElseGet(OutputStream::nullOutputStream);
    }

    /**
     * Starts one for a worker, which gives the runs 2 seconds after SIGTERM. It also removes the directories of {@link RunSocket} whose
     * paths begin with {@code sockets}.
     */
    public static Watchdog ofWorker(Path sockets) throws IOException {
        return start(ProcessTree.RUN_MARK, "TERM", 2, sockets.toString());
    }

    /** Starts one for the programs of a test. It stops them first, so that none starts another process, and kills them at once. */
    public static Watchdog ofApps() throws IOException {
        return start(ProcessTree.APP_MARK, "STOP", 0, "");
    }

    private static Watchdog start(String variable, String firstSignal, int seconds, String sockets) throws IOException {
        return new Watchdog(Optional.of(Launcher.start(ChildProcesses.builder(List.of(
                        "setsid", "sh", "-c", SCRIPT, "sh", variable, firstSignal, Integer.toString(seconds), sockets))
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .redirectError(ProcessBuilder.Redirect.DISCARD))));
    }

    /** Returns one that does nothing, for a system without {@code setsid}. */
    public static Watchdog none() {
        return new Watchdog(Optional.empty());
    }

    /** Starts a program that leads its own session, and watches it from before its start. */
    public Process watch(String mark, Start start) throws IOException {
        send("BEGUN", NO_PID, mark);
        try {
            Process run = start.run();
            begun(run, mark);
            return run;
        } finally {
            send("ENDED", NO_PID, mark);
        }
    }

    /** Watches a run that leads its own session. */
    public void begun(Process run, String mark) {
        send("BEGUN", Long.toString(run.pid()), mark);
    }

    /**
     * Forgets a run whose program has ended, and sends SIGTERM to what is left of its process group, which Java cannot do. If another
     * process has its pid by now, the group is that one's and gets no signal.
     */
    public void ended(Process run, String mark) {
        send("ENDED", Long.toString(run.pid()), mark);
    }

    private synchronized void send(String what, String pid, String mark) {
        try {
            input.write((what + " " + pid + ":" + mark + "\n").getBytes(StandardCharsets.US_ASCII));
            input.flush();
        } catch (IOException killed) {
            // The worker can still end its runs itself.
        }
    }

    /** Closes it, and waits until its process has exited. An interrupt ends the wait, and stays set. */
    public void closeAndWait() {
        close();
        try {
            if (shell.isPresent()) {
                shell.get().waitFor(TIME_TO_EXIT.toMillis(), TimeUnit.MILLISECONDS);
            }
        } catch (InterruptedException hurried) {
            Thread.currentThread().interrupt();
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
