import { catalog } from "#library/catalog.ts";
import type { ComponentKind, Preset } from "#src/core/component-api/kind.ts";
import { productName } from "#src/core/component-api/product-name.ts";
import type { DesignNode, Settings } from "#src/core/design/document.ts";
import { parseName } from "#src/core/inference/names/parse-name.ts";
import { sameJson } from "#src/core/util/same-json.ts";

/**
 * Returns the products that a component runs, best match first, as spelled in the name table. Its name decides, or else
 * its preset: a design doesn't store the product.
 */
export function productsOf(node: DesignNode, kind: ComponentKind): readonly string[] {
  const named = productsInName(node.name ?? node.id, kind);
  return named.length > 0 ? named : productsOfPreset(node.settings, kind);
}

/** Ignores products that the component only uses, such as Kafka in "Kafka consumer". */
export function productsInName(name: string, { id, category }: ComponentKind): readonly string[] {
  const parsed = parseName(name);
  return parsed.entries
    .filter(({ nameClass }) => nameClass === "product")
    .filter(({ kind }) => kind === parsed.kind || catalog.get(kind)?.category === category)
    .sort((first, second) => Number(second.kind === id) - Number(first.kind === id))
    .map(({ spelling }) => spelling);
}

/** Scaling a component doesn't change its product. */
const scaleSettings: ReadonlySet<string> = new Set([
  "instances",
  "members",
  "shards",
  "replicasPerShard",
  "standbys",
  "partitions",
]);
/** One setting can match a preset by coincidence. */
const minMatchingSettings = 2;

const presetProducts = new WeakMap<Settings, { readonly kind: ComponentKind; readonly products: readonly string[] }>();

function productsOfPreset(settings: Settings | undefined, kind: ComponentKind): readonly string[] {
  if (settings === undefined) return [];
  const cached = presetProducts.get(settings);
  if (cached?.kind === kind) return cached.products;
  const scores = kind.presets.map((preset) => matchingSettingCount(preset, settings));
  const best = Math.max(minMatchingSettings, ...scores);
  const candidates = new Set(
    kind.presets
      .filter((_, index) => scores[index] === best)
      // A preset such as "Django or Flask" doesn't identify one product.
      .map(({ title }) => productName(title))
      .map((name) => (name.includes(" or ") ? undefined : productsInName(name, kind)[0])),
  );
  const products = candidates.size === 1 ? [...candidates].flatMap((product) => product ?? []) : [];
  presetProducts.set(settings, { kind, products });
  return products;
}

/** Returns 0 unless all of the preset's settings match, apart from its scale. */
function matchingSettingCount(preset: Preset, settings: Settings): number {
  const entries = Object.entries(preset.settings).filter(([key]) => !scaleSettings.has(key));
  return entries.every(([key, value]) => sameJson(settings[key], value)) ? entries.length : 0;
}
