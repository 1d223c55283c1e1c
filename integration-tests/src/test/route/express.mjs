// @ts-check
// The application of RouteDeploymentIT. It shows a login page while the file 'login' exists.
import { existsSync } from "node:fs";
import { createRequire } from "node:module";
import { setTimeout as sleep } from "node:timers/promises";
import { answer, isWorker } from "../../../../conf/http/ftq.mjs";

/**
 * @typedef {import("node:http").IncomingMessage & {body: unknown}} Request
 * @typedef {Record<"send" | "json" | "sendStatus", (value: unknown) => void>} Response
 */

// Only require looks in NODE_PATH, which has Debian's packages.
const express = createRequire(import.meta.url)("express");

/** @type {(job: import("../../../../conf/http/ftq.mjs").Job) => Promise<import("../../../../conf/http/ftq.mjs").Outcome>} */
async function handle({ item = "" }) {
  await sleep(20);
  if (item === "bad") throw new Error("a bad job");
  return { outcome: "done", push: [{ queue: "out", item }] };
}

/** @type {(request: Request, response: Response) => Promise<void>} */
async function route(request, response) {
  if (existsSync("login")) return response.send("<!DOCTYPE html><h1>Sign in</h1>");
  if (!isWorker(request.headers.authorization)) return response.sendStatus(401);
  response.json(await answer(request.body, handle));
}

express().post("/jobs", express.json({ limit: "8mb" }), route).listen(Number(process.env.PORT), "127.0.0.1");
