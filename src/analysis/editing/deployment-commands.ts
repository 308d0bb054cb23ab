import { catalog, kindDirectory } from "#library/catalog.ts";
import { productOfPreset } from "#src/analysis/appearance/products-of.ts";
import { hostingDefaults, productDefaults } from "#src/analysis/inference/current-products.ts";
import {
  comparableMachine,
  findHosting,
  hostingsFor,
  impliedHosting,
  machinesFor,
} from "#src/core/component-api/deployment/hostings.ts";
import { findMachine } from "#src/core/component-api/deployment/machines.ts";
import { speedSettings } from "#src/core/component-api/deployment/product.ts";
import { type MachineChoice, sizeSettings, withMachine } from "#src/core/component-api/deployment/with-machine.ts";
import type { ComponentKind, Preset } from "#src/core/component-api/kind.ts";
import { shardingSettings } from "#src/core/component-api/sharding.ts";
import { type CommandResult, omit, rejectUnknownId } from "#src/core/design/commands/command-result.ts";
import { nodeCommand, withRecord } from "#src/core/design/commands/edit-record.ts";
import { setProduct } from "#src/core/design/commands/node-commands.ts";
import { setSettings } from "#src/core/design/commands/setting-commands.ts";
import type { Command, Design, DesignNode, Settings } from "#src/core/design/document.ts";
import { confirmGuesses, isGuessed, userSettings } from "#src/core/design/guesses.ts";
import { filterKeys, findById } from "#src/core/util/collections.ts";

/** Inference drops its guesses of these if the user chooses another product or hosting than the name suggests. */
const countSettings = ["instances", "standbys", "partitions", "messageCopies", "members", "zones"];

function componentCommand<Args>(
  run: (design: Design, node: DesignNode, kind: ComponentKind, args: Args) => CommandResult,
): Command<Args & { readonly id: string }> {
  return nodeCommand((design, node, args) => {
    const kind = catalog.get(node.kind);
    return kind ? run(design, node, kind, args) : rejectUnknownId("nodes", node.id);
  });
}

/** The `chosen` settings stop being guesses, even if they keep their values. */
function replaceSettings(
  design: Design,
  node: DesignNode,
  settings: Settings,
  chosen: readonly string[],
): CommandResult {
  return setSettings(withRecord(design, "nodes", confirmGuesses(node, chosen)), {
    id: node.id,
    settings,
    kinds: kindDirectory,
  });
}

function without(settings: Settings | undefined, keys: readonly string[]): Settings {
  return filterKeys(settings ?? {}, (key) => !keys.includes(key));
}

/** Replaces the values that came with the old hosting, such as Aurora's shared storage, with those of the new one. */
function withHosting(kind: ComponentKind, settings: Settings, hosting: string): Settings {
  const { hosting: old, product } = kind.deployment(settings) ?? {};
  const kept = [
    "productId",
    "workload",
    ...sizeSettings,
    ...countSettings,
    ...Object.keys(productDefaults(kind, product)),
  ];
  const presets = kind.presets
    .map((preset) => preset.settings)
    .filter((each) =>
      old ? each["hosting"] === old.id : "promisedAvailability" in each && each["productId"] === product?.id,
    );
  const leftovers = Object.keys(without(settings, kept)).filter((key) =>
    [old?.settings, ...presets].some((each) => each?.[key] === settings[key]),
  );
  return {
    ...(kind.role === "store" && without(hostingDefaults(kind, hosting), kept)),
    ...without(settings, [...leftovers, "billing", "hosting", "vendor"]),
    ...(hosting !== "" && { hosting }),
  };
}

/** Moves to the hosting's equivalent of the current machine. A custom or assumed size stays. */
function movedSettings(node: DesignNode, kind: ComponentKind, hosting: string): Settings {
  const machine = kind.deployment(userSettings(node))?.machine;
  const settings = withHosting(kind, node.settings ?? {}, hosting);
  if (!machine) return settings;
  const size = { cpusPerInstance: machine.cpus, ramBytes: machine.memoryBytes };
  return withMachine(settings, comparableMachine(findHosting(hosting), machine)?.id ?? size);
}

/** Keeps the hosting, unless the machine belongs to another one. */
export const chooseMachine = componentCommand<{ readonly choice: MachineChoice }>((design, node, kind, { choice }) => {
  const settings = withMachine(node.settings ?? {}, choice);
  const before = kind.deployment(node.settings)?.hosting;
  if (!before) return replaceSettings(design, node, settings, sizeSettings);
  const machine = typeof choice === "string" ? findMachine(choice) : null;
  const implied = machine === null ? before : impliedHosting(kind.id, machine);
  const isOffered = machinesFor(before).some(
    (offer) =>
      offer.id === machine?.id ||
      (offer.vendor === machine?.vendor && (implied.vendor === null || impliedHosting(kind.id, offer) === implied)),
  );
  const hosting = isOffered ? before : implied;
  const kept = hosting === before ? settings : withMachine(withHosting(kind, node.settings ?? {}, hosting.id), choice);
  return replaceSettings(design, node, { ...kept, hosting: hosting.id }, sizeSettings);
});

