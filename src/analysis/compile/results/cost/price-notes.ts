import { containersOf } from "#src/analysis/compile/resolve/resolved-design.ts";
import { priceLists } from "#src/core/component-api/prices/price-lists.ts";
import { formatNameList } from "#src/core/component-api/rules/rule-helpers.ts";
import type { Design, DesignNode } from "#src/core/design/document.ts";
import { nodeNames, recordName } from "#src/core/design/names.ts";
import { defaultPriceList, type PriceListName, type Seller } from "#src/core/design/prices.ts";
import { ownerId } from "#src/core/design/replica-set-id.ts";
import type { CostLine, CostReport, PriceSubstitute } from "#src/core/results/cost-report.ts";
import { unique } from "#src/core/util/collections.ts";
import { capitalize, formatPercent } from "#src/core/util/format.ts";
import { joinWithAnd } from "#src/core/util/intl-text.ts";

/** Reports the billed prices that are another vendor's, another region's, or an estimated discount. */
export function priceNotes(design: Design, lines: readonly CostLine[]): Pick<CostReport, "substitutes" | "notes"> {
  const billed = lines.filter(({ monthlyCost }) => monthlyCost);
  const substitutes = [...Map.groupBy(billed, ({ substituteFor }) => substituteFor)].flatMap(
    ([vendor, own]): PriceSubstitute[] => {
      if (vendor === undefined) return [];
      return [{ vendor, priceLists: unique(own.map((line) => listOf(design, line))), nodes: componentsOf(own) }];
    },
  );
  const notes = [
    ...substitutes.map((substitute) => describeSubstitute(design, substitute)),
    ...describeRegions(design, billed),
    ...describeDiscounts(design, billed),
  ];
  return { ...(substitutes.length > 0 && { substitutes }), ...(notes.length > 0 && { notes }) };
}

function listOf({ prices }: Design, { vendor }: CostLine): PriceListName | Seller {
  return vendor ?? prices?.list ?? defaultPriceList;
}

function componentsOf(lines: readonly CostLine[]): readonly string[] {
  return unique(lines.filter(({ of }) => of === "node").map(({ id }) => ownerId(id)));
}

function describeSubstitute(design: Design, { vendor, priceLists: lists, nodes }: PriceSubstitute): string {
  const titles = lists.map((list) =>
    list === "neutral" ? "the median prices of AWS, Google Cloud, and Azure" : `${priceLists[list].title} prices`,
  );
  const subject = nodes.length === 0 ? "data transfer" : formatNameList(nodeNames(design, nodes));
  const fix = nodes.length === 0 ? "its price" : "each component's monthly cost";
  return `${vendor}: the bill for ${subject} substitutes ${joinWithAnd(titles)}. To correct it, set ${fix}.`;
}

/** The region of each list that has one. The neutral list stands for all three. */
const listRegions: Readonly<Partial<Record<PriceListName | Seller, readonly string[]>>> = {
  aws: ["us-east-1"],
  "google-cloud": ["us-central1"],
  azure: ["eastus"],
  neutral: ["us-east-1", "us-central1", "eastus"],
};

/** These words don't say where a region or a zone is, as in "Region B" and "Standby data center". */
const placeholderPattern =
  /\b(?:regions?|availability|zone|az|rack|data|cent(?:er|re)|datacenter|dc|cloud|aws|azure|gcp|primary|secondary|main|home|standby|backup|failover|recovery|active|passive|dr|[a-z]|\d+)\b/gi;

const compact = (text: string): string => text.toLowerCase().replace(/[^\p{L}\d]/gu, "");

/** Returns the name of the component's region, or else of its zone, if that name is a location. */
function locationNameOf(design: Design, node: DesignNode): string | undefined {
  const groups = containersOf(design.nodes, node);
  const group = groups.find(({ kind }) => kind === "region") ?? groups.find(({ kind }) => kind === "availability-zone");
  const name = group && recordName(group);
  return name && /\p{L}{2}/u.test(name.replace(placeholderPattern, "").replace(/\b(?:az|dc|zone)\d+/gi, ""))
    ? name
    : undefined;
}

function describeRegions(design: Design, lines: readonly CostLine[]): readonly string[] {
  const pairs = lines.flatMap((line) => {
    const node = line.of === "node" ? design.nodes.get(line.id) : undefined;
    const hasListPrice = line.citation?.status !== "custom" && line.resource !== "external-call";
    const name = node && hasListPrice && !line.substituteFor && locationNameOf(design, node);
    const regions = listRegions[listOf(design, line)];
    if (!name || regions === undefined) return [];
    const location = compact(name);
    const isListed = regions.map(compact).some((region) => location.includes(region) || region === `${location}1`);
    return isListed ? [] : [{ name, regions }];
  });
  if (pairs.length === 0) return [];
  const names = unique(pairs.map(({ name }) => name));
  const used = unique(pairs.flatMap(({ regions }) => regions));
  const verb = names.length === 1 ? "is" : "are";
  return [`${formatNameList(names)} ${verb} billed at ${used.length === 1 ? used[0] : "US"} prices.`];
}

function describeDiscounts(design: Design, lines: readonly CostLine[]): readonly string[] {
  return [...Map.groupBy(lines, ({ purchaseOption }) => purchaseOption)].flatMap(([option, own]) => {
    if (option === undefined) return [];
    const names = formatNameList(nodeNames(design, componentsOf(own)));
    const discount = formatPercent(own[0]?.discount ?? 0);
    return [`${capitalize(option)} prices for ${names} are an estimate: ${discount} below on-demand.`];
  });
}
