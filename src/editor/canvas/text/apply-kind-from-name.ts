import { catalog, kindDirectory } from "#library/catalog.ts";
import { changeComponentType } from "#src/analysis/inference/change-component-type.ts";
import { parseName } from "#src/analysis/inference/names/parse-name.ts";
import { recognizeName } from "#src/analysis/inference/names/recognize-name.ts";
import type { NameEntry } from "#src/core/component-api/names/name-table.ts";
import { renameNode } from "#src/core/design/commands/node-commands.ts";
import type { Command } from "#src/core/design/document.ts";
import { isGuessed, userSettings } from "#src/core/design/guesses.ts";
import { edgesTo } from "#src/core/design/queries.ts";
import { hasKeys } from "#src/core/util/collections.ts";
import type { Session } from "#src/editor/session/session.ts";
import { plainKind } from "#src/editor/shared/components/node-suggestions.ts";
import { inferKindFromName } from "#src/io/text-syntax/plan-name.ts";

/** Changes a node's kind and name in one command. */
export const changeKindAndName: Command<{ readonly id: string; readonly kind: string; readonly name: string }> = (
  design,
  { id, kind, name },
) => {
  const changed = changeComponentType(design, { id, kind });
  return changed.ok ? renameNode(changed.value, { id, name }) : changed;
};

/**
 * Changes a plain box, or a new node without user settings, to the kind that its name implies. For other nodes, it
 * offers the change.
 * @param isNew True if the node had its kind's default name before the rename.
 */
export function applyKindFromName(session: Session, id: string, isNew: boolean): void {
  const design = session.getDiagram();
  const node = design.nodes.get(id);
  const implied = inferKindFromName(design, id);
  if (node === undefined) return;
  const isInferred = isGuessed(node, "kind");
  if (isInferred) {
    // The rename already inferred the component type, so only normalize the name's spelling.
    const { kind, name } = recognizeName(node.name ?? "");
    if (kind === node.kind && name !== node.name) session.runOrNotify(`Rename to ${name}`, renameNode, { id, name });
  }
  if (implied === null) return;
  const settings = userSettings(node);
  // The inferred type differs from the one that the name suggests. If the settings fit the suggested type, the node's
  // connections must have ruled it out, so keep the inferred type.
  if (isInferred && kindDirectory.checkSettings(implied.kind, settings).length === 0) return;
  const isUndecided = node.kind === plainKind;
  const kind = catalog.get(implied.kind);
  // A name such as "Web" can also mean a service, so only a plain box with no callers becomes a client.
  const isClient = kind?.role === "source";
  if (isClient && (!isUndecided || edgesTo(design, id).length > 0)) return;
  const term = parseName(node.name ?? "").decidedBy;
  const isDefinite = isUndecided || kind?.isContainer || (term !== null && rulesOut(term, node.kind));
  if (!isDefinite && term?.nameClass === "generic") return;
  const label = `Change to ${term?.nameClass === "product" && !kind?.isContainer ? term.spelling : kind?.title}`;
  const change = () => void session.runOrNotify(label, changeKindAndName, { id, ...implied });
  const canChangeDirectly = isUndecided || (isNew && isDefinite && !hasKeys(settings));
  if (canChangeDirectly) change();
  else session.notify("info", `The type and settings of ${node.name ?? id} are unchanged.`, { label, run: change });
}

/** True if a term can't describe the type that the user chose. */
function rulesOut({ kind, nameClass, spelling }: NameEntry, chosenKind: string): boolean {
  if (nameClass === "product") return true;
  const [named, chosen] = [catalog.get(kind), catalog.get(chosenKind)];
  // Anything can be called an API, a listener, or a provider, and a third party can run anything.
  if (named?.role === "server" || named?.role === "external" || chosen?.role === "external") return false;
  if (nameClass !== "generic") return true;
  // "Store" fits any type that holds data, and "ledger" also fits a service, but "database" doesn't.
  const holdData = [named, chosen].every((each) => ["store", "replica", "cache", "broker"].includes(each?.role ?? ""));
  return !holdData && named?.role !== chosen?.role && kind.includes(spelling.split(" ").at(-1) ?? spelling);
}
