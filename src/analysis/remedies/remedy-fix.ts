import type { ResolvedNode } from "#src/analysis/compile/resolve/resolved-design.ts";
import type { DesignEdit } from "#src/core/design/design-edit.ts";
import type { Design, DesignEdge, DesignNode, Settings, Table } from "#src/core/design/document.ts";
import type { Entity } from "#src/core/design/entities/entity.ts";
import { listedHolders } from "#src/core/design/entities/holders.ts";
import { ownField } from "#src/core/design/json-value.ts";
import { ownerId } from "#src/core/design/replica-set-id.ts";
import { listedCalls, type RouteEntry } from "#src/core/design/route.ts";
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
  const { nodes, edges, journeys, entities } = remedy.apply(design);
  const newEdges = [...edges.values()].filter(({ id }) => !design.edges.has(id));
  const movedAt = (end: "source" | "target"): readonly DesignEdge[] =>
    [...edges.values()].filter((edge) => (design.edges.get(edge.id) ?? edge)[end] !== edge[end]);
  const redirected = movedAt("target");
  const callers = new Set([...newEdges, ...redirected].map(({ source }) => source));
  const isReplaced = (journey: string, { caller, calls }: RouteEntry): boolean =>
    callers.has(caller) || !sameJson(calls, listedCalls(design.journeys.get(journey) ?? {}, caller));
  const fields: Required<DesignEdit> = {
    nodeSettings: changedSettings(design.nodes, nodes),
    edgeSettings: changedSettings(design.edges, edges),
    newNodes: [...nodes.values()].filter(({ id }) => !design.nodes.has(id)),
    newEdges,
    edgeTargets: Object.fromEntries(redirected.map(({ id, target }) => [id, target])),
    edgeSources: Object.fromEntries(movedAt("source").map(({ id, source }) => [id, source])),
    holdings: changedHoldings(design.entities, entities),
    routeCalls: [...journeys.values()].flatMap(({ id, route = [] }) =>
      route.filter((entry) => isReplaced(id, entry)).map(({ caller, calls }) => ({ caller, calls, journey: id })),
    ),
  };
  const edit = Object.fromEntries(Object.entries(fields).filter(([, field]) => hasKeys(field)));
  return { title: remedy.title, edit };
}

function changedHoldings(before: Table<Entity>, after: Table<Entity>): NonNullable<DesignEdit["holdings"]> {
  return [...after.values()].flatMap((entity) => {
    const old = before.get(entity.id) ?? entity;
    return listedHolders(entity).flatMap((store) => {
      const [oldKey, key] = [old, entity].map(({ shardKeys = {} }) => ownField(shardKeys, store) ?? {});
      if (key !== undefined && !sameJson(oldKey, key)) return { entity: entity.id, store, key };
      return listedHolders(old).includes(store) ? [] : { entity: entity.id, store };
    });
  });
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
