import { expect, test } from "vitest";
import { design, testKinds as kinds } from "#tests/support/design/sample-designs.ts";
import { diffDesigns } from "./change.ts";
import { type ChangeScope, changeScopeOf } from "./change-scope.ts";
import { addAnnotation } from "./commands/annotation-commands.ts";
import { setReason } from "./commands/decision-commands.ts";
import { renameDesign, setRequirements } from "./commands/design-commands.ts";
import { reorderEdge } from "./commands/edge-commands.ts";
import { moveNodes } from "./commands/move-nodes.ts";
import { addNode, renameNode } from "./commands/node-commands.ts";
import { setSetting } from "./commands/setting-commands.ts";
import type { Command, Design } from "./document.ts";

function applyCommand<Args>(start: Design, command: Command<Args>, args: Args): Design {
  const outcome = command(start, args);
  if (!outcome.ok) throw new Error(outcome.problem.message);
  return outcome.value;
}

const base = design("client 100/s -> api -> cache", "api -> db");
const [first = "", second = ""] = base.nodes.keys();
const positions = new Map([[first, { x: 1234, y: 5 }]]);
const cases: readonly (readonly [string, Design, ChangeScope])[] = [
  ["moving a component", applyCommand(base, moveNodes, { positions }), "drawing"],
  ["adding a note", applyCommand(base, addAnnotation, { annotation: { id: "n1", type: "note" }, kinds }), "drawing"],
  ["renaming the design", applyCommand(base, renameDesign, { name: "Another" }), "drawing"],
  ["renaming a component", applyCommand(base, renameNode, { id: first, name: "Another" }), "text"],
  ["setting a rationale", applyCommand(base, setReason, { id: second, reason: "It must be here" }), "text"],
  ["changing a requirement", applyCommand(base, setRequirements, { requirements: { peakFactor: 7 } }), "metrics"],
  ["reordering calls", applyCommand(base, reorderEdge, { id: "e2", index: 1 }), "metrics"],
  ["adding a component", applyCommand(base, addNode, { node: { id: "new", kind: "cache" }, kinds }), "metrics"],
];

test.each(cases)("changeScopeOf returns the expected scope for %s", (_, changed, scope) => {
  expect(changeScopeOf(diffDesigns(base, changed))).toBe(scope);
  expect(changeScopeOf(diffDesigns(changed, base))).toBe(scope);
});

test("changeScopeOf returns the widest scope among combined changes", () => {
  const renamed = applyCommand(base, renameNode, { id: first, name: "Another" });
  const moved = applyCommand(renamed, moveNodes, { positions });
  expect(changeScopeOf(diffDesigns(base, moved))).toBe("text");
  const service = [...base.nodes.values()].find(({ kind }) => kind === "service")?.id ?? "";
  const withSetting = applyCommand(moved, setSetting, { id: service, key: "instances", value: 17, kinds });
  expect(changeScopeOf(diffDesigns(base, withSetting))).toBe("metrics");
});
