import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import { design, testKinds as kinds, testKindIds } from "#tests/support/design/sample-designs.ts";
import { bySize } from "#tests/support/sample-size.ts";
import { applyChange, type Change, diffDesigns, invertChange, isEmpty } from "./change.ts";
import { addAnnotation } from "./commands/annotation-commands.ts";
import { renameDesign, setRequirements } from "./commands/design-commands.ts";
import { addEdge, reorderEdge } from "./commands/edge-commands.ts";
import { setParent } from "./commands/group-commands.ts";
import { duplicateItems, pasteFragment } from "./commands/insert-copies.ts";
import { addJourney, removeJourney } from "./commands/journey-commands.ts";
import { moveNodes } from "./commands/move-nodes.ts";
import { addNode, changeKind, renameNode } from "./commands/node-commands.ts";
import { removeItems } from "./commands/remove-items.ts";
import { resizeContainer } from "./commands/resize-container.ts";
import { reconnectEdge } from "./commands/rewire-commands.ts";
import { addScenario } from "./commands/scenario-commands.ts";
import { setEdgeSetting, setSetting } from "./commands/setting-commands.ts";
import { setStyle } from "./commands/style-commands.ts";
import type { Design, Problem } from "./document.ts";
import { emptyDesign } from "./empty-design.ts";
import { printDesignFile } from "./file/print-design-file.ts";
import { readDesignFile } from "./file/read-design-file.ts";
import { copyFragment } from "./fragment.ts";
import { nextId } from "./ids.ts";
import { styleValues } from "./style/style.ts";

/** Random numbers that deterministically select a command and its arguments. */
interface Step {
  readonly command: number;
  readonly first: number;
  readonly second: number;
  readonly value: number;
}

type Outcome = { readonly ok: true; readonly value: Design } | { readonly ok: false; readonly problem: Problem };
type CommandRunner = (current: Design, firstId: string, secondId: string, edge: string, step: Step) => Outcome;

const commandRunners: Readonly<Record<string, CommandRunner>> = {
  addNode: (current, firstId, _secondId, _edge, { value }) => {
    const kind = testKindIds[value % 6] ?? "cache";
    const parent = kinds.isContainer(current.nodes.get(firstId)?.kind ?? "") ? { parent: firstId } : {};
    return addNode(current, {
      node: { id: nextId(current, kind), kind, position: { x: value, y: 0 }, ...parent },
      kinds,
    });
  },
  addUnplacedNode: (current) => addNode(current, { node: { id: nextId(current, "zone"), kind: "zone" }, kinds }),
  addEdge: (current, firstId, secondId) =>
    addEdge(current, { edge: { id: nextId(current, "e"), source: firstId, target: secondId } }),
  addJourney: (current, firstId, _secondId, _edge, { value }) =>
    addJourney(current, { journey: { id: nextId(current, "journey"), source: firstId, ratePerSecond: value } }),
  addAnnotation: (current, firstId) =>
    addAnnotation(current, { annotation: { id: nextId(current, "note"), type: "note", parent: firstId }, kinds }),
  addScenario: (current, firstId, _secondId, edge) => {
    const effects = [{ type: "down", target: firstId } as const, { type: "slow", target: edge, amount: 10 } as const];
    return addScenario(current, { scenario: { id: nextId(current, "scenario"), effects } });
  },
  move: (current, firstId, secondId, _edge, { value }) =>
    moveNodes(current, {
      positions: new Map([
        [firstId, { x: value, y: -value }],
        [secondId, { x: 0, y: value }],
      ]),
    }),
  resize: (current, firstId, _secondId, _edge, { value }) =>
    resizeContainer(current, { id: firstId, size: { width: value + 1, height: 9 }, position: { x: value, y: 1 } }),
  setParent: (current, firstId, secondId) => setParent(current, { ids: [firstId], parent: secondId, kinds }),
  freeParent: (current, firstId, secondId) => setParent(current, { ids: [firstId, secondId], parent: null, kinds }),
  renameNode: (current, firstId, _secondId, _edge, { value }) =>
    renameNode(current, { id: firstId, name: value % 3 ? `N${value}` : "" }),
  renameDesign: (current, _firstId, _secondId, _edge, { value }) => renameDesign(current, { name: `Design ${value}` }),
  requirements: (current, _firstId, _secondId, _edge, { value }) =>
    setRequirements(current, { requirements: value % 2 ? { peakFactor: value } : {} }),
  setSetting: (current, firstId, _secondId, _edge, { value }) =>
    setSetting(current, { id: firstId, key: "instances", value: value % 2 ? value : undefined, kinds }),
  setCalls: (current, _firstId, _secondId, edge, { value }) => {
    const journey = [...current.journeys.keys()][0] ?? "none";
    return setEdgeSetting(current, { id: edge, key: "calls", value: value % 2 ? { [journey]: value } : value });
  },
  setOf: (current, firstId, _secondId, edge) => setEdgeSetting(current, { id: edge, key: "of", value: firstId }),
  reconnect: (current, firstId, _secondId, edge) => reconnectEdge(current, { id: edge, target: firstId, kinds }),
  reorder: (current, _firstId, _secondId, edge, { value }) => reorderEdge(current, { id: edge, index: value % 3 }),
  changeKind: (current, firstId, _secondId, _edge, { value }) =>
    changeKind(current, { id: firstId, kind: testKindIds[value % 6] ?? "cache", kinds }),
  setStyle: (current, firstId, _secondId, edge, { value }) => {
    const entries = Object.entries(styleValues).map(([key, values]) => [
      key,
      values[value % (values.length + 1)] ?? null,
    ]);
    return setStyle(current, {
      ids: [firstId, edge].filter((id) => !/^no-?(?:where|edge)$/.test(id)),
      style: Object.fromEntries(entries),
      kinds,
    });
  },
  removeNode: (current, firstId) => removeItems(current, { ids: [firstId] }),
  liftOut: (current, firstId, _secondId, edge) => removeItems(current, { ids: [firstId, edge], children: "lift" }),
  removeEdge: (current, _firstId, _secondId, edge) => removeItems(current, { ids: [edge] }),
  removeJourney: (current) => removeJourney(current, { id: [...current.journeys.keys()][0] ?? "none" }),
  duplicate: (current, firstId, secondId) =>
    duplicateItems(current, {
      ids: [firstId, secondId],
      newId: (prefix, reserved) => nextId(current, prefix, reserved),
      offset: { x: 8, y: 8 },
      kinds,
    }),
  paste: (current, firstId, secondId) =>
    pasteFragment(current, {
      fragment: copyFragment(current, [firstId, secondId]),
      newId: (prefix, reserved) => nextId(current, prefix, reserved),
      offset: { x: 8, y: 8 },
      kinds,
    }),
};

