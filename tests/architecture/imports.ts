import { posix } from "node:path";
import { dottedName, lineAt, literalText, nodeAt, nodesAt, parse, type SyntaxNode, walk } from "./syntax.ts";

export interface Import {
  readonly line: number;
  /** Null if the specifier is computed at run time. */
  readonly specifier: string | null;
  readonly isGlob: boolean;
}

export type ImportTarget =
  | { readonly type: "file"; readonly path: string }
  | { readonly type: "package"; readonly name: string }
  | { readonly type: "unresolved"; readonly message: string };

/** Finds static, type-only, and dynamic imports, re-exports, `new URL`, globs, and references in CSS and HTML. */
export function findImports(path: string, text: string): readonly Import[] {
  if (/\.(?:ts|tsx|mts|mjs|js)$/.test(path)) return findInCode(path, text);
  if (path.endsWith(".css")) return findByPattern(text, /(?:@import\s+|from\s+|url\(\s*)["']([^"']+)["']/g);
  if (path.endsWith(".html")) return findByPattern(text, /<script[^>]*\ssrc="([^"]+)"/g);
  return [];
}

const cache = new Map<string, { readonly text: string; readonly imports: readonly Import[] }>();

function findInCode(path: string, text: string): readonly Import[] {
  const cached = cache.get(path);
  if (cached?.text === text) return cached.imports;
  const { program, comments } = parse(path, text);
  const imports: Import[] = [];
  const add = (node: SyntaxNode, source: SyntaxNode | null, isGlob = false) =>
    imports.push({ line: lineAt(text, node.start), specifier: literalText(source), isGlob });
  walk(program, (node) => {
    switch (node.type) {
      case "ImportDeclaration":
      case "ExportAllDeclaration":
      case "ImportExpression":
      case "TSImportType":
        add(node, nodeAt(node, "source") ?? nodeAt(node, "argument"));
        break;
      case "ExportNamedDeclaration":
        if (nodeAt(node, "source")) add(node, nodeAt(node, "source"));
        break;
      case "TSExternalModuleReference":
        add(node, nodeAt(node, "expression"));
        break;
      case "NewExpression":
        if (isModuleUrl(node)) add(node, nodesAt(node, "arguments")[0] ?? null);
        break;
      case "CallExpression":
        findInCall(node, add);
        break;
    }
  });
  for (const { text: comment, start } of comments) {
    const reference = /^\/\s*<reference\s+(?:path|types)="([^"]+)"/.exec(comment)?.[1];
    if (reference) imports.push({ line: lineAt(text, start), specifier: reference, isGlob: false });
  }
  cache.set(path, { text, imports });
  return imports;
}

/** The bundler treats `new URL(file, import.meta.url)` as an import of a worker or asset. */
function isModuleUrl(node: SyntaxNode): boolean {
  const base = nodesAt(node, "arguments")[1] ?? null;
  return dottedName(nodeAt(node, "callee")) === "URL" && dottedName(base) === "import.meta.url";
}

const importingCalls = new Set(["require", "import.meta.resolve", "vi.mock", "vi.doMock", "vi.importActual"]);

function findInCall(
  node: SyntaxNode,
  add: (node: SyntaxNode, source: SyntaxNode | null, isGlob?: boolean) => void,
): void {
  const callee = dottedName(nodeAt(node, "callee"));
  const first = nodesAt(node, "arguments")[0] ?? null;
  if (callee === "import.meta.glob") {
    const patterns = first?.type === "ArrayExpression" ? nodesAt(first, "elements") : [first];
    for (const pattern of patterns) add(node, pattern, true);
  } else if (callee !== null && importingCalls.has(callee)) {
    add(node, first);
  }
}

function findByPattern(text: string, pattern: RegExp): readonly Import[] {
  return [...text.matchAll(pattern)].flatMap((match) => {
    const specifier = match[1] ?? "";
    const isInline = specifier === "" || specifier.startsWith("#") || specifier.startsWith("data:");
    return isInline ? [] : [{ line: lineAt(text, match.index), specifier, isGlob: false }];
  });
}

const aliases: readonly (readonly [string, string])[] = [
  ["#src/", "src/"],
  ["#library/", "component-library/"],
  ["#tests/", "tests/"],
];

/** A glob resolves to every file that it matches. */
export function resolveImport(from: string, reference: Import, files: ReadonlySet<string>): readonly ImportTarget[] {
  if (reference.specifier === null)
    return [{ type: "unresolved", message: "the path is computed and can't be checked" }];
  const specifier = reference.specifier.replace(/\?.*$/, "");
  if (reference.isGlob) return resolveGlob(from, specifier, files);
  const path = resolvePath(from, specifier, files);
  if (path === null) return [resolvePackage(specifier)];
  const exists = path.endsWith("/") ? [...files].some((file) => file.startsWith(path)) : files.has(path);
  if (!exists) return [{ type: "unresolved", message: `${path} doesn't exist` }];
  return [{ type: "file", path }];
}

/** Returns a path from the repository root, or null for a package. Absolute URLs resolve to `public/`, then `src/`. */
function resolvePath(from: string, specifier: string, files: ReadonlySet<string>): string | null {
  if (specifier.startsWith(".")) return posix.join(posix.dirname(from), specifier);
  if (specifier.startsWith("/")) return files.has(`public${specifier}`) ? `public${specifier}` : `src${specifier}`;
  const alias = aliases.find(([prefix]) => specifier.startsWith(prefix));
  return alias ? posix.normalize(alias[1] + specifier.slice(alias[0].length)) : null;
}

function resolvePackage(specifier: string): ImportTarget {
  if (specifier.startsWith("#")) return { type: "unresolved", message: "unknown alias" };
  const [scope = "", name] = specifier.split("/");
  return { type: "package", name: scope.startsWith("@") && name !== undefined ? `${scope}/${name}` : scope };
}

function resolveGlob(from: string, pattern: string, files: ReadonlySet<string>): readonly ImportTarget[] {
  if (pattern.startsWith("!")) return [];
  const base = resolvePath(from, pattern, files);
  if (base === null) return [{ type: "unresolved", message: "a glob must start with a dot or an alias" }];
  const matcher = globToRegExp(base);
  const matches = [...files].filter((file) => matcher.test(file));
  if (matches.length === 0) return [{ type: "unresolved", message: `the glob ${base} matches no file` }];
  return matches.map((path) => ({ type: "file", path }));
}

/** Supports `*`, `**`, and `{a,b}`. */
function globToRegExp(glob: string): RegExp {
  const source = glob.replace(/\*\*\/|\*\*|\*|\{[^}]*\}|[.+^$()|[\]\\?]/g, (token) => {
    if (token === "**/") return "(?:.*/)?";
    if (token === "**") return ".*";
    if (token === "*") return "[^/]*";
    if (token.startsWith("{")) return `(?:${token.slice(1, -1).split(",").join("|")})`;
    return `\\${token}`;
  });
  return new RegExp(`^${source}$`);
}
