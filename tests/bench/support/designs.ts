import { catalog, kindDirectory } from "#library/catalog.ts";
import { type PreparedAnalysis, prepareAnalysis } from "#src/core/compile/analyze.ts";
import type { Design } from "#src/core/design/document.ts";
import { readDesignFile } from "#src/core/design/file/read-design-file.ts";

type Settings = Readonly<Record<string, unknown>>;

export class DesignBuilder {
  private readonly nodes: unknown[] = [{ id: "client", kind: "client" }];
  private readonly edges: unknown[] = [];

  /** Adds a service with a service time of 4 to 7 ms and one to three servers. */
  service(id: string, settings: Settings = {}, kind = "service"): string {
    const index = this.nodes.length;
    const defaults = {
      capacityPerSecond: 400 + 37 * (index % 5),
      concurrency: 1 + (index % 3),
      latencyMs: 9 + (index % 4),
    };
    this.nodes.push({ id, kind, settings: { ...defaults, ...settings } });
    return id;
  }

  node(id: string, kind: string, settings: Settings = {}): string {
    this.nodes.push({ id, kind, settings });
    return id;
  }

  edge(source: string, target: string, settings: Settings = {}): void {
    this.edges.push({ id: `${source}-${target}`, source, target, settings });
  }

  design(ratePerSecond: number, latencyTargets: readonly unknown[] = []): Design {
    const journeys = [{ id: "journey", source: "client", ratePerSecond, latencyTargets }];
    const file = { format: "plimsoll", version: 1, journeys, nodes: this.nodes, edges: this.edges };
    return designOf(JSON.stringify(file));
  }
}

export function designOf(text: string): Design {
  const read = readDesignFile(text, kindDirectory);
  if (!read.ok) throw new Error(JSON.stringify(read.problem));
  return read.value;
}

export function analysisOf(design: Design): PreparedAnalysis {
  const analysis = prepareAnalysis(design, catalog);
  if (!analysis.ok) throw new Error(JSON.stringify(analysis.problem));
  return analysis.value;
}
