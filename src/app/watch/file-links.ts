import { currentVersion } from "#src/core/design/file/format-version.ts";
import { indexById } from "#src/core/util/collections.ts";
import { jsonItem } from "#src/editor/storage/json-item.ts";
import type { WatchedFile } from "#src/io/files/watched-file.ts";

/** Links a stored design to a file. It's outside the design, so that exports and backups can't contain the token. */
export interface FileLink extends Omit<WatchedFile, "text"> {
  readonly designId: string;
  /** Null after the user stops watching. */
  readonly token: string | null;
  /** The checksum of the design's text when it last matched the file's `version`. */
  readonly printed: string;
  /** The design format of that text. */
  readonly printedFormat: number;
}

const item = jsonItem(() => localStorage, "plimsoll.watched-files");
let unstoredLinks: readonly FileLink[] | null = null;

export function readLinks(): readonly FileLink[] {
  const links = unstoredLinks ?? item.read();
  return Array.isArray(links) ? links.map(upgradeLink) : [];
}

/** A checksum from another format never matches. Reading the file again avoids saving a design that has no edits. */
function upgradeLink(link: FileLink): FileLink {
  return link.isText || link.printedFormat === currentVersion ? link : { ...link, version: "" };
}

export function findActiveLink(designId: string): FileLink | undefined {
  return readLinks().find((link) => link.designId === designId && link.token !== null);
}

/** @param isDesignStored if false, the link isn't stored either, or the older design would look like an edit after a reload */
export function updateLink(id: string, fields: Partial<FileLink>, isDesignStored = true): void {
  const links = indexById(readLinks());
  const updated = [...links.set(id, { ...links.get(id), ...fields } as FileLink).values()];
  unstoredLinks = isDesignStored && item.write(updated) ? null : updated;
}
