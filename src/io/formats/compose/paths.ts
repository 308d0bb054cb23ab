export const folderOf = (path: string): string => path.slice(0, Math.max(0, path.lastIndexOf("/")));

export const baseNameOf = (path: string): string => path.slice(path.lastIndexOf("/") + 1);

/** Resolves a relative path. Returns undefined for a URL or an absolute path, which can't be one of the provided files. */
export function joinPath(folder: string, path: string): string | undefined {
  if (/^(?:[/~\\]|[a-z]+:)/i.test(path)) return undefined;
  const segments: string[] = [];
  for (const segment of `${folder}/${path}`.split(/[/\\]/)) {
    if (segment === ".." && segments.length > 0 && segments.at(-1) !== "..") segments.pop();
    else if (segment !== "" && segment !== ".") segments.push(segment);
  }
  return segments.join("/");
}
