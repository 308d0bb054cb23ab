import { catalog, kindDirectory as kinds } from "#library/catalog.ts";
import { withGuessedMachines } from "#src/analysis/compile/guess-machines.ts";
import { updateGuesses } from "#src/analysis/inference/update-guesses.ts";
import { pinnedSpeedOf } from "#src/core/component-api/deployment/varied-speed.ts";
import { displayedSettings } from "#src/core/component-api/displayed-settings.ts";
import type { ComponentKind } from "#src/core/component-api/kind.ts";
import { omit, put } from "#src/core/design/commands/command-result.ts";
import { type SetSettingArgs, setSetting } from "#src/core/design/commands/setting-commands.ts";
import type { Command, Design, DesignNode, JsonValue, Settings } from "#src/core/design/document.ts";
import { autoSizeRule, confirmGuesses, userSettings } from "#src/core/design/guesses.ts";
import { kindOfNode } from "#src/core/design/queries.ts";
import type { RequestWork } from "#src/core/results/resource-report.ts";
import { filterKeys } from "#src/core/util/collections.ts";
import { roundToDigits } from "#src/core/util/numbers.ts";

export interface EnteredSetting extends Omit<SetSettingArgs, "kinds"> {
  /** From the node's report. */
  readonly work?: RequestWork | undefined;
}

const capacity = "capacityPerSecond";
const isFailureTime = (key: string): boolean => key === "mtbfHours" || key === "mttrMinutes";

/**
 * Returns the settings that give a node a value as `displayedSettings` shows it. A stored value turns off some
 * defaults, such as a product's write cost, so the result has those too.
 */
export function settingsToEnter(
  { settings = {}, guessed = {} }: DesignNode,
  kind: ComponentKind,
  { key, value, work }: Omit<EnteredSetting, "id"> & { readonly value: JsonValue },
): Settings {
  const values = kind.resolve(settings);
  const entered: Record<string, unknown> = { [key]: value };
  if (key === capacity && typeof value === "number") {
    const fraction = value / Number(displayedSettings(kind, settings, work)[key]);
    Object.assign(entered, storedSpeed(kind, settings, work, fraction));
  }
  // A stored latency turns off the time for tokens, payloads, and disk reads, which the capacity depends on.
  if (
    key === "latencyMs" &&
    !(key in settings) &&
    (values["model"] || work?.delayMs || work?.writePayload !== work?.readPayload)
  ) {
    const speed = storedSpeed(kind, settings, work, 1);
    if (kind.check({ ...settings, ...speed, ...entered }).length === 0) Object.assign(entered, speed);
  }
  if (isFailureTime(key) && values["commonCauseShare"]) entered["commonCauseShare"] = values["commonCauseShare"];
  // Beside software that's only guessed, a managed service's SLA would count as the user's own availability.
  if (key === "promisedAvailability" && guessed[key] && kind.deployment(settings))
    for (const name in settings) if (guessed[name] === guessed[key]) entered[name] ??= settings[name];
  // A small sketch's machine is guessed only while these aren't set.
  if ([capacity, "concurrency", "memoryBytes", "cpusPerInstance", "ramBytes"].some((name) => name in entered))
    for (const name of ["hosting", "machine", "cpusPerInstance", "ramBytes"])
      if (guessed[name] === autoSizeRule && (name !== "machine" || !key.match(/^cpus|^ram/)))
        entered[name] ??= settings[name];
  return entered as Settings;
}

