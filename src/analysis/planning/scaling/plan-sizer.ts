import type { Catalog } from "#src/analysis/compile/resolve/resolved-design.ts";
import { sizedFor } from "#src/analysis/compile/sizing-load.ts";
import { inferTraffic } from "#src/analysis/inference/infer-traffic.ts";
import { findSingleRates, withMixes } from "#src/analysis/inference/rules/read-write-split.ts";
import { withFollowingRates } from "#src/analysis/paths/connection-rates.ts";
import { accessEdges, hasTopology, holdsData } from "#src/analysis/remedies/data-access.ts";
import { updateNode } from "#src/analysis/remedies/graph-edits.ts";
import { lastingRemedy } from "#src/analysis/remedies/lasting-remedy.ts";
import { pinGuesses } from "#src/analysis/remedies/pin-guesses.ts";
import { placeAddedNodes } from "#src/analysis/remedies/place-added-nodes.ts";
import { isGradual } from "#src/analysis/remedies/remedy.ts";
import { firstRemedy } from "#src/analysis/remedies/remedy-catalog.ts";
import { isWrite, RemedyContext } from "#src/analysis/remedies/remedy-context.ts";
import { storedDataOf, withDisks } from "#src/analysis/remedies/stored-data.ts";
import { createTrial, resourceKey, type Trial } from "#src/analysis/remedies/usages.ts";
import { evaluateVariant, type Variant } from "#src/analysis/what-if/variant.ts";
import type { Design, DesignNode, Settings } from "#src/core/design/document.ts";
import { assumedMachineOf, autoSizeRule, confirmGuesses } from "#src/core/design/guesses.ts";
import { filterKeys, hasKeys, indexById } from "#src/core/util/collections.ts";
import { once } from "#src/core/util/once.ts";
import type { Sizer } from "./fit-load.ts";

/** Returns the sizer of a plan's target. Auto counts and guessed machines follow the load, as on the load slider. */
export function planSizer(given: Design, catalog: Catalog, headroom: number): Sizer {
  return {
    given,
    target: 1 - headroom,
    relaxed: new Map(),
    waived: new Set(),
    evaluate(design, load) {
      const variant = evaluateVariant({ design: sizedFor(design, load), catalog }, {}, load);
      return variant && withStorage(createTrial(variant), catalog);
    },
    choose: (context, need, trial) => [lastingRemedy(context, need, trial) ?? []].flat(),
  };
}

/** Adds the data's limit to a trial's usages, and its disks to the cost. */
function withStorage(trial: Trial, catalog: Catalog): Trial {
  const usages = once(() => {
    const all = new Map(trial.usages());
    for (const [id, { bytes, diskBytes }] of storedDataOf(trial))
      all.set(resourceKey("storage", id), { id, node: id, resource: "storage", utilization: bytes / diskBytes });
    return all;
  });
  const cost = once(() => {
    const design = withDisks(trial.design, trial);
    const priced = design === trial.design ? null : evaluateVariant({ design, catalog }, {}, trial.load);
    return (priced ?? trial).cost();
  });
  return { ...trial, usages, cost };
}

/** Limits a sizer to the changes that follow the load within a step. */
export function withinStep(sizer: Sizer): Sizer {
  return {
    ...sizer,
    choose: (context, need, trial) =>
      need.resource === "storage"
        ? sizer.choose(context, need, trial).filter(isGradual)
        : [firstRemedy(context, need, isGradual) ?? []].flat(),
  };
}

/** Rejected calls cause retries, so a target sizes the services and quotas before it measures the data stores. */
export function withoutDataStores(sizer: Sizer): Sizer {
  return {
    ...sizer,
    choose(context, need, trial) {
      const node = context.node(need.node);
      return holdsData(node) && node.quotas === undefined ? [] : sizer.choose(context, need, trial);
    },
  };
}

/** Splits each rate without a mix that reaches a database, because replicas and caches don't absorb writes. */
export function withAssumedWrites(variant: Variant): Design {
  const [{ design }, context] = [variant, new RemedyContext(variant)];
  const readers = variant.compiled.resolved.nodes.filter(hasTopology).flatMap((database) => {
    const flows = accessEdges(context, database).flatMap((edge) => context.flowsOver(edge));
    return flows.some(isWrite) ? [] : flows.map(({ journey }) => journey.id);
  });
  const rates = findSingleRates(design).rates.filter(
    ({ journey, writeJourney }) =>
      writeJourney === null && journey.operation !== "write" && readers.includes(journey.id),
  );
  if (rates.length === 0) return design;
  const journeys = [...withMixes(design.journeys, new Map(rates.map((rate) => [rate, "both"]))).values()].map(
    (journey) =>
      journey === design.journeys.get(journey.id) ? journey : confirmGuesses(journey, ["operation", "ratePerSecond"]),
  );
  return inferTraffic({ ...design, journeys: indexById(journeys) });
}

/** A guessed machine follows the traffic of the whole journey, so pin it if its own load stays below this utilization. */
const idleUtilization = 0.35;

/** Keeps today's guessed machine for each component that stays nearly idle until a load. */
export function withIdleMachines(design: Design, today: Trial, load: number): Design {
  if (load <= 1) return design;
  let pinned = design;
  for (const resolved of today.compiled.resolved.nodes) {
    const { node } = resolved;
    const utilization = today.usages().get(resourceKey("capacity", node.id))?.utilization ?? 0;
    // A database also needs memory for its data.
    const keepsData = holdsData(resolved) && resolved.kind.role !== "broker";
    if (keepsData || assumedMachineOf(node) === null || utilization * load > idleUtilization) continue;
    const { instances: _, ...machine } = chosenSettings(node);
    pinned = updateNode(pinned, node.id, machine);
  }
  return pinned;
}

function chosenSettings({ settings = {}, guessed }: DesignNode): Settings {
  return filterKeys(settings, (key) => guessed?.[key] === autoSizeRule);
}

/** Places the added components, and keeps inference from changing a planned design. */
export function finishDesign(given: Design, planned: Design): Design {
  return planned === given ? given : pinGuesses(placeAddedNodes(given, withFollowingRates(given, planned)));
}

/** Writes the counts, machines, and disks that were chosen for a trial's load into its design. */
export function withChosenSizes(design: Design, today: Trial, trial: Trial): Design {
  let sized = withDisks(design, trial);
  for (const { node, settings } of trial.compiled.resolved.nodes) {
    const { instances, ...machine } = chosenSettings(node);
    const wasGuessed = assumedMachineOf(today.compiled.resolved.nodeById.get(node.id)?.node ?? {}) !== null;
    const hasOutgrown = wasGuessed && assumedMachineOf(node) === null && node.settings?.["machine"] === undefined;
    const changes = {
      ...machine,
      ...(hasOutgrown && { cpusPerInstance: Number(settings["cpusPerInstance"]) }),
      ...(Number(instances) > 2 && { minInstances: Number(instances) }),
    };
    if (hasKeys(changes)) sized = updateNode(sized, node.id, changes);
  }
  return sized;
}
