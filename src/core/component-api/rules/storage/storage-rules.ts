import { eventualConsistencyRule } from "../database/replica-lag.ts";
import { accidentalDeletionRule } from "./accidental-deletion.ts";
import { largeObjectTimeoutRule } from "./large-object-timeout.ts";
import { regionOutageRule } from "./region-outage.ts";
import { storageCostGrowthRule } from "./storage-cost-growth.ts";
import { storageThrottlingRule } from "./throttling.ts";

/** Rules for managed, distributed file and block storage. */
export const storageRules = [
  regionOutageRule,
  storageThrottlingRule,
  eventualConsistencyRule,
  storageCostGrowthRule,
  accidentalDeletionRule,
] as const;

/** Rules for object storage, which add a check for large objects that are transferred in one request. */
export const objectRules = [...storageRules, largeObjectTimeoutRule] as const;
