import { succeed } from "#src/core/util/result.ts";
import { sameJson } from "#src/core/util/same-json.ts";
import { edgeSchema, journeySchema, nodeSchema } from "../design-schema.ts";
import type {
  Command,
  Design,
  DesignEdge,
  DesignNode,
  Journey,
  JsonValue,
  Ranges,
  SettingRange,
  Settings,
  Table,
} from "../document.ts";
import { checkEdgeRanges, checkJourneyRanges, checkNodeRanges } from "../file/check-ranges.ts";
import { checkEdgeSettings, checkKind } from "../file/check-references.ts";
import { ValidationErrorList } from "../file/validation-error.ts";
import { confirmEdits, confirmGuesses, isGuessed } from "../guesses.ts";
import type { KindDirectory } from "../kind-directory.ts";
import { withCurrentCalibration } from "../measurements.ts";
import { adjustEdgeRanges, adjustNodeRanges } from "../ranges.ts";
import { settleTimingEdit } from "../service-percentiles.ts";
import { type Traits, type TraitTable, traitsSchema } from "../traits.ts";
import { applyIfValid, checkRecord, omit, put, recordPath, rejectUnknownId } from "./command-result.ts";

export interface SetSettingArgs {
  readonly id: string;
  readonly key: string;
  /** `undefined` resets the setting to its default. */
  readonly value: JsonValue | undefined;
  readonly kinds: KindDirectory;
}

export const setSetting: Command<SetSettingArgs> = (design, { id, key, value, kinds }) => {
  const node = design.nodes.get(id);
  if (node === undefined) return rejectUnknownId("nodes", id);
  const settings = new Map(Object.entries(node.settings ?? {}));
  if (sameJson(settings.get(key), value)) {
    return succeed(
      isGuessed(node, key) ? { ...design, nodes: put(design.nodes, confirmGuesses(node, [key])) } : design,
    );
  }
  if (value === undefined) settings.delete(key);
  else settings.set(key, value);
  const settled = settleTimingEdit(node.settings ?? {}, Object.fromEntries(settings), key, (values, name) =>
    kinds.numberOf(node.kind, values, name),
  );
  return setSettings(design, { id, settings: settled, kinds });
};

/** Replaces all of a node's settings, for example to apply a preset. Omitted settings revert to their defaults. */
export const setSettings: Command<{
  readonly id: string;
  readonly settings: Settings;
  readonly kinds: KindDirectory;
}> = (design, { id, settings, kinds }) => {
  const node = design.nodes.get(id);
  if (node === undefined) return rejectUnknownId("nodes", id);
  const errors = new ValidationErrorList();
  const path = recordPath(design, "nodes", id);
  const updated: DesignNode = Object.keys(settings).length === 0 ? omit(node, "settings") : { ...node, settings };
  const changed = adjustNodeRanges(withCurrentCalibration(confirmEdits(node, updated)), kinds);
  const checked = checkRecord(nodeSchema, changed, path, errors);
  checkKind({ path, fields: { ...changed } }, kinds, errors);
  return applyIfValid(errors, () => ({ ...design, nodes: put(design.nodes, checked ?? changed) }));
};

export interface SetEdgeSettingArgs {
  readonly id: string;
  readonly key: string;
  /** `undefined` resets the setting to its default. */
  readonly value: JsonValue | undefined;
}

export const setEdgeSetting: Command<SetEdgeSettingArgs> = (design, { id, key, value }) => {
  const edge = design.edges.get(id);
  if (edge === undefined) return rejectUnknownId("edges", id);
  const settings = new Map(Object.entries(edge.settings ?? {}));
  if (sameJson(settings.get(key), value) && !isGuessed(edge, key)) return succeed(design);
  if (value === undefined) settings.delete(key);
  else settings.set(key, value);
  const updated: DesignEdge =
    settings.size === 0 ? omit(edge, "settings") : { ...edge, settings: Object.fromEntries(settings) };
  const changed = adjustEdgeRanges(confirmGuesses(updated, [key]));
  const errors = new ValidationErrorList();
  const path = recordPath(design, "edges", id);
  const checked = checkRecord(edgeSchema, changed, path, errors);
  checkEdgeSettings({ path, fields: { ...changed } }, design.nodes, design.journeys, errors);
  return applyIfValid(errors, () => ({ ...design, edges: put(design.edges, checked ?? changed) }));
};

interface SetTraitsArgs {
  readonly of: TraitTable;
  readonly id: string;
  /** `undefined` lets inference guess a trait again. Omitted traits don't change. */
  readonly traits: Readonly<Record<string, JsonValue | undefined>>;
}

export const setTraits: Command<SetTraitsArgs> = (design, { of, id, traits }) => {
  const table: Table<{ readonly id: string; readonly traits?: Traits }> = design[of];
  const record = table.get(id);
  if (record === undefined) return rejectUnknownId(of, id);
  const entries = Object.entries({ ...record.traits, ...traits }).filter(([, value]) => value !== undefined);
  const errors = new ValidationErrorList();
  const path = [...recordPath(design, of, id), "traits"];
  const checked = checkRecord(traitsSchema(of), Object.fromEntries(entries), path, errors);
  const changed = entries.length === 0 || checked === null ? omit(record, "traits") : { ...record, traits: checked };
  return applyIfValid(errors, () => ({ ...design, [of]: put(table, changed) }));
};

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
