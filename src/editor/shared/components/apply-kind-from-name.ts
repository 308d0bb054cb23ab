import { catalog, kindDirectory } from "#library/catalog.ts";
import { changeComponentType } from "#src/analysis/inference/change-component-type.ts";
import { nameDecidesType, rulesOutType } from "#src/analysis/inference/names/name-decides-type.ts";
import { parseName } from "#src/analysis/inference/names/parse-name.ts";
import { recognizeNodeName } from "#src/analysis/inference/names/recognize-name.ts";
import { withRecord } from "#src/core/design/commands/edit-record.ts";
import { renameNode } from "#src/core/design/commands/node-commands.ts";
import type { Command } from "#src/core/design/document.ts";
import { isGuessed, userSettings } from "#src/core/design/guesses.ts";
import { edgesTo } from "#src/core/design/queries.ts";
import { hasKeys } from "#src/core/util/collections.ts";
import { required } from "#src/core/util/required.ts";
import { succeed } from "#src/core/util/result.ts";
import type { Session } from "#src/editor/session/session.ts";
import { inferKindFromName } from "#src/io/text-syntax/plan-name.ts";
import { plainKind } from "./node-suggestions.ts";

/** Changes a node's kind and name in one command. */
export const changeKindAndName: Command<{ readonly id: string; readonly kind: string; readonly name: string }> = (
  design,
  { id, kind, name },
) => {
  const changed = changeComponentType(design, { id, kind });
  return changed.ok ? renameNode(changed.value, { id, name }) : changed;
};

/** Gives a node the type that its name implies, as a guess. Inference then treats it like a node that was typed as text. */
const guessKindFromName: typeof changeKindAndName = (design, args) => {
  const changed = changeKindAndName(design, args);
  if (!changed.ok) return changed;
  const node = required(changed.value.nodes.get(args.id), "renamed component");
  return succeed(withRecord(changed.value, "nodes", { ...node, guessed: { ...node.guessed, kind: "name" } }));
};

/**
 * Lets the name decide the type of a plain box, or of a new node with a generic type. For other nodes, it offers the
 * change.
 * @param isNew True if the node had its kind's default name before the rename.
 */
export function applyKindFromName(session: Session, id: string, isNew: boolean): void {
  const design = session.getDiagram();
  const node = design.nodes.get(id);
  if (node === undefined) return;
  const named = recognizeNodeName(node);
  const isInferred = isGuessed(node, "kind");
  // The rename already inferred the component type, so only normalize the name's spelling.
  if (isInferred && named.kind === node.kind && named.name !== node.name)
    session.runOrNotify(`Rename to ${named.name}`, renameNode, { id, name: named.name });
  const term = parseName(node.name ?? "").decidedBy;
  const kind = catalog.get(named.kind ?? "");
  // A region's code, such as "us-central1", is no term.
  if (kind === undefined || (term === null && !kind.isContainer)) return;
  const args = { id, kind: kind.id, name: named.name };
  const label = `Change to ${term?.nameClass === "product" && !kind.isContainer ? term.spelling : kind.title}`;
  const fitsSettings = kindDirectory.checkSettings(kind.id, userSettings(node)).length === 0;
  // The node's connections must have ruled out the type that its name suggests.
  if (isInferred && fitsSettings) return;
  if (isNew && fitsSettings && node.guessed !== undefined && term && nameDecidesType(term, node.kind)) {
    session.runOrNotify(label, guessKindFromName, args);
    return;
  }
  if (inferKindFromName(design, id) === null) return;
  const isUndecided = node.kind === plainKind;
  // A name such as "Web" can also mean a service, so only a plain box with no callers becomes a client.
  if (kind.role === "source" && (!isUndecided || edgesTo(design, id).length > 0)) return;
  // A replica of a store or a broker has its primary's type.
  if (kind.role === "replica" && ["store", "broker"].includes(catalog.get(node.kind)?.role ?? "")) return;
  const change = () => void session.runOrNotify(label, changeKindAndName, args);
  if (isUndecided || (isNew && kind.isContainer && !hasKeys(userSettings(node)))) change();
  else if (term === null || kind.isContainer || term.nameClass !== "generic" || rulesOutType(term, node.kind))
    session.notify("info", `The type and settings of ${node.name ?? id} are unchanged.`, { label, run: change });
}