const names = Object.keys(commandRunners);
const acceptedCounts = new Map<string, number>();

/** Returns the initial design, followed by the design after each accepted step. */
function runSteps(start: Design, steps: readonly Step[]): Design[] {
  const states = [start];
  for (const step of steps) {
    const current = states.at(-1) ?? start;
    const name = names[step.command % names.length] ?? "";
    const nodes = [...current.nodes.keys(), "nowhere"];
    const edges = [...current.edges.keys(), "no-edge"];
    const pick = (ids: readonly string[], number: number) => ids[number % ids.length] ?? "";
    const outcome = commandRunners[name]?.(
      current,
      pick(nodes, step.first),
      pick(nodes, step.second),
      pick(edges, step.value),
      step,
    );
    if (outcome?.ok !== true) continue;
    acceptedCounts.set(name, (acceptedCounts.get(name) ?? 0) + 1);
    if (current.nodes.size + outcome.value.nodes.size < 400) states.push(outcome.value);
  }
  return states;
}

const number = fc.nat({ max: 1000 });
const arbitrarySteps = fc.array(fc.record({ command: number, first: number, second: number, value: number }), {
  maxLength: 40,
});
const start = design("client 100/s -> api -> cache(hitRatio 0.9)", "api -> db", "zone: cache db", "region: zone");

