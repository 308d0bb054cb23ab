import { productsOf } from "#src/core/appearance/products-of.ts";
import type { ComponentKind } from "#src/core/component-api/kind.ts";
import type { DesignNode } from "#src/core/design/document.ts";
import { lookUpAll } from "#src/core/util/collections.ts";
import type { LogoArtwork } from "./logo-artwork.ts";

export interface Logo extends LogoArtwork {
  /** Valid as an XML ID. */
  readonly id: string;
}

/** Logos by product name. It's plain data, so it can be sent to a worker. */
export type Logos = ReadonlyMap<string, Logo>;

export function findLogo(logos: Logos, node: DesignNode, kind: ComponentKind): Logo | null {
  return lookUpAll(logos, productsOf(node, kind))[0] ?? null;
}
