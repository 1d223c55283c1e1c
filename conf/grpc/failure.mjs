// @ts-check
// Words what a handler threw. `ftq queue failures` groups jobs by the first line.
import { inspect } from "node:util";

const STORED_BYTES = 1024;
const MAX_CAUSES = 4;
const MAX_MESSAGE_BYTES = 300;

/**
 * @param {unknown} value
 * @returns {string} one line, which leaves room for causes and frames
 */
function line(value) {
  const text = value instanceof Error || typeof value === "string" ? String(value) : inspect(value);
  const { read } = new TextEncoder().encodeInto(text, new Uint8Array(MAX_MESSAGE_BYTES));
  return text.slice(0, read).replace(/\s+/g, " ") + (read < text.length ? "…" : "");
}

/**
 * Never throws.
 * @param {unknown} thrown
 * @returns {string} the error and its causes in one line, followed by as many of its stack frames as the cluster stores
 */
export function describe(thrown) {
  try {
    const chain = [line(thrown)];
    for (let error = thrown; error instanceof Error && chain.length <= MAX_CAUSES; ) {
      error = error.cause ?? (error instanceof AggregateError ? error.errors[0] : undefined);
      if (error !== undefined) chain.push(line(error));
    }
    const frames = thrown instanceof Error ? thrown.stack?.match(/\n {4}at .*/g) : [];
    let text = chain.join("; caused by ");
    for (const frame of frames ?? []) {
      if (Buffer.byteLength(text + frame) > STORED_BYTES) break;
      text += frame;
    }
    return text;
  } catch {
    return "the handler threw a value that cannot be printed";
  }
}
