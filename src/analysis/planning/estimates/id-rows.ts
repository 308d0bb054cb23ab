import type { Requirements } from "#src/core/design/document.ts";
import {
  base62,
  codeCount,
  codeLength,
  collisionProbability,
  drawsUntilCollision,
  snowflake,
  snowflakeCapacity,
  spaceForCollision,
} from "#src/core/engine/sizing/id-space.ts";
import { ratePerSecond } from "#src/core/engine/sizing/traffic-rates.ts";
import { formatCount, formatNumber, formatRate } from "#src/core/util/format.ts";
import type { EstimateGroupSpec } from "./estimate-row.ts";
import { constantTerm, inputsOf, requirementOrDefault, requirementTerm, retentionTerm } from "./formula.ts";

/** Random IDs are long enough if the collision probability is below this value. */
const acceptedCollision = constantTerm("acceptable collision probability", "number", 1e-6);
const birthdayBound = "Birthday bound (Feller 1968)";
const idSpace64 = 2 ** 64;

/** Estimates the ID length and the number of ID generators needed for all records. */
export function idGroup(requirements: Requirements): EstimateGroupSpec {
  const { recordsPerDay } = requirements;
  if (recordsPerDay === undefined || recordsPerDay <= 0) {
    return { title: "IDs", rows: [], missing: "Set the records per day to estimate the ID length." };
  }
  const perDay = requirementTerm("recordsPerDay", recordsPerDay);
  const days = retentionTerm(requirements);
  const records = Math.max(1, recordsPerDay * days.value);
  const inputs = inputsOf(perDay, days);
  const length = codeLength(records, base62);
  const machine = requirementOrDefault(requirements, "idMachineBits");
  const counter = requirementOrDefault(requirements, "idCounterBits");
  const bits = { ...snowflake, machine: machine.value, sequence: counter.value };
  const { years, machines, idsPerSecondPerMachine } = snowflakeCapacity(bits);
  const rate = ratePerSecond(recordsPerDay);
  return {
    title: "IDs",
    rows: [
      {
        id: "code-length",
        title: "Base62 code length",
        value: length,
        unit: "count",
        formula: "log(records) / log(62), rounded up",
        substituted: `${formatCount(records)} records; 62^${length} = ${formatCount(codeCount(base62, length))}`,
        inputs,
      },
      {
        id: "random-id-bits",
        title: "Bits per random ID",
        value: Math.max(1, Math.ceil(Math.log2(spaceForCollision(records, acceptedCollision.value)))),
        unit: "count",
        formula: "log₂(n² / (2 × acceptable collision probability)), rounded up",
        substituted: `n = ${formatCount(records)}, collision probability below 1 in a million`,
        inputs: inputsOf(perDay, days, acceptedCollision),
        source: birthdayBound,
      },
      {
        id: "random-word",
        title: "Collision probability with 64-bit random IDs",
        value: collisionProbability(records, idSpace64),
        unit: "ratio",
        formula: "1 − e^(−n² / (2 × 2⁶⁴))",
        substituted: `n = ${formatCount(records)}; the probability reaches 50% at ${formatCount(drawsUntilCollision(idSpace64, 0.5))}`,
        inputs,
        source: birthdayBound,
      },
      {
        id: "snowflake-machines",
        title: "Snowflake ID generators needed",
        value: Math.max(1, Math.ceil(rate / idsPerSecondPerMachine)),
        unit: "count",
        formula: "records per second / 2^(sequence bits) IDs per millisecond per machine, rounded up",
        substituted: `${formatRate(rate)} / ${formatRate(idsPerSecondPerMachine)}; ${bits.time} + ${machine.text} + ${counter.text} bits support up to ${formatCount(machines, { digits: 6 })} machines for ${formatNumber(years)} years`,
        inputs: inputsOf(perDay, machine, counter),
        source: "Twitter 2010, Announcing Snowflake",
      },
    ],
    missing: null,
  };
}