export const chooseHosting = componentCommand<{ readonly hosting: string }>((design, node, kind, { hosting }) => {
  const ofProduct = Object.keys(productDefaults(kind, kind.deployment(node.settings)?.product));
  const chosen = isGuessed(node, "hosting") ? ["hosting", ...countSettings, ...ofProduct] : [];
  return replaceSettings(design, node, movedSettings(node, kind, hosting), chosen);
});

type Choice = Pick<Preset, "title" | "settings">;

function withLogo(result: CommandResult, { id }: DesignNode, kind: ComponentKind, title: string): CommandResult {
  const product = productOfPreset(title, kind);
  return result.ok && product !== undefined ? setProduct(result.value, { id, product }) : result;
}

/** Replaces the settings that the type's presets cover. The sharding and the user's other settings stay if they fit. */
export const choosePreset = componentCommand<Choice>((design, node, kind, { title, settings }) => {
  const covered = kind.presets
    .flatMap((preset) => Object.keys(preset.settings))
    .filter((key) => !(key in shardingSettings));
  const kept = without(userSettings(node), [
    ...covered,
    ...sizeSettings,
    ...speedSettings,
    "hosting",
    "serviceTimeDistribution",
  ]);
  const merged = { ...kept, ...settings };
  const next = (kind.check(merged).length === 0 ? merged : settings) as Settings;
  return withLogo(replaceSettings(design, node, next, Object.keys(settings)), node, kind, title);
});

/** Keeps the size, the counts, and a hosting that runs the product. An empty ID selects the type's defaults. */
export const chooseProduct = componentCommand<{ readonly productId: string }>((design, node, kind, { productId }) => {
  const product = findById(kind.products, productId);
  const title = product?.title ?? "";
  const bare = omit(node, "product");
  if (kind.deployment(node.settings) === null) {
    const named = productDefaults(kind, product);
    const own = "productId" in named ? named : findById(kind.presets, `${kind.id}/${productId}`)?.settings;
    const settings = kind.products.length === 0 ? {} : { ...own, productId };
    return choosePreset(withRecord(design, "nodes", bare), { id: node.id, title, settings });
  }
  const [hosting, offered] = [kind.deployment(node.settings)?.hosting, hostingsFor(kind.id, productId)];
  const fallback = offered.find(({ vendor }) => vendor === hosting?.vendor)?.id ?? "self-hosted";
  let moved = hosting && !offered.includes(hosting) ? movedSettings(node, kind, fallback) : node.settings;
  if (product?.isEmbedded)
    moved = { ...without(movedSettings(node, kind, ""), [...sizeSettings, ...countSettings]), hosting: "" };
  const size = Object.entries(moved ?? {}).filter(([key]) => sizeSettings.includes(key) && !isGuessed(node, key));
  const kept: Settings = { ...withMachine(moved ?? {}, ""), ...Object.fromEntries(size), productId };
  const [before = {}, after = {}] = [kind.deployment(node.settings)?.product, product].map((each) =>
    without(productDefaults(kind, each), [...sizeSettings, ...countSettings, "hosting", "billing", "workload"]),
  );
  const merged = {
    ...after,
    ...without(
      kept,
      Object.keys(before).filter((key) => kept[key] === before[key]),
    ),
  };
  const settings = kind.check(merged).length === 0 ? merged : kept;
  const chosen = ["productId", ...countSettings, ...Object.keys(after)];
  return withLogo(replaceSettings(design, bare, settings, chosen), node, kind, title);
});

/** Returns the user's values that take the place of the machine's. `monthlyCost` stands for the node's own price. */
export function machineOverrides(node: DesignNode, kind: ComponentKind): readonly string[] {
  const userValues = userSettings(node);
  const overrides = kind.deployment(node.settings)?.overrides.filter((key) => key in userValues) ?? [];
  return node.monthlyCost === undefined ? overrides : [...overrides, "monthlyCost"];
}

export const clearMachineOverrides = componentCommand<{ readonly keep?: readonly string[] }>(
  (design, node, kind, { keep }) => {
    const overrides = machineOverrides(node, kind).filter((key) => !keep?.includes(key));
    // A worker count that was set along with a capacity would still keep the capacity from following the machine.
    const setsCapacity = overrides.includes("capacityPerSecond") || overrides.includes("serviceTimeDistribution");
    const related = ["concurrency", ...(node.settings?.["productId"] ? ["writeWork"] : [])];
    const settings = without(node.settings, setsCapacity ? [...overrides, ...related] : overrides);
    return replaceSettings(design, omit(node, "monthlyCost"), settings, []);
  },
);
