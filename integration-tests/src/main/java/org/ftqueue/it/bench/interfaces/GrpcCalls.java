package org.ftqueue.it.bench.interfaces;

import com.fasterxml.jackson.core.JsonGenerator;
import com.google.protobuf.ByteString;
import io.grpc.ManagedChannel;
import io.grpc.ManagedChannelBuilder;
import java.io.IOException;
import java.util.List;
import org.ftqueue.grpc.v1.AckRequest;
import org.ftqueue.grpc.v1.AcknowledgeRequest;
import org.ftqueue.grpc.v1.ChatGrpc;
import org.ftqueue.grpc.v1.CheckpointRequest;
import org.ftqueue.grpc.v1.Command;
import org.ftqueue.grpc.v1.ListItemsRequest;
import org.ftqueue.grpc.v1.ListItemsResponse;
import org.ftqueue.grpc.v1.LogInRequest;
import org.ftqueue.grpc.v1.OpenSessionRequest;
import org.ftqueue.grpc.v1.PushItemsRequest;
import org.ftqueue.grpc.v1.PushRequest;
import org.ftqueue.grpc.v1.Queue;
import org.ftqueue.grpc.v1.QueuedItem;
import org.ftqueue.grpc.v1.QueuesGrpc;
import org.ftqueue.grpc.v1.ReadInboxRequest;
import org.ftqueue.grpc.v1.ReadInboxResponse;
import org.ftqueue.grpc.v1.SendRequest;
import org.ftqueue.grpc.v1.TakeItemsRequest;
import org.ftqueue.grpc.v1.TakenItem;
import org.ftqueue.grpc.v1.TransactRequest;
import org.ftqueue.grpc.v1.WorkGrpc;

/** The generated blocking stubs for Java. It repeats no call: an outcome other than {@code applied} ends it. */
final class GrpcCalls implements Calls {
    private final QueuesGrpc.QueuesBlockingStub queues;
    private final WorkGrpc.WorkBlockingStub work;
    private final ChatGrpc.ChatBlockingStub chat;
    private String session = "";
    private long number;

    GrpcCalls(String address) {
        ManagedChannel channel = ManagedChannelBuilder.forTarget(address)
                .usePlaintext()
                .directExecutor()
                .build();
        queues = QueuesGrpc.newBlockingStub(channel);
        work = WorkGrpc.newBlockingStub(channel);
        chat = ChatGrpc.newBlockingStub(channel);
    }

    @Override
    public long run(Request request) throws IOException {
        // A session could expire while rows without gRPC run.
        session = queues.openSession(OpenSessionRequest.getDefaultInstance())
                .getApplied()
                .getSession();
        number = 0;
        Queue queue = Queue.newBuilder().setLabel(request.queue()).build();
        return switch (request.operation()) {
            case PUSH, PUSH_ONE -> push(request, queue);
            case PUSH_TENANTS -> pushForTenants(request, queue);
            case TAKE -> takeAndAcknowledge(request, queue);
            case LIST, EXPORT -> list(request, queue);
            case STEPS -> steps(request, queue);
            case SEND -> send(request);
            case READ -> read(request);
            case WORK, ONCE, RELAY, PUSH_UNIQUE ->
                throw new IllegalArgumentException("this client has no " + request.operation());
        };
    }

    private long push(Request request, Queue queue) {
        for (List<Job> batch : Job.batches(request, request.batch())) {
            PushRequest.Builder push =
                    PushRequest.newBuilder().setCommand(command()).setQueue(queue);
            batch.forEach(job -> push.addItems(ByteString.copyFromUtf8(job.body())));
            var answer = queues.push(push.build());
            require(answer.hasApplied(), answer);
        }
        return request.count();
    }

    private long pushForTenants(Request request, Queue queue) {
        for (List<Job> batch : Job.batches(request, request.batch())) {
            TransactRequest.Builder pushes = TransactRequest.newBuilder();
            for (Job job : batch) {
                PushItemsRequest.Builder push =
                        PushItemsRequest.newBuilder().setQueue(queue).setGroup(job.tenant());
                push.addItems(ByteString.copyFromUtf8(job.body()));
                pushes.addOperations(TransactRequest.Operation.newBuilder().setPushItems(push));
            }
            commit(pushes);
        }
        return request.count();
    }

