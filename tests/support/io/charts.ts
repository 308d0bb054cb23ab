import { kindDirectory } from "#library/catalog.ts";
import { inferTraffic } from "#src/analysis/inference/infer-traffic.ts";
import { upsertRecords } from "#src/core/design/commands/upsert-records.ts";
import type { Design } from "#src/core/design/document.ts";
import { userSettings } from "#src/core/design/guesses.ts";
import { nodeName } from "#src/core/design/names.ts";
import type { OpenedDesign } from "#src/io/files/opened-design.ts";
import { parseMermaid } from "#src/io/formats/mermaid/parse-mermaid.ts";
import { openFiles } from "#src/io/open-file.ts";
import { planText, type TextPlan } from "#src/io/text-syntax/plan-text.ts";
import { arrowSymbolOf } from "./text-syntax.ts";

interface Options {
  readonly page?: number;
  /** The files that the text includes, by path. */
  readonly files?: Readonly<Record<string, string>>;
}

function open(text: string, { files = {}, ...options }: Options): ReturnType<typeof openFiles> {
  const inputs = Object.entries({ main: text, ...files });
  return openFiles(
    inputs.map(([path, content]) => ({ path, bytes: new TextEncoder().encode(content) })),
    options,
  );
}

export function importChart(text: string, options: Options = {}): OpenedDesign {
  const opened = open(text, options);
  if (!opened.ok) throw new Error(JSON.stringify(opened.problem));
  return opened.value;
}

export function pasteMermaid(text: string, design: Design): { readonly design: Design; readonly plan: TextPlan } {
  const plan = planText(parseMermaid(text), { design });
  const pasted = upsertRecords(design, { records: plan.drawn, kinds: kindDirectory });
  if (!pasted.ok) throw new Error(pasted.problem.message);
  return { design: inferTraffic(pasted.value), plan };
}

/** Returns the line and message of the error that rejects a text. */
export function errorOf(text: string, options: Options = {}): string | null {
  const opened = open(text, options);
  return opened.ok ? null : opened.problem.problems.map(({ line, message }) => `${line}: ${message}`).join("\n");
}

export const warningsOf = (text: string, options: Options = {}): readonly string[] =>
  importChart(text, options).notes.map(({ line, message }) => `${line}: ${message}`);

/** Lists each component as "group/name: type". */
export function listComponents(design: Design): readonly string[] {
  const pathOf = (id: string): string => {
    const parent = design.nodes.get(id)?.parent;
    return `${parent === undefined ? "" : `${pathOf(parent)}/`}${nodeName(design, id)}`;
  };
  return [...design.nodes.values()].map(({ id, kind }) => `${pathOf(id)}: ${kind}`);
}

/** Lists each connection as "source → target: label", with the settings that the source states. */
export function listConnections(design: Design): readonly string[] {
  return [...design.edges.values()].map((edge) => {
    const settings = Object.entries(userSettings(edge)).flatMap(([key, value]) =>
      key === "mode" ? [] : ` ${key}=${value}`,
    );
    const ends = `${nodeName(design, edge.source)} ${arrowSymbolOf(edge)} ${nodeName(design, edge.target)}`;
    return `${ends}${edge.name === undefined ? "" : `: ${edge.name}`}${settings.join("")}`;
  });
}

export const componentsOf = (text: string, options: Options = {}): readonly string[] =>
  listComponents(importChart(text, options).design);

export const connectionsOf = (text: string, options: Options = {}): readonly string[] =>
  listConnections(importChart(text, options).design);

export const pagesOf = (text: string): unknown => importChart(text).imported?.source.graph.pages;
