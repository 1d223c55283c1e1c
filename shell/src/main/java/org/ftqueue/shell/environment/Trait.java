package org.ftqueue.shell.environment;

import java.util.List;
import org.ftqueue.api.ItemState;

/** What the class of a command can declare to the parts of the shell that look at a line without running it. */
public final class Trait {
    private Trait() {}

    /** Removes or settles jobs, or destroys something else. No mistyped word is taken for this command. */
    public interface Removes {}

    /** Runs the command among its words. */
    public interface RunsCommand {}

    /** Runs the program that follows {@code --}. */
    public interface RunsProgram {}

    /** Takes the name that {@code app start} gave a program. */
    public interface TakesProgramName {}

    /** May be repeated by {@code expect --within}, although it can change something. */
    public interface Repeatable {}

    /** Runs the script that its word names. */
    public interface RunsScript {}

    /** Stores the words after {@code --} as items, whatever they look like. */
    public interface TakesItems {}

    /** Joins its words after the recipient to one message. */
    public interface TakesMessage {}

    /** Takes the ids of jobs. */
    public interface TakesJobs {
        /** Returns the states of the jobs that completion offers. */
        List<ItemState> jobStates();
    }

    /** Takes the name of a command. */
    public interface TakesCommandName {}

    /** Needs the whole tree of commands. */
    public interface SeesAllCommands {}

    /** Chooses the cluster of the later commands of a script. */
    public interface ChoosesCluster {}

    /** With {@code --temporary}, starts the cluster of the later commands of a script. */
    public interface StartsTemporary {}

    /** Finds processes or certificates by their directory, and so takes no address. On a group, this holds for its commands. */
    public interface OnThisMachine {}

    /** Takes neither a directory nor an address. */
    public interface NeedsNoCluster {}
}
