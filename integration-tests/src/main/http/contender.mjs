// @ts-check
// One application of 'bench http': node contender.mjs KIND PORT AT_ONCE BODY. Every port is on loopback.
// Each line of input is "prepare JOBS" or "run JOBS", and "done" is printed after it. Only a run is measured.
import { randomUUID } from "node:crypto";
import { EventEmitter, once } from "node:events";
import { createServer, request } from "node:http";
import { createRequire } from "node:module";
import { createInterface } from "node:readline";
import { setTimeout as sleep } from "node:timers/promises";

/** @typedef {{prepare?: (jobs: number) => Promise<unknown>, run: (jobs: number) => Promise<unknown>}} Contender */

// Only the benchmark downloads the peers, so the lint could not resolve an import.
const load = createRequire(import.meta.url);
const [kind, , , item] = process.argv.slice(2);
const [port, concurrency] = process.argv.slice(3, 5).map(Number);
const host = "127.0.0.1";
const endpoint = `http://${host}:${port}`;
const pushUrl = `${endpoint}/v1/queues/pushes/jobs`;

const events = new EventEmitter();
let [handled, expected] = [0, 0];

function countJob() {
  if (++handled === expected) events.emit("all");
}

/** @param {number} jobs */
async function awaitJobs(jobs) {
  expected += jobs;
  if (handled < expected) await once(events, "all");
  if (handled > expected) throw new Error(`${expected} jobs had ${handled} runs`);
}

/**
 * @param {import("node:http").IncomingMessage} message
 * @param {(json: Record<string, unknown>) => void} use
 */
function readJson(message, use) {
  let text = "";
  message.setEncoding("utf8").on("data", (part) => {
    text += part;
  });
  message.on("end", () => use(JSON.parse(text)));
}

/**
 * @param {() => Promise<unknown>} push
 * @returns {Contender}
 */
function producer(push) {
  return {
    run(jobs) {
      let left = jobs;
      const loop = async () => {
        while (left-- > 0) await push();
      };
      return Promise.all(Array.from({ length: concurrency }, loop));
    },
  };
}

/** With a key, since the SDK's sends are safe to repeat too. */
const post = () => ({ method: "POST", headers: { "content-type": "application/json", "idempotency-key": randomUUID() } });

/** @param {Record<string, unknown>} answer */
function requireStored(answer) {
  if (!answer.ids) throw new Error(`a push was refused: ${JSON.stringify(answer)}`);
}

/** @type {Record<string, () => Contender | Promise<Contender>>} */
const kinds = {
  async route() {
    const authorization = `Bearer ${process.env.FTQ_URL_SECRET}`;
    const server = createServer((job, answer) =>
      readJson(job, ({ probe }) => {
        const allowed = job.headers.authorization === authorization;
        answer.statusCode = allowed ? 200 : 401;
        answer.setHeader("content-type", "application/json").end(JSON.stringify(allowed ? { outcome: "done" } : {}));
        if (allowed && !probe) countJob();
      }),
    );
    await once(server.listen(port, host), "listening");
    return { run: awaitJobs };
  },

  async graphile() {
    const { Logger, run, runMigrations } = load("graphile-worker");
    // Connections stay open, since the CPU time of a server process that has ended would not count.
    const pgPool = new (load("pg").Pool)({ host, port, user: "postgres", idleTimeoutMillis: 0 });
    const options = { pgPool, concurrency, noHandleSignals: true, logger: new Logger(() => () => {}), crontab: "" };
    await runMigrations(options);
    return {
      async prepare(jobs) {
        await pgPool.query("SELECT count(graphile_worker.add_job('job', $1)) FROM generate_series(1, $2)", [{ item }, jobs]);
        await pgPool.query("VACUUM ANALYZE graphile_worker._private_jobs");
      },
      async run(jobs) {
        const runner = await run({ ...options, taskList: { job: countJob } });
        await awaitJobs(jobs);
        while ((await pgPool.query("SELECT 1 FROM graphile_worker._private_jobs LIMIT 1")).rowCount) await sleep(10);
        await runner.stop();
      },
    };
  },

  bullmq() {
    const { Queue, Worker } = load("bullmq");
    const queue = new Queue("jobs", { connection: { host, port }, defaultJobOptions: { removeOnComplete: true } });
    new Worker("jobs", async () => {}, { connection: { host, port }, concurrency }).on("completed", countJob);
    return {
      async prepare(jobs) {
        await queue.pause();
        await queue.addBulk(Array.from({ length: jobs }, () => ({ name: "job", data: { item } })));
      },
      run: (jobs) => Promise.all([queue.resume(), awaitJobs(jobs)]),
    };
  },

  http: () =>
    producer(() =>
      new Promise((resolve, reject) => {
        request(pushUrl, post(), (answer) => readJson(answer, resolve))
          .on("error", reject)
          .end(JSON.stringify({ item }));
      }).then(requireStored),
    ),

  fetch: () => producer(async () => requireStored(await (await fetch(pushUrl, { ...post(), body: JSON.stringify({ item }) })).json())),

  sdk() {
    const { SendMessageCommand, SQSClient } = load("@aws-sdk/client-sqs");
    const client = new SQSClient({ endpoint, region: "us-east-1", credentials: { accessKeyId: "x", secretAccessKey: "x" } });
    return producer(() => client.send(new SendMessageCommand({ QueueUrl: `${endpoint}/000000000000/pushes`, MessageBody: item })));
  },
};

const contender = await kinds[kind]();
for await (const line of createInterface({ input: process.stdin })) {
  const [verb, jobs] = line.split(" ");
  await (verb === "run" ? contender.run : contender.prepare)?.(Number(jobs));
  console.log("done");
}
process.exit();
