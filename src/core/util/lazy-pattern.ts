import { once } from "./once.ts";

/**
 * Creates a Unicode regular expression on first use. V8 looks up each `\p{…}` of a literal when it loads the file, which
 * slows every command's startup.
 */
export function lazyPattern(source: string): () => RegExp {
  return once(() => new RegExp(source, "u"));
}
