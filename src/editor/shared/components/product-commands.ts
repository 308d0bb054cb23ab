import { catalog, kindDirectory } from "#library/catalog.ts";
import { productsInName } from "#src/core/appearance/products-of.ts";
import { withRecord } from "#src/core/design/commands/edit-record.ts";
import { renameNode, setProduct } from "#src/core/design/commands/node-commands.ts";
import { setSettings } from "#src/core/design/commands/setting-commands.ts";
import type { Command, Design, Settings } from "#src/core/design/document.ts";
import { isGuessed, userSettings } from "#src/core/design/guesses.ts";
import { kindOfNode } from "#src/core/design/queries.ts";
import { namedKind } from "#src/core/inference/rules/node-types.ts";
import { required } from "#src/core/util/required.ts";
import { succeed } from "#src/core/util/result.ts";
import { withoutGuessedSettings } from "#src/io/text-syntax/plan-settings.ts";

interface RenameArgs {
  readonly id: string;
  readonly name: string;
  /** The name before the user started typing. Half-typed names, such as "Spring" in "Spring sale", must not count. */
  readonly oldName: string;
}

/** Renames a component. If only the old name has a product or implies a type, the component keeps it. */
export const renameKeepingProduct: Command<RenameArgs> = (design, { id, name, oldName }) => {
  const renamed = renameNode(design, { id, name });
  const kind = kindOfNode(design, catalog, id);
  if (!renamed.ok || kind === undefined || productsInName(name, kind).length > 0) return renamed;
  const [product] = productsInName(oldName, kind);
  return product ? setProduct(renamed.value, { id, product }) : succeed(withFormerKind(renamed.value, id, oldName));
};

/** Inference falls back on this type if the new name implies none. */
function withFormerKind(design: Design, id: string, oldName: string): Design {
  const node = required(design.nodes.get(id), "renamed component");
  const kind = isGuessed(node, "kind") && namedKind({ ...node, name: oldName });
  if (!kind || kindDirectory.checkSettings(kind, userSettings(node)).length > 0) return design;
  // A half-typed name may have changed the type in the meantime.
  const retyped = kind === node.kind ? node : { ...withoutGuessedSettings(node), kind };
  return withRecord(design, "nodes", { ...retyped, guessed: { ...retyped.guessed, kind: "former-name" } });
}

interface PresetArgs {
  readonly id: string;
  readonly settings: Settings;
  /** If undefined, as for a machine size, the component keeps its product. */
  readonly product: string | undefined;
}

export const applyPreset: Command<PresetArgs> = (design, { id, settings, product }) => {
  const updated = setSettings(design, { id, settings, kinds: kindDirectory });
  return updated.ok && product !== undefined ? setProduct(updated.value, { id, product }) : updated;
};
