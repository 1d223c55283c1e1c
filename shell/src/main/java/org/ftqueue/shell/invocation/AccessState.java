package org.ftqueue.shell.invocation;

import org.ftqueue.api.AccessCommand;
import org.ftqueue.api.Reason;
import org.ftqueue.internal.wire.AccessCodec;
import org.ftqueue.shell.environment.Failure;

/** Whether the chosen cluster enforces rights, and which it has granted. */
public final class AccessState {
    private AccessState() {}

    /**
     * Asks the cluster, and blocks. At level 1 it has no access control.
     *
     * @throws Failure if it does not answer
     */
    public static boolean isOn(Invocation shell) {
        try {
            return AccessCodec.decodeRules(new Operations(shell)
                            .readNow(new AccessCommand.Query.Show())
                            .applied()
                            .reply())
                    .enabled();
        } catch (Failure failure) {
            if (failure.isRejected(Reason.NOT_YET)) {
                return false;
            }
            throw failure;
        }
    }

    /** Reads the grants that the caller may see, at any level that has access control. Blocks. */
    public static Operations.Done readRules(Operations operations) {
        try {
            return operations.read(new AccessCommand.Query.ShowAll());
        } catch (Failure failure) {
            if (!failure.isRejected(Reason.NOT_YET)) {
                throw failure;
            }
            // An operator reviews the grants before the raise to level 9.
            return operations.read(new AccessCommand.Query.Show());
        }
    }

    /** Says on standard error, in every format, if a change of rights has no effect. Does not fail, since the change is made. */
    public static void warnIfOff(Invocation shell) {
        try {
            if (!isOn(shell)) {
                shell.output()
                        .remark(
                                "ftq: warning: access control is off, so this has no effect yet, and every client may do"
                                        + " everything; the change is stored, and with TLS, 'ftq access enable' applies it");
            }
        } catch (Failure unanswered) {
            shell.output().remark("cannot tell whether access control is on: " + unanswered.getMessage());
        }
    }
}
