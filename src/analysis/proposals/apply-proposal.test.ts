import { expect, test } from "vitest";
import { kindDirectory as kinds } from "#library/catalog.ts";
import { finishEdit } from "#src/analysis/editing/journeys/finish-edit.ts";
import { changeComponentType } from "#src/analysis/inference/change-component-type.ts";
import { addEdge } from "#src/core/design/commands/edge-commands.ts";
import { addRecord } from "#src/core/design/commands/edit-record.ts";
import { addJourney, updateJourney } from "#src/core/design/commands/journey-commands.ts";
import { addNode, renameNode } from "#src/core/design/commands/node-commands.ts";
import { removeItems } from "#src/core/design/commands/remove-items.ts";
import { setEdgeSetting, setSetting } from "#src/core/design/commands/setting-commands.ts";
import type { Command, Design, DesignNode } from "#src/core/design/document.ts";
import { designToValue, printDesignFile } from "#src/core/design/file/print-design-file.ts";
import { readDesignFile, readDesignValue } from "#src/core/design/file/read-design-file.ts";
import { required } from "#src/core/util/required.ts";
import { valueOrNull } from "#src/core/util/result.ts";
import { applyCommand } from "#tests/support/design/apply-command.ts";
import { applyProposal } from "./apply-proposal.ts";
import { acceptProposal, dismissSkippedChanges, findProposal, saveProposal } from "./proposal-commands.ts";

type Edit = (design: Design) => Design;

const at = (x: number, y = 0) => ({ x, y });
const read = (file: object): Design => required(valueOrNull(readDesignValue(file, kinds)), "a valid design");

const shop = read({
  format: "plimsoll",
  version: 1,
  journeys: [{ id: "browse", source: "users", ratePerSecond: 100 }],
  nodes: [
    { id: "users", kind: "client", name: "Users", position: at(0) },
    { id: "api", kind: "service", name: "API", position: at(300) },
    { id: "db", kind: "relational-database", name: "Orders DB", position: at(600) },
    { id: "mail", kind: "service", name: "Mailer", position: at(600, 300) },
  ],
  edges: [
    { id: "visit", source: "users", target: "api" },
    { id: "query", source: "api", target: "db" },
  ],
});

function edit<Args>(command: Command<Args>, args: Args): Edit {
  return (design) => finishEdit(design, applyCommand(design, command, args));
}

const set = (id: string, key: string, value: number): Edit => edit(setSetting, { id, key, value, kinds });
const remove = (id: string): Edit => edit(removeItems, { ids: [id] });
const connect = (id: string, source: string, target: string): Edit => edit(addEdge, { edge: { id, source, target } });
const add = (node: DesignNode): Edit => edit(addNode, { node: { position: at(300, 600), ...node }, kinds });
const editAll = (design: Design, edits: readonly Edit[]): Design => edits.reduce((next, each) => each(next), design);

function open(stored: Design, id = "p") {
  const applied = applyProposal(stored, required(stored.proposals.get(id), "the proposal"));
  expect(readDesignFile(printDesignFile(applied.design), kinds)).toMatchObject({ ok: true });
  return applied;
}

function propose(stored: Design, edits: readonly Edit[], id = "p"): Design {
  const proposed = editAll(stored.proposals.has(id) ? open(stored, id).design : stored, edits);
  return applyCommand(stored, saveProposal, { id, name: `Option ${id}`, note: `Why ${id}`, proposed });
}

const merge = (proposed: readonly Edit[], later: readonly Edit[]) => open(editAll(propose(shop, proposed), later));
const endsOf = ({ edges }: Design): string[] => [...edges.values()].map(({ source, target }) => `${source} ${target}`);
const addCache = [add({ id: "cache", kind: "cache", name: "Redis" }), connect("lookup", "api", "cache")];

