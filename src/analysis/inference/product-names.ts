import { catalog } from "#library/catalog.ts";
import { hostingsFor } from "#src/core/component-api/deployment/hostings.ts";
import { findPresets } from "#src/core/component-api/find-presets.ts";
import type { ComponentKind } from "#src/core/component-api/kind.ts";
import type { DesignNode, Settings } from "#src/core/design/document.ts";
import { recordName } from "#src/core/design/names.ts";
import { definedFields, descending, unique } from "#src/core/util/collections.ts";
import { normalizeForSearch } from "#src/core/util/search-match.ts";
import { splitBillingMode } from "./names/billing-mode.ts";
import { parseName, productsIn } from "./names/parse-name.ts";
import { presetForName } from "./names/preset-for-name.ts";
import { normalizeSpelling } from "./names/recognize-name.ts";
import { vendorForName } from "./names/vendor-for-name.ts";

export interface Replacement {
  readonly to: string;
  readonly kind: ComponentKind;
  /** Null if `to` is a machine. */
  readonly settings: Settings | null;
}

export function canReplace(kind: ComponentKind, other: ComponentKind): boolean {
  return kind.role === other.role && kind.category === other.category;
}

/** A product that fits several types, such as Redis, keeps the component's type if it can. */
export function findProduct(node: DesignNode, current: ComponentKind, text: string): Replacement | null {
  const parsed = parseName(text);
  const kinds = unique([current, catalog.get(parsed.kind ?? "") ?? current, ...catalog.values()]).filter((kind) =>
    canReplace(current, kind),
  );
  const isTyped = (name: string): boolean => normalizeForSearch(name) === normalizeForSearch(text);
  const engine = current.deployment(node.settings)?.product;
  const [named] = kinds.flatMap((kind) => {
    const entry = parsed.entries.find((each) => each.nameClass === "product" && each.kind === kind.id);
    const preset = entry && presetForName(text, kind.id);
    if (!entry || !preset) return [];
    const isExact = entry.forms.some(isTyped);
    // "Aurora" names only a hosting, so MySQL stays MySQL.
    const keepsEngine =
      isExact && kind === current && hostingsFor(kind.id, engine?.id).some(({ id }) => id === preset["hosting"]);
    const settings = {
      ...(!("hosting" in preset || "managedService" in preset) && vendorForName(text, kind.id)),
      ...preset,
      ...(keepsEngine && engine && { productId: engine.id }),
    };
    return [{ to: isExact ? entry.spelling : normalizeSpelling(text.trim()), kind, settings, isExact }];
  });
  if (named?.isExact && named.kind === current) return named;
  const product = current.products.find(({ id, title }) => isTyped(id) || isTyped(title));
  if (named?.isExact && !product) return named;
  const [match] = findPresets(product ? [current] : kinds, text);
  if (match) return { to: match.preset.title, kind: match.kind, settings: match.preset.settings as Settings };
  if (product) return { to: product.title, kind: current, settings: { productId: product.id } };
  // A generic name, such as "Pub/Sub", can stand for a preset. It stays on the component's cloud.
  const generic = parsed.entries.find(({ preset, forms }) => preset !== null && forms.some(isTyped));
  const [preset] = findPresets(kinds, generic?.preset ?? "");
  if (named || !generic || !preset) return named ?? null;
  const settings = { ...definedFields({ vendor: node.settings?.["vendor"] }), ...preset.preset.settings };
  return { to: generic.spelling, kind: preset.kind, settings: settings as Settings };
}

/** Returns the type of the product that a text names, if any. */
export function kindOfProduct(text: string): ComponentKind | undefined {
  const { entries, kind } = parseName(text);
  return entries.some(({ nameClass }) => nameClass === "product") ? catalog.get(kind ?? "") : undefined;
}

/** Unlike a component's name, a swap can be only a billing mode, as in "db=provisioned". */
export const splitSwap: typeof splitBillingMode = (text) => splitBillingMode(`,${text}`);

/** Turns "Orders Postgres" into "Orders DynamoDB". A name without a product stays. */
export function replaceProductInName(fullName: string, product: string): string {
  const name = splitBillingMode(fullName).rest;
  const forms = productsIn(name)
    .flatMap((entry) => entry.forms)
    .sort(descending(({ length }) => length))
    .map((form) => form.replace(/[^\p{L}\d]+/gu, "[\\W_]?"));
  if (forms.length === 0) return name;
  // Without its vendor, a name can mean another product, as with "Amazon OpenSearch".
  const bare = product.replace(/^(?:Amazon|AWS|Google Cloud) /, "");
  const short = productsIn(bare).some(({ spelling }) => spelling === product) ? bare : product;
  const one = `(?:(?:amazon|aws|google|azure|apache) )?(?:${forms.join("|")})`;
  const pattern = new RegExp(`(?<![\\p{L}\\d])${one}(?: (?:on |for )?${one})*(?!\\p{L})`, "iu");
  return productsIn(name.replace(pattern, "")).length > 0 ? product : name.replace(pattern, () => short);
}

/** Proxies that speak only some databases' protocols. */
const proxyDatabases: readonly (readonly [proxy: RegExp, databases: RegExp])[] = [
  [/\bpg.?(?:bouncer|pool|cat)/i, /postgres|cockroach|yugabyte/i],
  [/proxysql/i, /mysql|mariadb|tidb/i],
  [/rds.proxy/i, /postgres|mysql|mariadb|sql.server/i],
  [/hyperdrive/i, /postgres|cockroach|mysql|mariadb/i],
  [/\bdax\b|dynamodb.accelerator/i, /dynamodb/i],
];

/** Returns false if a pooler or query cache is a product that can't connect to the database. */
export function supportsDatabase(proxy: DesignNode, database: Pick<DesignNode, "product" | "settings">): boolean {
  if (proxy.kind !== "connection-pooler" && proxy.kind !== "query-cache") return true;
  const productOf = ({ product, settings }: typeof database): string =>
    [product, settings?.["productId"], settings?.["managedService"]].join(" ");
  const [, databases] = proxyDatabases.find(([name]) => name.test(`${recordName(proxy)} ${productOf(proxy)}`)) ?? [];
  return databases?.test(productOf(database)) ?? true;
}
