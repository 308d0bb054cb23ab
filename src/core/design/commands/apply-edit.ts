import { idsOf, nonEmpty } from "#src/core/util/collections.ts";
import { succeed } from "#src/core/util/result.ts";
import type { DesignEdit } from "../design-edit.ts";
import type { Command, Design, Settings } from "../document.ts";
import { withHolder, withShardKey } from "../entities/holders.ts";
import { autoSizeRule } from "../guesses.ts";
import type { KindDirectory } from "../kind-directory.ts";
import { listedCalls, mapListedCalls } from "../route.ts";
import { scalePercentilesToTiming } from "../service-percentiles.ts";
import { inDesignStyle } from "../style/card-style.ts";
import type { CommandResult } from "./command-result.ts";
import { applyEach, put, rejectUnknownId } from "./command-result.ts";
import { addEdge } from "./edge-commands.ts";
import { addNode } from "./node-commands.ts";
import { reconnectEdge } from "./rewire-commands.ts";
import { setRouteCalls } from "./route-commands.ts";
import { setEdgeSetting, setSettings } from "./setting-commands.ts";

/** Applies an edit atomically. If any step is rejected, the design is unchanged. */
export const applyEdit: Command<{ readonly edit: DesignEdit; readonly kinds: KindDirectory }> = (
  design,
  { edit, kinds },
) => {
  const steps: readonly ((changed: Design) => CommandResult)[] = [
    ...(edit.newNodes ?? []).map(
      (node) => (changed: Design) => addNode(changed, { node: inDesignStyle(design, node, kinds.isContainer), kinds }),
    ),
    ...(edit.newEdges ?? []).map((edge) => (changed: Design) => addEdge(changed, { edge })),
    ...Object.entries(edit.edgeTargets ?? {}).map(
      ([id, target]) =>
        (changed: Design) =>
          reconnectEdge(changed, { id, target, kinds }),
    ),
    ...Object.entries(edit.edgeSources ?? {}).map(
      ([id, source]) =>
        (changed: Design) =>
          reconnectEdge(changed, { id, source, kinds }),
    ),
    ...(edit.holdings ?? []).map((holding) => (changed: Design) => applyHolding(changed, holding)),
    ...Object.entries(edit.nodeSettings ?? {}).map(([id, settings]) => (changed: Design) => {
      // Apply a node's settings together, because one value may be valid only in combination with another.
      const node = changed.nodes.get(id);
      // A sized copy of a design isn't sized again, so a higher minimum must raise its count here.
      const { minInstances: instances = 0 } = settings;
      const isRaised =
        node?.guessed?.["instances"] === autoSizeRule && Number(instances) > Number(node.settings?.["instances"]);
      const mergedSettings = scalePercentilesToTiming(
        { ...node?.settings, ...settings, ...(isRaised && { instances }) },
        (values, name) => kinds.numberOf(node?.kind ?? "", values, name),
      );
      return setSettings(changed, { id, settings: mergedSettings, kinds });
    }),
    ...Object.entries(edit.edgeSettings ?? {}).flatMap(([id, settings]) =>
      Object.entries(settings).map(
        ([key, value]) =>
          (changed: Design) =>
            setEdgeSetting(changed, { id, key, value }),
      ),
    ),
  ];
  const stepped = applyEach(design, steps, (changed, step) => step(changed));
  if (!stepped.ok) return stepped;
  let changed = stepped.value;
  // Every journey uses a fix's new connections. Routes don't list replication or fallbacks.
  for (const { id, source, settings: { mode, condition, calls: count } = {} } of edit.newEdges ?? []) {
    if (mode === "replication" || condition === "fallback") continue;
    const call = { edge: id, ...(typeof count === "number" && count > 0 && { calls: count }) };
    changed = mapListedCalls(changed, ({ caller, calls }) => (caller === source ? [...calls, call] : calls));
  }
  // A fix is also tried on subsets of the design, which have only the journeys that it affects.
  return applyEach(changed, edit.routeCalls ?? [], (current, { journey: journeyId, caller: callerId, calls }) => {
    const journey = current.journeys.get(journeyId);
    if (journey === undefined) return succeed(current);
    // A new connection that the fix leaves out of an existing list must not join it afterward.
    const omitted = idsOf(listedCalls(journey, callerId) === null ? [] : (edit.newEdges ?? [])).filter(
      (id) => current.edges.get(id)?.source === callerId && calls.every(({ edge }) => edge !== id),
    );
    return setRouteCalls(current, { journeyId, callerId, calls, skips: nonEmpty(omitted) });
  });
};

/** Doesn't check the entity's other holders, because a subset of the design can lack them. */
const applyHolding: Command<NonNullable<DesignEdit["holdings"]>[number]> = (design, { entity: id, store, key }) => {
  const entity = design.entities.get(id);
  if (entity === undefined) return rejectUnknownId("entities", id);
  if (!design.nodes.has(store)) return rejectUnknownId("nodes", store);
  const held = withHolder(entity, store);
  return succeed({ ...design, entities: put(design.entities, key ? withShardKey(held, store, key) : held) });
};

interface ApplyInstancePlanArgs {
  readonly changes: readonly { readonly node: string; readonly settings: Settings }[];
  readonly kinds: KindDirectory;
}

/** Sets the instance counts and vendor units of several nodes atomically. */
export const applyInstancePlan: Command<ApplyInstancePlanArgs> = (design, { changes, kinds }) =>
  applyEach(design, changes, (changed, { node, settings }) =>
    applyEdit(changed, { edit: { nodeSettings: { [node]: settings } }, kinds }),
  );
