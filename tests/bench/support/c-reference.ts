import { execFileSync } from "node:child_process";
import { mkdirSync } from "node:fs";
import { join } from "node:path";
import { root } from "../../../scripts/lib/processes.mjs";

const cache = join(root, "node_modules", ".cache", "plimsoll");

/**
 * Compiles a minimal C simulation of a chain of single-server services. Returns a function that runs it and returns the
 * CPU time per event in ns, or null if `cc` isn't installed. Callers alternate it with the code under test.
 */
export function compileCReference(): ((services: number) => number) | null {
  const program = join(cache, "bare-chain");
  mkdirSync(cache, { recursive: true });
  try {
    const source = join(root, "tests", "bench", "support", "bare-chain.c");
    execFileSync("cc", ["-O2", "-o", program, source, "-lm"], { stdio: ["ignore", "ignore", "inherit"] });
  } catch (error) {
    if (error instanceof Error && "code" in error && error.code === "ENOENT") return null;
    throw error;
  }
  return (services) => {
    const [nanoseconds] = execFileSync(program, [String(services)], { encoding: "utf8" }).split(" ");
    return Number(nanoseconds);
  };
}
