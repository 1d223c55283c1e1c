package org.ftqueue.shell.invocation;

import java.util.List;
import org.ftqueue.shell.app.Programs;

/** Reports the faults of a shell's programs in the same way as those of its nodes. */
record ProgramFaults(ShellState state) implements Programs.Faults {
    @Override
    public void before(Programs.Effect effect, String name, String text) {
        state.beforeFault(new Fault(kind(effect), List.of(name), text));
    }

    @Override
    public void repaired(Programs.Effect effect, String name) {
        state.repaired(kind(effect), List.of(name));
    }

    private static Fault.Kind kind(Programs.Effect effect) {
        return switch (effect) {
            case DOWN -> Fault.Kind.DOWN;
            case PAUSED -> Fault.Kind.PAUSED;
            case ISOLATED -> Fault.Kind.NETWORK;
        };
    }
}
