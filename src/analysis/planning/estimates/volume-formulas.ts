import type { Requirements } from "#src/core/design/document.ts";
import { ratePerSecond } from "#src/core/engine/sizing/traffic-rates.ts";
import { formatRate } from "#src/core/util/format.ts";
import {
  buildFormula,
  derivedTerm,
  inputsOf,
  relabel,
  requirementOrDefault,
  requirementTerm,
  retentionTerm,
} from "./formula.ts";

/** Builds the data volume formulas from the records per day and the record size. */
export function volumeFormulas(requirements: Requirements) {
  const { recordsPerDay = 0, recordBytes = 0 } = requirements;
  const records = requirementTerm("recordsPerDay", recordsPerDay);
  const size = requirementTerm("recordBytes", recordBytes);
  const rate = relabel(`${records.label} / 86,400 s`, records, formatRate(ratePerSecond(recordsPerDay)));
  const perDay = {
    ...derivedTerm("new data per day", "bytes", recordsPerDay * recordBytes),
    inputs: inputsOf(records, size),
  };
  return {
    bytesPerDay: buildFormula`${records} × ${size}`,
    ingestBitsPerSecond: buildFormula`${rate} × ${size} × 8`,
    bytesKept: buildFormula`${perDay} × ${retentionTerm(requirements)} × ${requirementOrDefault(requirements, "replicationFactor")}`,
  };
}
