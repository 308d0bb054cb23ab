import { catalog } from "#library/catalog.ts";
import { billingSettings } from "#src/core/component-api/billing-settings.ts";
import { impliedHosting } from "#src/core/component-api/deployment/hostings.ts";
import { findMachine } from "#src/core/component-api/deployment/machines.ts";
import type { SettingValues } from "#src/core/component-api/deployment/product.ts";
import type { ComponentKind, Preset } from "#src/core/component-api/kind.ts";
import { managedPresetTitle, type NameEntry, splitWords } from "#src/core/component-api/names/name-table.ts";
import type { DesignNode, Settings } from "#src/core/design/document.ts";
import { definedFields } from "#src/core/util/collections.ts";
import { GenerationalCache } from "#src/core/util/generational-cache.ts";
import { sameJson } from "#src/core/util/same-json.ts";
import { splitBillingMode } from "./billing-mode.ts";
import { hostingForName } from "./hosting-for-name.ts";
import { withNamedModel } from "./model-settings.ts";
import { type ParsedName, parseName } from "./parse-name.ts";
import { vendorForName } from "./vendor-for-name.ts";

const results = new GenerationalCache<Settings | null>(5000);

/**
 * Returns the settings that a product name implies for a component of this type, or null if the name mentions no such
 * product.
 */
export function presetForName(name: string, kindId: string): Settings | null {
  const kind = catalog.get(kindId);
  return kind === undefined
    ? null
    : results.getOrCreate(`${kindId} ${name}`, () => withNamedModel(settingsForName(name, kind), name, kindId));
}

/**
 * Returns the settings that a node's name implies. An imported node's product is a fact from its source, so it implies
 * settings too, whereas a product that the user picks selects only a logo. A CDN's hit ratio is always a guess.
 */
export function presetForNode({ kind, name = "", product, from, settings }: DesignNode): Settings | null {
  const usesProduct = product !== undefined && (from !== undefined || (kind === "cdn" && !presetForName(name, kind)));
  const named = (usesProduct ? presetForName(product, kind) : null) ?? presetForName(name, kind);
  const machine = settings?.["machine"];
  return (typeof machine === "string" ? dedicatedTier(kind, machine, named) : null) ?? named;
}

/** A service that's billed by usage can also sell machines, as MongoDB Atlas does with "M30". */
export function dedicatedTier(kindId: string, machineId: string, named: Settings | null): Settings | null {
  const machine = named && catalog.get(kindId)?.deployment(named) === null ? findMachine(machineId) : null;
  const hosting = machine && impliedHosting(kindId, machine);
  if (hosting === null || !sameJson(presetForName(hosting.title, kindId), named)) return null;
  const preset = catalog.get(kindId)?.presets.find(({ settings }) => settings["hosting"] === hosting.id);
  const { cpusPerInstance: _, ...unsized } = preset?.settings ?? {};
  return unsized as Settings;
}

function settingsForName(name: string, kind: ComponentKind): Settings | null {
  const words = splitWords(name);
  if (kind.id === "network") return accessForName(words);
  const isHosted = kind.form.some((field) => field.name === "hosting");
  const hosting = isHosted ? hostingForName(words, kind.id) : undefined;
  const settings = chooseSettings(parseName(name), kind, hosting);
  const isRedundant = redundancy.test(words.join(" "));
  // Without a count, a stateless component is auto-sized. The second instance of a two-zone preset is a standby.
  const omitsCount = isStateless(kind) ? !isOpaque(kind, settings) : settings["zones"] === 2 && !isRedundant;
  const omitted = [
    ...(omitsCount ? ["instances", "copies"] : []),
    ...(isRedundant ? [] : ["zones", ...("standbys" in settings ? ["standbys", "commitWaitMs"] : [])]),
    ...("productId" in settings ? ["cpusPerInstance"] : []),
  ];
  const { vendor, ...shared } = settings;
  const own = { ...shared, ...(vendor !== undefined && vendorForName(name, kind.id)) };
  const { mode } = splitBillingMode(name);
  if (mode && isHosted) Object.assign(own, billingSettings(mode, kind, own as Settings));
  const entries = Object.entries(own).filter(([key]) => !omitted.includes(key));
  // The cast is safe because the conformance tests check that presets are valid JSON.
  return entries.length === 0 ? null : (Object.fromEntries(entries) as Settings);
}

