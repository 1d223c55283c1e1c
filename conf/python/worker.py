"""Takes jobs from the queue 'jobs' and pushes one result for each to 'results'. Arguments: HOST:PORT of each node."""

import sys

import grpc
import ftqueue_pb2 as ftq
import work_pb2 as work
from session import Session, until_known

session = Session(sys.argv[1:])
jobs, results = ftq.Queue(label="jobs"), ftq.Queue(label="results")
Operation = work.TransactRequest.Operation


def take():
    """One item, as soon as there is one."""
    while True:
        request = work.TakeRequest(command=session.command(), queues=[jobs], lease_millis=60_000)
        taken = until_known(session.work, lambda node: node.Take(request, timeout=5))
        if taken.HasField("applied"):
            return taken.applied.items[0]
        if taken.rejected.reason != ftq.Rejected.QUEUE_EMPTY:
            sys.exit(taken.rejected.hint)
        request = ftq.AwaitItemRequest(queue=jobs, after_index=taken.rejected.position.index)
        waiting = session.queues[0].AwaitItem(request, timeout=2)
        try:
            next(waiting)
        except grpc.RpcError:
            pass  # nothing came in time, or the node is gone: take again either way
        waiting.cancel()


while True:
    job = take()
    result = job.item.upper()
    push = work.TransactRequest.Push(queue=results, items=[result])
    request = work.TransactRequest(
        command=session.command(), operations=[Operation(ack=job.lease), Operation(push=push)])
    done = until_known(session.work, lambda node: node.Transact(request, timeout=5))
    print(result.decode() if done.HasField("applied") else done.rejected.hint, flush=True)
