import type { Design } from "#src/core/design/document.ts";
import { confirmGuesses, userSettings } from "#src/core/design/guesses.ts";
import { nodeName } from "#src/core/design/names.ts";
import { inferTraffic } from "#src/core/inference/infer-traffic.ts";
import { createSketch, depthsFrom, isService, isStore } from "#src/core/inference/sketch.ts";
import type { ImportRows } from "./import-rows.ts";

const hitRatios = { "no caching": 0, "50% hit rate": 0.5, "static content": undefined } as const;

/** A CDN's default hit rate is for static files. It would hide the load of an application that has no other entry point. */
export function guessCdnHits(design: Design, rows: ImportRows): Design {
  if (![...design.nodes.values()].some(({ kind }) => kind === "cdn")) return design;
  const all = [...createSketch(design, [...design.journeys.values()], { keepsGuesses: true }).nodes.values()];
  const starts = all.filter(({ hasJourney }) => hasJourney);
  const direct = depthsFrom(starts, ({ source }) => source.kind !== "cdn");
  const nodes = new Map(design.nodes);
  for (const cdn of direct.keys()) {
    const { record, kind, outgoing } = cdn;
    if (kind !== "cdn" || userSettings(record)["hitRatio"] !== undefined || record.settings?.["hitRatio"] === 0)
      continue;
    const application = [
      ...depthsFrom([cdn], ({ source }) => (!isStore(source) && !direct.has(source)) || source === cdn).keys(),
    ].find(
      (node) =>
        isService(node) &&
        !direct.has(node) &&
        node.outgoing.some(({ target }) => isStore(target) && target.kind !== "object-storage"),
    );
    if (application === undefined) continue;
    const hasFiles = outgoing.some(({ target }) => target.kind === "object-storage");
    const options = hasFiles
      ? (["50% hit rate", "no caching", "static content"] as const)
      : (["no caching", "50% hit rate", "static content"] as const);
    const index = rows.choose({
      id: `hits:${record.id}`,
      title: `Caching in ${nodeName(design, record.id)}`,
      reason: `It's the only way to ${nodeName(design, application.record.id)}, whose responses come from a database`,
      options,
      nodeId: record.id,
    });
    const hitRatio = hitRatios[options[index] ?? "static content"];
    if (hitRatio !== undefined)
      nodes.set(record.id, confirmGuesses({ ...record, settings: { ...record.settings, hitRatio } }, ["hitRatio"]));
  }
  return inferTraffic({ ...design, nodes });
}
