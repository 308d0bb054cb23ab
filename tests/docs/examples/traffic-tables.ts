// Tables for docs/reference/inference.md and machines.md, from the data that the product itself uses.
import { catalog } from "#library/catalog.ts";
import { connectionGuess } from "#src/analysis/assumptions/connection-guess.ts";
import { traitTexts } from "#src/analysis/inference/traits/trait-texts.ts";
import { type Hosting, hostings, selfHosted } from "#src/core/component-api/deployment/hosting-table.ts";
import type { Product } from "#src/core/component-api/deployment/product.ts";
import type { ComponentKind } from "#src/core/component-api/kind.ts";
import type { ManagedService } from "#src/core/component-api/managed-service.ts";
import { traitIds } from "#src/core/design/traits.ts";
import { unique } from "#src/core/util/collections.ts";
import { capitalize, formatNumber } from "#src/core/util/format.ts";
import { required } from "#src/core/util/required.ts";
import { sketchFrom } from "#tests/support/sketches.ts";
import { formatTable, inlineCode, readText } from "../pages.ts";

/** The IDs are a union type, so only their source file lists them. */
export function readRuleIds(type: "NodeRule" | "EdgeRule"): readonly string[] {
  const [, union = ""] =
    new RegExp(`type ${type} =([^;]+);`).exec(readText("src/analysis/inference/rule-ids.ts")) ?? [];
  return [...union.matchAll(/"(.+)"/g)].map(([, id = ""]) => id);
}

/** Formats the reason that the editor gives for each rule, on a connection from A to B. */
export function formatRuleReasons(): string {
  const design = sketchFrom('"A" (service) -> "B" (relational database): "text"\n"A" -> "C" (cache)');
  const [edge] = design.edges.values();
  const rows = readRuleIds("EdgeRule").flatMap((rule) => {
    const guessed = {
      ...required(edge, "a connection"),
      settings: { condition: "read" },
      guessed: { condition: rule },
    };
    const edges = new Map(design.edges).set(guessed.id, guessed);
    const guess = connectionGuess({ ...design, edges }, guessed, undefined);
    return guess === null ? [] : [[inlineCode(rule), guess.reason]];
  });
  return formatTable(["Rule", "Reason"], rows.sort());
}

export function formatTraits(): string {
  const owners: readonly (readonly [title: string, ids: readonly string[]])[] = [
    ["components", traitIds.nodes],
    ["connections", traitIds.edges],
    ["journeys", traitIds.journeys],
  ];
  const ownersOf = (id: string): string => owners.flatMap(([title, ids]) => (ids.includes(id) ? title : [])).join(", ");
  const rows = Object.entries(traitTexts).map(([id, { label, meaning, isForInterviews }]) => [
    `${capitalize(label)}${isForInterviews ? "†" : ""}`,
    inlineCode(id),
    capitalize(ownersOf(id)),
    meaning,
  ]);
  return formatTable(["Trait", "ID", "On", "Meaning"], rows);
}

const kindOf = (id: string): ComponentKind => required(catalog.get(id), `the component type ${id}`);

const kindsWithProducts = [
  "relational-database",
  "document-store",
  "wide-column-store",
  "cache",
  "stream",
  "search-index",
  "service",
  "web-server",
];

/** Returns no row for a product whose vendor chooses the machines. */
function productRow(kind: ComponentKind, { id, title, source }: Product): readonly (readonly string[])[] {
  const { cpu } = kind.deployment({ productId: id }) ?? {};
  const { writeWork = 1, promisedAvailability, holdsWorkerWhileWaiting } = kind.resolve({ productId: id });
  if (!cpu || promisedAvailability) return [];
  const perCpu = cpu.capacityPerSecond / cpu.usable;
  const writes = writeWork === 1 ? "" : `, or ${formatNumber(perCpu / Number(writeWork), { digits: 2 })} writes`;
  const blocking = holdsWorkerWhileWaiting === true ? ", blocking" : "";
  const rate = `${formatNumber(perCpu, { digits: 4 })}${writes}${blocking}`;
  return [[title, rate, source.confidence === "estimate" ? "Estimate" : source.text]];
}

export function formatProducts(): string {
  const rows = kindsWithProducts.map(kindOf).flatMap((kind) => {
    const products = kind.products.flatMap((product) => productRow(kind, product));
    const alike = Map.groupBy(products, ([, ...facts]) => facts.join());
    return [...alike.values()].map((same) => [same.map(([title]) => title).join("; "), ...(same[0]?.slice(1) ?? [])]);
  });
  return formatTable(["Product", "Requests/s per vCPU", "Source"], rows);
}

function formatBilling({ markups = [], rates, memoryTiers }: Hosting): string {
  if (rates !== undefined) return "Per vCPU and GB";
  if (memoryTiers !== undefined) return "Per GB";
  if (markups.length === 0) return "Per tier";
  const multiples = markups.map(([, multiple]) => multiple);
  const range = [Math.min(...multiples), Math.max(...multiples)].map((multiple) => `${multiple.toFixed(1)}×`);
  return `${unique(range).join(" to ")} the VM`;
}

export function formatHostings(): string {
  const rows = hostings
    .filter((hosting) => hosting !== selfHosted)
    .map((hosting) => [
      `${hosting.title} (${inlineCode(hosting.id)})`,
      formatBilling(hosting) + (hosting.unpriced === undefined ? "" : `. ${hosting.unpriced}: no price.`),
      hosting.source,
    ]);
  return formatTable(["Hosting", "Price", "Source"], rows);
}

const presetsWithQuotas = [
  "api-gateway/amazon-api-gateway",
  "cdn/cloudfront",
  "serverless-function/aws-lambda-nodejs-or-python",
  "key-value-store/dynamodb-on-demand",
  "document-store/azure-cosmos-db",
  "document-store/cosmos-db-serverless",
  "queue/amazon-sqs-fifo",
  "stream/kinesis",
  "stream/kinesis-on-demand",
  "stream/azure-event-hubs",
];

function formatCeiling({ quotas: [quota] }: ManagedService): string {
  const { adjustableAbove, hardLimit, nouns } = required(quota, "a quota").control;
  const [singular, plural = `${singular}s`] = nouns;
  const amount = `${formatNumber(adjustableAbove ?? hardLimit?.value)} ${plural}`;
  return `${amount}, ${adjustableAbove === undefined ? "hard" : "adjustable"}`;
}

export function formatQuotas(): string {
  const rows = presetsWithQuotas.map((id) => {
    const kind = kindOf(id.slice(0, id.indexOf("/")));
    const preset = required(
      kind.presets.find((each) => each.id === id),
      `the preset ${id}`,
    );
    const service = required(kind.managedService(preset.settings), `the quotas of ${id}`);
    const limits = service.quotas.map(({ limit, unit }) => `${formatNumber(limit)} ${unit}`);
    const isShared = service.quotas.some(({ scope }) => scope === "shared");
    return [preset.title, limits.join(", ") + (isShared ? ", shared in a region" : ""), formatCeiling(service)];
  });
  return formatTable(["Preset", "Limits", "Vendor's maximum"], rows);
}
