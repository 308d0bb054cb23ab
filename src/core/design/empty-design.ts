import type { Design } from "./document.ts";
import { forEachTable } from "./document.ts";

export const defaultDesignName = "Untitled design";

export function emptyDesign(name: string = defaultDesignName): Design {
  return {
    name,
    requirements: {},
    ...forEachTable(() => new Map()),
  };
}
