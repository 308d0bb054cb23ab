import type { KindDetails } from "#src/core/component-api/kind-details.ts";

const detailModules = import.meta.glob<KindDetails>("./*/details.ts", { eager: true, import: "default" });

/** Import this only from code that loads on demand, so that the details stay out of the first load. */
export function detailsOf(kindId: string): KindDetails {
  return detailModules[`./${kindId}/details.ts`] ?? {};
}
