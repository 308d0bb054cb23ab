import { expect, test } from "vitest";
import { catalog } from "#library/catalog.ts";
import type { ResolvedNode } from "#src/analysis/compile/resolve/resolved-design.ts";
import { computeScalingPlan } from "#src/analysis/planning/scaling/plan-scaling.ts";
import type { ScalingStep } from "#src/analysis/planning/scaling/scaling-plan.ts";
import { isSelfManaged } from "#src/analysis/remedies/data-access.ts";
import { currentMachineSize } from "#src/analysis/remedies/machine-size.ts";
import type { RemedyType } from "#src/analysis/remedies/remedy.ts";
import { type Variant, variantOrProblems } from "#src/analysis/what-if/variant.ts";
import type { Design } from "#src/core/design/document.ts";
import { userSettings } from "#src/core/design/guesses.ts";
import { nodeName } from "#src/core/design/names.ts";
import { isOverloaded } from "#src/core/results/loads-report.ts";
import { generatedDesigns, realisticDesigns } from "#tests/support/realistic/realistic-designs.ts";
import { bySize } from "#tests/support/sample-size.ts";
import { unwrap } from "./forum.ts";

const solve = (design: Design, load: number, down?: string): Variant =>
  unwrap(
    variantOrProblems({ design, catalog }, { effects: down ? [{ type: "down", target: down, amount: 1 }] : [] }, load),
  );

const singlePointsOf = ({ analysis }: Variant): readonly string[] =>
  analysis.loadIndependent.outages.details().singlePoints.map(({ node }) => node);

function sizeOf(node: ResolvedNode, key: string): number {
  return key === "vcpus" ? currentMachineSize(node) : Number(node.settings[key] ?? 0);
}

const rungTypes: readonly RemedyType[] = ["redundancy", "larger-machine", "read-replicas", "cache"];

/** A component takes each rung at most once, in order. */
function expectLadder(steps: readonly ScalingStep[]): void {
  const moves = steps.flatMap(({ change }) => change.moves);
  for (const [node, own] of Map.groupBy(moves, (move) => move.node)) {
    const rungs = own.map(({ type }) => type).filter((type) => rungTypes.includes(type));
    expect(rungs, node).toEqual(rungTypes.filter((type) => rungs.includes(type)));
    expect(rungs.includes("read-replicas") && rungs.includes("cache"), node).toBe(false);
  }
  expect(moves.filter(({ type }) => ["cdn", "queue", "batching", "read-copy"].includes(type))).toEqual([]);
  for (const { type, neededAtLoad } of moves) if (type === "redundancy") expect(neededAtLoad).toBe(1);
}

/** No service starts with more instances than a plan for today's peak alone gives it. */
function expectNothingEarly(design: Design, [first]: readonly ScalingStep[]): void {
  const forToday = unwrap(computeScalingPlan(design, catalog, { load: 1 })).steps.at(-1);
  const countOf = (id: string): number | undefined =>
    forToday?.sizes.find(({ node, type }) => node === id && type === "instances")?.to;
  for (const { node, type, before, from } of first?.sizes ?? [])
    if (type === "instances" && before > 0 && catalog.get(design.nodes.get(node)?.kind ?? "")?.role === "server")
      expect(from, node).toBeLessThanOrEqual(countOf(node) ?? before);
}

const cases = bySize({
  small: realisticDesigns.filter(({ id }) =>
    ["cells", "food", "lakehouse", "ci-service", "read-local-write-global"].includes(id),
  ),
  full: [...realisticDesigns, ...generatedDesigns(20)],
});

test.each(cases)(
  "each step for $id passes, undoes nothing, names its reshards, and adds no single point of failure",
  ({ open }) => {
    const plan = unwrap(computeScalingPlan(open(), catalog));
    const steps = plan.steps.filter(({ change }) => change.type !== "review-slo");
    expect(steps.length).toBeLessThanOrEqual(5);
    expect(plan.stop?.reason ?? "can't exceed").toMatch(/can't exceed|only its vendor can raise/);
    expectLadder(steps);
    expectNothingEarly(open(), steps);
    const hasTypedPartitions = (id: string): boolean => "partitions" in userSettings(open().nodes.get(id) ?? {});
    let before = solve(open(), 1);
    for (const { design, fromLoad, toLoad, change, monthlyCost, p99Ms, slowestJourney } of steps) {
      const after = solve(design, toLoad);
      expect(fromLoad).toBe(before.load);
      expect(Number(after.cost().monthlyTotal) / Number(monthlyCost)).toBeCloseTo(1, 2);
      const journey = after.report().journeys.find(({ id }) => id === slowestJourney);
      expect(Number(journey?.latencyMs.p99) / Number(p99Ms)).toBeCloseTo(1, 2);
      const { overloaded, slos } = after.report().verdict;
      expect(overloaded && plan.stop?.load !== 1).toBe(false);
      const missed = slos.filter(({ met, type }) => !met && type !== "budget");
      if (!overloaded) expect(missed.length).toBeLessThanOrEqual(plan.steps.length - steps.length);

      for (const old of before.compiled.resolved.nodes) {
        const { id } = old.node;
        const node = after.compiled.resolved.nodeById.get(id) ?? expect.unreachable(`${id} was removed`);
        for (const key of ["instances", "vcpus", "shards", "replicasPerShard", "standbys", "partitions"])
          expect(sizeOf(node, key), `${id} ${key}`).toBeGreaterThanOrEqual(sizeOf(old, key));
        const moves = change.moves.filter((move) => move.node === id).map(({ type }) => type);
        if (node.kind.role === "store" && sizeOf(node, "shards") > sizeOf(old, "shards"))
          expect(moves).toContain("shards");
        if (sizeOf(node, "partitions") > sizeOf(old, "partitions") && !node.quotas && hasTypedPartitions(id))
          expect(moves, id).toContain("repartition");
      }

      const added = [...design.nodes.values()].filter(({ id }) => !open().nodes.has(id));
      const points = singlePointsOf(after);
      expect(singlePointsOf(before)).toEqual(expect.arrayContaining([...points]));
      for (const { id } of overloaded ? [] : added)
        expect(
          solve(design, toLoad, id)
            .loads()
            .filter(isOverloaded)
            .map((load) => load.id),
          `one ${id} down`,
        ).toEqual([]);
      before = after;
    }
    const listed = plan.notes.find(({ title }) => title === "Redundancy")?.text;
    for (const id of singlePointsOf(before))
      if (isSelfManaged(before.compiled.resolved.nodeById.get(id) ?? expect.unreachable(id)))
        expect(listed).toContain(nodeName(before.design, id));
  },
  120_000,
);
