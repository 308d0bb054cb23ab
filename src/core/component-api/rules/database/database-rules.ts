import { corruptionRule } from "./corruption.ts";
import { diskFullRule } from "./disk-full.ts";
import { poolExhaustedRule } from "./pool-exhausted.ts";
import { primaryDownRule } from "./primary-down.ts";
import { replicaLagRule } from "./replica-lag.ts";
import { slowQueryRule } from "./slow-query.ts";
import { splitBrainRule } from "./split-brain.ts";

/** Rules for databases with a primary. */
export const databaseRules = [
  primaryDownRule,
  replicaLagRule,
  diskFullRule,
  poolExhaustedRule,
  splitBrainRule,
  slowQueryRule,
  corruptionRule,
] as const;

export const leaderlessRules = [
  diskFullRule,
  poolExhaustedRule,
  splitBrainRule,
  slowQueryRule,
  corruptionRule,
] as const;
