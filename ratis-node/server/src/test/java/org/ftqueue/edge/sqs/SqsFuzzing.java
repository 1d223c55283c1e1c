package org.ftqueue.edge.sqs;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.stream.Stream;
import org.ftqueue.PlantedBug;
import org.ftqueue.api.Outcome;
import org.ftqueue.api.Position;
import org.ftqueue.api.QueueCommand;
import org.ftqueue.api.QueueRef;
import org.ftqueue.edge.http.HttpBody;
import org.ftqueue.edge.http.HttpRequest;
import org.ftqueue.edge.sqs.action.SqsActions;
import org.ftqueue.edge.sqs.action.SqsBackend;
import org.ftqueue.edge.sqs.action.SqsException;
import org.ftqueue.edge.sqs.action.SqsRequest;
import org.ftqueue.edge.sqs.json.JobRequest;
import org.ftqueue.edge.sqs.json.JsonError;
import org.ftqueue.fuzz.FuzzTarget;
import org.ftqueue.internal.cluster.Level;
import org.ftqueue.internal.wire.queue.QueueOps;
import org.ftqueue.statemachine.machine.StateMachine;
import org.ftqueue.statemachine.queue.Ignored;
import org.ftqueue.statemachine.queue.QueueStateMachine;

/** Requests to the SQS port, one in each line: a form, or an action or a path of the JSON API with a blank and JSON. They run on a state. */
public final class SqsFuzzing implements FuzzTarget, SqsBackend {
    private static final String QUEUES = "Action=CreateQueue&QueueName=q\nAction=CreateQueue&QueueName=d\n";
    private static final String RECEIVE =
            "\nAction=ReceiveMessage&QueueUrl=q&AttributeName.1=All&MessageAttributeName.1=All";
    private static final String REQUESTS = """
            SendMessage {"QueueUrl":"q","MessageBody":"a","MessageAttributes":{"n":{"DataType":"Number","StringValue":"1e3"}}}
            SendMessage {"QueueUrl":"q","MessageBody":"a","MessageAttributes":{"b":{"DataType":"Binary","BinaryValue":"AA=="}}}
            SendMessageBatch {"QueueUrl":"q","Entries":[{"Id":"a","MessageBody":"a","DelaySeconds":0,"MessageGroupId":"g"}]}
            CreateQueue {"QueueName":"f.fifo","Attributes":{"FifoQueue":"true","VisibilityTimeout":"5"},"tags":{"k":"v"}}
            Action=SetQueueAttributes&QueueUrl=q&Attribute.Name=RedrivePolicy&Attribute.Value=\
            {"maxReceiveCount":1,"deadLetterTargetArn":"arn:aws:sqs:r:0:d"}
            GetQueueAttributes {"QueueUrl":"q","AttributeNames":["All"]}
            ChangeMessageVisibility {"QueueUrl":"q","ReceiptHandle":"1.1.1","VisibilityTimeout":3}
            DeleteMessageBatch {"QueueUrl":"q","Entries":[{"Id":"a","ReceiptHandle":"1.1.1"}]}
            ListQueues {"QueueNamePrefix":"q","MaxResults":1,"NextToken":"cQ"}
            StartMessageMoveTask {"SourceArn":"arn:aws:sqs:r:0:d","MaxNumberOfMessagesPerSecond":5}
            CancelMessageMoveTask {"TaskHandle":"1"}
            /v1/queues/q/jobs {"item":"a","group":"g","delay":"5s","attributes":{"k":"v"}}
            /v1/queues/q/jobs [{"item":{"a":[1.5]}},{"item":"b","ttl":"1h"}]
            /v1/queues/q/jobs/1.1?wait=20s
            """;

    private QueueStateMachine machine;

    @Override
    public void run(byte[] input) throws IOException {
        machine = new QueueStateMachine(Ignored.CHANGES);
        machine.setLevel(Level.NEWEST);
        for (String line : new String(input, ISO_8859_1).split("\n")) {
            try {
                answer(line);
            } catch (SqsException | JsonError | URISyntaxException refusal) {
                assertThat(refusal.getMessage()).isNotBlank();
            } catch (CompletionException failed) {
                if (!(failed.getCause() instanceof SqsException)) {
                    throw failed;
                }
            }
        }
    }

    private void answer(String line) throws URISyntaxException {
        String[] parts = line.split(" ", 2);
        HttpBody body = new HttpBody();
        body.write(parts[parts.length - 1].getBytes(ISO_8859_1));
        if (line.startsWith("/v1/")) {
            HttpRequest request = new HttpRequest(
                    parts.length > 1 ? "POST" : "GET",
                    new URI(parts[0]),
                    false,
                    Map.of("content-type", "application/json"),
                    body);
            if (JobRequest.of(request) instanceof JobRequest.Push push) {
                submit(push.command()).join();
            }
            return;
        }
        Map<String, String> fields = parts.length > 1 ? Map.of(JsonEncoding.TARGET, "AmazonSQS." + parts[0]) : Map.of();
        Encoding encoding = Encoding.of(fields);
        DecodedRequest decoded = encoding.decode(new HttpRequest("POST", URI.create("/"), false, fields, body));
        SqsRequest request = new SqsRequest(
                decoded.action(),
                decoded.values(),
                Optional.empty(),
                Optional.empty(),
                "http://localhost",
                "r",
                "peer",
                new CompletableFuture<>());
        encoding.result(decoded.action(), SqsActions.answer(request, this).join(), "r");
    }

    @Override
    public CompletableFuture<Outcome> submit(QueueCommand command) {
        return CompletableFuture.completedFuture(machine.apply(Position.NONE, 1, QueueOps.encode(command)));
    }

    @Override
    public CompletableFuture<Outcome> submitWaiting(
            QueueCommand command, QueueRef queue, long waitMillis, CompletableFuture<Void> cancelled) {
        return submit(command);
    }

    @Override
    public CompletableFuture<Outcome> query(QueueCommand.Query query) {
        StateMachine.Reading reading = machine.read(Position.NONE, QueueOps.encode(query));
        return CompletableFuture.completedFuture(
                reading instanceof StateMachine.Reading.Later later
                        ? later.evaluation().get()
                        : ((StateMachine.Reading.Now) reading).outcome());
    }

    @Override
    public List<byte[]> seeds() throws IOException {
        Stream<String> forms = FuzzTarget.cellsOf(EncodingTest.class, "\\w+&.*").stream()
                .map(form -> "Action=" + form + "&QueueUrl=q");
        return FuzzTarget.bytesOf(Stream.concat(forms, REQUESTS.lines()).map(request -> QUEUES + request + RECEIVE));
    }

    @Override
    public PlantedBug bug() {
        return PlantedBug.throwing(
                "edge/sqs/action/SqsActions.java",
                "String action = call.request().action();",
                "action.equals(\"PurgeQueue\")");
    }
}
