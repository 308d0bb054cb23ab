import type { DesignNode } from "#src/core/design/document.ts";

/** The `purpose` setting of a boundary that only groups components. */
export const groupPurpose = "group";

export function isGroup({ kind, settings }: DesignNode): boolean {
  return kind === "boundary" && settings?.["purpose"] === groupPurpose;
}

/** A group without a style or a name of its own appears only while it or a member is selected. */
export function isHiddenGroup(node: DesignNode): boolean {
  const { name = "Group", highlight, dash, description, icon, image, outline } = node;
  return (
    isGroup(node) &&
    (highlight ?? dash ?? description ?? icon ?? image ?? outline) === undefined &&
    /^Group( \d+)?$/.test(name)
  );
}
