import { definedFields, filterKeys, hasKeys, nonEmpty } from "#src/core/util/collections.ts";
import { sameJson } from "#src/core/util/same-json.ts";
import type { Command, DesignNode, Settings } from "../document.ts";
import { checkKind } from "../file/check-references.ts";
import { quote, ValidationErrorList } from "../file/validation-error.ts";
import { isGuessed, userSettings } from "../guesses.ts";
import type { KindDirectory } from "../kind-directory.ts";
import { withCurrentCalibration } from "../measurements.ts";
import { canvasItems } from "../queries.ts";
import { adjustNodeRanges } from "../ranges.ts";
import { isShape, settleShapes } from "../style/shapes.ts";
import { applyIfValid, nonBlank, omit, recordPath, reject } from "./command-result.ts";
import { addRecord, nodeCommand, setNodeField, withRecord } from "./edit-record.ts";
import { nodeCheck } from "./record-checks.ts";

export const addNode: Command<{ readonly node: DesignNode; readonly kinds: KindDirectory }> = (
  design,
  { node, kinds },
) => addRecord(design, "nodes", node, nodeCheck(design, kinds));

/** A blank name clears the name, so the UI shows the node's kind and ID instead. */
export const renameNode: Command<{ readonly id: string; readonly name: string }> = (design, { id, name }) =>
  setNodeField(design, id, "name", nonBlank(name));

interface ChangeKindArgs {
  readonly kind: string;
  /** Names of the settings to carry over. Defaults to all. Settings that are invalid for the new kind are dropped. */
  readonly keep?: readonly string[];
  readonly kinds: KindDirectory;
}

/** Changes a node's kind. Preserves its name, position, edges, and compatible settings, but not its product. */
export const changeKind = nodeCommand<ChangeKindArgs>((design, node, { kind, keep, kinds }) => {
  const { id } = node;
  const path = recordPath(design, "nodes", id);
  const hasChildren = canvasItems(design).some(({ parent }) => parent === id);
  if (kinds.has(kind) && !kinds.isContainer(kind) && hasChildren) {
    const message = `${quote(id)} contains other items, so its type can't change to ${quote(kind)}.`;
    return reject({ code: "not-allowed", path: [...path, "kind"], message, expected: "a group type" });
  }
  // Discard the inferred settings, because they were inferred for the old kind.
  const base = kind === node.kind ? node : omit(node, "product");
  const withoutSettings = omit(node.guessed === undefined ? base : { ...base, guessed: {} }, "settings");
  const isSameSort = kinds.isContainer(kind) === kinds.isContainer(node.kind);
  const rest = isSameSort ? withoutSettings : omit(omit(withoutSettings, "size"), "collapsed");
  const carriedOver = filterKeys(userSettings(node), (key) => keep?.includes(key) ?? true);
  const accepted = kinds.has(kind) ? compatibleSettings(kind, carriedOver, kinds) : {};
  const changed = adjustNodeRanges(
    withCurrentCalibration({ ...rest, kind, ...definedFields({ settings: nonEmpty(accepted) }) }),
    kinds,
  );
  const errors = new ValidationErrorList();
  checkKind({ path, fields: { ...changed } }, kinds, errors);
  return applyIfValid(errors, () =>
    kind === node.kind && keep === undefined && !isGuessed(node, "kind") && !isShape(node)
      ? design
      : settleShapes(withRecord(design, "nodes", changed), id),
  );
});

/**
 * Drops invalid settings until the rest pass validation. Returns no settings if an error can't be attributed to a key.
 */
function compatibleSettings(kind: string, settings: Settings, kinds: KindDirectory): Settings {
  if (!hasKeys(settings)) return settings;
  const invalidKeys = kinds.checkSettings(kind, settings).map((error) => error.path[0]);
  if (invalidKeys.length === 0) return settings;
  const remaining = filterKeys(settings, (key) => !invalidKeys.includes(key));
  return sameJson(remaining, settings) ? {} : compatibleSettings(kind, remaining, kinds);
}

/** Null clears the product. */
export const setProduct: Command<{ readonly id: string; readonly product: string | null }> = (
  design,
  { id, product },
) => setNodeField(design, id, "product", product ?? undefined);

/** Overrides a node's monthly cost, in US dollars. Null reverts to the cost computed from the price list. */
export const setMonthlyCost: Command<{ readonly id: string; readonly monthlyCost: number | null }> = (
  design,
  { id, monthlyCost },
) => setNodeField(design, id, "monthlyCost", monthlyCost ?? undefined);
