"""Takes jobs from the queue 'jobs' and pushes one result for each to 'results'. Arguments: HOST:PORT of each node."""

import sys
import time

import grpc
import ftqueue_pb2 as ftq
import work_pb2 as work
from session import OutcomeUnknown, Session

session = Session(sys.argv[1:])
jobs, results = ftq.Queue(label="jobs"), ftq.Queue(label="results")
Operation = work.TransactRequest.Operation


def take():
    """One item, as soon as there is one."""
    while True:
        taken = session.execute(session.work, lambda node, command: node.Take(
            work.TakeRequest(command=command, queues=[jobs], lease_millis=60_000), timeout=5))
        if taken.HasField("applied"):
            return taken.applied.items[0]
        if taken.rejected.reason == ftq.Rejected.NO_SPACE:
            time.sleep(1)
            continue
        if taken.rejected.reason != ftq.Rejected.QUEUE_EMPTY:
            sys.exit(taken.rejected.hint)
        request = ftq.AwaitItemRequest(queue=jobs, after_index=taken.rejected.position.index)
        waiting = session.queues[0].AwaitItem(request, timeout=2)
        try:
            next(waiting)
        except grpc.RpcError:
            pass  # nothing came in time, or the node is gone: take again either way
        waiting.cancel()


def work_once():
    job = take()
    result = job.item.upper()
    push = work.TransactRequest.Push(queue=results, items=[result])
    operations = [Operation(ack=job.lease), Operation(push=push)]
    done = session.execute(session.work, lambda node, command: node.Transact(
        work.TransactRequest(command=command, operations=operations), timeout=5))
    print(result.decode() if done.HasField("applied") else done.rejected.hint, flush=True)


while True:
    try:
        work_once()
    except OutcomeUnknown as unknown:
        print(unknown, file=sys.stderr)  # a job that was not acknowledged is redelivered when its lease expires
