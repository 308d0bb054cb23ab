import { idleMonth } from "#src/core/component-api/cost.ts";
import { billingModes } from "#src/core/component-api/deployment/deployment-settings.ts";
import { purchaseOptionOf } from "#src/core/component-api/prices/purchase-options.ts";
import { recordName } from "#src/core/design/names.ts";
import type { ResolvedDesign } from "../../resolve/resolved-design.ts";

/** Names each billing mode that the bill doesn't follow, and what it uses instead. */
export function billingWarnings({ nodes, design }: ResolvedDesign): readonly string[] {
  return nodes.flatMap(({ node, kind, rawSettings }) => {
    const mode = String(node.settings?.["billingMode"] ?? "on-demand");
    if (mode === "on-demand" || node.monthlyCost !== undefined || !design.nodes.has(node.id)) return [];
    const { uses } = kind.cost(rawSettings, idleMonth);
    if (purchaseOptionOf(mode, uses[0]?.resource, design.prices) !== undefined) return [];
    const isHourly = uses.some(({ factors }) => factors?.at(-1)?.unit === "h");
    // Serverless databases and streams have their own units. For other types, the word only means billing by usage.
    const isModeled = isHourly
      ? mode === "provisioned" ||
        (mode === "reserved" && design.prices?.discount) ||
        (mode === "autoscale" && kind.role === "server")
      : mode === "serverless" && /queue|pub-sub|storage|gateway/.test(kind.id);
    if (isModeled) return [];
    const billed = isHourly
      ? `${node.settings?.["machine"] || "fixed capacity"} at on-demand hourly prices`
      : "standard usage prices";
    return `${recordName(node)}: ${billingModes[mode]} billing isn't modeled, so the bill uses ${billed}. To correct it, set the component's monthly cost.`;
  });
}
