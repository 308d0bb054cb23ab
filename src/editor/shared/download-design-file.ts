import { withStoredProducts } from "#src/analysis/inference/current-products.ts";
import type { Design } from "#src/core/design/document.ts";
import { designName } from "#src/core/design/names.ts";
import type { Session } from "#src/editor/session/session.ts";
import { printOutgoingDesign } from "#src/io/outgoing-design.ts";
import { download, fileName } from "./download.ts";

export const missingWordingMessage = "The text pane's comments couldn't be included. To try again, reload the page.";

/** Downloads the file even if the text worker fails, because it can be the only way to keep unsaved edits. */
export async function downloadDesignFile(
  { currentWording, notify }: Pick<Session, "currentWording" | "notify">,
  design: Design,
  name = designName(design),
): Promise<void> {
  const wording = await currentWording(design).catch(() => undefined);
  download(fileName(name, "plimsoll.json"), printOutgoingDesign(withStoredProducts(design), wording));
  if (wording === undefined) notify("problem", missingWordingMessage);
}