describe("changes", () => {
  test("undoing all changes restores the initial design, and redoing them restores the final one, byte for byte", async () => {
    await fc.assert(
      fc.property(arbitrarySteps, (steps) => {
        const states = runSteps(start, steps);
        const changes = states.slice(1).map((state, index): Change => diffDesigns(states[index] ?? start, state));
        const end = states.at(-1) ?? start;
        const undone = changes.reduceRight((current, change) => applyChange(current, invertChange(change)), end);
        expect(undone).toEqual(start);
        expect(printDesignFile(undone)).toBe(printDesignFile(start));
        const redone = changes.reduce((current, change) => applyChange(current, change), undone);
        expect(redone).toEqual(end);
        expect(printDesignFile(redone)).toBe(printDesignFile(end));
      }),
      { numRuns: bySize({ small: 75, full: 300 }) },
    );
  });

  test("a diff between any two designs applies in both directions", async () => {
    await fc.assert(
      fc.property(arbitrarySteps, arbitrarySteps, (leftSteps, rightSteps) => {
        const left = runSteps(start, leftSteps).at(-1) ?? start;
        const right = runSteps(start, rightSteps).at(-1) ?? start;
        const change = diffDesigns(left, right);
        expect(printDesignFile(applyChange(left, change))).toBe(printDesignFile(right));
        expect(printDesignFile(applyChange(right, invertChange(change)))).toBe(printDesignFile(left));
        expect(invertChange(invertChange(change))).toEqual(change);
        expect(isEmpty(change)).toBe(printDesignFile(left) === printDesignFile(right));
      }),
      { numRuns: bySize({ small: 50, full: 200 }) },
    );
  });

  test("any design that commands produce survives a file round trip byte for byte", async () => {
    await fc.assert(
      fc.property(arbitrarySteps, (steps) => {
        const end = runSteps(start, steps).at(-1) ?? start;
        const text = printDesignFile(end);
        const read = readDesignFile(text, kinds);
        expect(read).toEqual({ ok: true, value: end });
        if (!read.ok) return;
        expect([...read.value.edges.keys()]).toEqual([...end.edges.keys()]);
        expect(printDesignFile(read.value)).toBe(text);
      }),
      { numRuns: bySize({ small: 75, full: 300 }) },
    );
  });

  test("unchanged records and tables keep their identity", () => {
    const renamed = renameNode(start, { id: "api", name: "API" });
    if (!renamed.ok) throw new Error(renamed.problem.message);
    const change = diffDesigns(start, renamed.value);
    expect(change).toEqual({
      nodes: { records: [{ id: "api", before: start.nodes.get("api"), after: renamed.value.nodes.get("api") }] },
    });
    const applied = applyChange(start, change);
    expect(applied.edges).toBe(start.edges);
    expect(applied.nodes.get("db")).toBe(start.nodes.get("db"));
    expect(applyChange(applied, invertChange(change)).nodes.get("api")).toBe(start.nodes.get("api"));
  });

  test("equal designs have an empty diff even if they share no objects", () => {
    const read = readDesignFile(printDesignFile(start), kinds);
    if (!read.ok) throw new Error("Failed to read the initial design");
    expect(isEmpty(diffDesigns(start, read.value))).toBe(true);
    expect(applyChange(start, {})).toBe(start);
    expect(isEmpty(diffDesigns(emptyDesign("A"), emptyDesign("B")))).toBe(false);
  });

  test("the property tests above accepted every command at least five times", () => {
    expect(names.filter((name) => (acceptedCounts.get(name) ?? 0) < 5)).toEqual([]);
  });
});

describe("applying a change to a concurrently edited design", () => {
  const start = design("client -> api(instances 2) -> db", "api -> cache", "zone: db");
  const edited = (from: Design, id: string, fields: object): Design => ({
    ...from,
    nodes: new Map([...from.nodes].map(([key, node]) => [key, key === id ? { ...node, ...fields } : node])),
  });
  const merge = (first: Design, second: Design) => applyChange(first, diffDesigns(start, second));
  const without = (ids: readonly string[]) => {
    const removed = removeItems(start, { ids });
    return removed.ok ? removed.value : start;
  };

  test("sets only the fields and setting keys that it changed", () => {
    const first = edited(start, "api", { name: "Orders", settings: { instances: 2, latencyMs: 5 } });
    const second = edited(start, "api", { position: { x: 1, y: 2 }, settings: {} });
    const { name, position, settings } = merge(first, second).nodes.get("api") ?? {};
    expect([name, position, settings]).toEqual(["Orders", { x: 1, y: 2 }, { latencyMs: 5 }]);
  });

  test("applies a position together with the parent that it's relative to", () => {
    const moved = edited(start, "api", { position: { x: 900, y: 0 } });
    expect(merge(edited(start, "api", { parent: "zone" }), moved).nodes.get("api")).toEqual(moved.nodes.get("api"));
  });

  test("doesn't restore a removed node", () => {
    expect(merge(without(["api"]), edited(start, "api", { name: "Orders" })).nodes.has("api")).toBe(false);
  });

  test("preserves a concurrent call order when it removes or restores a call", () => {
    const reordered = { ...start, edges: new Map([...start.edges].reverse()) };
    const removed = merge(reordered, without(["e1"]));
    expect([...removed.edges.keys()]).toEqual(["e3", "e2"]);
    expect([...applyChange(removed, diffDesigns(without(["e1"]), start)).edges.keys()]).toEqual(["e1", "e3", "e2"]);
  });
});
