// Prints the first three results for each line of the input, from the pages of the last build:
// node docs-site/search/ask.js < questions.txt
import { readFileSync } from "node:fs";
import { createSearch } from "./rank.js";

await import(new URL("../../target/site-work/pages/assets/sections.js", import.meta.url).href);
const search = createSearch(Reflect.get(globalThis, "manualSections"));
for (const question of readFileSync(0, "utf-8").split("\n").filter(Boolean)) {
  console.log(question);
  for (const { address, title } of search(question).slice(0, 3)) {
    console.log(`    ${address}  ${title}`);
  }
}
