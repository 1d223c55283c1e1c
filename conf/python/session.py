"""What every client of FTQueue's gRPC port needs: a session, and the same request again until its outcome is known."""

import time

import grpc
import ftqueue_pb2 as ftq
import ftqueue_pb2_grpc as ftq_grpc
import work_pb2_grpc as work_grpc


class Session:
    """One thread, one command at a time. Every command is executed once."""

    def __init__(self, nodes):
        channels = [grpc.insecure_channel(node) for node in nodes]
        self.queues = [ftq_grpc.QueuesStub(channel) for channel in channels]
        self.work = [work_grpc.WorkStub(channel) for channel in channels]
        opened = until_known(self.queues, lambda node: node.OpenSession(ftq.OpenSessionRequest(), timeout=5))
        self.id = opened.applied.session
        self.number = 0

    def command(self):
        self.number += 1
        return ftq.Command(session=self.id, number=self.number, acknowledged_through=self.number - 1)


def until_known(nodes, call):
    """The same request to one node after the other, until one says what became of it."""
    while True:
        for node in nodes:
            try:
                response = call(node)
            except grpc.RpcError as error:
                if error.code() == grpc.StatusCode.INVALID_ARGUMENT:
                    raise
                continue
            if response.WhichOneof("outcome") != "unknown" and not response.rejected.passing:
                return response
        time.sleep(0.1)
