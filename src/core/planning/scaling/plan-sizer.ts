import type { Catalog } from "#src/core/compile/resolve/resolved-design.ts";
import { sizedFor } from "#src/core/compile/sizing-load.ts";
import type { Design } from "#src/core/design/document.ts";
import { assumedMachineOf, autoSizeRule, confirmGuesses } from "#src/core/design/guesses.ts";
import { inferTraffic } from "#src/core/inference/infer-traffic.ts";
import { findSingleRates, withMixes } from "#src/core/inference/rules/read-write-split.ts";
import { withFollowingRates } from "#src/core/paths/connection-rates.ts";
import { standbyFor } from "#src/core/remedies/add-instances.ts";
import { accessEdges, hasTopology } from "#src/core/remedies/data-access.ts";
import { updateNode } from "#src/core/remedies/graph-edits.ts";
import { pinGuesses } from "#src/core/remedies/pin-guesses.ts";
import { placeAddedNodes } from "#src/core/remedies/place-added-nodes.ts";
import { isGradual } from "#src/core/remedies/remedy.ts";
import { firstRemedy } from "#src/core/remedies/remedy-catalog.ts";
import { isWrite, RemedyContext } from "#src/core/remedies/remedy-context.ts";
import { createTrial, type Trial } from "#src/core/remedies/usages.ts";
import { hasKeys, indexById } from "#src/core/util/collections.ts";
import { evaluateVariant, type Variant } from "#src/core/what-if/variant.ts";
import type { Sizer } from "./fit-load.ts";

/**
 * Returns the sizer of a scaling plan. Auto counts and guessed machines follow the load, as on the load slider.
 * @param finalLoad The load that migrations are sized for.
 */
export function planSizer(given: Design, catalog: Catalog, headroom: number, finalLoad: number): Sizer {
  return {
    given,
    target: 1 - headroom,
    relaxed: new Map(),
    waived: new Set(),
    evaluate(design, load) {
      const variant = evaluateVariant({ design: sizedFor(design, load), catalog }, {}, load);
      return variant && createTrial(variant);
    },
    choose(context, need, load) {
      const remedy = firstRemedy(context, { ...need, growth: Math.max(1, finalLoad / load) });
      return remedy === null ? [] : [standbyFor(context, remedy) ?? [], remedy].flat();
    },
  };
}

/** Limits a sizer to the changes that follow the load within a step. */
export function withinStep(sizer: Sizer): Sizer {
  return { ...sizer, choose: (context, need) => [firstRemedy(context, need, isGradual) ?? []].flat() };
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

/** Places the added components, and keeps inference from changing a planned design. */
export function finishDesign(given: Design, planned: Design): Design {
  return planned === given ? given : pinGuesses(placeAddedNodes(given, withFollowingRates(given, planned)));
}

/** Writes the counts and machines that the analysis chose for a trial's load into its design. */
export function withChosenSizes(design: Design, today: Trial, trial: Trial): Design {
  let sized = design;
  for (const { node, settings } of trial.compiled.resolved.nodes) {
    const chosen = Object.entries(node.settings ?? {}).filter(([key]) => node.guessed?.[key] === autoSizeRule);
    const { instances, ...machine } = Object.fromEntries(chosen);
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
