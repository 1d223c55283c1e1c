package org.ftqueue.shell.command.labs.causal.client;

import org.ftqueue.shell.environment.InputLine;
import org.ftqueue.shell.render.Visible;

/** Lines above the one that is being typed. */
public record TerminalView(InputLine screen) implements ClientView {

    @Override
    public void told(Told told) {
        TalkLines.of(told).forEach(screen::tell);
    }

    @Override
    public void warning(String line) {
        screen.warn(Visible.line(line));
    }
}
