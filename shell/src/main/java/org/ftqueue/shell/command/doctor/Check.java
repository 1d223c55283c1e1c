package org.ftqueue.shell.command.doctor;

import java.util.List;

/**
 * One thing that can be wrong. Checks run at the same time, each on a thread of its own, so that one that hangs holds
 * up no other; they share nothing but what they look at.
 */
interface Check {
    /** As the rows call it. */
    String name();

    /** What is looked at, for the row that says the check did not come to an end. */
    String subject();

    /** Looks. An exception becomes a row that says so. */
    List<Finding> examine() throws Exception;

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
