import { catalog, kindDirectory } from "#library/catalog.ts";
import { productsInName } from "#src/analysis/appearance/products-of.ts";
import { withRecord } from "#src/core/design/commands/edit-record.ts";
import { renameNode, setProduct } from "#src/core/design/commands/node-commands.ts";
import { setSettings } from "#src/core/design/commands/setting-commands.ts";
import type { Command, Settings } from "#src/core/design/document.ts";
import { kindOfNode } from "#src/core/design/queries.ts";
import { required } from "#src/core/util/required.ts";
import { succeed } from "#src/core/util/result.ts";
import { withFormerKind } from "#src/io/text-syntax/plan-node.ts";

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
  if (product) return setProduct(renamed.value, { id, product });
  const node = required(renamed.value.nodes.get(id), "renamed component");
  return succeed(withRecord(renamed.value, "nodes", withFormerKind(node, oldName)));
};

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
