import type { Vendor } from "#src/core/design/prices.ts";
import { ascending, maxOf } from "#src/core/util/collections.ts";
import { roundToDigits } from "#src/core/util/numbers.ts";
import table from "./machine-families.json" with { type: "json" };

export interface Machine {
  /** The vendor's spelling, with any prefix of a managed service: "db.r6g.xlarge". */
  readonly id: string;
  /** The row of the table. A star stands for the size: "r6g.*". */
  readonly family: string;
  readonly vendor: Vendor;
  readonly cpus: number;
  /** The fraction of its vCPUs that it can use indefinitely. Below 1 if it's burstable. */
  readonly baseline: number;
  readonly memoryBytes: number;
  /** Sustained bandwidth in each direction. */
  readonly networkBytesPerSecond: number;
  /** Sustained limits of the local disks, or else of the link to network disks. */
  readonly diskIops: number;
  readonly diskBytesPerSecond: number;
  readonly localDiskBytes: number;
  readonly gpu: Gpu | null;
  /** On-demand US dollars for the plain Linux VM, or for one node of a tier that only a managed service sells. */
  readonly hourlyPrice: number;
  /** A replicated tier is sold with at least this many nodes. */
  readonly minNodes: number;
  /** Explains an approximation, such as the family that stands in for an unknown one. */
  readonly note?: string;
}

/** Memory, memory bandwidth, and dense 16-bit FLOPS are per GPU. They're estimates of NVIDIA's data sheet values. */
interface Gpu {
  readonly name: string;
  readonly count: number;
  readonly memoryBytes: number;
  readonly bytesPerSecond: number;
  readonly flops: number;
}

/** The sources of the table's prices. docs/reference/machines.md lists those of the other columns. */
export const machinePriceSources: Readonly<Record<Vendor, string>> = {
  aws: "EC2 on-demand prices in us-east-1, as recorded by Karpenter in 2026-07.",
  "google-cloud":
    "Compute Engine on-demand prices in us-central1, as recorded by gcosts in 2026-07. They exclude sustained use discounts, which reach 30% for N1.",
  azure: "Azure pay-as-you-go Linux prices in East US, as recorded by Karpenter in 2026-06.",
};

export const gibibyte = 2 ** 30;

type Rows<Row = readonly number[]> = Readonly<Record<string, Row>>;

/** The name of the family's size steps, then per vCPU: GiB, hourly price, and any local disk's GB and IOPS. */
const proportional: Rows<readonly unknown[]> = table.proportional;
/** Mbps by the vCPUs of each size that's sold. Families with the same steps share a row, named after the first. */
const sizeSteps: Rows<Rows<number>> = table.sizeSteps;
/** GiB and hourly price of the sizes that are more than 5% off their family's proportions. */
const exceptions: Rows = table.exceptions;
/** Each size has vCPUs, GiB, hourly price, Mbps, and any CPU baseline and GPU count. */
const listed: Rows<{ sizes: Rows; gpu?: string; minNodes?: number }> = table.listed;
const gpus: Rows = table.gpus;

/** Each vendor's usual general-purpose family comes first among its families. */
export const familyNames: readonly string[] = [...Object.keys(proportional), ...Object.keys(listed)];
export const gpuNames: readonly string[] = Object.keys(gpus);

/** Each vendor has its own spelling: "m5.*", "n2-standard-*", and "Standard_D*s_v5". Atlas tiers are priced on AWS. */
export function vendorOf(family: string): Vendor {
  return family.includes(".") || family === "M*" ? "aws" : family.includes("-") ? "google-cloud" : "azure";
}

/** Returns the sizes that the vendor sells, smallest first. */
export function machinesOfFamily(family: string): readonly Machine[] {
  const row = listed[family];
  if (row === undefined)
    return Object.keys(stepsOf(family)).flatMap((cpus) => scaledMachine(family, Number(cpus)) ?? []);
  const [gigabytes = 0, gigabytesPerSecond = 0, teraflops = 0] = gpus[row.gpu ?? ""] ?? [];
  const perGpu = { memoryBytes: gigabytes * 1e9, bytesPerSecond: gigabytesPerSecond * 1e9, flops: teraflops * 1e12 };
  return Object.entries(row.sizes)
    .map(([size, [cpus = 0, gib = 0, price = 0, megabits = 0, baseline = 1, count = 0]]) => ({
      ...baseMachine(family, size, cpus, gib, price, megabits),
      // The disk link of a burstable machine grows with its memory.
      ...(baseline < 1 && networkDisk(Math.min(cpus, gib / 3))),
      baseline,
      gpu: row.gpu === undefined ? null : { name: row.gpu, count, ...perGpu },
      minNodes: row.minNodes ?? 1,
    }))
    .sort(ascending(({ memoryBytes }) => memoryBytes));
}

/** Returns null if the family's sizes aren't proportional to their vCPUs. */
export function scaledMachine(family: string, cpus: number): Machine | null {
  const row = proportional[family];
  if (row === undefined) return null;
  const [, gibPerCpu = 0, pricePerCpu = 0, localGigabytes = 0, localIops = 0] = row.map(Number);
  const awsSize = { 1: "medium", 2: "large", 4: "xlarge" }[cpus] ?? `${cpus / 4}xlarge`;
  const size = vendorOf(family) === "aws" ? awsSize : String(cpus);
  const [gib = gibPerCpu * cpus, price = pricePerCpu * cpus] = exceptions[family.replace("*", size)] ?? [];
  const steps = stepsOf(family);
  // A size without a step gets the bandwidth of a smaller one, or its fraction of a larger one's if that's more.
  const megabits =
    steps[cpus] ?? maxOf(Object.entries(steps), ([step, limit]) => limit * Math.min(1, cpus / Number(step)));
  return {
    ...baseMachine(family, size, cpus, gib, price, megabits),
    ...(localGigabytes > 0 && {
      localDiskBytes: localGigabytes * cpus * 1e9,
      diskIops: localIops * cpus,
      diskBytesPerSecond: localIops * cpus * 4096,
    }),
  };
}

function stepsOf(family: string): Rows<number> {
  return sizeSteps[String(proportional[family]?.[0])] ?? {};
}

function baseMachine(
  family: string,
  size: string,
  cpus: number,
  gib: number,
  price: number,
  megabits: number,
): Machine {
  return {
    id: family.replace("*", size),
    family,
    vendor: vendorOf(family),
    cpus,
    baseline: 1,
    memoryBytes: Math.round(gib * gibibyte),
    networkBytesPerSecond: (megabits * 1e6) / 8,
    ...networkDisk(cpus),
    localDiskBytes: 0,
    gpu: null,
    hourlyPrice: roundToDigits(price, 6),
    minNodes: 1,
  };
}

/** An estimate for all vendors, based on the EBS baseline of an m5.xlarge: 6,000 IOPS and 144 MB/s. */
function networkDisk(cpus: number): Pick<Machine, "diskIops" | "diskBytesPerSecond"> {
  return { diskIops: Math.min(160_000, 1500 * cpus), diskBytesPerSecond: Math.min(5e9, 36e6 * cpus) };
}

/** Returns the local disk space that can store data. A managed database uses its local disks only for temporary files. */
export function dataDiskBytes(machine: Machine | null): number {
  return machine === null || machine.id.startsWith("db.") ? 0 : machine.localDiskBytes;
}
