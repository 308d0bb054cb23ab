import { definedFields, nonEmpty } from "#src/core/util/collections.ts";
import { succeed } from "#src/core/util/result.ts";
import { sameJson } from "#src/core/util/same-json.ts";
import type { Command, DesignEdge, DesignNode, JsonValue, SettingRange, Settings, Table } from "../document.ts";
import { checkEdgeRanges, checkJourneyRanges, checkNodeRanges } from "../file/check-ranges.ts";
import { checkEdgeSettings, checkKind } from "../file/check-references.ts";
import { ValidationErrorList } from "../file/validation-error.ts";
import { confirmEdits, confirmGuesses, isGuessed } from "../guesses.ts";
import { ownField } from "../json-value.ts";
import type { KindDirectory } from "../kind-directory.ts";
import { withCurrentCalibration } from "../measurements.ts";
import { adjustEdgeRanges, adjustNodeRanges } from "../ranges.ts";
import { settleTimingEdit } from "../service-percentiles.ts";
import { type Traits, type TraitTable, traitsSchema } from "../traits.ts";
import { applyIfValid, checkRecord, put, recordPath, rejectUnknownId, withField } from "./command-result.ts";
import { edgeCommand, nodeCommand, updateRecord, withRecord } from "./edit-record.ts";

export interface SetSettingArgs extends SetEdgeSettingArgs {
  readonly kinds: KindDirectory;
}

export const setSetting = nodeCommand<SetSettingArgs>((design, node, { id, key, value, kinds }) => {
  const { settings = {} } = node;
  if (sameJson(ownField(settings, key), value)) {
    return succeed(isGuessed(node, key) ? withRecord(design, "nodes", confirmGuesses(node, [key])) : design);
  }
  const settled = settleTimingEdit(settings, withField(settings, key, value), key, (values, name) =>
    kinds.numberOf(node.kind, values, name),
  );
  return setSettings(design, { id, settings: settled, kinds });
});

/** Replaces all of a node's settings, for example to apply a preset. Omitted settings revert to their defaults. */
export const setSettings: Command<{
  readonly id: string;
  readonly settings: Settings;
  readonly kinds: KindDirectory;
}> = (design, { id, settings, kinds }) =>
  updateRecord(
    design,
    "nodes",
    id,
    (node) =>
      adjustNodeRanges(
        withCurrentCalibration(confirmEdits(node, withField(node, "settings", nonEmpty(settings)))),
        kinds,
      ),
    (node, errors) => checkKind(node, kinds, errors),
  );

interface SetEdgeSettingArgs {
  readonly id: string;
  readonly key: string;
  /** `undefined` resets the setting to its default. */
  readonly value: JsonValue | undefined;
}

export const setEdgeSetting = edgeCommand<SetEdgeSettingArgs>((design, edge, { id, key, value }) => {
  const { settings = {} } = edge;
  if (sameJson(ownField(settings, key), value) && !isGuessed(edge, key)) return succeed(design);
  const updated = withField(edge, "settings", nonEmpty(withField(settings, key, value)));
  return updateRecord(
    design,
    "edges",
    id,
    () => adjustEdgeRanges(confirmGuesses(updated, [key])),
    (record, errors) => checkEdgeSettings(record, design.nodes, design.journeys, errors),
  );
});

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
  const errors = new ValidationErrorList();
  const path = [...recordPath(design, of, id), "traits"];
  const checked = checkRecord(traitsSchema(of), definedFields({ ...record.traits, ...traits }), path, errors);
  const changed = withField(record, "traits", nonEmpty(checked ?? {}));
  return applyIfValid(errors, () => ({ ...design, [of]: put(table, changed) }));
};

interface SetRangeArgs {
  readonly of: "nodes" | "edges" | "journeys";
  readonly id: string;
  /** The setting name. For a journey, this is always `ratePerSecond`. */
  readonly key: string;
  /** `undefined` removes the range. */
  readonly range: SettingRange | undefined;
  readonly kinds: KindDirectory;
}

export const setRange: Command<SetRangeArgs> = (design, { of, id, key, range, kinds }) => {
  const withRange = <Item extends DesignNode | DesignEdge>(item: Item): Item => {
    const ranges = nonEmpty(withField(item.ranges ?? {}, key, range));
    return withField(ranges ? confirmGuesses(item, [key]) : item, "ranges", ranges);
  };
  switch (of) {
    case "nodes":
      return updateRecord(design, of, id, withRange, (node, errors) => checkNodeRanges(node, kinds, errors));
    case "edges":
      return updateRecord(design, of, id, withRange, checkEdgeRanges);
    case "journeys":
      return updateRecord(
        design,
        of,
        id,
        (journey) => withField(journey, "ranges", range && { [key]: range }),
        checkJourneyRanges,
      );
  }
};
