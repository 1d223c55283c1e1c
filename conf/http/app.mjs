// @ts-check
// Counts the words of each job, for: ftq work pages --url http://127.0.0.1:3000/jobs
import { createServer } from "node:http";
import { json } from "node:stream/consumers";
import { answer, isWorker } from "./ftq.mjs";

/** @type {(job: import("./ftq.mjs").Job) => import("./ftq.mjs").Outcome} */
function countWords(job) {
  const words = job.item?.match(/\S+/g);
  if (!words) return { outcome: "reject", reason: "no text" };
  return { outcome: "done", result: `${words.length} words` };
}

const server = createServer(async (request, response) => {
  if (!isWorker(request.headers.authorization)) return response.writeHead(401).end();
  const outcome = await answer(await json(request).catch(() => null), countWords);
  return response.setHeader("Content-Type", "application/json").end(JSON.stringify(outcome));
}).listen(Number(process.env.PORT ?? 3000), "127.0.0.1");

process.once("SIGTERM", () => server.close());
