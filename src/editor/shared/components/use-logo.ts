import { useSyncExternalStore } from "react";
import { productsOf } from "#src/core/appearance/products-of.ts";
import type { ComponentKind } from "#src/core/component-api/kind.ts";
import type { DesignNode } from "#src/core/design/document.ts";
import { getOrCreate } from "#src/core/util/collections.ts";
import { createPersistentToggle, type PersistentToggle } from "#src/editor/widgets/persistent-toggle.ts";
import type { Logo } from "#src/io/logos/find-logo.ts";
import type { logoOf } from "#src/io/logos/logo-of.ts";

export const showLogos: PersistentToggle = createPersistentToggle("plimsoll.logos", true, "off");

let findLogo: typeof logoOf | null = null;
let loading: Promise<typeof logoOf | null> | null = null;

/** Downloads the logos once. If that fails, it resolves to null and components show their type's glyph. */
export function loadLogos(): Promise<typeof logoOf | null> {
  loading ??= import("#src/io/logos/logo-of.ts").then(
    (module) => {
      findLogo = module.logoOf;
      return findLogo;
    },
    () => null,
  );
  return loading;
}

export function hasProduct(node: DesignNode | undefined, kind: ComponentKind | undefined): boolean {
  return node !== undefined && kind !== undefined && productsOf(node, kind).length > 0;
}

function subscribe(listener: () => void): () => void {
  if (showLogos.isOn() && findLogo === null) void loadLogos().then(listener);
  return showLogos.subscribe(() => void loadLogos().then(listener));
}

const subscribeToNothing = () => () => {};
const currentFinder = (): typeof logoOf | null => (showLogos.isOn() ? findLogo : null);

const dataUrls = new Map<Logo, string>();

/** Returns the image URL of a component's logo, or null. Only a component with a known product starts the download. */
export function useLogoUrl(node: DesignNode | undefined, kind: ComponentKind | undefined): string | null {
  const find = useSyncExternalStore(hasProduct(node, kind) ? subscribe : subscribeToNothing, currentFinder, () => null);
  const logo = find === null || node === undefined || kind === undefined ? null : find(node, kind);
  if (logo === null) return null;
  return getOrCreate(dataUrls, logo, () => toDataUrl(logo));
}

function toDataUrl({ width, height, body }: Logo): string {
  const svg = `<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 ${width} ${height}">${body}</svg>`;
  return `data:image/svg+xml,${encodeURIComponent(svg)}`;
}
