// @ts-check
// The DBOS side of 'bench steps'. Each line of input is "JOBS AT_ONCE STEPS VALUE"; "done" is printed when these workflows have ended.
import { createInterface } from "node:readline";
// @ts-expect-error Only the benchmark downloads this package, so the lint cannot resolve it.
import { DBOS } from "@dbos-inc/dbos-sdk";

const job = DBOS.registerWorkflow(
  /** @type {(steps: number, value: unknown) => Promise<void>} */
  async (steps, value) => {
    for (let step = 0; step < steps; step++) {
      await DBOS.runStep(async () => value, { name: `s${step}` });
    }
  },
  { name: "job" },
);

// This version has no admin server. Without a key for its Conductor, it connects only to the database.
DBOS.setConfig({
  name: "bench",
  systemDatabaseUrl: process.argv[2],
  systemDatabasePoolSize: Number(process.argv[3]),
  enableOTLP: false,
  tracingEnabled: false,
  logLevel: "error",
});
await DBOS.launch();

for await (const line of createInterface({ input: process.stdin })) {
  const [jobs, atOnce, steps, value] = line.split(" ").map((word) => JSON.parse(word));
  let left = jobs;
  const work = async () => {
    while (left-- > 0) {
      await job(steps, value);
    }
  };
  await Promise.all(Array.from({ length: atOnce }, work));
  console.log("done");
}
await DBOS.shutdown();
