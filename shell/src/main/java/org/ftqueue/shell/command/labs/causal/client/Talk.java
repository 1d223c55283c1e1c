package org.ftqueue.shell.command.labs.causal.client;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.ftqueue.lab.causal.Answer;
import org.ftqueue.lab.causal.Write;
import org.ftqueue.shell.environment.ExitCode;
import org.ftqueue.shell.environment.Failure;
import org.ftqueue.shell.render.Cell;
import org.ftqueue.shell.repl.LineSource;

/** One client and what it types and sees. For one thread; that a write is shown at last is told by another one. */
public final class Talk {
    private final ClientAtHome client;
    private final ClientView view;
    private Optional<Posting> last = Optional.empty();
    private boolean secondsAsked;
    private int said;

    public Talk(ClientAtHome client, ClientView view) {
        this.client = client;
        this.view = view;
    }

    /** {@code alice@1> }, unless the next line answers a question. */
    public String prompt() {
        return secondsAsked ? "How many seconds? " : Cell.visible(client.name()) + "@" + client.home() + "> ";
    }

    /** Reads as a person types: what fails is told and ends nothing, and a write that waits keeps nobody waiting. */
    public ExitCode run(LineSource lines) throws IOException {
        try {
            Optional<String> line = lines.next();
            while (line.isPresent() && obeyOrTell(line.get())) {
                line = lines.next();
            }
            return ExitCode.APPLIED;
        } catch (InterruptedIOException left) {
            return ExitCode.INTERRUPTED;
        }
    }

    /**
     * Reads as from a script: the first failure ends it, and a write is shown before the next line is read.
     *
     * @param patience how long one write may wait
     */
    public ExitCode runAll(LineSource lines, Duration patience) throws IOException {
        Optional<String> line = lines.next();
        while (line.isPresent() && obeyAndWait(understood(line.get()), patience)) {
            line = lines.next();
        }
        if (secondsAsked) {
            throw Failure.usage("'wait' is the last line, and the seconds must follow it or be on the next line");
        }
        return ExitCode.APPLIED;
    }

    /** The same with commands that are all known. */
    public ExitCode runAll(List<Typed> commands, Duration patience) {
        for (Typed command : commands) {
            if (!obeyAndWait(command, patience)) {
                break;
            }
        }
        return ExitCode.APPLIED;
    }

    /** What a line means here: behind {@code wait} alone, the next that is not empty is the number. */
    private Typed understood(String line) {
        Typed typed = Typed.parse(line);
        if (!secondsAsked || typed instanceof Typed.Nothing) {
            return typed;
        }
        secondsAsked = false;
        return Typed.seconds(line);
    }

    private boolean obeyOrTell(String line) {
        try {
            LineSource.requireText(line);
            Optional<String> hint = secondsAsked ? Optional.empty() : Mistyped.hint(line);
            return obey(hint.<Typed>map(Typed.Mistake::new).orElseGet(() -> understood(line)));
        } catch (Failure failure) {
            view.warning(failure.getMessage());
            return true;
        }
    }

    private boolean obeyAndWait(Typed typed, Duration patience) {
        boolean more = obey(typed);
        last.ifPresent(posting -> posting.awaitShown(patience));
        return more;
    }

    /** False if it means to leave. */
    private boolean obey(Typed typed) {
        if (typed instanceof Typed.Mistake mistake) {
            throw Failure.usage(mistake.hint());
        } else if (typed instanceof Typed.Help) {
            view.told(new Told.Help(Typed.HELP));
        } else if (typed instanceof Typed.Context) {
            view.told(new Told.Context(client.name(), client.home(), client.lamportTime(), client.dependencies()));
        } else if (typed instanceof Typed.Leave) {
            return false;
        } else if (!(typed instanceof Typed.Nothing)) {
            last.ifPresent(Posting::requireShown);
            ask(typed);
        }
        return true;
    }

    private void ask(Typed typed) {
        if (typed instanceof Typed.Put put) {
            post(put.key(), put.value());
        } else if (typed instanceof Typed.Say say) {
            post(freshKey(), say.text());
        } else if (typed instanceof Typed.Get get) {
            view.told(new Told.Value(client.get(get.key()).orElseThrow(() -> noValue(get.key()))));
        } else if (typed instanceof Typed.Read) {
            read();
        } else if (typed instanceof Typed.Wait wait) {
            pause(wait.seconds());
            view.told(new Told.Time(client.advance(wait.seconds())));
        } else if (typed instanceof Typed.WaitHowLong) {
            secondsAsked = true;
        }
    }

    private void read() {
        List<Write> board = client.read();
        view.told(new Told.Board(board));
        if (board.size() == Answer.Board.MAX_VALUES) {
            view.warning("these are the newest " + board.size() + "; if there are older ones, 'get KEY' shows them");
        }
    }

    private void post(String key, String value) {
        Posting posting = new Posting(view);
        posting.begin(client.put(key, value, posting::waits));
        last = Optional.of(posting);
    }

    /** {@code alice-1}, or the first after it that has no value. */
    private String freshKey() {
        String key;
        do {
            said++;
            key = client.name() + "-" + said;
        } while (client.get(key).isPresent());
        return key;
    }

    private Failure noValue(String key) {
        return new Failure(
                ExitCode.EMPTY, "data centre " + client.home() + " shows no value of '" + Cell.visible(key) + "'");
    }

    private static void pause(int seconds) {
        try {
            TimeUnit.SECONDS.sleep(seconds);
        } catch (InterruptedException stopped) {
            throw new Failure(ExitCode.INTERRUPTED, "the wait was interrupted; the clock did not advance");
        }
    }
}
