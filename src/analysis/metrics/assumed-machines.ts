import { formatNameList } from "#src/core/component-api/rules/rule-helpers.ts";
import type { Design } from "#src/core/design/document.ts";
import { nodeName } from "#src/core/design/names.ts";
import type { HeadlineReport } from "#src/core/results/headline-report.ts";
import { unique } from "#src/core/util/collections.ts";

export const assumedMachineReason =
  "Designs under 100 req/s get small machines, which grow with the load. Data stores in containers are sized for their load. AI models get the cheapest GPUs that fit. Choose a machine to replace a guess.";

export type AssumedMachine = Readonly<Record<"id" | "name" | "machine", string>>;

/** Lists the components whose machine the analysis guessed. */
export function listAssumedMachines(design: Design, { nodes }: HeadlineReport): readonly AssumedMachine[] {
  return nodes.flatMap(({ id, assumedMachine: machine }) =>
    machine === undefined || !design.nodes.has(id) ? [] : { id, name: nodeName(design, id), machine },
  );
}

/** Returns "t3.micro and db.t3.micro", or an empty string if no machine is guessed. */
export function formatAssumedMachines({ nodes }: HeadlineReport): string {
  const machines = unique(nodes.flatMap(({ assumedMachine }) => assumedMachine ?? []));
  return machines.length === 0 ? "" : formatNameList(machines);
}

/** Returns a sentence that names each guess, or nothing if there are none. */
export function describeAssumedMachines(design: Design, report: HeadlineReport): readonly string[] {
  const guesses = listAssumedMachines(design, report).map(({ name, machine }) => `${name} on ${machine}`);
  return guesses.length === 0 ? [] : [`Assumed machines: ${guesses.join("; ")}. Choose a machine to replace a guess.`];
}
