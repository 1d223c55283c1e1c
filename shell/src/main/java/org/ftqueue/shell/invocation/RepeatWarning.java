package org.ftqueue.shell.invocation;

/** Warns that jobs are loaded in several requests without a key, since a killed command cannot say how far it came. For one thread. */
public final class RepeatWarning {
    private final Invocation shell;
    private boolean given;

    public RepeatWarning(Invocation shell) {
        this.shell = shell;
    }

    /** Only the first call prints. A sequencer group has no keys for files, and gets no warning. */
    public void give() {
        if (!given && !shell.cluster().isGroup()) {
            given = true;
            shell.output()
                    .remark(
                            "ftq: this input is stored in parts; if the command is killed, repeating it pushes the first"
                                    + " jobs twice; only a 'queue import' that has --key from the start is safe to repeat");
        }
    }
}
