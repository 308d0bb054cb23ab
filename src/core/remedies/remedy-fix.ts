import type { ResolvedNode } from "#src/core/compile/resolve/resolved-design.ts";
import type { DesignEdit } from "#src/core/design/design-edit.ts";
import type { Design, DesignEdge, DesignNode, Settings, Table } from "#src/core/design/document.ts";
import { ownerId } from "#src/core/design/replica-set-id.ts";
import { utilizationTarget } from "#src/core/engine/sizing/sizing-policy.ts";
import type { NodeReport } from "#src/core/results/analysis-report.ts";
import type { Fix } from "#src/core/results/finding.ts";
import { hasKeys } from "#src/core/util/collections.ts";
import { sameJson } from "#src/core/util/same-json.ts";
import type { Need, Remedy } from "./remedy.ts";

/** Returns the need of a component whose running instances are at this utilization. */
export function capacityNeed({ serving }: ResolvedNode, { id, instances }: NodeReport, utilization: number): Need {
  const running = serving?.autoscaling ? (instances ?? 1) / serving.autoscaling.maxInstances : 1;
  const node = ownerId(id);
  return { id: node, node, resource: "capacity", utilization: utilization * running, target: utilizationTarget };
}

/** Turns a remedy into an edit that the user can apply with one click. */
export function fixOf(design: Design, remedy: Pick<Remedy, "title" | "apply">): Fix {
  const { nodes, edges, journeys } = remedy.apply(design);
  const newEdges = [...edges.values()].filter(({ id }) => !design.edges.has(id));
  const redirected = [...edges.values()].filter(
    ({ id, target }) => (design.edges.get(id)?.target ?? target) !== target,
  );
  const callers = new Set([...newEdges, ...redirected].map(({ source }) => source));
  const fields: Required<DesignEdit> = {
    nodeSettings: changedSettings(design.nodes, nodes),
    edgeSettings: changedSettings(design.edges, edges),
    newNodes: [...nodes.values()].filter(({ id }) => !design.nodes.has(id)),
    newEdges,
    edgeTargets: Object.fromEntries(redirected.map(({ id, target }) => [id, target])),
    routeCalls: [...journeys.values()].flatMap(({ id, route = [] }) =>
      route.filter(({ caller }) => callers.has(caller)).map((entry) => ({ ...entry, journey: id })),
    ),
  };
  const edit = Object.fromEntries(Object.entries(fields).filter(([, field]) => hasKeys(field)));
  return { title: remedy.title, edit };
}

function changedSettings(before: Table<DesignNode | DesignEdge>, after: Table<DesignNode | DesignEdge>) {
  const changes: Record<string, Settings> = {};
  for (const { id, settings: old = {} } of before.values()) {
    const { settings = {} } = after.get(id) ?? {};
    const keys = settings === old ? [] : Object.keys({ ...old, ...settings });
    const changed = keys.filter((key) => !sameJson(old[key], settings[key]));
    if (changed.length > 0) changes[id] = Object.fromEntries(changed.map((key) => [key, settings[key]])) as Settings;
  }
  return changes;
}
