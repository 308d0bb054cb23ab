import { compareNames } from "#src/analysis/inference/names/role-hints.ts";
import type { Design, DesignEdge, DesignNode } from "#src/core/design/document.ts";
import { nextId } from "#src/core/design/ids.ts";
import { nodeName, nodeNames } from "#src/core/design/names.ts";
import { edgesFrom, edgesTo } from "#src/core/design/queries.ts";
import { excluding, unique } from "#src/core/util/collections.ts";
import { joinWithAnd } from "#src/core/util/intl-text.ts";
import { isGeneric } from "../../questions/question.ts";
import type { TargetedCurveball } from "../../round/prompt-state.ts";
import { isIn, nodesOf } from "../node-queries.ts";
import type { JourneyPath } from "../sketch-reading.ts";
import { addedSince, findReplication, isStateful, nodesOn, targetsOf } from "./find-targets.ts";
import { findConnection, type NewComponent, type Repair, type RepairStep } from "./repair.ts";

interface Outage extends TargetedCurveball {
  readonly design: Design;
  readonly path: JourneyPath;
  /** One component, or the members of a set. */
  readonly failed: readonly DesignNode[];
  readonly first: DesignNode;
  readonly names: string;
  /** The connections that lead the journey to the failed components. */
  readonly calls: readonly DesignEdge[];
}

/** Lists the edits that might repair a failure, likeliest first. Only an evaluation shows whether one does. */
export function listRepairs(design: Design, failure: TargetedCurveball, path: JourneyPath): readonly Repair[] {
  const ids = targetsOf(failure.effects);
  const failed = nodesOf(design, ids);
  const [first] = failed;
  const incoming = ids.flatMap((id) => edgesTo(design, id));
  if (first === undefined || incoming.length === 0) return [];
  const isWaitedFor = path.nodes.includes(first.id);
  const calls = incoming.filter(({ source }) => (isWaitedFor ? path.nodes : nodesOn(path)).includes(source));
  const outage = { ...failure, design, path, failed, first, names: joinWithAnd(nodeNames(design, ids)), calls };
  // Only a question's author knows that a caller can do without the answer. If the reference design also waits
  // for a charge, a queue would confirm unpaid orders.
  const referenceWaits = failure.curveball.outcome === "fails" && first.kind === "payment-provider";
  const prefersBackup = isWaitedFor && (isGeneric(failure.curveball) || referenceWaits);
  const last = prefersBackup ? [backUp(outage), ...defer(outage)] : [...defer(outage), backUp(outage)];
  const repairs = [...replicate(outage), ...skip(outage), ...cache(outage), ...last];
  return repairs.map((repair) => withoutDrawnSteps(design, repair)).filter(({ steps }) => steps.length > 0);
}

const connect = (sources: readonly string[], targets: readonly string[]): RepairStep => ({
  type: "connect",
  sources,
  targets,
});

const callersIn = (calls: readonly DesignEdge[]): readonly string[] => unique(calls.map(({ source }) => source));

/** Reuses a component that the candidate added for this failure, so that a hint continues a half-drawn repair. */
function component({ design, curveball, failed }: Outage, kind: string, name: string): NewComponent {
  const added = nodesOf(design, addedSince(design, curveball)).filter((node) => node.kind === kind);
  const sameName = added.find((node) => compareNames(node, { id: name }) === "same");
  const drawn = sameName ?? (failed.length === 1 ? added.find((node) => !failed.includes(node)) : undefined);
  return { id: drawn?.id ?? nextId(design, name), kind, name };
}

function withoutDrawnSteps(design: Design, repair: Repair): Repair {
  const steps = repair.steps.flatMap((step): readonly RepairStep[] => {
    if (step.type === "add") return design.nodes.has(step.node.id) ? [] : [step];
    if (step.type !== "connect") return [step];
    const isMissing = (source: string, target: string): boolean => !findConnection(design, source, target);
    const sources = step.sources.filter((source) => step.targets.some((target) => isMissing(source, target)));
    const targets = step.targets.filter((target) => sources.some((source) => isMissing(source, target)));
    return targets.length === 0 ? [] : [connect(sources, targets)];
  });
  return { ...repair, steps };
}

