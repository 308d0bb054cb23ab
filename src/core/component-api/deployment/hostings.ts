import { findById, maxBy, minBy } from "#src/core/util/collections.ts";
import { roundToDigits } from "#src/core/util/numbers.ts";
import { type Hosting, hostings, selfHosted } from "./hosting-table.ts";
import { gibibyte } from "./machine-families.ts";
import { allMachines, largerMachines, type Machine } from "./machines.ts";

export type { Hosting };

const hostingsByKind = new Map<string, readonly Hosting[]>();
const machinesByHosting = new Map<Hosting, readonly Machine[]>();

export function hostingsOf(kindId: string): readonly Hosting[] {
  return hostingsByKind.getOrInsertComputed(kindId, () =>
    hostings.filter(({ kinds }) => kinds?.includes(kindId) ?? true),
  );
}

/** Lists the hostings that run a product. All of them run a generic component. */
export function hostingsFor(kindId: string, productId: string | undefined): readonly Hosting[] {
  return hostingsOf(kindId).filter(({ runs }) => !productId || (runs?.test(productId) ?? true));
}

export function findHosting(id: string | undefined): Hosting | null {
  return (id && findById(hostings, id)) || null;
}

/** Returns the hosting that an instance type implies, such as Amazon RDS for "db.m5.large". */
export function impliedHosting(kindId: string, machine: Machine): Hosting {
  return hostingsOf(kindId).find(({ impliedBy }) => impliedBy?.test(machine.id)) ?? selfHosted;
}

/** Lists a hosting's machines by family and size, in its spelling. Null lists all plain VMs. */
export function machinesFor(hosting: Hosting | null): readonly Machine[] {
  const { vendor, offers, unsold, spelling = "*" } = hosting ?? selfHosted;
  return machinesByHosting.getOrInsertComputed(hosting ?? selfHosted, () =>
    allMachines()
      .filter(
        (machine) =>
          (vendor ?? machine.vendor) === machine.vendor && offers?.test(machine.id) && !unsold?.test(machine.id),
      )
      // AWS's managed services start at two vCPUs.
      .filter(({ cpus }) => vendor !== "aws" || cpus > 1)
      .map((machine) =>
        machine.id.startsWith("db-") ? machine : { ...machine, id: spelling.replace("*", machine.id) },
      ),
  );
}

/** Returns the on-demand US dollars per hour, without storage or licenses. */
export function hourlyPriceOf(machine: Machine, hosting: Hosting | null): number {
  const { markups, rates } = hosting ?? selfHosted;
  const markup = markups?.find(([pattern]) => pattern.test(machine.id))?.[1];
  if (markup !== undefined) return roundToDigits(markup * machine.hourlyPrice, 3);
  if (rates === undefined || machine.gpu !== null) return machine.hourlyPrice;
  return roundToDigits(rates[0] * machine.cpus + (rates[1] * machine.memoryBytes) / gibibyte, 4);
}

/** Lists the larger sizes of a machine's family. A burstable family continues with one that doesn't burst. */
export function upgradesOf(machine: Machine, hosting: Hosting | null): readonly Machine[] {
  const offered = machinesFor(hosting).filter(({ family }) => family === machine.family);
  const maxBytes = offered.at(-1)?.memoryBytes ?? Number.POSITIVE_INFINITY;
  const larger = largerMachines(machine).filter(
    ({ id, memoryBytes }) => memoryBytes <= maxBytes && !hosting?.unsold?.test(id),
  );
  const { baseline, cpus, memoryBytes, vendor } = larger.at(-1) ?? machine;
  const next = baseline < 1 ? comparableMachine(hosting, { cpus, memoryBytes, vendor }) : null;
  return next?.baseline === 1 ? [...larger, next, ...upgradesOf(next, hosting)] : larger;
}

type Size = Pick<Machine, "cpus" | "memoryBytes"> & Partial<Pick<Machine, "baseline" | "vendor" | "gpu" | "family">>;

/**
 * Returns the cheapest of a hosting's usual machines that sustains a size, or else the largest. A machine stays in its
 * family if the hosting offers that. Returns null if the hosting has only custom sizes.
 */
export function comparableMachine(hosting: Hosting | null, size: Size): Machine | null {
  const { vendor, usual } = hosting ?? selfHosted;
  const fits = ({ cpus, baseline, memoryBytes, gpu }: Machine): boolean =>
    cpus * baseline >= size.cpus * (size.baseline ?? 1) &&
    memoryBytes >= size.memoryBytes &&
    (gpu?.count ?? 0) >= (size.gpu?.count ?? 0);
  const offered = machinesFor(hosting).filter((machine) => machine.vendor === (vendor ?? size.vendor ?? "aws"));
  const candidates = offered.filter(({ family }) => usual?.test(family) ?? true);
  return (
    offered.find((machine) => machine.family === size.family && fits(machine)) ??
    minBy(candidates.filter(fits), (machine) => hourlyPriceOf(machine, hosting)) ??
    maxBy(candidates, ({ hourlyPrice }) => hourlyPrice) ??
    null
  );
}
