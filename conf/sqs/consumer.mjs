// An ordinary sqs-consumer program. Set QUEUE_URL and the AWS variables of docs/clients/sqs.md.
//   npm install sqs-consumer
//   node consumer.mjs
import { Consumer } from "sqs-consumer";

const consumer = Consumer.create({
  queueUrl: process.env.QUEUE_URL,
  batchSize: 10,
  handleMessage: async (message) => {
    console.log(`done ${message.Body}`);
    // Returning the message deletes it.
    return message;
  },
});
consumer.on("error", (error) => console.error(error.message));
consumer.start();
