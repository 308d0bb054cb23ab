import type { APIRequestContext } from "@playwright/test";

/** A script or style sheet of the built application. */
export interface Chunk {
  /** For example, "/assets/canvas-DiAZl4E4.js". */
  readonly path: string;
  readonly text: string;
  /** Static imports, which must load before this chunk runs. */
  readonly imports: readonly string[];
  readonly lazyImports: readonly string[];
}

/**
 * Returns every script and style sheet that is reachable from index.html through imports and workers, keyed by path.
 */
export async function readChunks(request: APIRequestContext): Promise<ReadonlyMap<string, Chunk>> {
  const chunks = new Map<string, Chunk>();
  const pending = [...(await readEntryPaths(request))];
  for (let path = pending.pop(); path !== undefined; path = pending.pop()) {
    if (chunks.has(path)) continue;
    const chunk = readChunk(path, await fetchText(request, path));
    chunks.set(path, chunk);
    pending.push(...chunk.imports, ...chunk.lazyImports);
  }
  return chunks;
}

export async function readEntryPaths(request: APIRequestContext): Promise<readonly string[]> {
  const page = await fetchText(request, "/");
  return [...page.matchAll(/(?:src|href)="\.(\/[^"]+\.(?:js|css))"/g)].map(([, path = ""]) => path);
}

/** Returns the given chunks and their transitive static imports. */
export function closureOf(chunks: ReadonlyMap<string, Chunk>, paths: Iterable<string>): ReadonlySet<string> {
  const closure = new Set<string>();
  const pending = [...paths];
  for (let path = pending.pop(); path !== undefined; path = pending.pop()) {
    if (closure.has(path)) continue;
    closure.add(path);
    pending.push(...(chunks.get(path)?.imports ?? []));
  }
  return closure;
}

async function fetchText(request: APIRequestContext, path: string): Promise<string> {
  const response = await request.get(path);
  if (!response.ok()) throw new Error(`Request for ${path} failed with status ${response.status()}`);
  return response.text();
}

function readChunk(path: string, text: string): Chunk {
  // The patterns require a chunk name's 8-character hash, to skip leftover paths inside bundled packages.
  const paths = (pattern: RegExp) => [...text.matchAll(pattern)].map(([, file = ""]) => `/assets/${file}`);
  const imports = paths(/(?:from|import)\s*["'`]\.\/([\w.-]+-[\w-]{8}\.js)["'`]/g);
  const lazyImports = [
    ...paths(/import\(\s*["'`]\.\/([\w.-]+-[\w-]{8}\.js)["'`]\s*\)/g),
    ...paths(/["'`]\.\/([\w.-]+-[\w-]{8}\.(?:js|css))["'`]/g),
    ...paths(/URL\(["'`]([\w.-]+-[\w-]{8}\.js)["'`]/g),
  ];
  return {
    path,
    text,
    imports,
    lazyImports: lazyImports.filter((lazyPath) => !imports.includes(lazyPath)),
  };
}
