import { keyBy } from "#src/core/util/collections.ts";
import { fail, type Result, succeed } from "#src/core/util/result.ts";
import type { ChosenFile } from "#src/editor/import/import-engine.ts";
import { baseName, joinPath } from "#src/io/import/paths.ts";

/**
 * Adds a parent folder's files around the chosen ones. A browser doesn't reveal where those are, so this finds them by
 * name and content. Fails with a message for the user.
 */
export async function withParentFolder(
  chosen: readonly ChosenFile[],
  parent: readonly ChosenFile[],
): Promise<Result<readonly ChosenFile[], string>> {
  const [origin, other] = await findOrigins(chosen, parent);
  if (origin === undefined) return fail("That folder doesn't contain what you're importing. Choose one that does.");
  if (other !== undefined)
    return fail(`The same files are in ${origin} and ${other}. Cancel, import the whole folder, and select a page.`);
  const ownPaths = new Set(chosen.map(({ path }) => joinPath(origin, path)));
  const others = parent.filter(({ path }) => !ownPaths.has(path));
  const up = origin.replace(/[^/]+/g, "..");
  return succeed([...chosen, ...others.map(({ path, file }) => ({ path: joinPath(up, path), file, origin }))]);
}

async function findOrigins(chosen: readonly ChosenFile[], parent: readonly ChosenFile[]): Promise<readonly string[]> {
  const [first] = chosen;
  if (first === undefined) return [];
  const byPath = keyBy(parent, ({ path }) => path);
  const fileAt = (folder: string, path: string): File | undefined => byPath.get(joinPath(folder, path))?.file;
  async function hasChosenFiles(folder: string): Promise<boolean> {
    for (const { path, file } of chosen) {
      const found = fileAt(folder, path);
      if (found?.size !== file.size || (await found.text()) !== (await file.text())) return false;
    }
    return true;
  }
  const origins: string[] = [];
  for (const { path, folderName } of parent) {
    if (!`/${path}`.endsWith(`/${first.path}`)) continue;
    const folder = joinPath("", path.slice(0, -first.path.length));
    const isNamed = first.folderName === undefined || first.folderName === (baseName(folder) || folderName);
    if (isNamed && (await hasChosenFiles(folder))) origins.push(folder);
  }
  // Environments can differ only in their variable files.
  const sameAge = origins.filter((folder) => fileAt(folder, first.path)?.lastModified === first.file.lastModified);
  return sameAge.length > 0 ? sameAge : origins;
}
