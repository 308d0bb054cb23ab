export const baseName = (path: string): string =>
  path.slice(Math.max(path.lastIndexOf("/"), path.lastIndexOf("\\")) + 1);

export const folderOf = (path: string): string => path.slice(0, Math.max(0, path.lastIndexOf("/")));

/** A folder counts as inside itself. */
export const isInside = (path: string, folder: string): boolean => folder === "" || `${path}/`.startsWith(`${folder}/`);

/** Whether a result of `joinPath` leaves the imported folder. */
export const isAbove = (path: string): boolean => isInside(path, "..");

const genericWord =
  /^(?:readme|index|main|docs?|src|architecture|diagrams?|drawio|untitled|docker|compose|k8s|kube|kubernetes|kustomiz\w+|manifests?|base|overlays|terraform|tf|tofu|plan|infra\w*|deploy\w*|config|workspace|aws|gcp|azure|env\w*s|prod|production|staging|dev|local|\d*)$/i;

/** Whether a file or folder is named after its tool or role, so that the name says nothing about the system. */
export const isGenericName = (name: string): boolean => name.split(/[-_. ]/).every((word) => genericWord.test(word));

/** Resolves a path that a file in `folder` uses to refer to another file. */
export function joinPath(folder: string, path: string): string {
  const segments: string[] = [];
  for (const segment of `${folder}/${path}`.split(/[/\\]/)) {
    if (segment === ".." && segments.length > 0 && segments.at(-1) !== "..") segments.pop();
    else if (segment !== "" && segment !== ".") segments.push(segment);
  }
  return segments.join("/");
}

/** Returns false for a URL or an absolute path, which can't be one of the provided files. */
export const isRelativePath = (path: string): boolean => !/^(?:[/~\\]|[a-z]+:)/i.test(path);

export const isTerraformPath = (path: string): boolean => /\.(?:tf|tofu|tfvars)(?:\.json)?$/i.test(path);