/** Returns the settings for a multiple of the capacity in use. They include payloads and the machine's limits. */
function storedSpeed(
  kind: ComponentKind,
  settings: Settings,
  work: RequestWork | undefined,
  multiple: number,
): Settings {
  const values = kind.resolve(settings);
  const { slowdown = 1, readPayload = 1, writePayload = 1, concurrency = Number(values["concurrency"]) } = work ?? {};
  const ofReads = Number(values[capacity]) / readPayload / slowdown;
  const speed: Record<string, JsonValue> = { [capacity]: roundToDigits(multiple * ofReads, 8) };
  if (capacity in settings) return speed;
  const { concurrency: batch, ...pinned } = pinnedSpeedOf(kind, settings);
  if (values["model"] && batch) speed["concurrency"] = batch;
  // Unless they're stored, these can follow the capacity.
  for (const [name, amount] of Object.entries({ concurrency, cpusPerInstance: values["cpusPerInstance"] }))
    if (amount && kinds.numberOf(kind.id, { ...settings, ...speed, [capacity]: ofReads }, name) !== amount)
      speed[name] = Number(amount);
  const writeWork = roundToDigits((Number(values["writeWork"]) * writePayload) / readPayload, 6);
  return { ...speed, ...pinned, ...(writePayload !== readPayload && { writeWork }) };
}

function withSettings(node: DesignNode, values: Settings): DesignNode {
  return { ...confirmGuesses(node, Object.keys(values)), settings: { ...node.settings, ...values } };
}

/** Sets or resets a component's setting, so that entering the displayed value changes no result. */
export const enterSetting: Command<EnteredSetting> = (design, { id, key, value, work }) => {
  const node = design.nodes.get(id);
  const kind = kindOfNode(design, catalog, id);
  const withNode = (changed: DesignNode): Design => ({ ...design, nodes: put(design.nodes, changed) });
  const set = (changed = design, stored = value) => setSetting(changed, { id, key, value: stored, kinds });
  if (!node || !kind || kind.check(node.settings).length > 0) return set();
  const isStored = key in userSettings(node);
  if (value === undefined) return set(isStored ? withNode(withoutKeptDefaults(node, kind, key)) : design);
  const analyzed = withGuessedMachines(design, catalog).nodes.get(id) ?? node;
  const entered = settingsToEnter(analyzed, kind, { key, value, work });
  if (isStored) return set(design, entered[key]);
  const values = kind.resolve(analyzed.settings) as Settings;
  const shown = displayedSettings(kind, analyzed.settings, work)[key] as JsonValue;
  const first = withSettings(node, omit(entered, key));
  // Inference reads a stored value as evidence. Keep each guess that it would change even for the displayed value.
  for (let [kept, round] = [first, 0]; round < 4 && node.guessed && shown !== null; round++) {
    const trial = withSettings(kept, settingsToEnter(analyzed, kind, { key, value: shown, work }));
    const next = updateGuesses(design, withNode(trial)).nodes.get(id) ?? trial;
    const changed = Object.entries(values).filter(
      ([name]) => trial.settings?.[name] !== next.settings?.[name] && name !== "instances",
    );
    if (next.kind !== node.kind) kept = confirmGuesses(kept, ["kind"]);
    else if (changed.length > 0) kept = withSettings(kept, Object.fromEntries(changed));
    else return set(withNode(kept), entered[key]);
  }
  return set(withNode(first), entered[key]);
};

/** Removes the defaults that were stored along with `key`. A product's write cost is relative to the capacity. */
function withoutKeptDefaults(node: DesignNode, kind: ComponentKind, key: string): DesignNode {
  const names = isFailureTime(key)
    ? ["commonCauseShare"]
    : key === capacity
      ? ["concurrency", "contention", "writeWork"]
      : [];
  const without = (keys: readonly string[]): Settings =>
    filterKeys(node.settings ?? {}, (name) => !keys.includes(name));
  const bare = without([key, ...names]);
  const removed = names.filter((name) => {
    const [stored, usual] = [Number(node.settings?.[name]), Number(kinds.numberOf(kind.id, bare, name))];
    // A machine's limit lowers the concurrency of a component that doesn't block.
    if (name === "concurrency" && !kind.serving(node.settings)?.holdsWorkerWhileWaiting) return stored <= usual;
    return stored === usual || (name === "writeWork" && bare["productId"]);
  });
  return { ...node, settings: without(removed) };
}
