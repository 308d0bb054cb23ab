import * as fc from "fast-check";
import { expect, test } from "vitest";
import { catalog, kindDirectory as kinds } from "#library/catalog.ts";
import { withLiveTables } from "#src/analysis/appearance/live-tables.ts";
import { finishEdit } from "#src/analysis/editing/journeys/finish-edit.ts";
import { acceptProposal, saveProposal, updateProposal } from "#src/analysis/proposals/proposal-commands.ts";
import { unwrapOrThrow } from "#src/api/design-error.ts";
import { omit } from "#src/core/design/commands/command-result.ts";
import { acceptFinding } from "#src/core/design/commands/decision-commands.ts";
import { removeRecord } from "#src/core/design/commands/edit-record.ts";
import { renameNode } from "#src/core/design/commands/node-commands.ts";
import { removeItems, withoutDependents } from "#src/core/design/commands/remove-items.ts";
import { designFileSchema } from "#src/core/design/design-schema.ts";
import { type Design, type Table, type TableName, tableNames } from "#src/core/design/document.ts";
import { printDesignFile } from "#src/core/design/file/print-design-file.ts";
import { readDesignFile, readDesignValue } from "#src/core/design/file/read-design-file.ts";
import { isOnCanvas } from "#src/core/design/ids.ts";
import { recordOf } from "#src/core/design/schema-builders.ts";
import { mapValues } from "#src/core/util/collections.ts";
import { currentWording } from "#src/io/live-text/current-wording.ts";
import { printOutgoingDesign } from "#src/io/outgoing-design.ts";
import { applyCommand } from "#tests/support/design/apply-command.ts";
import { fillTextFields } from "#tests/support/io/fill-text-fields.ts";
import { bySize } from "#tests/support/sample-size.ts";

const pathsByWord = new Map<string, string>();

const measurements = [{ ratePerSecond: 5, meanMs: 20 }];
const position = { x: 0, y: 900 };
const route = [{ caller: "api", calls: [{ edge: "query" }] }];

/** Has only what the file format requires. The schema supplies the text fields. */
const skeleton = {
  format: "plimsoll",
  version: 1,
  $schema: "schema.json",
  name: "Shop",
  text: { lines: [] },
  journeys: [
    { id: "browse", source: "users", ratePerSecond: 10, route: [], uses: [{ entity: "order" }], measurements: [] },
    { id: "buy", source: "users", ratePerSecond: 5, route, uses: [{ entity: "order" }], measurements },
  ],
  nodes: [
    { id: "users", kind: "client", measurements: [] },
    { id: "api", kind: "service", measurements },
    { id: "store", kind: "service", measurements: [] },
    { id: "billing", kind: "service", measurements },
  ],
  edges: [
    { id: "visit", source: "users", target: "api" },
    { id: "query", source: "api", target: "store" },
    { id: "charge", source: "api", target: "billing" },
  ],
  annotations: [
    { id: "note", type: "note", position },
    { id: "routes", type: "text", position, shows: "endpoints", text: "" },
    { id: "rows", type: "text", position, shows: "entity", of: "order", text: "" },
    { id: "steps", type: "text", position, shows: "steps", of: "browse", text: "" },
  ],
  scenarios: [{ id: "swap", question: { type: "swap", target: "store" } }],
  decisions: [{ id: "choice" }],
  // The schema walk doesn't enter an object whose keys are IDs.
  entities: [{ id: "order", store: "store", shardKeys: { store: { field: wordFor("entities.0.shardKeys.field") } } }],
  endpoints: [{ id: "post", method: "POST" }],
  views: [
    { id: "overview", members: ["api", "billing"], annotations: [] },
    { id: "detail", members: ["api"], annotations: [{ id: "remark", type: "note", position }] },
  ],
  images: [],
};

const deletableIds: Readonly<Record<TableName, readonly string[]>> = {
  journeys: ["buy"],
  nodes: ["billing"],
  edges: ["charge"],
  annotations: ["note"],
  scenarios: ["swap"],
  decisions: ["choice"],
  entities: ["order"],
  endpoints: ["post"],
  views: ["detail"],
  images: [],
  proposals: ["dropped"],
};

/** Uses only letters, because the text syntax reads digits as amounts. */
function wordFor(path: string): string {
  // A drawn name applies only while it stands for the item's name.
  const name = [...pathsByWord].find(([, known]) => known === path.replace(".drawnName.name", ".name"));
  if (name !== undefined && path.endsWith(".drawnName.name")) return name[0];
  const letters = String(pathsByWord.size).replace(/\d/g, (digit) => "bcdfghjklm".charAt(Number(digit)));
  const word = `zqxv${letters}vw`;
  pathsByWord.set(word, path);
  return word;
}

/** Adds the copies that the editor makes: the text with comments, the rows of tables, and an accepted risk. */
function withCopies(design: Design): Design {
  const name = design.nodes.get("billing")?.name ?? "";
  const wording = currentWording({ ...design, text: { lines: [] } }).text ?? {};
  const lines = (wording.lines ?? []).flatMap((line) => {
    if (!line.includes(`-> ${name}`)) return line;
    return [`# ${wordFor("nodes.3.leadingComment")}`, `${line} # ${wordFor("nodes.3.trailingComment")}`];
  });
  const text = { ...wording, lines: [...lines, `# ${wordFor("text.comment")}`] };
  const risk = { finding: { rule: "spof", at: ["billing"] }, title: name, reason: wordFor("nodes.3.acceptedRisk") };
  return applyCommand(withLiveTables({ ...design, text }, catalog), acceptFinding, risk);
}

/**
 * The app writes a proposal's other fields. The one that stays changes every deletable record, so it has copies of them,
 * and it has typed comments.
 */
