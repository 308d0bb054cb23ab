import { findClosestMatch } from "#src/core/util/closest-match.ts";
import { idsOf, keyBy, minBy } from "#src/core/util/collections.ts";
import { roundToDigits } from "#src/core/util/numbers.ts";
import { once } from "#src/core/util/once.ts";
import {
  familyNames,
  gibibyte,
  gpuNames,
  type Machine,
  machinesOfFamily,
  scaledMachine,
  vendorOf,
} from "./machine-families.ts";

export type { Machine };

export const allMachines: () => readonly Machine[] = once(() => familyNames.flatMap(machinesOfFamily));

const machinesByKey = once(() => keyBy(allMachines(), (machine) => keyOf(machine.id)));

/** Azure's names also appear with spaces, without underscores, and without "Standard". */
function keyOf(name: string): string {
  return name
    .toLowerCase()
    .replace(/[ _]/g, "")
    .replace(/^standard(?!c\d$)/, "");
}

/** Splits off the prefix or suffix that a managed service adds to the name of a VM. */
function splitName(name: string): readonly [prefix: string, core: string, suffix: string] {
  const [, prefix = "", core = "", suffix = ""] =
    /^((?:db|cache|kafka|mq|ml)\.|db-(?!perf)|(?:b|gp|mo)_(?=standard))?(.*?)(\.(?:elastic)?search)?$/i.exec(name) ??
    [];
  return [prefix.endsWith("_") ? prefix.toUpperCase() : prefix, core, suffix];
}

/** Reads an instance type in any letter case, or GPUs such as "2x H100". Returns null for other text. */
export function findMachine(text: string): Machine | null {
  if (text.length > 60 || !/\d/.test(text)) return null;
  const [prefix, core, suffix] = splitName(text.trim().toLowerCase());
  const machine = machinesByKey().get(keyOf(core)) ?? customMachine(core) ?? nearestMachine(core);
  if (machine === null) return findGpus(text.trim());
  return prefix === "" && suffix === "" ? machine : { ...machine, id: prefix + machine.id + suffix };
}

/** Returns the instance type with the closest spelling, or null if none is close. */
export function suggestMachine(text: string): string | null {
  const [prefix, core, suffix] = splitName(text.toLowerCase());
  const ids = idsOf(allMachines());
  const closest = findClosestMatch(core, ids);
  return closest && prefix + closest + suffix;
}

/** Google Cloud's custom types cost 5% more than the same vCPUs and memory in predefined types. */
function customMachine(id: string): Machine | null {
  const [, series = "n1", cpus, mebibytes] =
    /^(?:([a-z]\d[a-z]?)-)?custom-([1-9]\d{0,2})-([1-9]\d{2,6})(?:-ext)?$/.exec(id) ?? [];
  if (cpus === undefined) return null;
  const [standard, highMemory] = ["standard", "highmem"].map((type) => nearestMachine(`${series}-${type}-${cpus}`));
  if (!standard || !highMemory) return null;
  const memoryBytes = (Number(mebibytes) * gibibyte) / 1024;
  const step = (memoryBytes - standard.memoryBytes) / (highMemory.memoryBytes - standard.memoryBytes || memoryBytes);
  const price = standard.hourlyPrice + step * (highMemory.hourlyPrice - standard.hourlyPrice);
  const { note: _, ...known } = standard;
  const base = standard.family.startsWith(`${series}-`) ? known : standard;
  return { ...base, id, memoryBytes, hourlyPrice: roundToDigits(1.05 * price, 4) };
}

/** Each pattern matches one vendor's instance types, and its family names with a star for the size. */
const namePatterns: readonly RegExp[] = [
  /^(?<series>[acdfghimoprtxz][a-z]{0,2})(?<generation>\d\d?)(?<variant>[a-z]{0,4}(?:-[a-z\d]+)?)\.(?<size>\*|nano|micro|small|medium|large|(?:[1-9]\d{0,2})?xlarge|metal(?:-[1-9]\dxl)?)$/,
  /^(?<variant>[a-z](?<generation>\d)[a-z]?)-(?<series>standard|highcpu|[a-z]+mem|[a-z]+gpu)-(?<size>\*|[1-9]\d{0,2}g?)(?:-[a-z]+)?$/,
  /^(?:standard[ _]|(?=.*_v\d$))(?<series>[abdefhlmn][a-z]?)(?<size>\*|[1-9]\d{0,2})(?:-\d+)?(?<variant>[a-z]{0,5}(?:_[a-uw-z]+\d+)?)(?:[ _]v(?<generation>\d))?$/,
  /^(?<series>gp|bc|hs|mo|b)_(?<variant>s_)?gen(?<generation>\d)_(?<size>\*|[1-9]\d{0,2})$/,
];

