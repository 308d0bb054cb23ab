import { expect, test } from "vitest";
import { catalog, kindDirectory } from "#library/catalog.ts";
import { loadsAt, prepareAnalysis } from "#src/analysis/compile/analyze.ts";
import { replicasOf } from "#src/analysis/compile/resolve/replica-reads.ts";
import { inferTraffic } from "#src/analysis/inference/infer-traffic.ts";
import { entryOf, storesReachedFrom } from "#src/analysis/remedies/data-access.ts";
import { isRemedy } from "#src/analysis/remedies/remedy.ts";
import { fixOf } from "#src/analysis/remedies/remedy-fix.ts";
import { applyEdit } from "#src/core/design/commands/apply-edit.ts";
import { upsertRecords } from "#src/core/design/commands/upsert-records.ts";
import type { Design } from "#src/core/design/document.ts";
import { ownerId } from "#src/core/design/replica-set-id.ts";
import { templates } from "#src/io/templates/templates.ts";
import { templateDesign } from "#tests/support/io/sample-designs.ts";
import { sampleOf } from "#tests/support/sample-size.ts";
import { sketchFrom } from "#tests/support/sketches.ts";
import { applyMove, contextOf, type Move, movesOf, offerOf } from "./offers.ts";

function unwrap<Value>(outcome: { ok: true; value: Value } | { ok: false }): Value {
  return outcome.ok ? outcome.value : expect.unreachable(JSON.stringify(outcome));
}

const analyze = (design: Design) => unwrap(prepareAnalysis(design, catalog));

/** So light that nothing queues, times out, or retries, and traffic depends only on the design's structure. */
const lightLoad = 0.001;
const loadsOf = (design: Design) => new Map(loadsAt(analyze(design), lightLoad).parts.map((node) => [node.id, node]));

/** Returns the request rate at each data store, which doesn't depend on auto-sized instance counts. */
function storeRates(design: Design): ReadonlyMap<string, number> {
  const stores = analyze(design).compiled.resolved.nodes.filter(({ kind }) => ["store", "replica"].includes(kind.role));
  const loads = loadsOf(design);
  return new Map(stores.map(({ node: { id } }) => [id, loads.get(id)?.demandPerSecond ?? 0]));
}

function expectSameRates(actual: ReadonlyMap<string, number>, expected: ReadonlyMap<string, number>, label: string) {
  // Retries after the failures of an added component change a rate by less than 1%.
  for (const [id, rate] of expected)
    expect.soft(Math.abs((actual.get(id) ?? 0) - rate), `${label}: ${id} at ${rate}`).toBeLessThanOrEqual(0.01 * rate);
}

function checkMove(design: Design, move: Move): void {
  const label = `${move.type} ${move.node}`;
  const context = contextOf(design);
  const { compiled } = context;
  const node = compiled.resolved.nodeById.get(move.node) ?? expect.unreachable(label);
  const changed = applyMove(design, move) ?? expect.unreachable(label);
  const records = { nodes: [...changed.nodes.values()], edges: [...changed.edges.values()] };
  unwrap(upsertRecords(design, { records: { ...records, journeys: [], annotations: [] }, kinds: kindDirectory }));
  const offer = offerOf(context, move);
  const remedy = isRemedy(offer) ? offer : expect.unreachable(label);
  expect([remedy.title, remedy.tradeOff, remedy.assumptions].join(), label).not.toMatch(/undefined|NaN|null/);
  const edited = unwrap(applyEdit(design, { edit: fixOf(context.design, remedy).edit, kinds: kindDirectory }));
  expectSameRates(storeRates(edited), storeRates(changed), `${label}, as one edit`);

  expectSameRates(storeRates(inferTraffic(changed)), storeRates(changed), `${label}, after inference`);
  if (move.type !== "larger-machine") expect.soft(applyMove(changed, move), `${label} twice`).toBeNull();

  // A move in front of a router also relieves the database's peers, and a cache also relieves its replicas.
  const entry = entryOf(context, node);
  const peers = [node, ...(storesReachedFrom(compiled.resolved, entry) ?? [])];
  const own = new Set(
    peers.flatMap((peer) => [peer, ...replicasOf(compiled.resolved, peer)]).map((each) => each.node.id),
  );
  const [before, after] = [loadsOf(design), loadsOf(changed)];
  const ratio = (key: "demandUtilization" | "demandPerSecond") => {
    const ids = move.type === "cache" ? [...own] : [move.node];
    const total = (loads: typeof before) => ids.reduce((sum, id) => sum + (loads.get(id)?.[key] ?? 0), 0);
    return total(after) / total(before);
  };
  // A cache's replicas change its hit ratio, so redundancy can affect other components.
  if (move.type === "redundancy") return;
  if (move.type === "pooler") expect.soft(ratio("demandPerSecond"), label).toBeCloseTo(1, 2);
  else expect.soft(ratio(move.type === "cdn" ? "demandPerSecond" : "demandUtilization"), label).toBeLessThan(1);
  if (move.type === "cdn") return;
  const others = [...storeRates(design)].filter(([id]) => !own.has(ownerId(id)));
  expectSameRates(storeRates(changed), new Map(others), label);
}

const sketches = [
  "users 100/s -> app -> postgres",
  "users 500/s -> lb -> api -> redis\napi -> mysql\napi -> stripe",
  "users 200/s -> website -> postgres\nwebsite -> elasticsearch\nusers -> s3",
  "devices 2000/s -> ingest -> kafka -> worker -> postgres",
  "users 300/s -> gateway -> profiles -> mongodb\ngateway -> comments -> postgres\nprofiles -> postgres",
  "users 50/s -> lambda -> postgres",
  "users 400/s -> api -> pgbouncer -> postgres",
  "users 400/s -> api -> cassandra\napi -> dynamodb",
];

test.each(sampleOf(templates, 24))("each move in $id is valid and relieves only its component", async (template) => {
  const design = await templateDesign(template.id);
  for (const move of movesOf(design)) checkMove(design, move);
});

test.each(sampleOf(sketches, 4))("each move in the sketch %j is valid and relieves only its component", (text) => {
  const design = sketchFrom(text);
  expect(movesOf(design).length).toBeGreaterThan(0);
  for (const move of movesOf(design)) checkMove(design, move);
});

test.each(sampleOf(sketches, 8))("two moves in the sketch %j give the same traffic in either order", (text) => {
  const design = sketchFrom(text);
  const moves = movesOf(design).filter(({ type }) => type !== "larger-machine" && type !== "redundancy");
  const apply = (...ordered: readonly Move[]) =>
    ordered.reduce((changed, move) => applyMove(changed, move) ?? changed, design);
  for (const [index, first] of moves.entries()) {
    for (const second of moves.slice(index + 1)) {
      const [forward, backward] = [apply(first, second), apply(second, first)];
      const label = `${first.type} ${first.node}, ${second.type} ${second.node}`;
      expect.soft([...forward.nodes.keys()].sort(), label).toEqual([...backward.nodes.keys()].sort());
      expectSameRates(storeRates(forward), storeRates(backward), label);
    }
  }
});
