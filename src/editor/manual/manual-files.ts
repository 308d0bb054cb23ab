// The contributor pages aren't part of the manual. The pages beside the code are, because the reference links to them.
const pageModules = import.meta.glob<string>(
  [
    "../../../docs/**/*.md",
    "!../../../docs/{architecture,testing}.md",
    "../../../public/fidelity.md",
    "../../{analysis,core,features,io}/**/README.md",
    "../../../tests/*/README.md",
  ],
  { query: "?raw", import: "default" },
);

const imageModules = import.meta.glob<string>("../../../docs/images/*", {
  query: "?url",
  import: "default",
  eager: true,
});

export interface ManualFile {
  /** From the repository's root. */
  readonly path: string;
  readonly load: () => Promise<string>;
}

/** Returns the path from the repository's root of the file that `link` points to. */
export function resolvePath(link: string, fromPath: string): string {
  return new URL(link, `file:///${fromPath}`).pathname.slice(1);
}

/** Returns a page's name in routes: its file name, or its folder's path if it's a README beside the code. */
export function pageNameOf(path: string): string {
  const isBesideCode = /^(?:src|tests)\//.test(path);
  const segments = path.replace(/\.md$/, "").split("/");
  return (isBesideCode ? segments.slice(0, -1) : segments.slice(-1)).join("-");
}

const pathOfModule = (key: string): string => resolvePath(key, "src/editor/manual/");

export const filesByPage: ReadonlyMap<string, ManualFile> = new Map(
  Object.entries(pageModules).map(([key, load]) => {
    const path = pathOfModule(key);
    return [pageNameOf(path), { path, load }];
  }),
);

export const imageUrlsByPath: ReadonlyMap<string, string> = new Map(
  Object.entries(imageModules).map(([key, url]) => [pathOfModule(key), url]),
);