/** A replica takes over only from a component that stops. An async one lacks the latest writes. */
function replicate(outage: Outage): readonly Repair[] {
  const { design, effects, failed, first, names } = outage;
  if (!isStateful(design, first.id) || effects.some(({ type }) => type === "slow")) return [];
  const synchronous = (source: string, target: string): RepairStep => ({
    type: "label",
    source,
    target,
    label: "synchronous",
  });
  const drawn = failed.flatMap(({ id }) => findReplication(design, id) ?? []);
  const keepWrites = {
    goal: `Make ${names} wait for a replica, so that a failover loses no writes.`,
    steps: drawn.map(({ source, target }) => synchronous(source, target)),
  };
  const pairs = failed.map(({ id, kind }) => ({
    id,
    node: component(outage, kind, `${nodeName(design, id)} replica`),
  }));
  const goal = `Replicate ${names}.`;
  const steps = pairs.flatMap(({ id, node }): RepairStep[] => [{ type: "add", node }, connect([id], [node.id])]);
  const labels = pairs.map(({ id, node }) => synchronous(id, node.id));
  return [keepWrites, { goal, steps }, { goal, steps: [...steps, ...labels] }];
}

function skip({ curveball, calls, names }: Outage): readonly Repair[] {
  if (curveball.accepts !== "skip") return [];
  const steps = calls.map(({ source, target }): RepairStep => ({ type: "label", source, target, label: "optional" }));
  return [{ goal: `Let requests continue without ${names}.`, steps }];
}

function cache(outage: Outage): readonly Repair[] {
  const { design, curveball, calls, first, names } = outage;
  if (curveball.accepts !== "stale" || isIn(design, first.id, "cache")) return [];
  const node = component(outage, "cache", `${nodeName(design, first.id)} cache`);
  const steps: RepairStep[] = [{ type: "add", node }, connect(callersIn(calls), [node.id])];
  return [{ goal: `Cache the responses of ${names}.`, steps }];
}

/** A queue can't answer a read. A third party's result must also get back to the caller's stores. */
function defer(outage: Outage): readonly Repair[] {
  const { design, curveball, calls, failed, first, names, path } = outage;
  const canWait = curveball.accepts === "delay" || curveball.accepts === "skip";
  const isWrite = design.journeys.get(path.journey)?.operation === "write";
  const isWaitedFor = path.nodes.includes(first.id);
  if (!canWait || (!isWrite && isWaitedFor) || isIn(design, first.id, "broker") || calls.length === 0) return [];
  const queue = component(outage, "queue", `${nodeName(design, first.id)} queue`);
  const worker = component(outage, "worker", `${nodeName(design, first.id)} worker`);
  const failedIds = failed.map(({ id }) => id);
  const callers = excluding(callersIn(calls), [worker.id]);
  const direct = calls.filter(({ source }) => callers.includes(source));
  const steps: RepairStep[] = [
    { type: "add", node: queue },
    { type: "add", node: worker },
    connect(callers, [queue.id]),
    connect([queue.id], [worker.id]),
    connect([worker.id], failedIds),
    ...direct.map(({ source, target }): RepairStep => ({ type: "disconnect", source, target })),
  ];
  const goal = `Queue the work for ${names}.`;
  const store = path.nodes.findLast((id) => isIn(design, id, "store"));
  const needsResult = store !== undefined && isIn(design, first.id, "external");
  const withResult = needsResult ? [{ goal, steps: [...steps, connect([worker.id], [store])] }] : [];
  return [{ goal, steps }, ...withResult];
}

/** A second store needs the first one's data, and anything else needs its connections. */
function backUp(outage: Outage): Repair {
  const { design, failed, first, names } = outage;
  const name = isIn(design, first.id, "external") ? "provider" : nodeName(design, first.id);
  const node = component(outage, first.kind, `Backup ${name}`);
  const failedIds = failed.map(({ id }) => id);
  const others = (ids: readonly string[]): readonly string[] => excluding(unique(ids), [...failedIds, node.id]);
  const sources = others(failedIds.flatMap((id) => edgesTo(design, id)).map(({ source }) => source));
  const targets = others(failedIds.flatMap((id) => edgesFrom(design, id)).map(({ target }) => target));
  const holdsData = isStateful(design, first.id) && !isIn(design, first.id, "replica");
  const feed = holdsData ? connect(failedIds, [node.id]) : connect([node.id], targets);
  return { goal: `Draw a fallback for ${names}.`, steps: [{ type: "add", node }, connect(sources, [node.id]), feed] };
}
