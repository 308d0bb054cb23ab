import type { StructureFunction } from "#src/core/engine/model/reliability.ts";

/**
 * A fault tree without negation. `top` is true if the system has failed. Individual failures are numbered in file
 * order.
 */
export interface FaultTree {
  readonly top: StructureFunction;
  readonly gates: number;
  readonly eventNames: readonly string[];
  /** Probability of each individual failure (basic event). */
  readonly probability: readonly number[];
}

type GateInput = { readonly gate: string } | { readonly event: string };
interface Gate {
  readonly op: "and" | "or" | "atleast";
  readonly needed: number;
  readonly inputs: readonly GateInput[];
}

/**
 * Reads a fault tree in a subset of the Open-PSA Model Exchange Format: `and`, `or`, and `atleast` gates, and failures
 * with constant probabilities. The root is the gate that no other gate references. Throws on any other element.
 */
export function readFaultTree(text: string): FaultTree {
  const gates = new Map<string, Gate>();
  const probabilities = new Map<string, number>();
  const tags = [...text.matchAll(/<(\/?)([a-z-]+)((?:\s+[a-z]+="[^"]*")*)\s*(\/?)>/g)];
  let name = "";
  let gate: (Gate & { readonly inputs: GateInput[] }) | null = null;
  for (const [whole, closing, tag = "", attributes = ""] of tags) {
    const attribute = (key: string): string => new RegExp(`\\b${key}="([^"]*)"`).exec(attributes)?.[1] ?? "";
    if (closing === "/") {
      if (tag === "define-gate" && gate !== null) gates.set(name, gate);
      continue;
    }
    switch (tag) {
      case "opsa-mef":
      case "define-fault-tree":
      case "model-data":
        break;
      case "define-gate":
      case "define-basic-event":
        name = attribute("name");
        gate = null;
        break;
      case "and":
      case "or":
      case "atleast":
        if (gate !== null) throw new Error(`Nested gate in gate ${name}`);
        gate = { op: tag, needed: tag === "atleast" ? Number(attribute("min")) : 0, inputs: [] };
        break;
      case "gate":
      case "basic-event":
        // A gate can be an alias for a single input.
        gate ??= { op: "or", needed: 0, inputs: [] };
        gate.inputs.push(tag === "gate" ? { gate: attribute("name") } : { event: attribute("name") });
        break;
      case "float":
        probabilities.set(name, Number(attribute("value")));
        break;
      default:
        throw new Error(`Unsupported element: ${whole}`);
    }
  }
  return linkGates(gates, probabilities);
}

function linkGates(gates: ReadonlyMap<string, Gate>, probabilities: ReadonlyMap<string, number>): FaultTree {
  const eventNames = [...probabilities.keys()];
  const events = new Map(
    eventNames.map((name, component): [string, StructureFunction] => [name, { op: "component", component }]),
  );
  const used = new Set<string>();
  for (const { inputs } of gates.values()) for (const input of inputs) if ("gate" in input) used.add(input.gate);
  const tops = [...gates.keys()].filter((name) => !used.has(name));
  const [top] = tops;
  if (top === undefined || tops.length !== 1) throw new Error(`Expected one top gate, found: ${tops.join(", ")}`);
  const built = new Map<string, StructureFunction>();
  const build = (name: string): StructureFunction => {
    const cached = built.get(name);
    if (cached !== undefined) return cached;
    const gate = gates.get(name);
    if (gate === undefined) throw new Error(`Gate ${name} not found`);
    const of = gate.inputs.map((input) => {
      const inner = "gate" in input ? build(input.gate) : events.get(input.event);
      if (inner === undefined) throw new Error(`Unknown event in gate ${name}`);
      return inner;
    });
    const structure: StructureFunction =
      gate.op === "and"
        ? { op: "all", of }
        : gate.op === "or"
          ? { op: "any", of }
          : { op: "at-least", needed: gate.needed, of };
    built.set(name, structure);
    return structure;
  };
  return { top: build(top), gates: gates.size, eventNames, probability: [...probabilities.values()] };
}