test("later edits flow in field by field, and the proposal wins if both set a field", () => {
  const { design, skipped } = merge(
    [set("api", "instances", 8)],
    [set("api", "instances", 3), set("api", "latencyMs", 7), edit(renameNode, { id: "api", name: "Orders" })],
  );
  expect(design.nodes.get("api")).toMatchObject({ name: "Orders", settings: { instances: 8, latencyMs: 7 } });
  expect(skipped).toEqual([]);
});

test("a proposal's guess doesn't override a value that the user sets later", () => {
  const guess: Edit = (design) => {
    const api = {
      ...required(design.nodes.get("api"), "api"),
      settings: { latencyMs: 9 },
      guessed: { latencyMs: "name" },
    };
    return { ...design, nodes: new Map(design.nodes).set("api", api) };
  };
  const api = merge([guess], [set("api", "latencyMs", 3)]).design.nodes.get("api");
  expect([api?.settings?.["latencyMs"], api?.guessed?.["latencyMs"]]).toEqual([3, undefined]);
});

test("a proposal that only splits the traffic follows a later change of the total", () => {
  const browse = required(shop.journeys.get("browse"), "the journey");
  const rate = (ratePerSecond: number): Edit => edit(updateJourney, { journey: { ...browse, ratePerSecond } });
  const addWrites = edit(addJourney, {
    journey: { id: "buy", source: "users", operation: "write", ratePerSecond: 20 },
  });
  const ratesOf = (proposed: readonly Edit[]) =>
    [...merge(proposed, [rate(1000)]).design.journeys.values()].map(({ ratePerSecond }) => ratePerSecond);
  expect(ratesOf([rate(80), addWrites])).toEqual([800, 200]);
  expect(ratesOf([rate(300), addWrites])).toEqual([300, 20]);
});

test("a change to a deleted item stays listed through later edits, until it's dismissed", () => {
  const stored = remove("mail")(propose(shop, [set("mail", "instances", 4), connect("send", "api", "mail")]));
  const skipped = [
    "Can't change Mailer: it was deleted.",
    "Can't add the connection API → Mailer: one of its ends was deleted.",
  ];
  expect(open(stored).skipped).toEqual(skipped);
  const edited = propose(stored, [set("api", "instances", 2)]);
  expect(open(edited).skipped).toEqual(skipped);
  expect(open(applyCommand(edited, dismissSkippedChanges, { id: "p" }))).toEqual({ ...open(edited), skipped: [] });
});

test("a removed component takes the connections, holdings, and view memberships that it gained later", () => {
  const addEntity = edit((design) => addRecord(design, "entities", { id: "letter", store: "mail" }), null);
  const addView = edit((design) => addRecord(design, "views", { id: "out", members: ["api", "mail"] }), null);
  const { design, skipped } = merge([remove("mail")], [connect("send", "api", "mail"), addEntity, addView]);
  expect(endsOf(design)).toEqual(["users api", "api db"]);
  expect([design.entities.get("letter"), design.views.get("out")?.members]).toEqual([{ id: "letter" }, ["api"]]);
  expect(skipped).toEqual([]);
});

test("an added record stays if only its reference was deleted", () => {
  const addEntity = edit((design) => addRecord(design, "entities", { id: "order", store: "db" }), null);
  const { design, skipped } = merge([addEntity], [remove("db")]);
  expect(design.entities.get("order")).toEqual({ id: "order" });
  expect(skipped).toEqual([`Can't change the entity "order": part of the change refers to a deleted item.`]);
});

test("added items get new IDs and positions if the current design takes theirs", () => {
  const later = [add({ id: "cache", kind: "cache", name: "Sessions" }), connect("lookup", "mail", "cache")];
  const { design, skipped } = merge(addCache, later);
  expect(endsOf(design)).toEqual(["users api", "api db", "mail cache", "api cache-2"]);
  expect(design.nodes.get("cache-2")).toMatchObject({ name: "Redis", position: expect.anything() });
  expect(design.nodes.get("cache-2")?.position).not.toEqual(design.nodes.get("cache")?.position);
  expect(skipped).toEqual([]);
});

