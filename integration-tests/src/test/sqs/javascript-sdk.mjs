// The JavaScript SDK and sqs-consumer against the endpoint in AWS_ENDPOINT_URL. SqsClientsIT runs it.
import assert from "node:assert/strict";
import { QueueDoesNotExist, SQS, paginateListQueues } from "@aws-sdk/client-sqs";
import { Consumer } from "sqs-consumer";

assert.match(process.env.AWS_ENDPOINT_URL, /^http:\/\/127\./);
const sqs = new SQS({ endpoint: process.env.AWS_ENDPOINT_URL });
const { QueueUrl } = await sqs.createQueue({ QueueName: "js-standard" });
const { QueueUrl: fifo } = await sqs.createQueue({
  QueueName: "js-ordered.fifo",
  Attributes: { FifoQueue: "true", ContentBasedDeduplication: "true" },
});

const listed = [];
for await (const page of paginateListQueues({ client: sqs, pageSize: 1 }, { QueueNamePrefix: "js-" })) {
  listed.push(...(page.QueueUrls ?? []));
}
assert.deepEqual(listed.sort(), [fifo, QueueUrl]);

await assert.rejects(
  sqs.getQueueUrl({ QueueName: "js-missing" }),
  (error) => error instanceof QueueDoesNotExist && error.Code === "AWS.SimpleQueueService.NonExistentQueue",
);

// The SDK verifies the checksum of the body.
const MessageBody = '"\\\r\n</Body> \u2028 😀';
const MessageAttributes = { raw: { DataType: "Binary", BinaryValue: Uint8Array.of(0, 255) } };
await sqs.sendMessage({ QueueUrl, MessageBody, MessageAttributes });
const [message] = (await sqs.receiveMessage({ QueueUrl, MessageAttributeNames: ["All"] })).Messages;
assert.equal(message.Body, MessageBody);
assert.deepEqual([...message.MessageAttributes.raw.BinaryValue], [0, 255]);
await sqs.deleteMessage({ QueueUrl, ReceiptHandle: message.ReceiptHandle });
assert.equal((await sqs.receiveMessage({ QueueUrl })).Messages, undefined);

// sqs-consumer gives a failed batch back, receives it again in order, and deletes it.
await sqs.sendMessageBatch({ QueueUrl: fifo, Entries: ["a", "b", "c"].map((Id) => ({ Id, MessageBody: Id, MessageGroupId: "g" })) });
const deliveries = [];
const consumer = Consumer.create({
  sqs,
  queueUrl: fifo,
  batchSize: 10,
  waitTimeSeconds: 1,
  visibilityTimeout: 1800,
  terminateVisibilityTimeout: true,
  suppressFifoWarning: true,
  attributeNames: ["All"],
  handleMessageBatch: async (messages) => {
    deliveries.push(...messages.map((each) => each.Body + each.Attributes.ApproximateReceiveCount));
    if (deliveries.length === 3) {
      throw new Error("the first attempt fails");
    }
    return messages;
  },
});
consumer.on("error", (error) => assert.match(error.message, /the first attempt fails/));
consumer.start();
await new Promise((resolve) => consumer.on("message_processed", (processed) => processed.Body === "c" && resolve()));
consumer.stop();
assert.deepEqual(deliveries, ["a1", "b1", "c1", "a2", "b2", "c2"]);
const AttributeNames = ["ApproximateNumberOfMessages", "ApproximateNumberOfMessagesNotVisible"];
assert.deepEqual(Object.values((await sqs.getQueueAttributes({ QueueUrl: fifo, AttributeNames })).Attributes), ["0", "0"]);

console.log("all checks passed");
