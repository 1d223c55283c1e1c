package org.ftqueue.it.check.job;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.ftqueue.api.ItemId;
import org.ftqueue.api.Lease;
import org.ftqueue.api.Reason;
import org.ftqueue.it.check.Result;
import org.ftqueue.it.check.work.JobOperation.Call;
import org.ftqueue.it.check.work.WorkEvent;

/** A call is skipped exactly if its job remembers an equal one. {@link LifeCycleClaim} notices a skipped call that was stored. */
final class CallClaim extends Claim {
    private static final String SKIPPED = "calls that a later lease skipped";
    private static final String FORGOTTEN = "calls that their job had forgotten";
    private static final String LOST = "calls of a lost lease";

    private record Named(Job job, String call) {}

    /** The lease under which each call was last remembered. */
    private final Map<Named, Lease> rememberedUnder = new HashMap<>();

    private final boolean mayLackChunks;

    /** @param mayLackChunks whether the history has a stall. While the chunk of a job is missing, its calls are plain pushes */
    CallClaim(JobModel model, boolean mayLackChunks) {
        super(model, "Each call was pushed once while its job remembered it", SKIPPED, FORGOTTEN, LOST);
        this.mayLackChunks = mayLackChunks;
    }

    static boolean says(Result.Fields answer, String flag) {
        return Boolean.parseBoolean(answer.get(flag).orElseThrow());
    }

    @Override
    void answered(WorkEvent event) {
        if (!(event.operation() instanceof Call call)) {
            return;
        }
        if (event.isRejected(Reason.LEASE_LOST)) {
            violated(event, "a call was refused for its lease");
        } else if (event.answer().result() instanceof Result.Fields answer) {
            judge(event, call, answer);
        }
    }

    private void judge(WorkEvent event, Call call, Result.Fields answer) {
        boolean plain = !says(answer, "skipped") && !says(answer, "remembered");
        if (!model.isValid(call.lease())) {
            count(LOST);
            if (!plain) {
                violated(event, "the call of a lost lease was skipped or remembered");
            }
            return;
        } else if (plain) {
            if (!mayLackChunks) {
                violated(event, "the call of a valid lease was not remembered");
            }
            return;
        }
        Named named = new Named(model.job(call.lease()).orElseThrow(), call.name());
        Optional<String> first =
                Optional.ofNullable(named.job().calls.get(call.name())).map(ItemId::toString);
        if (!first.equals(answer.get("id").filter(id -> says(answer, "skipped")))) {
            violated(event, named.job() + " remembers " + first.orElse("no such call"));
        } else if (first.isEmpty() && rememberedUnder.put(named, call.lease()) != null) {
            count(FORGOTTEN);
        } else if (first.isPresent() && !call.lease().equals(rememberedUnder.get(named))) {
            count(SKIPPED);
        }
    }
}
