import { catalog, kindDirectory } from "#library/catalog.ts";
import { productsInName } from "#src/core/appearance/products-of.ts";
import { renameNode, setProduct } from "#src/core/design/commands/node-commands.ts";
import { setSettings } from "#src/core/design/commands/setting-commands.ts";
import type { Command, Settings } from "#src/core/design/document.ts";
import { kindOfNode } from "#src/core/design/queries.ts";

interface RenameArgs {
  readonly id: string;
  readonly name: string;
  /** The name before the user started typing. Half-typed names, such as "Spring" in "Spring sale", must not count. */
  readonly oldName: string;
}

/** Renames a component. If only the old name has a product, stores that product so that the logo stays. */
export const renameKeepingProduct: Command<RenameArgs> = (design, { id, name, oldName }) => {
  const renamed = renameNode(design, { id, name });
  const kind = kindOfNode(design, catalog, id);
  if (!renamed.ok || kind === undefined || productsInName(name, kind).length > 0) return renamed;
  const [product] = productsInName(oldName, kind);
  return product === undefined ? renamed : setProduct(renamed.value, { id, product });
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
