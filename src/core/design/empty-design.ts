import type { Design } from "./document.ts";
import { forEachTable } from "./queries.ts";

export const defaultDesignName = "Untitled design";

export function emptyDesign(name: string = defaultDesignName): Design {
  return {
    name,
    requirements: {},
    ...forEachTable(() => new Map()),
  };
}
