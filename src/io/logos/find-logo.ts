import { productsOf } from "#src/analysis/appearance/products-of.ts";
import {
  type Provider,
  providerNamedIn,
  providerOf,
  providerStyleOf,
} from "#src/analysis/appearance/provider-style.ts";
import type { ComponentKind } from "#src/core/component-api/kind.ts";
import type { Design, DesignNode } from "#src/core/design/document.ts";
import { isImageRef } from "#src/core/design/file/image-refs.ts";
import type { DesignImage } from "#src/core/design/image-header.ts";
import { recordName } from "#src/core/design/names.ts";
import { isOutlinedShape, isShape } from "#src/core/design/style/shapes.ts";
import { lookUpAll } from "#src/core/util/collections.ts";
import { findIconId, findServiceId, iconSetOf } from "./find-icon-id.ts";
import type { LogoArtwork } from "./logo-artwork.ts";
import { iconTitles } from "./logo-index.ts";
import logoProducts from "./logo-products.json" with { type: "json" };
import { serviceIconOf } from "./provider-services.ts";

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

/** A cloud service comes before the software that it runs, as in "Cloud SQL for PostgreSQL". */
function namedIconOf(node: DesignNode, kind: ComponentKind): string | null {
  const named = findIconId(recordName(node));
  if (named !== null && iconSetOf(named) !== "tech") return named;
  return lookUpAll(iconsByProduct, productsOf(node, kind))[0] ?? named;
}

/** A provider supplies the icon unless the name says that the component is something else, such as Kafka or S3. */
function iconInProvider(node: DesignNode, kind: ComponentKind, provider: Provider): string | null {
  const name = recordName(node);
  const named = namedIconOf(node, kind);
  const namedSet = named && iconSetOf(named);
  if (namedSet === provider || namedSet === "tech" || (providerNamedIn(name) ?? provider) !== provider) return named;
  const isProduct = productsOf(node, kind).length > 0;
  return findServiceId(name, provider) ?? (isProduct ? undefined : serviceIconOf(kind.id, provider)) ?? named;
}

const defaultIcons = new WeakMap<DesignNode, Map<Provider | undefined, { readonly id: string | null }>>();

/**
 * Returns the icon that the user chose, or else that of the name, product, or provider. An unknown ID, such as one from
 * a later release, counts as unset.
 * @param design omit it for a node that isn't in a design
 */
export function iconIdOf(node: DesignNode, kind: ComponentKind, design?: Design): string | null {
  if (node.icon === "none" || isOutlinedShape(node)) return null;
  if (node.icon !== undefined && iconTitles.has(node.icon)) return node.icon;
  // An imported outline shows only what its author drew.
  if (node.outline !== undefined) return null;
  const style = design && providerStyleOf(design, node);
  if (style !== undefined) return (style.isIconWeak ? findIconId(recordName(node)) : null) ?? style.icon ?? null;
  const provider = design && !isShape(node) ? providerOf(design, node) : undefined;
  const find = () => ({ id: provider === undefined ? namedIconOf(node, kind) : iconInProvider(node, kind, provider) });
  const byProvider = defaultIcons.getOrInsertComputed(node, () => new Map());
  return byProvider.getOrInsertComputed(provider, find).id;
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
  if (image !== undefined && !isImageRef(image.data))
    return imageLogos.getOrInsertComputed(image, () => toImageLogo(image));
  return logos?.get(iconIdOf(node, kind, design) ?? "") ?? null;
}
