import { withStoredProducts } from "#src/analysis/inference/current-products.ts";
import type { Design } from "#src/core/design/document.ts";
import { printEmbeddedDesign } from "#src/io/outgoing-design.ts";
import { throwInvalidValue } from "./design-error.ts";
import { originOf } from "./select-proposal.ts";
import type { EmbedOption } from "./types.ts";

/** Returns the design file that an output embeds, with only the selected proposal, if the caller asked for it. */
export function embeddedFileOf(design: Design, { embedDesign = false }: EmbedOption): string | undefined {
  if (typeof embedDesign !== "boolean") throwInvalidValue("embedDesign", `is ${embedDesign}`, "a boolean");
  if (!embedDesign) return undefined;
  const { stored, proposal } = originOf(design);
  return printEmbeddedDesign(withStoredProducts(stored), { proposalId: proposal?.id });
}
