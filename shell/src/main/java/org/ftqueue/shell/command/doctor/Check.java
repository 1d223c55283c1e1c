package org.ftqueue.shell.command.doctor;

import java.time.Duration;
import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;
import org.ftqueue.shell.environment.ClusterChoice;

/**
 * One thing that can be wrong. Checks run at the same time, each on a thread of its own, so that one that hangs holds
 * up no other; they share nothing but what they look at.
 */
public interface Check {
    /** A lab that checks its own members, as {@link org.ftqueue.shell.environment.TargetKind#lab} returns it. */
    interface OfLab {
        /** Returns the check of the chosen target. Only the check calls the supplier, which reads files. */
        Check check(Supplier<ClusterChoice> choice, Duration timeout);
    }

    /** As the rows call it. */
    String name();

    /** What is looked at, for the row that says the check did not come to an end. */
    default String subject() {
        return "the cluster";
    }

    /** Looks. An exception becomes a row that says so. */
    List<Finding> examine() throws Exception;

    /** Returns a check that gets its rows from a function. The function gets the check, which creates the rows. */
    static Check of(String name, String subject, Function<Check, List<Finding>> rows) {
        record Of(String name, String subject, Function<Check, List<Finding>> rows) implements Check {
            @Override
            public List<Finding> examine() {
                return rows.apply(this);
            }
        }
        return new Of(name, subject, rows);
    }

    /** All is well. */
    default Finding ok(String finding) {
        return ok(subject(), finding);
    }

    /** @param about what was looked at, where that is a part of the subject */
    default Finding ok(String about, String finding) {
        return new Finding(name(), about, Verdict.OK, finding, "");
    }

    /** Nothing is at fault yet, but people are told what to do. */
    default Finding note(String about, String finding, String remedy) {
        return new Finding(name(), about, Verdict.OK, finding, remedy);
    }

    default Finding warning(String finding, String remedy) {
        return warning(subject(), finding, remedy);
    }

    default Finding warning(String about, String finding, String remedy) {
        return new Finding(name(), about, Verdict.WARNING, finding, remedy);
    }

    default Finding failed(String finding, String remedy) {
        return failed(subject(), finding, remedy);
    }

    default Finding failed(String about, String finding, String remedy) {
        return new Finding(name(), about, Verdict.FAILED, finding, remedy);
    }
}
