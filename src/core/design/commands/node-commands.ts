import { nodeSchema } from "../design-schema.ts";
import type { Command, DesignNode, Settings } from "../document.ts";
import { checkKind } from "../file/check-references.ts";
import { checkShape } from "../file/check-shape.ts";
import { quote, ValidationErrorList } from "../file/validation-error.ts";
import { isGuessed, userSettings } from "../guesses.ts";
import type { KindDirectory } from "../kind-directory.ts";
import { limits } from "../limits.ts";
import { withCurrentCalibration } from "../measurements.ts";
import { childrenOf } from "../queries.ts";
import { adjustNodeRanges } from "../ranges.ts";
import { label } from "../schema-builders.ts";
import {
  applyIfValid,
  checkContainer,
  checkNewRecord,
  checkRecord,
  omit,
  put,
  recordPath,
  reject,
  rejectUnknownId,
} from "./command-result.ts";

export const addNode: Command<{ readonly node: DesignNode; readonly kinds: KindDirectory }> = (
  design,
  { node, kinds },
) => {
  const errors = new ValidationErrorList();
  const path = recordPath(design, "nodes", "");
  const checked = checkNewRecord(design, "nodes", nodeSchema, node, limits.nodes, errors);
  if (checked !== null) {
    checkKind({ path, fields: { ...checked } }, kinds, errors);
    checkContainer(design, checked.parent, kinds, [...path, "parent"], errors);
  }
  return applyIfValid(errors, () => ({ ...design, nodes: put(design.nodes, checked ?? node) }));
};

/** A blank name clears the name, so the UI shows the node's kind and ID instead. */
export const renameNode: Command<{ readonly id: string; readonly name: string }> = (design, { id, name }) => {
  const node = design.nodes.get(id);
  if (node === undefined) return rejectUnknownId("nodes", id);
  const errors = new ValidationErrorList();
  checkShape(label, name, [...recordPath(design, "nodes", id), "name"], errors);
  const renamed: DesignNode = name.trim() === "" ? omit(node, "name") : { ...node, name };
  return applyIfValid(errors, () =>
    node.name === renamed.name ? design : { ...design, nodes: put(design.nodes, renamed) },
  );
};

export interface ChangeKindArgs {
  readonly id: string;
  readonly kind: string;
  /** Names of the settings to carry over. Defaults to all. Settings that are invalid for the new kind are dropped. */
  readonly keep?: readonly string[];
  readonly kinds: KindDirectory;
}

/** Changes a node's kind. Preserves its name, position, edges, and compatible settings, but not its product. */
export const changeKind: Command<ChangeKindArgs> = (design, { id, kind, keep, kinds }) => {
  const node = design.nodes.get(id);
  if (node === undefined) return rejectUnknownId("nodes", id);
  const path = recordPath(design, "nodes", id);
  const hasChildren =
    [...design.annotations.values()].some((item) => item.parent === id) || childrenOf(design, id).length > 0;
  if (kinds.has(kind) && !kinds.isContainer(kind) && hasChildren) {
    const message = `${quote(id)} contains other items, so its type can't change to ${quote(kind)}.`;
    return reject({ code: "not-allowed", path: [...path, "kind"], message, expected: "a group type" });
  }
  // Discard the inferred settings, because they were inferred for the old kind.
  const base = kind === node.kind ? node : omit(node, "product");
  const withoutSettings = omit(node.guessed === undefined ? base : { ...base, guessed: {} }, "settings");
  const rest = kinds.isContainer(kind) ? withoutSettings : omit(omit(withoutSettings, "size"), "collapsed");
  const carriedOver = Object.entries(userSettings(node)).filter(([key]) => keep?.includes(key) ?? true);
  const accepted = kinds.has(kind) ? compatibleSettings(kind, Object.fromEntries(carriedOver), kinds) : {};
  const changed = adjustNodeRanges(
    withCurrentCalibration({ ...rest, kind, ...(Object.keys(accepted).length === 0 ? {} : { settings: accepted }) }),
    kinds,
  );
  const errors = new ValidationErrorList();
  checkKind({ path, fields: { ...changed } }, kinds, errors);
  return applyIfValid(errors, () =>
    kind === node.kind && keep === undefined && !isGuessed(node, "kind")
      ? design
      : { ...design, nodes: put(design.nodes, changed) },
  );
};

/**
 * Drops invalid settings until the rest pass validation. Returns no settings if an error can't be attributed to a key.
 */
function compatibleSettings(kind: string, settings: Settings, kinds: KindDirectory): Settings {
  let accepted = settings;
  while (Object.keys(accepted).length > 0) {
    const invalidKeys = new Set(kinds.checkSettings(kind, accepted).map((error) => error.path[0]));
    const remaining = Object.entries(accepted).filter(([key]) => !invalidKeys.has(key));
    if (remaining.length === Object.keys(accepted).length) return invalidKeys.size === 0 ? accepted : {};
    accepted = Object.fromEntries(remaining);
  }
  return accepted;
}

/** Null clears the product. */
export const setProduct: Command<{ readonly id: string; readonly product: string | null }> = (
  design,
  { id, product },
) => {
  const node = design.nodes.get(id);
  if (node === undefined) return rejectUnknownId("nodes", id);
  const errors = new ValidationErrorList();
  if (product !== null) checkShape(label, product, [...recordPath(design, "nodes", id), "product"], errors);
  const updated: DesignNode = product === null ? omit(node, "product") : { ...node, product };
  return applyIfValid(errors, () =>
    node.product === updated.product ? design : { ...design, nodes: put(design.nodes, updated) },
  );
};

/** Overrides a node's monthly cost, in US dollars. Null reverts to the cost computed from the price list. */
export const setMonthlyCost: Command<{ readonly id: string; readonly monthlyCost: number | null }> = (
  design,
  { id, monthlyCost },
) => {
  const node = design.nodes.get(id);
  if (node === undefined) return rejectUnknownId("nodes", id);
  const errors = new ValidationErrorList();
  const updated: DesignNode = monthlyCost === null ? omit(node, "monthlyCost") : { ...node, monthlyCost };
  checkRecord(nodeSchema, updated, recordPath(design, "nodes", id), errors);
  return applyIfValid(errors, () =>
    node.monthlyCost === updated.monthlyCost ? design : { ...design, nodes: put(design.nodes, updated) },
  );
};
