// Sends each line of its input as a message. Set QUEUE_URL and the AWS variables of docs/clients/sqs.md.
//   npm install @aws-sdk/client-sqs
//   seq 100 | node producer.mjs
import { createInterface } from "node:readline";
import { SQS } from "@aws-sdk/client-sqs";

const sqs = new SQS();
for await (const line of createInterface({ input: process.stdin })) {
  await sqs.sendMessage({ QueueUrl: process.env.QUEUE_URL, MessageBody: line });
}
