package org.ftqueue.shell.command.labs.causal;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.ftqueue.shell.invocation.Invocation;
import org.ftqueue.shell.render.Visible;

/** A question with a few usual answers. */
final class Choice {

    private Choice() {}

    /** Empty where nobody can be asked, or nobody answers. Any answer will do: whoever uses it says what is wrong. */
    static Optional<String> ask(String question, List<String> usual, Invocation shell) throws IOException {
        if (!shell.canAsk()) {
            return Optional.empty();
        }
        return shell.environment()
                .questions()
                .ask(Visible.line(question) + " [" + String.join(", ", usual) + "] ")
                .map(String::strip)
                .filter(answer -> !answer.isEmpty());
    }
}
