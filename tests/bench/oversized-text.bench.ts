import { test } from "vitest";
import { compareCommands } from "./support/compare-commands.ts";

const chains = Array.from({ length: 400_000 }, (_, index) => `svc${index} -> svc${index + 1}`);
const budget = { "CPU time, s": 3, "peak memory, MB": 200 };

test.each([
  { name: "lines.line.txt", separator: "\n" },
  { name: "detected.txt", separator: "\n" },
  { name: "one-line.txt", separator: ";" },
])("a 9 MB sketch in $name is refused within 3 s and 200 MB", ({ name, separator }) =>
  compareCommands(`analyze ${name}`, { [name]: chains.join(separator) }, { budget }, "The text is too long"),
);
