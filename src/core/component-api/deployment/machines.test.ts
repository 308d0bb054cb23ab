import * as fc from "fast-check";
import { expect, test } from "vitest";
import { hostings } from "./hosting-table.ts";
import { comparableMachine, findHosting, machinesFor, upgradesOf } from "./hostings.ts";
import { allMachines, findMachine, type Machine } from "./machines.ts";

function machineOf(text: string): Machine {
  return findMachine(text) ?? expect.fail(`${text} isn't a machine.`);
}

test.each([
  ["DB.R6G.XLARGE", "db.r6g.xlarge", 4, 32],
  ["cache.t4g.micro", "cache.t4g.micro", 2, 1],
  ["r5.large.elasticsearch", "r5.large.elasticsearch", 2, 16],
  ["n2-custom-4-16384", "n2-custom-4-16384", 4, 16],
  ["db-custom-2-7680", "db-custom-2-7680", 2, 7.5],
  ["db-n1-standard-4", "db-n1-standard-4", 4, 15],
  ["gp_standard_d4s_v3", "GP_Standard_D4s_v3", 4, 16],
  ["D4s v5", "Standard_D4s_v5", 4, 16],
  ["Standard_DS3_v2", "Standard_DS3_v2", 4, 14],
  ["standard c3", "Standard C3", 4, 6],
  ["A10G", "g5.xlarge", 4, 16],
  ["2 × NVIDIA H100 GPUs", "2x H100", 48, 512],
  ["8xH100", "p5.48xlarge", 192, 2048],
])("reads %s as %s", (text, id, cpus, gibibytes) => {
  expect(findMachine(text)).toMatchObject({ id, cpus, memoryBytes: gibibytes * 2 ** 30 });
  expect(machineOf(text).note).toBeUndefined();
});

test("rejects text that only resembles an instance type", () => {
  const texts = ["", "s3", "ec2", "b2b", "v2", "db.", "m5", "m5.*", "m5.0xlarge", "us-east-1", "0x H100", "70B"];
  expect(texts.filter(findMachine)).toEqual([]);
});

test.each([
  ["r12g.4xlarge", "r8g"],
  ["n9-highmem-16", "n4-highmem"],
  ["Standard_E16as_v9", "Standard_Eas_v6"],
])("estimates %s from %s and explains that", (id, family) => {
  expect(findMachine(id)).toMatchObject({ id, cpus: 16, memoryBytes: 2 ** 37, note: expect.stringContaining(family) });
});

test("a mistyped name is either rejected, or a priced machine whose ID reads back", async () => {
  const names = fc.constantFrom(...allMachines().map(({ id }) => id));
  await fc.assert(
    fc.property(names, fc.nat(20), fc.constantFrom("", ..."019dgx_. "), (name, at, char) => {
      const machine = findMachine(name.slice(0, at) + char + name.slice(at + 1));
      if (machine === null) return;
      expect(machine.hourlyPrice).toBeGreaterThan(0);
      expect(findMachine(machine.id)).toEqual(machine);
    }),
    { numRuns: 500 },
  );
});

test("every offered machine reads back", () => {
  const offered = hostings.flatMap(machinesFor);
  expect(offered.map(({ id }) => findMachine(id))).toEqual(offered);
});

test("a change of hosting stays in the family if it can", () => {
  const moved = ["aurora", "self-hosted", "azure-database", "fargate"].map(
    (id) => comparableMachine(findHosting(id), machineOf("db.r5.xlarge"))?.id,
  );
  expect(moved).toEqual(["db.r5.xlarge", "r5.xlarge", "Standard_E4ds_v5", undefined]);
});

test("upgrades leave a burstable family after the largest size that the hosting offers", () => {
  const upgrades = upgradesOf(machineOf("cache.t4g.small"), findHosting("elasticache")).map(({ id }) => id);
  expect(upgrades.slice(0, 3)).toEqual(["cache.t4g.medium", "cache.m6g.large", "cache.m6g.xlarge"]);
});
