import { test } from "vitest";
import { realisticDesigns } from "#tests/support/realistic/realistic-designs.ts";
import { compareCommands } from "./support/compare-commands.ts";

const files = Object.fromEntries(realisticDesigns.map(({ fileName, text }) => [fileName, text]));

test.each(["--spike 8 --for 2h", "--swap relational-database=DynamoDB"])("what-if %s", (question) =>
  compareCommands(`what-if food.plimsoll.json ${question}`, files),
);

test.each(["cells", "twenty-services"])("the plan for %s takes at most 5 s and 400 MB", (id) =>
  compareCommands(`plan ${id}.line.txt --steps`, files, { budget: { "CPU time, s": 5, "peak memory, MB": 400 } }),
);
