package org.ftqueue.shell.interactive;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.ftqueue.shell.environment.ClusterChoice;
import org.ftqueue.shell.environment.Environment;
import org.ftqueue.shell.render.Visible;
import org.ftqueue.shell.repl.Grammar;
import org.ftqueue.shell.repl.LineRunner;
import org.ftqueue.shell.repl.LineSource;
import org.ftqueue.shell.repl.PromptLoop;
import org.jline.keymap.KeyMap;
import org.jline.reader.Candidate;
import org.jline.reader.EndOfFileException;
import org.jline.reader.LineReader;
import org.jline.reader.LineReader.Option;
import org.jline.reader.ParsedLine;
import org.jline.reader.Reference;
import org.jline.reader.UserInterruptException;
import org.jline.reader.impl.LineReaderImpl;
import org.jline.terminal.Attributes;
import org.jline.terminal.Terminal;
import org.jline.utils.AttributedStringBuilder;
import org.jline.utils.AttributedStyle;
import picocli.CommandLine;

/**
 * The shell as people see it. One thread reads lines and runs them; another one looks at the cluster and redraws the
 * prompt when it is not true any more. The terminal belongs to the caller.
 */
public final class TerminalShell {
    /** The widget of Ctrl-C. */
    private static final String CLEAR = "clear-what-was-typed";

    private final Terminal terminal;
    private final Environment environment;
    private final Completions completions;
    private final Grammar grammar;
    private final boolean colour;
    private final LiveGlance live;
    private final LineReaderImpl reader;
    private volatile String shown = "";

    /**
     * @param tree    to complete from; no commands of it are run
     * @param cluster the one that a command would go to now; may throw as for a command
     * @param first   what is known of it already
     * @param programs returns the names that {@code app start} has given
     */
    public TerminalShell(
            Terminal terminal,
            Environment environment,
            CommandLine tree,
            Grammar grammar,
            Supplier<ClusterChoice> cluster,
            ClusterSnapshot first,
            Supplier<List<String>> programs) {
        this.terminal = terminal;
        this.environment = environment;
        this.grammar = grammar;
        this.colour = Terminals.colour(environment);
        this.live = new LiveGlance(cluster, first, this::redraw);
        this.completions = new Completions(tree, live::latest, ItemLookup.in(cluster), programs);
        this.reader = reader();
    }

    private LineReaderImpl reader() {
        LineOnTerminal built = LineOnTerminal.of(terminal, colour);
        built.setParser(new LineSyntax(grammar));
        built.setCompleter((line, typed, candidates) -> complete(typed, candidates));
        built.setHistory(new KeptHistory());
        // ! and % are ordinary characters of items.
        built.option(Option.DISABLE_EVENT_EXPANSION, true);
        built.setHighlighter(new MaskedControls());
        // JLine would draw longer lines without it.
        built.setVariable(LineReader.FEATURES_MAX_BUFFER_SIZE, Integer.MAX_VALUE);
        built.setVariable(LineReader.SECONDARY_PROMPT_PATTERN, "  > ");
        // What does not begin as it was typed is no completion, only a guess.
        built.setVariable(LineReader.ERRORS, 0);
        KeptHistory.file(environment.state()).ifPresent(file -> built.setVariable(LineReader.HISTORY_FILE, file));
        built.getWidgets().put(CLEAR, () -> {
            // Without a new drawing, what Tab listed stays where the next prompt comes.
            built.callWidget(LineReader.REDISPLAY);
            built.callWidget(LineReader.SEND_BREAK);
            return true;
        });
        Reference clear = new Reference(CLEAR);
        built.getKeyMaps().values().forEach(keys -> keys.bind(clear, KeyMap.ctrl('C')));
        return built;
    }

    /**
     * Runs lines until the person leaves.
     *
     * @param lines makes what runs them, in a world whose questions are answered on this terminal
     * @param mayPage accepts the words of a command whose output may go to the pager
     */
    public void run(Function<Environment, LineRunner> lines, Predicate<List<String>> mayPage) throws IOException {
        Pager pager = new Pager(terminal, environment);
        Cancellation cancellation = PromptCommands.cancellable(
                environment.withQuestions(new ShellQuestions(terminal)).withScreen(new ShellScreen(terminal, colour)),
                world -> new PagedLines(world, pager, mayPage, lines));
        Terminal.SignalHandler handler = terminal.handle(Terminal.Signal.INT, signal -> {
            if (!pager.isShowing()) {
                cancellation.cancel();
            }
        });
        LineSource source = this::nextLine;
        live.start();
        try {
            new PromptLoop(
                            words -> {
                                int code = cancellation.run(words);
                                live.lookSoon();
                                return code;
                            },
                            grammar,
                            source,
                            environment.err())
                    .run();
        } finally {
            live.close();
            terminal.handle(Terminal.Signal.INT, handler);
        }
    }

    /**
     * While a line is typed, Ctrl-C is a key like others, so that it clears what was typed before it and nothing that
     * comes after it. As a signal it would come when it likes, and the terminal would throw keys away.
     */
    private Optional<String> nextLine() {
        Attributes before = Terminals.disable(terminal, Attributes.ControlChar.VINTR);
        try {
            return readLine();
        } finally {
            terminal.setAttributes(before);
        }
    }

    private Optional<String> readLine() {
        while (true) {
            try {
                shown = drawn(live.latest());
                return Optional.of(reader.readLine(shown));
            } catch (UserInterruptException signalled) {
                // Somebody sent SIGINT; it throws a half-typed line away too.
            } catch (EndOfFileException left) {
                return Optional.empty();
            }
        }
    }

    /** Only the prompt changes; what is being typed stays. */
    private void redraw(ClusterSnapshot snapshot) {
        String prompt = drawn(snapshot);
        if (!reader.isReading() || prompt.equals(shown)) {
            return;
        }
        try {
            reader.setPrompt(prompt);
            reader.callWidget(LineReader.REDISPLAY);
            shown = prompt;
        } catch (IllegalStateException accepted) {
            // The line was ended at this moment; the next one has the new prompt.
        }
    }

    private String drawn(ClusterSnapshot snapshot) {
        String prompt = snapshot.prompt();
        Optional<String> warning = snapshot.warning();
        if (!colour || warning.isEmpty()) {
            return prompt;
        }
        int at = prompt.indexOf(warning.get());
        AttributedStyle red = AttributedStyle.DEFAULT.foreground(AttributedStyle.RED);
        return new AttributedStringBuilder()
                .append(prompt.substring(0, at))
                .styled(red, warning.get())
                .append(prompt.substring(at + warning.get().length()))
                .toAnsi(terminal);
    }

    private void complete(ParsedLine typed, List<Candidate> candidates) {
        List<String> before = typed.words().subList(0, typed.wordIndex());
        List<Suggestion> suggestions = completions.at(before, typed.word());
        // With notes each word takes a line, and JLine asks before it lists more than the screen holds.
        boolean notesFit = suggestions.size() < SizedTerminal.sizeOf(terminal).getRows() - 1;
        for (Suggestion suggestion : suggestions) {
            String note = suggestion.note().isEmpty() || !notesFit ? null : Visible.line(suggestion.note());
            String word = suggestion.word();
            candidates.add(new Candidate(
                    word,
                    Visible.line(word),
                    null,
                    note,
                    null,
                    null,
                    !word.endsWith("=") && !word.endsWith("/") && !word.endsWith(",")));
        }
    }
}
