import fc from "fast-check";
import { describe, expect, test } from "vitest";
import { kindDirectory } from "#library/catalog.ts";
import { upsertRecords } from "#src/core/design/commands/upsert-records.ts";
import { emptyDesign } from "#src/core/design/empty-design.ts";
import { planText } from "../../text-syntax/plan-text.ts";
import { readMermaid } from "./read.ts";

const headers = ["flowchart LR", "architecture-beta", "C4Container"];

const tokens = [
  ...'a b c-d api [Users] [(Users)] ((web)) --> -- -.- ==> |no| & ; { } ( ) [ ] " , : $x= end subgraph in %%'.split(
    " ",
  ),
  ...["group a(cloud)[A]", "service b(server)[B] in a", "junction j", "a:R --> L:b", "b:T -[x]- B:j", "group b in a"],
  ...[
    'Person(a, "A")',
    'System_Boundary(b, "B") {',
    'ContainerDb(c, "C", "SQL")',
    'Rel(a, c, "asks")',
    "Rel_Back(a, b)",
  ],
  ...["\n", "\n", "\n", " "],
];

test("any Mermaid input is parsed into a valid design", () => {
  const charts = fc.tuple(fc.constantFrom(...headers), fc.array(fc.constantFrom(...tokens), { maxLength: 40 }));
  fc.assert(
    fc.property(charts, ([header, body]) => {
      const parsed = readMermaid(`${header}\n${body.join(" ")}`);
      if (parsed === null) throw new Error("No chart was found");
      const design = emptyDesign();
      const { drawn } = planText(parsed, { design });
      const outcome = upsertRecords(design, { records: drawn, kinds: kindDirectory });
      expect(outcome.ok ? "" : outcome.problem.message).toBe("");
    }),
    { seed: 20_261_222, numRuns: 600 },
  );
});

describe("parses 100,000 characters in one pass", () => {
  const units = [
    "-",
    "a-",
    " ",
    "a ",
    "[",
    '"',
    '",',
    "(",
    ")",
    "{",
    "}",
    "Rel(a,",
    "service a ",
    "a:R --> L:b\n",
    "junction j\n",
  ];

  test.each(headers.flatMap((header) => units.map((unit) => [header, unit] as const)))(
    "%s with %j repeated",
    (header, unit) => {
      const text = `${header}\n${unit.repeat(100_000 / unit.length)}!`;
      expect(readMermaid(text)?.notes).toEqual([]);
    },
  );
});
