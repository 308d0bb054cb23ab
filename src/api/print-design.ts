import type { Design } from "#src/core/design/document.ts";
import { currentWording } from "#src/io/live-text/current-wording.ts";
import { printOutgoingDesign } from "#src/io/outgoing-design.ts";

/** Returns the design file that the library, the CLI, and the MCP server write. */
export function printDesign(design: Design): string {
  return printOutgoingDesign(design, currentWording(design));
}
