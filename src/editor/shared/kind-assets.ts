import type { ComponentType } from "react";
import { icons } from "#library/icons.ts";
import { mapValues } from "#src/core/util/collections.ts";
import { iconFromSvg } from "./kind-icon.tsx";

const readmes = import.meta.glob<string>("../../../component-library/*/README.md", {
  query: "?raw",
  import: "default",
});

export const kindIcons: ReadonlyMap<string, ComponentType<{ readonly size?: number }>> = mapValues(icons, (svg) =>
  iconFromSvg(svg),
);

/** Loads a component type's README as Markdown. Returns null if the type doesn't exist. */
export async function loadKindPage(kindId: string): Promise<string | null> {
  return (await readmes[`../../../component-library/${kindId}/README.md`]?.()) ?? null;
}
