import { describe, expect, it } from "vitest";
import { delayOf, planOf, sequenceOf, workOf } from "#tests/support/engine/simulation-plans.ts";
import type { Program } from "../../model/analysis-model.ts";
import * as instruction from "../kernel/operations.ts";
import { assemble } from "./assemble.ts";

const names = new Map<number, string>(Object.entries(instruction).map(([name, code]) => [code, name]));

function codeOf(program: Program) {
  const plan = planOf({
    nodes: [{}, {}],
    stations: [{ node: 0 }, { node: 0 }],
    edges: [{ source: 0, target: 1 }],
    routines: [
      { node: 0, program },
      { node: 1, program: sequenceOf() },
    ],
    calls: [{ edge: 0, routine: 1 }],
    journeys: [{}],
  });
  return assemble(plan.model, plan.behavior);
}

/** Lists instruction names from the address `from` through the first `done`. */
function listInstructions(code: ReturnType<typeof codeOf>, from: number): string[] {
  const list: string[] = [];
  for (let pc = from; ; pc++) {
    const name = names.get(code.operation[pc] ?? -1) ?? "none";
    list.push(name);
    if (name === "done" || name === "none") return list;
  }
}

describe("assemble", () => {
  it("flattens a program and deduplicates its distributions", () => {
    const code = codeOf(
      sequenceOf(workOf(0, 5), delayOf(2), workOf(1, 5), { op: "call", call: 0 }, { op: "send", call: 0 }),
    );
    expect(listInstructions(code, code.entries[0] ?? 0)).toEqual([
      "enter",
      "work",
      "delay",
      "work",
      "call",
      "send",
      "done",
    ]);
    expect(code.distributions).toEqual([
      { meanMs: 5, variability: 1 },
      { meanMs: 2, variability: 0 },
    ]);
    expect(listInstructions(code, code.attempts[0] ?? 0)).toEqual(["call", "done"]);
  });

  it("routes a failure through the server's release to the fallback, and then to the failure exit", () => {
    const attempt: Program = { op: "hold", station: 0, body: sequenceOf(delayOf(1), { op: "call", call: 0 }) };
    const code = codeOf({ op: "fallback", attempt, otherwise: delayOf(7) });
    const entry = code.entries[0] ?? 0;
    const addressOf = (name: string): number => {
      const address = code.operation.findIndex((operation, index) => index >= entry && names.get(operation) === name);
      if (address < 0) throw new Error(`Instruction not found: ${name}`);
      return address;
    };
    const failureTarget = (address: number) => names.get(code.operation[code.onFail[address] ?? -1] ?? -1);
    expect(failureTarget(addressOf("call"))).toBe("releaseFailed");
    expect(failureTarget(addressOf("releaseFailed"))).toBe("caught");
    expect(failureTarget(addressOf("hold"))).toBe("caught");
    expect(failureTarget(addressOf("caught"))).toBe("failed");
    // Only the delay that occupies a server counts as service time. The fallback's delay doesn't.
    const services = [...code.operation.keys()].filter(
      (address) => code.operation[address] === instruction.delay && code.b[address] === 1,
    );
    expect(services.map((address) => code.distributions[code.a[address] ?? -1]?.meanMs)).toEqual([1]);
  });

  it("runs nested holds and nested repeats in separate frames", () => {
    const inner: Program = { op: "hold", station: 1, body: delayOf(1) };
    const held = codeOf({ op: "hold", station: 0, body: sequenceOf(delayOf(2), inner) });
    const outer = listInstructions(held, held.entries[0] ?? 0);
    expect(outer.filter((name) => name === "hold")).toHaveLength(1);
    expect(outer).toContain("block");
    const nestedRepeat: Program = {
      op: "repeat",
      meanCalls: 2,
      step: { op: "repeat", meanCalls: 3, step: delayOf(1) },
    };
    expect(listInstructions(codeOf(nestedRepeat), codeOf(nestedRepeat).entries[0] ?? 0)).toEqual([
      "enter",
      "repeat",
      "block",
      "endRepeat",
      "done",
    ]);
  });

  it("emits only valid opcodes and in-range jump targets", () => {
    const branches: Program[] = [
      { op: "repeat", meanCalls: 1.5, step: { op: "hold", station: 1, body: { op: "call", call: 0 } } },
      { op: "fallback", attempt: { op: "reject", probability: 0.5 }, otherwise: { op: "call", call: 0 } },
    ];
    const options = [
      { probability: 0.5, step: { op: "parallel", branches, needed: 1 } as const },
      { probability: 0.5, step: { op: "repeat", meanCalls: 2, step: delayOf(1) } as const },
    ];
    const code = codeOf({ op: "hold", station: 0, body: { op: "choice", options } });
    const last = code.operation.length;
    for (let pc = 0; pc < last; pc++) {
      expect(names.has(code.operation[pc] ?? -1)).toBe(true);
      expect(code.onFail[pc]).toBeLessThan(last);
      if (code.operation[pc] === instruction.jump || code.operation[pc] === instruction.block) {
        expect(code.a[pc]).toBeGreaterThan(0);
        expect(code.a[pc]).toBeLessThan(last);
      }
    }
    for (const { targets } of [...code.options, ...code.branches]) {
      for (const target of targets) expect(target > 0 && target < last).toBe(true);
    }
  });
});
