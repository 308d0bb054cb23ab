import { useCallback, useContext, useEffect, useState, useSyncExternalStore } from "react";
import type { ComponentKind } from "#src/core/component-api/kind.ts";
import type { Design, DesignNode } from "#src/core/design/document.ts";
import { isImageRef } from "#src/core/design/file/image-refs.ts";
import { addListener, callAll } from "#src/core/util/listeners.ts";
import { reconnectEvent } from "#src/core/util/load-error.ts";
import type { SessionState } from "#src/editor/session/session.ts";
import { EditorContext } from "#src/editor/ui-store/use-session.ts";
import {
  createPersistentToggle,
  type PersistentToggle,
  useToggleValue,
} from "#src/editor/widgets/persistent-toggle.ts";
import { onResolved } from "#src/editor/widgets/schedule.ts";
import type { Logo, Logos } from "#src/io/logos/find-logo.ts";

export const showLogos: PersistentToggle = createPersistentToggle("plimsoll.logos", true, "off");

type IconModule = typeof import("#src/io/logos/import-logos.ts");

let icons: IconModule | null = null;
let loading: Promise<IconModule | null> | null = null;
const listeners = new Set<() => void>();
const requestedIds = new Set<string>();

/** Downloads the icons' names once. If that fails, it resolves to null and components show their type's glyph. */
function loadIconModule(): Promise<IconModule | null> {
  loading ??= import("#src/io/logos/import-logos.ts").then(
    (module) => {
      icons = module;
      callAll(listeners);
      return module;
    },
    () => null,
  );
  return loading;
}

/** Makes every icon on screen request its file again, if it's still missing. */
function retryDownloads(): void {
  if (icons === null) loading = null;
  requestedIds.clear();
  if (showLogos.isOn()) void loadIconModule();
  callAll(listeners);
}

/** Downloads the icons of some designs. Resolves to undefined if logos are off. */
export async function loadLogos(...designs: readonly Design[]): Promise<Logos | undefined> {
  return showLogos.isOn() ? (await loadIconModule())?.importLogos(...designs) : undefined;
}

/** Returns the icons that are already downloaded. Await `loadLogos` first. */
export function shownLogos(): Logos | undefined {
  return showLogos.isOn() ? icons?.loadedLogos : undefined;
}

/** Renders again when a design's icons have been downloaded. */
export function useLogos(design: Design): Logos | undefined {
  const isOn = useToggleValue(showLogos);
  const [logos, setLogos] = useState(shownLogos);
  useEffect(() => (isOn ? onResolved(loadLogos(design), setLogos) : undefined), [design, isOn]);
  return isOn ? logos : undefined;
}

const dataUrls = new WeakMap<object, string>();

/** Starts the download if the icon is missing. */
function iconUrlOf(id: string | null): string | null {
  if (icons === null || id === null) return null;
  const logo = icons.loadedLogos.get(id);
  if (logo !== undefined) return dataUrls.getOrInsertComputed(logo, () => toDataUrl(logo));
  if (!requestedIds.has(id)) void icons.importIcon(id).then(() => callAll(listeners));
  requestedIds.add(id);
  return null;
}

function subscribe(listener: () => void): () => void {
  const refresh = (): void => {
    if (showLogos.isOn()) void loadIconModule();
    listener();
  };
  refresh();
  // Adding the same listener again has no effect.
  window.addEventListener(reconnectEvent, retryDownloads);
  const stops = [addListener(listeners, listener), showLogos.subscribe(refresh)];
  return () => callAll(stops);
}

function onNodesChange(listener: () => void): (state: SessionState, before: SessionState) => void {
  return (state, before) => {
    if (state.diagram.nodes !== before.diagram.nodes) listener();
  };
}

/** Returns an icon's image URL once it's downloaded, also if logos are off. */
export function useIconUrl(id: string): string | null {
  useEffect(() => void loadIconModule(), []);
  return useSyncExternalStore(subscribe, () => iconUrlOf(id));
}

/** Returns the image URL of a component's icon, or null if it has none or it's still downloading. */
export function useLogoUrl(node: DesignNode | undefined, kind: ComponentKind | undefined): string | null {
  const session = useContext(EditorContext)?.session;
  const hasNode = node !== undefined;
  const isInContainer = node?.parent !== undefined;
  const subscribeToIcon = useCallback(
    (listener: () => void) => {
      const stops = hasNode ? [subscribe(listener)] : [];
      // A change to any container around a node can give it another provider.
      if (isInContainer && session) stops.push(session.store.subscribe(onNodesChange(listener)));
      return () => callAll(stops);
    },
    [session, hasNode, isInContainer],
  );
  const readUrl = (): string | null => {
    // An image and the node that shows it change in one edit, so the image needs no subscription.
    const image = node?.image === undefined ? undefined : session?.getDesign().images.get(node.image);
    if (image !== undefined && !isImageRef(image.data))
      return dataUrls.getOrInsertComputed(image, () => `data:${image.type};base64,${image.data}`);
    if (icons === null || node === undefined || kind === undefined || !showLogos.isOn()) return null;
    return iconUrlOf(icons.iconIdOf(node, kind, session?.getDiagram()));
  };
  return useSyncExternalStore(subscribeToIcon, readUrl, () => null);
}

function toDataUrl({ width, height, body }: Logo): string {
  const namespaces = 'xmlns="http://www.w3.org/2000/svg" xmlns:xlink="http://www.w3.org/1999/xlink"';
  const svg = `<svg ${namespaces} viewBox="0 0 ${width} ${height}">${body}</svg>`;
  return `data:image/svg+xml,${encodeURIComponent(svg)}`;
}
