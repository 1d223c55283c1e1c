// @ts-check
// Pushes one job, and prints its id: node push.mjs pages 'one two three'
import { push } from "./ftq.mjs";

const [queue = "pages", item = "one two three"] = process.argv.slice(2);
console.log(...(await push(queue, { item })));