function withProposals(design: Design): Design {
  const touch = <Item extends object>(table: Table<Item>, fields: Partial<Item>): Table<Item> =>
    mapValues(table, (item) => ({ ...item, ...fields }));
  const billingLine = `${design.nodes.get("billing")?.name} # ${wordFor("nodes.3.commentInProposal")}`;
  const proposed: Design = {
    ...design,
    text: { ...design.text, lines: [...(design.text?.lines ?? []), "", billingLine, `# ${typedInProposal}`] },
    journeys: touch(design.journeys, { availabilityTarget: 0.9 }),
    nodes: touch(design.nodes, { monthlyCost: 5 }),
    edges: touch(design.edges, { color: "red" }),
    annotations: touch(design.annotations, { locked: true }),
    scenarios: touch(design.scenarios, { deletedTargets: 0 }),
    decisions: touch(design.decisions, { status: "" }),
    entities: touch(design.entities, { retentionDays: 7 }),
    endpoints: touch(design.endpoints, { method: "PUT" }),
    views: touch(design.views, { excluded: ["users"] }),
  };
  const title = { id: "dropped", name: wordFor("proposals.0.name"), note: wordFor("proposals.0.note") };
  const withFirst = applyCommand(design, saveProposal, { ...title, proposed: design });
  return applyCommand(withFirst, saveProposal, { id: "kept", name: "Kept", proposed });
}

const typedInProposal = "zqxvtyped";
const { proposals: _proposals, ...fileEntries } = designFileSchema.pipe[1].entries;
const filled = fillTextFields(recordOf(fileEntries), skeleton, wordFor);
const planted = withProposals(withCopies(unwrapOrThrow(readDesignValue(filled, kinds))));

interface Owner {
  readonly path: string;
  readonly remove: (design: Design) => Design;
}

function removeOwner(design: Design, table: TableName, id: string): Design {
  if (!design[table].has(id)) return design;
  if (isOnCanvas(design, id)) return applyCommand(design, removeItems, { ids: [id] });
  const removed = applyCommand(design, (each) => removeRecord(each, table as "journeys", id), null);
  return withoutDependents(removed, new Set(), new Set([id]));
}

const owners: Owner[] = [
  { path: "about.", remove: (design) => omit(design, "about") },
  ...tableNames.flatMap((table) =>
    deletableIds[table].map((id) => ({
      path: `${table}.${[...planted[table].keys()].indexOf(id)}.`,
      remove: (design: Design) => finishEdit(design, removeOwner(design, table, id)),
    })),
  ),
];

const date = "2027-01-04";

/** Accepting deletes no text, but must not copy any that a later step deletes. */
const acceptances: Owner[] = [
  { path: "accept kept", remove: (design) => applyCommand(design, acceptProposal, { id: "kept", date }) },
  {
    path: "accept new",
    remove(design) {
      const added = applyCommand(design, saveProposal, { id: "new", name: "New", proposed: design });
      return applyCommand(added, acceptProposal, { id: "new", date });
    },
  },
];
const steps = [...acceptances, ...owners];

/** Saves and reopens the design, so that nothing can rely on having seen the edit. */
function deleteAll(deleted: readonly Owner[]): Design {
  const design = deleted.reduce((current, { remove }) => remove(current), planted);
  return unwrapOrThrow(readDesignFile(printDesignFile(design), kinds));
}

function pathsIn(text = ""): readonly string[] {
  const lowercase = text.toLowerCase();
  return [...pathsByWord].flatMap(([word, path]) => (lowercase.includes(word) ? path : []));
}

function ownedBy(deleted: readonly Owner[], paths: readonly string[]): readonly string[] {
  return paths.filter((path) => deleted.some((owner) => path.startsWith(owner.path)));
}

test("every text field of the schema has an owner to delete, and is sent until then", () => {
  const paths = [...pathsByWord.values()];
  const fieldsOf = (all: readonly string[]) => new Set(all.map((path) => path.replace(/\.\d+/g, "")));
  expect(fieldsOf([...ownedBy(owners, paths), "text.comment"])).toEqual(fieldsOf(paths));
  expect(paths).toContain("nodes.3.trailingComment");
  expect(pathsIn(printOutgoingDesign(planted, currentWording(planted)))).toEqual(paths);
});

test("the design file has no word of any deleted owners, in any order of deleting and accepting", async () => {
  await fc.assert(
    fc.property(fc.shuffledSubarray(steps), (deleted) => {
      const design = deleteAll(deleted);
      expect(ownedBy(deleted, pathsIn(printOutgoingDesign(design, currentWording(design))))).toEqual([]);
    }),
    { examples: [[steps]], numRuns: bySize({ small: 30, full: 300 }) },
  );
});

test("a design file has a proposal's typed text, and only counts the changes to deleted items", () => {
  const stored = applyCommand(deleteAll(owners), updateProposal, { id: "kept" });
  expect(printDesignFile(stored)).toContain(typedInProposal);
  expect(pathsIn(stored.proposals.get("kept")?.skipped?.join())).toContain("nodes.3.name");
  const printed = printOutgoingDesign(stored, currentWording(stored));
  expect(printed).toContain(typedInProposal);
  expect(ownedBy(owners, pathsIn(printed))).toEqual([]);
  expect(JSON.parse(printed).proposals).toMatchObject([
    { skippedCount: stored.proposals.get("kept")?.skipped?.length },
  ]);
});

test("a shared proposal doesn't have a name that the current design has since replaced", () => {
  const renamed = finishEdit(planted, applyCommand(planted, renameNode, { id: "billing", name: "Invoices" }));
  expect(pathsIn(JSON.stringify([...renamed.proposals.values()]))).toContain("nodes.3.name");
  expect(pathsIn(printOutgoingDesign(renamed))).not.toContain("nodes.3.name");
});
