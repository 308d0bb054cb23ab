import { cacheDownRule } from "./cache-down.ts";
import { cacheStampedeRule } from "./cache-stampede.ts";
import { cacheUnreachableRule } from "./cache-unreachable.ts";
import { evictionRule } from "./eviction.ts";
import { hotKeyRule } from "./hot-key.ts";
import { missStormRule } from "./miss-storm.ts";

/** Rules for all shared caches. A cache type also adds `staleCacheRule` if writes can bypass it. */
export const cacheRules = [
  missStormRule,
  cacheDownRule,
  cacheStampedeRule,
  evictionRule,
  hotKeyRule,
  cacheUnreachableRule,
] as const;