    private long takeAndAcknowledge(Request request, Queue queue) {
        long done = 0;
        while (done < request.count()) {
            TransactRequest.Builder acknowledgements = TransactRequest.newBuilder();
            for (TakenItem item : take(queue, request.batch())) {
                acknowledgements.addOperations(
                        TransactRequest.Operation.newBuilder().setAck(item.getLease()));
                done++;
            }
            commit(acknowledgements);
        }
        return done;
    }

    private long steps(Request request, Queue queue) {
        for (int job = 0; job < request.count(); job++) {
            String lease = take(queue, 1).get(0).getLease();
            for (int step = 0; step < Request.STEPS; step++) {
                CheckpointRequest.Builder checkpoint =
                        CheckpointRequest.newBuilder().setCommand(command());
                var answer = work.checkpoint(checkpoint
                        .setLease(lease)
                        .setName("step-" + step)
                        .setValue("1")
                        .build());
                require(answer.hasApplied(), answer);
            }
            var answer = work.ack(AckRequest.newBuilder()
                    .setCommand(command())
                    .setLease(lease)
                    .build());
            require(answer.hasApplied(), answer);
        }
        return request.count();
    }

    private long list(Request request, Queue queue) throws IOException {
        long listed = 0;
        ListItemsRequest.Builder list =
                ListItemsRequest.newBuilder().setQueue(queue).setCount(1_000);
        try (JsonGenerator export = Calls.export()) {
            do {
                ListItemsResponse.Applied page = work.listItems(list.build()).getApplied();
                if (request.operation() == Operation.EXPORT) {
                    for (QueuedItem item : page.getItemsList()) {
                        Calls.write(export, item.getId(), item.getItem().toStringUtf8());
                    }
                }
                listed += page.getItemsCount();
                list.setCursor(page.getNext());
            } while (!list.getCursor().isEmpty());
        }
        return listed;
    }

    private long send(Request request) {
        SendRequest.Builder send =
                SendRequest.newBuilder().setLogin(logIn(Stage.SENDER)).setRecipient(request.queue());
        for (Job job : Job.of(request)) {
            var answer =
                    chat.send(send.setCommand(command()).setText(job.body()).build());
            require(answer.hasApplied(), answer);
        }
        return request.count();
    }

    private long read(Request request) {
        ByteString login = logIn(request.queue());
        long read = 0;
        ReadInboxResponse.Applied page;
        do {
            page = chat.readInbox(ReadInboxRequest.newBuilder()
                            .setLogin(login)
                            .setPageRows(1_000)
                            .build())
                    .getApplied();
            read += page.getMessagesCount();
            var answer = chat.acknowledge(AcknowledgeRequest.newBuilder()
                    .setCommand(command())
                    .setLogin(login)
                    .setThrough(read)
                    .build());
            require(answer.hasApplied(), answer);
        } while (page.getMore());
        return read;
    }

    private List<TakenItem> take(Queue queue, int count) {
        var answer = work.takeItems(TakeItemsRequest.newBuilder()
                .setCommand(command())
                .addQueues(queue)
                .setCount(count)
                .build());
        require(answer.hasApplied(), answer);
        return answer.getApplied().getItemsList();
    }

    private void commit(TransactRequest.Builder transaction) {
        var answer = work.transact(transaction.setCommand(command()).build());
        require(answer.hasApplied(), answer);
    }

    private ByteString logIn(String name) {
        var answer = chat.logIn(LogInRequest.newBuilder()
                .setCommand(command())
                .setName(name)
                .setSecret(1)
                .build());
        require(answer.hasApplied(), answer);
        return answer.getApplied().getLogin();
    }

    private Command command() {
        number++;
        return Command.newBuilder()
                .setSession(session)
                .setNumber(number)
                .setAcknowledgedThrough(number - 1)
                .build();
    }

    private static void require(boolean applied, Object answer) {
        if (!applied) {
            throw new IllegalStateException(answer.toString());
        }
    }
}
