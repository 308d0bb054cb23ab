import type { Catalog } from "#src/analysis/compile/resolve/resolved-design.ts";
import type { Design } from "#src/core/design/document.ts";
import { edgeSettingFields } from "#src/core/design/edge-settings.ts";
import { kindOfNode } from "#src/core/design/queries.ts";
import type { SettingField } from "#src/core/design/setting-builders.ts";
import type { InputReference } from "#src/core/results/likely-ranges.ts";

export type Field = Pick<SettingField, "title" | "unit" | "input" | "minimum" | "maximum">;

const rateField: Field = { title: "Rate", unit: "per second", input: "number", minimum: 0 };
const peakField: Field = { title: "Peak-to-average ratio", unit: "factor", input: "number", minimum: 1 };

export function inputFieldOf(design: Design, catalog: Catalog, { of, id, setting }: InputReference): Field | undefined {
  if (of === "journey" || of === "requirements") return of === "journey" ? rateField : peakField;
  const form = of === "edge" ? edgeSettingFields : kindOfNode(design, catalog, id)?.form;
  return form?.find(({ name }) => name === setting);
}
