import type { DesignNode } from "#src/core/design/document.ts";

/**
 * The `purpose` setting of a boundary that only groups components. It has no title and appears only while a member is
 * selected.
 */
export const groupPurpose = "group";

export function isGroup({ kind, settings }: DesignNode): boolean {
  return kind === "boundary" && settings?.["purpose"] === groupPurpose;
}
