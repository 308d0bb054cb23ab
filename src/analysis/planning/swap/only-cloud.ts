import { catalog } from "#library/catalog.ts";
import { idleMonth } from "#src/core/component-api/cost.ts";
import type { DesignNode } from "#src/core/design/document.ts";
import type { Vendor } from "#src/core/design/prices.ts";

/** Returns the vendor that these components run on, unless they name none or several. */
export function onlyCloudOf(nodes: readonly Pick<DesignNode, "kind" | "settings">[]): Vendor | undefined {
  const vendors = nodes.flatMap(({ kind: id, settings }) => {
    const kind = catalog.get(id);
    return (kind?.check(settings).length === 0 && kind.cost(settings, idleMonth).vendor) || [];
  });
  return new Set(vendors).size === 1 ? vendors[0] : undefined;
}
