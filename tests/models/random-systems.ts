import type { StructureFunction } from "#src/core/engine/model/reliability.ts";
import { dualOf, SystemFailures } from "#src/core/engine/reliability/system-failures.ts";
import { enumerateSystemStates } from "./enumerate-system-states.ts";
import { seededRandom } from "./seeded-random.ts";

/** A random availability model made of logic gates. A component or gate can be an input to several gates. */
interface RandomSystem {
  readonly structure: StructureFunction;
  readonly unavailability: readonly number[];
}

/** Builds layers of gates over `count` components. Each gate picks its inputs from the earlier gates and components. */
function randomSystem(seed: number, count: number): RandomSystem {
  const random = seededRandom(seed);
  const randomInt = (limit: number): number => Math.floor(random() * limit);
  const inputs: StructureFunction[] = Array.from({ length: count }, (_, component) => ({ op: "component", component }));
  const gates = 2 + randomInt(count);
  for (let gate = 0; gate < gates; gate++) {
    const width = 2 + randomInt(4);
    const from = Math.max(0, inputs.length - count - gate);
    const of = Array.from({ length: width }, () => inputs[from + randomInt(inputs.length - from)]).filter(
      (input) => input !== undefined,
    );
    const kind = randomInt(3);
    inputs.push(
      kind === 0
        ? { op: "all", of }
        : kind === 1
          ? { op: "any", of }
          : { op: "at-least", needed: randomInt(width + 1), of },
    );
  }
  const last = inputs.slice(-Math.min(3, gates));
  const unavailability = Array.from({ length: count }, () => 10 ** (-6 * random()));
  return { structure: { op: "at-least", needed: Math.max(1, last.length - 1), of: last }, unavailability };
}

/** Compares a random system's results with exhaustive state enumeration, and returns the mismatches. */
export function findRandomSystemMismatches(seed: number, count: number): readonly string[] {
  const { structure, unavailability } = randomSystem(seed, count);
  const enumerated = enumerateSystemStates(dualOf(structure), unavailability);
  const failuresPerHour = unavailability.map((down) => (1 - down) / 1000);
  const result = SystemFailures.of(
    structure,
    unavailability.map((down, component) => ({
      unavailability: down,
      failuresPerHour: failuresPerHour[component] ?? 0,
    })),
  );
  if (!result.ok) return [`seed ${seed}: too large`];
  const system = result.value;
  const mismatches: string[] = [];
  const compare = (label: string, actual: number, expected: number): void => {
    if (Math.abs(actual - expected) > 1e-12 * Math.max(Math.abs(expected), 1e-9))
      mismatches.push(`seed ${seed}, ${label}: ${actual} instead of ${expected}`);
  };
  compare("unavailability", system.unavailability, enumerated.probability);
  enumerated.birnbaum.forEach((expected, component) => {
    // Subtracting two sums near 1 limits the absolute precision to about 1e-12.
    if (Math.abs(system.birnbaum(component) - expected) > 1e-12)
      mismatches.push(`seed ${seed}, importance of ${component}: ${system.birnbaum(component)} instead of ${expected}`);
  });
  const frequency = enumerated.birnbaum.reduce(
    (sum, each, component) => sum + each * (failuresPerHour[component] ?? 0),
    0,
  );
  compare("failures per hour", system.failuresPerHour, frequency);
  const found = [...system.mostProbableCutSets()];
  const bits = found.map(({ components }) => components.reduce((sum, component) => sum | (1 << component), 0));
  const sorted = [...bits].sort((first, second) => first - second);
  if (sorted.join() !== enumerated.minimalSets.join())
    mismatches.push(`seed ${seed}, cut sets: ${sorted} instead of ${enumerated.minimalSets}`);
  if (system.cutSetCount() !== enumerated.minimalSets.length)
    mismatches.push(`seed ${seed}: ${system.cutSetCount()} cut sets`);
  found.forEach(({ components, probability }, index) => {
    const product = components.reduce((all, component) => all * (unavailability[component] ?? 0), 1);
    compare("probability of a cut set", probability, product);
    const before = found[index - 1]?.probability ?? 1;
    if (probability > before * (1 + 1e-12))
      mismatches.push(`seed ${seed}: cut set ${index} is more probable than the one before`);
  });
  return mismatches;
}
