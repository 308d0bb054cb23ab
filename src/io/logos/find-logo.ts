import { productsOf } from "#src/analysis/appearance/products-of.ts";
import type { ComponentKind } from "#src/core/component-api/kind.ts";
import type { Design, DesignNode } from "#src/core/design/document.ts";
import { isImageRef } from "#src/core/design/file/image-refs.ts";
import type { DesignImage } from "#src/core/design/image-header.ts";
import { recordName } from "#src/core/design/names.ts";
import { isOutlinedShape } from "#src/core/design/style/shapes.ts";
import { getOrCreate, lookUpAll } from "#src/core/util/collections.ts";
import { findIconId, iconSetOf } from "./find-icon-id.ts";
import type { LogoArtwork } from "./logo-artwork.ts";
import { iconTitles } from "./logo-index.ts";
import logoProducts from "./logo-products.json" with { type: "json" };

export interface Logo extends LogoArtwork {
  /** Valid as an XML ID. */
  readonly id: string;
}

/** Logos by icon ID. It's plain data, so it can be sent to a worker. */
export type Logos = ReadonlyMap<string, Logo>;

const iconIds = [...iconTitles.keys()];

/** Pairs artwork with its icon IDs. `start` is the index of the first one in `iconTitles`. */
export function toLogos(artwork: readonly LogoArtwork[], start = 0): Logos {
  return new Map(
    artwork.map((item, index) => {
      const iconId = iconIds[start + index] ?? "";
      const name = iconId.replace(/^(?:logos|simple-icons):/, "").replace(":", "-");
      return [iconId, { ...item, id: `logo-${name}` }];
    }),
  );
}

const iconsByProduct: ReadonlyMap<string, string> = new Map(
  Object.entries(logoProducts).flatMap(([id, products]) => products.map((product) => [product, id] as const)),
);

/**
 * Returns the icon that the user chose, or else that of the name or product. A cloud service comes before the software
 * that it runs, as in "Cloud SQL for PostgreSQL". An unknown ID, such as one from a later release, counts as unset.
 */
export function iconIdOf(node: DesignNode, kind: ComponentKind): string | null {
  if (node.icon === "none" || isOutlinedShape(node)) return null;
  if (node.icon !== undefined && iconTitles.has(node.icon)) return node.icon;
  const named = findIconId(recordName(node));
  if (named !== null && iconSetOf(named) !== "tech") return named;
  return lookUpAll(iconsByProduct, productsOf(node, kind))[0] ?? named;
}

const imageLogos = new WeakMap<DesignImage, Logo>();

function toImageLogo(image: DesignImage): Logo {
  const { id, type, width, height, data } = image;
  const body = `<image width="${width}" height="${height}" xlink:href="data:${type};base64,${data}"/>`;
  // A record's ID can have characters that an XML ID can't.
  const safeId = id.replace(/[^a-z\d-]/gi, (char) => `_${char.charCodeAt(0)}_`);
  return { id: `own-icon-${safeId}`, width, height, body };
}

/** The user's own image is part of the design, so it needs no `logos`. */
export function findLogo(design: Design, logos: Logos | undefined, node: DesignNode, kind: ComponentKind): Logo | null {
  const image = design.images.get(node.image ?? "");
  if (image !== undefined && !isImageRef(image.data)) return getOrCreate(imageLogos, image, () => toImageLogo(image));
  return logos?.get(iconIdOf(node, kind) ?? "") ?? null;
}
