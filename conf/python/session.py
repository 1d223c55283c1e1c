"""What every client of FTQueue's gRPC port needs: a session, and the same request again until its outcome is known."""

import time

import grpc
import ftqueue_pb2 as ftq
import ftqueue_pb2_grpc as ftq_grpc
import work_pb2_grpc as work_grpc


class OutcomeUnknown(Exception):
    """The command may have been executed, and the cluster cannot tell any more."""


class Session:
    """One thread, one command at a time. Every command is executed at most once."""

    def __init__(self, nodes):
        channels = [grpc.insecure_channel(node) for node in nodes]
        self.queues = [ftq_grpc.QueuesStub(channel) for channel in channels]
        self.work = [work_grpc.WorkStub(channel) for channel in channels]
        self.open()

    def open(self):
        opened, _ = until_answered(self.queues, lambda node: node.OpenSession(ftq.OpenSessionRequest(), timeout=5))
        if not opened.HasField("applied"):
            raise RuntimeError(opened.rejected.hint)
        self.id = opened.applied.session
        self.number = 0

    def execute(self, nodes, call):
        """Returns the response to call(node, command), in a new session if the cluster has closed this one."""
        while True:
            command = ftq.Command(session=self.id, number=self.number + 1, acknowledged_through=self.number)
            response, unanswered = until_answered(nodes, lambda node: call(node, command))
            expired = response.rejected.reason == ftq.Rejected.SESSION_EXPIRED
            if response.HasField("applied") or response.rejected.HasField("position") and not expired:
                self.number += 1
                return response
            if not (expired or unanswered):
                return response  # it was never ordered, so its number is still free
            self.open()
            if unanswered:
                raise OutcomeUnknown(response.rejected.hint)


def until_answered(nodes, call):
    """Sends the same request to one node after the other. Returns the final response, and whether an attempt got none."""
    unanswered = False
    while True:
        for node in nodes:
            try:
                response = call(node)
            except grpc.RpcError as error:
                if error.code() == grpc.StatusCode.INVALID_ARGUMENT:
                    raise
                unanswered = True
                continue
            if response.WhichOneof("outcome") == "unknown":
                unanswered = True
            elif not response.rejected.passing:
                return response, unanswered
        time.sleep(0.1)