/** A "public cloud" or a "virtual private cloud" says nothing about access. */
const accessWord = /(?<!\bno[nt]? )\b(?:public|dmz|private)(?=\d*\b)(?! cloud)/;

/** The word can be anywhere in a network's name, as in "subnet-public-1a". The first one decides. */
function accessForName(words: readonly string[]): Settings | null {
  const word = accessWord.exec(words.join(" "))?.[0];
  return word === undefined ? null : { access: word === "private" ? "private" : "public" };
}

/** Only a name that asks for redundancy gets a preset's standbys. */
const redundancy = /\b(?:replica set|ha|multi az|always on|cluster)\b/;

const managedHints: readonly string[] = ["amazon", "azure", "google", "managed", "hosted", "cloud", "serverless"];
const selfHostedHints: readonly string[] = ["self", "ec2", "vm", "eks", "gke", "aks"];

function chooseSettings(
  { entries, words }: ParsedName,
  kind: ComponentKind,
  hosting: string | undefined,
): SettingValues {
  const kindEntries = entries.filter((entry) => entry.kind === kind.id);
  const products = kindEntries.filter(({ nameClass }) => nameClass === "product");
  // A proxy that's written with a framework has the speed of an application.
  const framework = entries
    .map((entry) => entry.kind === "service" && settingsOfEntry(entry)?.["productId"])
    .find(Boolean);
  if (kind.category === "traffic" && products.length === 0 && kind.products.some(({ id }) => id === framework))
    return { productId: framework };
  const named = (products.length > 0 ? products : kindEntries)
    .map(settingsOfEntry)
    .filter((settings) => settings !== undefined);
  const service = products.length > 0 ? named.find((settings) => isOpaque(kind, settings)) : undefined;
  if (service !== undefined) return service;
  // In "Aurora MySQL" and "Memcached on ElastiCache", the named product replaces the hosting's usual one.
  const hosted = named.find((settings) => "hosting" in settings);
  const plain = named.find((settings) => !("hosting" in settings));
  if (hosted !== undefined || hosting !== undefined) return { ...hosted, ...plain, ...definedFields({ hosting }) };
  const hasAny = (candidates: readonly string[]): boolean => candidates.some((word) => words.has(word));
  const isManaged = kindEntries.length > 0 && hasAny(managedHints) && !hasAny(selfHostedHints);
  const managed = isManaged ? findPreset(kind, managedPresetTitle(kind.id))?.settings : undefined;
  // "Managed MySQL" is MySQL on a provider's machines, whereas "managed Kafka" is billed by usage.
  const isOnMachines = managed?.["productId"] !== undefined && !isOpaque(kind, { productId: managed["productId"] });
  return (isOnMachines ? (plain ?? managed) : (managed ?? plain)) ?? {};
}

function settingsOfEntry({ kind, preset, productId }: NameEntry): SettingValues | undefined {
  const settings = findPreset(catalog.get(kind), preset)?.settings;
  return settings && { ...settings, ...definedFields({ productId }) };
}

function findPreset(kind: ComponentKind | undefined, title: string | null): Preset | undefined {
  return kind?.presets.find((preset) => preset.title === title);
}

/** An opaque service has an SLA instead of a hosting. */
function isOpaque(kind: ComponentKind, settings: SettingValues): boolean {
  return kind.reliability(settings).basis === "service-level";
}

function isStateless({ id, role }: ComponentKind): boolean {
  return role === "server" || role === "router" || id === "reverse-proxy" || id === "forward-proxy";
}
