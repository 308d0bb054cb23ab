import { edgeSchema, journeySchema, nodeSchema } from "../design-schema.ts";
import type { Command, Design, DesignEdge, DesignNode, Journey, Ranges, SettingRange } from "../document.ts";
import { checkEdgeRanges, checkJourneyRanges, checkNodeRanges } from "../file/check-ranges.ts";
import { ValidationErrorList } from "../file/validation-error.ts";
import { confirmGuesses } from "../guesses.ts";
import type { KindDirectory } from "../kind-directory.ts";
import { applyIfValid, checkRecord, omit, put, recordPath, rejectUnknownId } from "./command-result.ts";

export interface SetRangeArgs {
  readonly of: "nodes" | "edges" | "journeys";
  readonly id: string;
  /** The setting name. For a journey, this is always `ratePerSecond`. */
  readonly key: string;
  /** `undefined` removes the range. */
  readonly range: SettingRange | undefined;
  readonly kinds: KindDirectory;
}

export const setRange: Command<SetRangeArgs> = (design, args) => {
  switch (args.of) {
    case "nodes":
      return setNodeRange(design, args);
    case "edges":
      return setEdgeRange(design, args);
    case "journeys":
      return setJourneyRange(design, args);
  }
};

function changedRanges(ranges: Ranges | undefined, { key, range }: SetRangeArgs): Ranges | null {
  const changed = new Map(Object.entries(ranges ?? {}));
  if (range === undefined) changed.delete(key);
  else changed.set(key, range);
  return changed.size === 0 ? null : Object.fromEntries(changed);
}

function setNodeRange(design: Design, args: SetRangeArgs) {
  const node = design.nodes.get(args.id);
  if (node === undefined) return rejectUnknownId("nodes", args.id);
  const ranges = changedRanges(node.ranges, args);
  const changed: DesignNode = ranges === null ? omit(node, "ranges") : { ...confirmGuesses(node, [args.key]), ranges };
  const errors = new ValidationErrorList();
  const path = recordPath(design, "nodes", args.id);
  const checked = checkRecord(nodeSchema, changed, path, errors);
  checkNodeRanges({ path, fields: { ...changed } }, args.kinds, errors);
  return applyIfValid(errors, () => ({ ...design, nodes: put(design.nodes, checked ?? changed) }));
}

function setEdgeRange(design: Design, args: SetRangeArgs) {
  const edge = design.edges.get(args.id);
  if (edge === undefined) return rejectUnknownId("edges", args.id);
  const ranges = changedRanges(edge.ranges, args);
  const changed: DesignEdge = ranges === null ? omit(edge, "ranges") : { ...confirmGuesses(edge, [args.key]), ranges };
  const errors = new ValidationErrorList();
  const path = recordPath(design, "edges", args.id);
  const checked = checkRecord(edgeSchema, changed, path, errors);
  checkEdgeRanges({ path, fields: { ...changed } }, errors);
  return applyIfValid(errors, () => ({ ...design, edges: put(design.edges, checked ?? changed) }));
}

function setJourneyRange(design: Design, args: SetRangeArgs) {
  const journey = design.journeys.get(args.id);
  if (journey === undefined) return rejectUnknownId("journeys", args.id);
  const changed: Journey =
    args.range === undefined ? omit(journey, "ranges") : { ...journey, ranges: { [args.key]: args.range } };
  const errors = new ValidationErrorList();
  const path = recordPath(design, "journeys", args.id);
  const checked = checkRecord(journeySchema, changed, path, errors);
  checkJourneyRanges({ path, fields: { ...changed } }, errors);
  return applyIfValid(errors, () => ({ ...design, journeys: put(design.journeys, checked ?? changed) }));
}
