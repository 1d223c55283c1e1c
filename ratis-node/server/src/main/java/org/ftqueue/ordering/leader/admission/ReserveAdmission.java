package org.ftqueue.ordering.leader.admission;

import java.util.List;
import org.ftqueue.api.Envelope;
import org.ftqueue.ordering.Claim;
import org.ftqueue.ordering.StateMemory;
import org.ftqueue.ordering.leader.admission.EntryAdmission.Decision;
import org.ftqueue.ordering.space.Pressure;
import org.ftqueue.ordering.space.Reserve;
import org.ftqueue.wire.demand.FailureReasons;

/** Admits a request during a shortage only if every {@link Reserve} in use serves all its {@link Claim}s. */
record ReserveAdmission(StateMemory state, Refusals refusals, LeaseWindows windows, JobAdvances advances) {
    /**
     * Decides about a command, and removes its optional texts if they have no space.
     *
     * @param pacedLeases  how many items the earlier requests of this entry take from the windows
     * @param pendingBytes the most that the requests in flight add
     */
    Decision decide(Pressure pressure, Envelope command, List<Claim> claims, long pacedLeases, long pendingBytes) {
        boolean keepsTexts = true;
        for (Reserve reserve : pressure.reserves()) {
            for (Claim claim : claims) {
                if (claim.purpose() == Claim.Purpose.TEXT) {
                    keepsTexts &= reserve.allows(claim);
                    continue;
                }
                long freeLeases = reserve.paces(claim) ? windows.freeLeases(claim, reserve) : Long.MAX_VALUE;
                boolean refused =
                        !(reserve.allows(claim) || advances.grant(command, claim, reserve)) || freeLeases <= 0;
                boolean uncertain =
                        freeLeases <= pacedLeases || (claim.purpose() == Claim.Purpose.LOST_LEASE && pendingBytes > 0);
                // A refusal would tell an SDK that its first attempt had no effect.
                if ((refused || uncertain) && !state.isRetryByToken(command)) {
                    return refused ? refusals.of(pressure, command, reserve, claim) : EntryAdmission.DEFER;
                }
            }
        }
        return new EntryAdmission.Admit(keepsTexts ? command : FailureReasons.without(command));
    }

    /** Returns how many items these claims take from the windows. */
    static long pacedLeases(Pressure pressure, List<Claim> claims) {
        return pressure.reserves().stream()
                .flatMap(reserve -> claims.stream().filter(reserve::paces))
                .mapToLong(Claim::items)
                .sum();
    }
}