/** Approximates a type that isn't in the table by the family with the nearest series, variant, and generation. */
function nearestMachine(name: string): Machine | null {
  const pattern = namePatterns.find((each) => each.test(name));
  if (pattern === undefined || name.includes("*")) return null;
  const { series = "", generation = "1", variant = "", size = "" } = pattern.exec(name)?.groups ?? {};
  const countMissing = (from: string, to: string): number => [...from].filter((char) => !to.includes(char)).length;
  const family = minBy(familyNames, (each) => {
    const other = pattern.exec(each.toLowerCase())?.groups;
    if (other === undefined) return 1000;
    const { series: otherSeries = "", variant: otherVariant = "", generation: otherGeneration = "1" } = other;
    // Google Cloud ends a series with its class, as in "ultramem". The others start with it.
    const isRelated = series.length > 3 ? otherSeries.endsWith(series.slice(-3)) : otherSeries[0] === series[0];
    if (!isRelated) return 100;
    const variants = countMissing(variant, otherVariant) + countMissing(otherVariant, variant);
    return (series === otherSeries ? 0 : 20) + 1.5 * variants + Math.abs(Number(generation) - Number(otherGeneration));
  });
  if (family === undefined) return null;
  const sizes = machinesOfFamily(family);
  const cpus = cpusOfSize(size) ?? sizes.at(-1)?.cpus ?? 1;
  const nearest =
    machinesByKey().get(keyOf(family.replace("*", size))) ??
    scaledMachine(family, cpus) ??
    minBy(sizes, (each) => Math.abs(each.cpus - cpus));
  if (nearest === undefined) return null;
  const id = vendorOf(family) === "azure" ? azureSpelling(name) : name;
  const note = `${id} isn't in the machine table, so its size and price are estimated from the ${family.replace(/[.\-_]?\*/, "")} family.`;
  return { ...nearest, id, note };
}

/** Returns null for a bare-metal machine, which is its family's largest. */
function cpusOfSize(size: string): number | null {
  const count = Number(/\d+/.exec(size)?.[0] ?? 1);
  if (size === "metal") return null;
  return size.includes("xl") ? 4 * count : size === "large" ? 2 : count;
}

function azureSpelling(name: string): string {
  if (name.includes("_gen")) return name.toUpperCase().replace("GEN", "Gen");
  const core = name.replaceAll(" ", "_").replace("standard_", "");
  return `Standard_${core.replace(/^[a-z]+|_[^v]\w*?(?=_|$)/g, (letters) => letters.toUpperCase())}`;
}

/** Returns the smallest machine with the GPUs, or an even fraction of one that has more. */
function findGpus(text: string): Machine | null {
  const [, before, model = "", gigabytes, after] =
    /^(?:([1-9]\d?)(?: ?[x×] ?| ))?(?:nvidia[ -])?(?:tesla[ -])?([a-z]\d+[gs]?)(?:[ -](\d+) ?gb?)?(?: gpus?)?(?: ?[x×] ?([1-9]\d?))?$/i.exec(
      text,
    ) ?? [];
  const name = [`${model} ${gigabytes}GB`, model, model.replace(/s$/, "")]
    .map((each) => each.toUpperCase())
    .find((each) => gpuNames.includes(each));
  if (name === undefined) return null;
  const count = Number(before ?? after ?? 1);
  const sizes = machinesOfFamily(allMachines().find(({ gpu }) => gpu?.name === name)?.family ?? "");
  const whole = sizes.find(({ gpu }) => gpu !== null && gpu.count >= count) ?? sizes.at(-1);
  if (!whole?.gpu) return null;
  const fraction = count / whole.gpu.count;
  if (fraction === 1) return whole;
  return {
    ...whole,
    id: `${count}x ${name}`,
    gpu: { ...whole.gpu, count },
    cpus: fraction * whole.cpus,
    memoryBytes: fraction * whole.memoryBytes,
    networkBytesPerSecond: fraction * whole.networkBytesPerSecond,
    hourlyPrice: roundToDigits(fraction * whole.hourlyPrice, 6),
  };
}

/** Returns the larger sizes of a machine's family. Each has at least as much of every resource as the one before. */
export function largerMachines(machine: Machine): readonly Machine[] {
  const [prefix, core, suffix] = splitName(machine.id);
  const mebibytesPerCpu = (1024 * machine.memoryBytes) / gibibyte / machine.cpus;
  const names = /^\d+x /.test(core)
    ? [2, 4, 8].map((count) => core.replace(/^\d+/, String(count)))
    : machinesOfFamily(machine.family).map(({ id, cpus }) =>
        core.includes("custom")
          ? core.replace(/custom-\d+-\d+/, `custom-${cpus}-${256 * Math.ceil((cpus * mebibytesPerCpu) / 256)}`)
          : id,
      );
  const larger: Machine[] = [];
  for (const name of names) {
    const next = findMachine(prefix + name + suffix);
    if (next !== null && isLarger(next, larger.at(-1) ?? machine)) larger.push(next);
  }
  return larger;
}

function isLarger(machine: Machine, other: Machine): boolean {
  return (
    machine.memoryBytes > other.memoryBytes &&
    machine.cpus * machine.baseline >= other.cpus * other.baseline &&
    machine.networkBytesPerSecond >= other.networkBytesPerSecond &&
    (machine.gpu?.count ?? 0) >= (other.gpu?.count ?? 0)
  );
}
