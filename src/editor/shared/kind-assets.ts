import type { ComponentType } from "react";
import { createElement, type ReactElement } from "react";
import { icons } from "#library/icons.ts";
import { mapValues } from "#src/core/util/collections.ts";
import { iconFromSvg } from "./kind-icon.tsx";

export const kindIcons: ReadonlyMap<string, ComponentType<{ readonly size?: number }>> = mapValues(icons, (svg) =>
  iconFromSvg(svg),
);

/** Returns the icon of a component type, or undefined if it has none. */
export function renderKindIcon(kind: string, size = 16): ReactElement | undefined {
  const Icon = kindIcons.get(kind);
  return Icon && createElement(Icon, { size });
}