test("a change that the current design already has applies once, even under other IDs", () => {
  const later = [add({ id: "redis", kind: "cache", name: "redis" }), connect("get", "api", "redis"), remove("mail")];
  const { design, skipped } = merge([...addCache, remove("mail")], later);
  expect([...design.nodes.keys()]).toEqual(["users", "api", "db", "redis"]);
  expect(endsOf(design)).toEqual(["users api", "api db", "api redis"]);
  expect(skipped).toEqual([]);
});

test("a proposed parallel connection isn't mistaken for the existing one", () => {
  const { design } = merge([connect("second", "api", "db")], [set("api", "instances", 3)]);
  expect(endsOf(design)).toEqual(["users api", "api db", "api db"]);
});

test("a change doesn't apply to another item that reuses the ID", () => {
  const timeout = edit(setEdgeSetting, { id: "query", key: "timeoutMs", value: 50 });
  const { design, skipped } = merge([timeout], [remove("query"), connect("query", "api", "mail")]);
  expect(design.edges.get("query")?.settings).toBeUndefined();
  expect(skipped).toEqual(["Can't change the connection API → Orders DB: it was replaced."]);
});

test("settings don't mix if one side changes a component's type", () => {
  const swap = edit(changeComponentType, { id: "db", kind: "key-value-store" });
  const shard = set("db", "shards", 8);
  const swapped = swap(shop).nodes;
  expect(merge([swap], [shard])).toMatchObject({ design: { nodes: swapped }, skipped: [] });
  expect(merge([shard], [swap])).toMatchObject({
    design: { nodes: swapped },
    skipped: ["Can't change Orders DB: the proposed settings are for its earlier type."],
  });
});

test("accepting records the decision, and other proposals apply to the result", () => {
  const stored = propose(propose(shop, addCache), [set("api", "instances", 8)], "q");
  const accepted = applyCommand(stored, acceptProposal, { id: "p", date: "2027-01-03" });
  expect(accepted.nodes).toEqual(open(stored).design.nodes);
  expect([...accepted.decisions.values()]).toEqual([
    {
      id: "decision",
      title: "Option p",
      status: "accepted",
      date: "2027-01-03",
      because: "Why p",
    },
  ]);
  expect([...accepted.proposals.keys()]).toEqual(["q"]);
  const { nodes } = open(accepted, "q").design;
  expect([nodes.has("cache"), nodes.get("api")?.settings?.["instances"]]).toEqual([true, 8]);
});

test("names are unique, and a lookup ignores case and lists them", () => {
  const stored = propose(shop, addCache);
  for (const name of ["OPTION P", "current", " "])
    expect(saveProposal(stored, { id: "q", name, proposed: shop }).ok).toBe(false);
  expect(findProposal(stored, "option P")).toMatchObject({ value: { id: "p" } });
  expect(findProposal(stored, "other")).toMatchObject({ problem: { expected: 'one of "Option p"' } });
});

test.each([
  ["an unknown type", { id: "x", after: { id: "x", kind: "zzz" } }],
  ["an invalid setting", { id: "x", after: { id: "x", kind: "cache", settings: { hitRatio: 7 } } }],
  ["a group inside itself", { id: "x", after: { id: "x", kind: "boundary", parent: "x" } }],
  ["an unknown group", { id: "x", after: { id: "x", kind: "cache", parent: "gone" } }],
  ["two IDs", { id: "x", after: { id: "api", kind: "cache" } }],
])("a handwritten record with %s is listed, and the design opens", (_name, record) => {
  const proposals = [{ id: "p", name: "P", change: { nodes: { records: [record, { id: "empty" }] } } }];
  const { design, skipped } = open(read({ ...designToValue(shop), proposals }));
  expect(skipped).toHaveLength(1);
  expect(design.edges).toEqual(shop.edges);
});

test("a malformed proposal is an error with its path", () => {
  const proposals = [{ id: "p", name: "P", change: { nodes: [] } }];
  expect(readDesignValue({ ...designToValue(shop), proposals }, kinds)).toMatchObject({
    problem: [{ path: "$.proposals[0].change.nodes", expected: "an object" }],
  });
});
