import { kindDirectory } from "#library/catalog.ts";
import { parseName } from "#src/analysis/inference/names/parse-name.ts";
import { roleOf } from "#src/analysis/inference/sketch.ts";
import type { ImportedComponent } from "../../import/imported-graph.ts";
import type { TypeClues } from "../../import/weigh-clues.ts";
import { namesProduct } from "../../text-syntax/name-qualifiers.ts";

/** Returns true if the text names a kind of group, such as "VPC" or "Private subnet". */
export function namesGroup(text: string): boolean {
  const { kind, containerKind } = parseName(text);
  // "Azure Bastion" and "Amazon Lex" are products, although they start with a provider's name.
  const isProduct =
    containerKind === "provider" && !/(?:cloud|platform|services|account|aws|azure|gcp|prem\w*)\W*$/i.test(text);
  return containerKind !== null && !isProduct && (kind === null || kindDirectory.isContainer(kind));
}

/** The engine models a CDN or a reverse proxy as a cache, but people draw it as a router. */
export function roleOfName(text: string): string | null {
  const { kind } = parseName(text);
  return kind && (/^(?:cdn|reverse-proxy)$/.test(kind) ? "router" : roleOf(kind));
}

export const namesDataStore = (text: string): boolean => ["store", "cache"].includes(roleOfName(text) ?? "");

/** Reads the lines below a name. A description often mentions other components, so only short lines count. */
export function readDetails(details: readonly string[]): TypeClues {
  const products = details
    .slice(0, 3)
    // The name table would split "JavaScript" and find Java.
    .map((line) =>
      line
        .replace(/^[[(](?:[\w ]+:)?|[\])]$/g, "")
        .replace("JavaScript", "Javascript")
        .trim(),
    )
    .filter((line) => line.split(" ").length <= 5 && namesProduct(line));
  if (/^\[(?:container|component|software system)/i.test(details[0] ?? ""))
    return { technology: products[0], fallbackKind: "service" };
  // A list of products gives what the component supports or uses.
  return details.length > 3 && details.filter(namesProduct).length > 2 ? {} : { tags: products };
}

export function findGroupClues(name: string, icon = ""): Pick<ImportedComponent, "hints" | "kind"> {
  const clue = [name, icon].find(namesGroup);
  if (clue !== undefined) return { hints: [clue] };
  return parseName(name).containerKind === "provider" ? { kind: "boundary" } : {};
}
