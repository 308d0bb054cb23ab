import { catalog, kindDirectory } from "#library/catalog.ts";
import { prepareAnalysis } from "#src/analysis/compile/analyze.ts";
import { fullReportAt } from "#src/analysis/report/full-report.ts";
import type { Design } from "#src/core/design/document.ts";
import { readDesignFile } from "#src/core/design/file/read-design-file.ts";
import type { SolverReport } from "#src/core/results/solver-report.ts";
import { memoize } from "#src/core/util/memoize.ts";
import { templates } from "#src/io/templates/templates.ts";
import { whiteboardDesign } from "../design/styled-designs.ts";

/** Names that attempt markup or script injection. */
export const hostileNames: readonly string[] = [
  "<script>alert(1)</script>",
  '"><img src=x onerror=alert(1)>',
  "' onload='alert(1)",
  "]]></text><foreignObject/>",
  "<!-- --> &lt; &#0; &unknown;",
  "control \u0000\u0008\u001b[31m characters\u0085",
  "lone \ud800 surrogate",
  "two\nlines | and ` a [link](javascript:alert(1)) ![x](y) **bold** # head",
  "🦉 owl 👩‍💻 \u202e turned",
  "</title><metadata><plimsoll>",
  "url(https://evil.example) @import",
];

/** Returns a design that uses `name` for every text field. */
export function hostileDesign(name: string): Design {
  return {
    name,
    requirements: {},
    journeys: new Map([["j", { id: "j", name, source: "user", ratePerSecond: 10 }]]),
    nodes: new Map([
      ["zone", { id: "zone", kind: "region", name, position: { x: 0, y: 0 }, size: { width: 900, height: 400 } }],
      ["user", { id: "user", kind: "client", name, parent: "zone", position: { x: 20, y: 40 }, reason: name }],
      ["api", { id: "api", kind: "service", name, parent: "zone", position: { x: 500, y: 40 }, reason: name }],
    ]),
    edges: new Map([["e", { id: "e", name, source: "user", target: "api" }]]),
    annotations: new Map(
      (["note", "text", "frame"] as const).map((type, index) => [
        type,
        { id: type, type, text: name, position: { x: index * 300, y: 450 }, size: { width: 250, height: 90 } },
      ]),
    ),
    scenarios: new Map(),
    decisions: new Map([["d", { id: "d", title: name, text: name }]]),
    entities: new Map([["en", { id: "en", name, key: name, fields: [name], store: "api" }]]),
    endpoints: new Map([
      ["ep", { id: "ep", method: "GET", path: name, journey: "j", entity: "en", servedBy: "api", summary: name }],
    ]),
    views: new Map(),
    images: new Map(),
    proposals: new Map(),
  };
}

/**
 * Returns the full report at peak load. Test files in a worker share modules, so each template and realistic design is
 * solved once for all of them. A test of determinism or caching must compute its own report.
 */
export const reportOf = memoize((design: Design): SolverReport => {
  const prepared = prepareAnalysis(design, catalog);
  if (!prepared.ok) throw new Error(JSON.stringify(prepared.problem));
  return fullReportAt(prepared.value, catalog, 1);
});

const openedTemplates = new Map<string, Promise<Design>>();

/** Returns the same object to every test, so that they share its results. */
export function templateDesign(id: string): Promise<Design> {
  return openedTemplates.getOrInsertComputed(id, () => openTemplate(id));
}

async function openTemplate(id: string): Promise<Design> {
  const template = templates.find((candidate) => candidate.id === id);
  if (template === undefined) throw new Error(`Template ${id} not found`);
  const read = readDesignFile(await template.load(), kindDirectory);
  if (!read.ok) throw new Error(JSON.stringify(read.problem, null, 2));
  return read.value;
}

/** Returns a design with names in five scripts, an emoji, and every metadata field. */
export function manyScriptsDesign(): Design {
  const file = {
    format: "plimsoll",
    version: 1,
    name: "Shop of five markets",
    about: {
      summary: "One shop for five markets.",
      status: "In review",
      authors: ["Aiko", "Omar"],
      reviewers: ["Noa"],
      goals: ["One checkout"],
      nonGoals: ["Returns"],
      openQuestions: ["Who is on call?"],
    },
    journeys: [
      {
        id: "buy",
        name: "Покупка",
        source: "users",
        ratePerSecond: 900,
        latencyTargets: [{ percentile: 99, ms: 200 }],
      },
    ],
    nodes: [
      { id: "users", kind: "client", name: "Покупатели 🚀" },
      { id: "api", kind: "service", name: "واجهة الإنشاء والطلبات والدفع والشحن", settings: { instances: 2 } },
      { id: "cache", kind: "cache", name: "מטמון" },
      { id: "db", kind: "relational-database", name: "注文データ" },
    ],
    edges: [
      { source: "users", target: "api" },
      { source: "api", target: "cache" },
      { source: "api", target: "db" },
    ],
    decisions: [
      {
        id: "one",
        title: "One database",
        text: "All markets share it.",
        status: "accepted",
        date: "2026-12-01",
        because: "Stock is counted once.",
        alternatives: [{ title: "Shards by market", text: "Orders cross markets." }],
        consequences: "It limits all of them.",
      },
    ],
  };
  const read = readDesignFile(JSON.stringify(file), kindDirectory);
  if (!read.ok) throw new Error(JSON.stringify(read.problem));
  return read.value;
}

/** Returns the designs for export tests: designs with hostile names, and every template. */
export async function exportTestDesigns(): Promise<readonly Design[]> {
  const commands = ["end", 'a "b" ] c', "%% x", "click href javascript:1", "=1+1", "$(x)", '] #panic("no") \\'];
  return [
    manyScriptsDesign(),
    whiteboardDesign(),
    ...[...hostileNames, ...commands].map(hostileDesign),
    ...(await Promise.all(templates.map(({ id }) => templateDesign(id)))),
  ];
}
