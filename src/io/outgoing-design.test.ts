import { expect, test } from "vitest";
import { kindDirectory as kinds } from "#library/catalog.ts";
import { finishEdit } from "#src/analysis/editing/journeys/finish-edit.ts";
import { acceptFinding } from "#src/core/design/commands/decision-commands.ts";
import { renameEdge } from "#src/core/design/commands/edge-commands.ts";
import { removeEntity } from "#src/core/design/commands/edit-entities-and-endpoints.ts";
import { renameNode } from "#src/core/design/commands/node-commands.ts";
import { removeItems } from "#src/core/design/commands/remove-items.ts";
import type { Design } from "#src/core/design/document.ts";
import { emptyDesign } from "#src/core/design/empty-design.ts";
import { printDesignFile } from "#src/core/design/file/print-design-file.ts";
import { indexById } from "#src/core/util/collections.ts";
import { applyCommand } from "#tests/support/design/apply-command.ts";
import { designWithImages, testPng } from "#tests/support/design/sample-images.ts";
import { editText } from "./live-text/live-text.ts";
import { openFiles } from "./open-file.ts";
import { outgoingDesign, printOutgoingDesign } from "./outgoing-design.ts";

function importFile(path: string, text: string, current?: Design): Design {
  const opened = openFiles([{ path, bytes: new TextEncoder().encode(text) }], { kinds, ...(current && { current }) });
  if (!opened.ok) throw new Error(JSON.stringify(opened.problem));
  return opened.value.design;
}

const compose = "services:\n  shop:\n    image: shop\n    depends_on: [falcon]\n  falcon:\n    image: postgres";
const terraform = (name: string): string => `resource "aws_sqs_queue" "${name}" {}
resource "aws_lambda_function" "shop" {
  environment { variables = { QUEUE_URL = aws_sqs_queue.${name}.url } }
}`;
const moved = "\nmoved {\n  from = aws_sqs_queue.falcon\n  to = aws_sqs_queue.jobs\n}";

test.each<[string, string, string?]>([
  ["compose.yaml", compose],
  ["group.mmd", "flowchart LR\n  subgraph Falcon\n    shop\n  end\n  shop --> db"],
  ["calls.mmd", "sequenceDiagram\n  User->>Shop: buy\n  Shop->>Falcon: pay\n  Falcon->>Bank: charge"],
  ["main.tf", terraform("falcon"), terraform("jobs") + moved],
])("a component deleted from %s isn't named, and an update gives the same design", (path, text, next = text) => {
  const imported = importFile(path, text);
  const ids = [...imported.nodes.keys()].filter((id) => id.includes("falcon"));
  const design = finishEdit(imported, applyCommand(imported, removeItems, { ids, children: "lift" }));
  expect(printDesignFile(design)).toMatch(/falcon/i);
  expect(printOutgoingDesign(design)).not.toMatch(/falcon/i);
  expect(printOutgoingDesign(importFile(path, next, outgoingDesign(design)))).toBe(
    printOutgoingDesign(importFile(path, next, design)),
  );
});

test.each(["shop.mmd", "moved.mmd"])("replaced names aren't sent, and survive an update from %s", (path) => {
  const text = "flowchart LR\n  a[Shop] -->|secret deal| b[Project Falcon]";
  const imported = importFile("shop.mmd", text);
  const [id = ""] = imported.edges.keys();
  const relabeled = applyCommand(imported, renameEdge, { id, name: "pay" });
  const design = applyCommand(relabeled, renameNode, { id: imported.edges.get(id)?.target ?? "", name: "Billing" });
  expect(printOutgoingDesign(design)).not.toMatch(/secret|project falcon/i);
  expect(printOutgoingDesign(importFile(path, text, outgoingDesign(design)))).toBe(
    printOutgoingDesign(importFile(path, text, design)),
  );
});

const shop = editText(emptyDesign(), "users 10/s -> project falcon").design;
const accept = (at: readonly string[]): Design =>
  applyCommand(shop, acceptFinding, {
    finding: { rule: "spof", at },
    title: "Project Falcon can fail",
    reason: "Beta",
  });

test.each([
  [[], 1],
  [["users", "users-to-project-falcon"], 1],
  [[...shop.journeys.keys(), "p99.9"], 1],
  [["zone:1"], 1],
  [["deleted:zone:1"], 0],
  [["users", "deleted"], 0],
])("an accepted risk at %j is sent %i times", (at, count) => {
  expect(outgoingDesign(accept(at)).decisions.size).toBe(count);
});

test("an accepted risk forgets a former name, and keeps its reason", () => {
  const design = accept(["project-falcon"]);
  const drawn = finishEdit(design, applyCommand(design, renameNode, { id: "project-falcon", name: "Billing" }));
  for (const renamed of [drawn, editText(design, "users 10/s -> billing").design]) {
    expect(printOutgoingDesign(renamed)).not.toMatch(/project falcon/i);
    expect(printOutgoingDesign(renamed)).toContain("Beta");
  }
});

test("an image is sent only if a diagram shows it", () => {
  const design = designWithImages(testPng());
  const unused = { ...design, annotations: new Map() };
  const views = indexById([{ id: "view", annotations: [...design.annotations.values()] }]);
  expect([design, unused, { ...unused, views }].map((each) => outgoingDesign(each).images.size)).toEqual([1, 0, 1]);
});

test("a table in a view loses the rows of deleted endpoints", () => {
  const table = { id: "table", type: "text", shows: "endpoints", text: "| GET /secret |" } as const;
  const views = indexById([{ id: "view", annotations: [table] }]);
  expect(printOutgoingDesign({ ...shop, views })).not.toContain("secret");
});

test("a view's table goes with its entity, also in a design that was saved with the table", () => {
  const position = { x: 0, y: 0 };
  const table = { id: "table", type: "text", position, shows: "entity", of: "e1", text: "| Osprey |" } as const;
  const note = { id: "note", type: "text", position, text: "Kept" } as const;
  const design: Design = {
    ...shop,
    entities: indexById([{ id: "e1", name: "Osprey" }]),
    views: indexById([{ id: "data", annotations: [table, note] }]),
  };
  expect(outgoingDesign(design).views.get("data")?.annotations).toHaveLength(2);
  expect(applyCommand(design, removeEntity, { id: "e1" }).views.get("data")?.annotations).toEqual([note]);
  expect(printOutgoingDesign({ ...design, entities: new Map() })).not.toContain("Osprey");
});
