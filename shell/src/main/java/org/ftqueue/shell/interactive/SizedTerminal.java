package org.ftqueue.shell.interactive;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import org.jline.terminal.Size;
import org.jline.terminal.Terminal;

/**
 * Gives a terminal of 0 by 0, as in some containers, the size 80 by 24. In no columns, JLine shows neither the prompt nor what is typed. The
 * device is not changed, so its real size counts as soon as it has one.
 */
final class SizedTerminal {
    private SizedTerminal() {}

    static Size sizeOf(Terminal terminal) {
        Size now = terminal.getSize();
        return now.getColumns() > 0 && now.getRows() > 0 ? now : new Size(80, 24);
    }

    /** Returns the same terminal with {@link #sizeOf} as its size. JLine's reader asks for that in private methods. */
    static Terminal of(Terminal terminal) {
        return (Terminal) Proxy.newProxyInstance(
                Terminal.class.getClassLoader(), new Class<?>[] {Terminal.class}, (proxy, method, arguments) -> {
                    if (method.getReturnType() == Size.class) {
                        return sizeOf(terminal);
                    }
                    try {
                        return method.invoke(terminal, arguments);
                    } catch (InvocationTargetException e) {
                        throw e.getTargetException();
                    }
                });
    }
}
