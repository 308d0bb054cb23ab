import * as fc from "fast-check";
import { expect, test } from "vitest";
import { kindDirectory } from "#library/catalog.ts";
import { removeItems } from "#src/core/design/commands/remove-items.ts";
import type { Design, DesignNode } from "#src/core/design/document.ts";
import { keepComments } from "#src/core/design/file/keep-comments.ts";
import { printDesignFile } from "#src/core/design/file/print-design-file.ts";
import { readDesignFile } from "#src/core/design/file/read-design-file.ts";
import { mapValues } from "#src/core/util/collections.ts";
import { realisticDesigns } from "#tests/support/realistic/realistic-designs.ts";
import { bySize } from "#tests/support/sample-size.ts";

type Edit = (design: Design) => Design;

function read(text: string): Design {
  const result = readDesignFile(text, kindDirectory);
  if (!result.ok) throw new Error(JSON.stringify(result.problem));
  return result.value;
}

function save(text: string, edit: Edit): string {
  return keepComments(text, printDesignFile(edit(read(text))), kindDirectory);
}

function setNode(id: string, fields: Partial<DesignNode>): Edit {
  return (design) => {
    const node = { id, kind: "service", ...design.nodes.get(id), ...fields };
    return { ...design, nodes: new Map(design.nodes).set(id, node) };
  };
}

function remove(id: string): Edit {
  return (design) => {
    const result = removeItems(design, { ids: [id] });
    return result.ok ? result.value : design;
  };
}

const reverse: Edit = (design) => ({
  ...design,
  nodes: new Map([...design.nodes].reverse()),
  edges: new Map([...design.edges].reverse()),
});

const web = '    // Browsers\n    { "id": "web", "kind": "client" }, // and apps\n';
const api = '    { "id": "api", "type": "service", "label": "API", "settings": { "latencyMs": "5 ms" /* p50 */ } },\n';
const db = '    // Orders\n    { "id": "db", "kind": "relational-database", "reason": "See https://x.example/#a" },\n';
const handwritten = `// Header
{
  "format": "plimsoll", "version": 1,
  "journeys": [{ "source": "web", "ratePerSecond": 1000 }],
  "nodes": [
${web}${api}${db}  ],
  "edges": [
    ["web", "api"], // HTTPS
    { "from": "api", "to": "db" } // SQL
  ],
  "annotations": []
}
// Footer
`;

test("changes only the edited value", () => {
  expect(save(handwritten, (design) => design)).toBe(handwritten);
  expect(save(handwritten, setNode("api", { settings: { latencyMs: 9 } }))).toBe(handwritten.replace('"5 ms"', "9"));
  const moved = handwritten.replace('"client"', '"client", "position": { "x": 0, "y": 8 }');
  expect(save(handwritten, setNode("web", { position: { x: 0, y: 8 } }))).toBe(moved);
});

test("adds a record on its own line", () => {
  const added = handwritten.replace(db, `${db}    { "id": "mail", "kind": "service" },\n`);
  expect(save(handwritten, setNode("mail", {}))).toBe(added);
});

test("moves comments with their records, even if those have no ID", () => {
  const saved = save(handwritten, reverse);
  expect(saved).toContain(db + api + web);
  expect(saved).toContain('[\n    { "from": "api", "to": "db", "id": "e2" }, // SQL\n');
});

test("leaves a deleted record's comments apart from the next record", () => {
  expect(save(handwritten, remove("web"))).toContain(`[\n    // Browsers\n    // and apps\n\n${api}`);
});

test("keeps a comment before a closing bracket with its value if a key is added", () => {
  const saved = save(handwritten, setNode("api", { settings: { latencyMs: 5, instances: 2 } }));
  expect(saved).toContain(`"5 ms" /* p50 */, "instances": 2 }`);
});

test("prints a file without comments canonically", () => {
  const design = read(handwritten);
  const minified = JSON.stringify(JSON.parse(printDesignFile(design)));
  expect(save(minified, reverse)).toBe(printDesignFile(reverse(design)));
});

function editAt(choice: number, index: number): Edit {
  return (design) => {
    const id = [...design.nodes.keys()][index % design.nodes.size] ?? "first";
    const edits: readonly Edit[] = [
      setNode(id, { position: { x: index % 999, y: 0 } }),
      setNode(id, { name: `a "//" ${index}` }),
      setNode(`new-${index}`, {}),
      remove(id),
      remove([...design.edges.keys()][index % design.edges.size] ?? id),
      reverse,
      () => ({ ...design, nodes: mapValues(design.nodes, ({ position: _, ...node }) => node) }),
      () => ({ ...design, annotations: new Map([["memo", { id: "memo", type: "note", text: "#" }]]) }),
    ];
    return edits[choice % edits.length]?.(design) ?? design;
  };
}

/** Puts numbered comments around the punctuation. */
function plantComments(text: string, choices: readonly number[]): string {
  let count = 0;
  const next = (): string => {
    count += 1;
    const word = `<<${count}>>`;
    const forms = [`/*${word},\n"*/`, ` // ${word}, */\n`, `\n  // ${word}\n`, `/*${word}*/`];
    return forms[choices[count % choices.length] ?? 0] ?? "";
  };
  const planted = text.replace(/"(?:[^"\\]|\\.)*"|[,:[\]{}]/g, (token) =>
    token.length > 1 ? token : next() + token + next(),
  );
  return `// <<0>>\n${planted}`;
}

test("keeps every comment once, and saves the exact design, through any edits", async () => {
  const anyDesign = fc.constantFrom(...realisticDesigns).map(({ open }) => printDesignFile(open()));
  const anyText = fc.oneof(fc.constant(handwritten), anyDesign);
  const anyChoices = fc.array(fc.nat(12), { minLength: 3 });
  const anyEdits = fc.array(fc.tuple(fc.nat(), fc.nat()), { minLength: 1, maxLength: 4 });
  const wordsIn = (text: string): readonly string[] => [...(text.match(/<<\d+>>/g) ?? [])].sort();
  const property = fc.property(anyText, anyChoices, anyEdits, (plain, choices, edits) => {
    let text = plantComments(plain, choices);
    const words = wordsIn(text);
    for (const [choice, index] of edits) {
      const printed = printDesignFile(editAt(choice, index)(read(text)));
      text = keepComments(text, printed, kindDirectory);
      expect(printDesignFile(read(text))).toBe(printDesignFile(read(printed)));
      expect(wordsIn(text)).toEqual(words);
    }
  });
  await fc.assert(property, { numRuns: bySize({ small: 30, full: 500 }) });
});
