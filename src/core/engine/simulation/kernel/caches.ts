import type { Lookup } from "./bytecode.ts";
import type { CacheState } from "./cache-state.ts";
import type { Frame } from "./frame.ts";
import * as frameState from "./frame-states.ts";
import type { Machine } from "./machine.ts";
import { isColdRemappedKey } from "./moved-keys.ts";
import type { NodeState } from "./node-state.ts";

/**
 * Simulates a cache lookup and returns the bytecode address of the hit or miss handler. If keys aren't tracked, hits
 * are random.
 */
export function resolveLookup(machine: Machine, frame: Frame, lookup: Lookup): i32 {
  const node = lookup.node;
  const isUnreachable = lookup.edge !== null && (lookup.edge!.isPartitioned || lookup.edge!.target.isDown);
  // A cache-aside caller bypasses an unreachable cache, so every read is a miss.
  if ((node.isDown || isUnreachable) && lookup.missWithoutLookup !== lookup.miss) {
    node.meter.misses += lookup.keys;
    frame.missed = lookup.keys;
    return lookup.missWithoutLookup;
  }
  if (lookup.keys === 1) return lookUpKey(machine, frame, lookup) ? lookup.hit : lookup.miss;
  // In a multi-key lookup, each missed key is cached immediately.
  const originalKey = frame.key;
  let missed = 0;
  for (let key = 0; key < lookup.keys; key++) {
    if (key > 0 && machine.usesKeys) frame.key = frame.node!.decisionStream.uniform();
    if (lookUpKey(machine, frame, lookup)) continue;
    missed++;
    if (node.cache !== null) storeKey(machine, frame, node);
  }
  frame.key = originalKey;
  frame.missed = missed;
  return missed === 0 ? lookup.hit : lookup.miss;
}

function lookUpKey(machine: Machine, frame: Frame, lookup: Lookup): boolean {
  const node = lookup.node;
  const meter = node.meter;
  const isCached = isKeyed(node)
    ? node.cache!.store.find(node.cache!.keyOf(frame), machine.nowMs)
    : node.decisionStream.uniform() < lookup.hitRatio;
  const isHit = isCached && !isColdRemappedKey(machine, frame, node);
  if (isHit) meter.hits++;
  else meter.misses++;
  machine.series.recordLookup(node.index, isHit);
  return isHit;
}

/** Returns true if the node's cache is simulated key by key. */
export function isKeyed(node: NodeState): boolean {
  return node.cache !== null && !node.cache!.usesHitRatio;
}

/** Removes all entries from the node's cache, after a flush or a node failure. */
export function flushCache(node: NodeState): void {
  if (node.cache === null) return;
  const cache = node.cache!;
  cache.usesHitRatio = false;
  cache.store.flush();
}

/**
 * Returns true if the request's cache entry is old enough for a background refresh, and resets its age if so. Applies
 * only to caches that track keys.
 */
export function isRefreshDue(machine: Machine, frame: Frame, cache: CacheState): boolean {
  const key = cache.keyOf(frame);
  if (!(cache.store.ageOf(key, machine.nowMs) > cache.refreshAfterMs)) return false;
  cache.store.store(key, machine.nowMs);
  return true;
}

/** Makes the request wait for an in-flight fetch of its key. Returns false if it must fetch the key itself. */
export function joinFetch(frame: Frame, node: NodeState, resumeAt: i32): boolean {
  if (!isKeyed(node) || node.cache!.fetches === null) return false;
  const cache = node.cache!;
  const fetches = cache.fetches!;
  const key = cache.keyOf(frame);
  if (!fetches.isInFlight(key)) {
    fetches.begin(key);
    return false;
  }
  node.meter.coalesced++;
  const first = fetches.firstWaiting(key);
  frame.state = frameState.fetching;
  frame.resumeAt = resumeAt;
  frame.fetchesFrom = cache;
  frame.next = first;
  frame.previous = null;
  if (first !== null) first.previous = frame;
  fetches.wait(key, frame);
  return true;
}

/** Caches a fetched key and resumes all requests that were waiting for it. */
export function completeFetch(machine: Machine, frame: Frame, node: NodeState): void {
  if (node.cache === null) return;
  const cache = node.cache!;
  const key = storeKey(machine, frame, node);
  if (cache.fetches === null) return;
  let waiter = cache.fetches!.firstWaiting(key);
  cache.fetches!.end(key);
  while (waiter !== null) {
    const next: Frame | null = waiter.next;
    waiter.instruction = waiter.resumeAt - 1;
    machine.push(waiter);
    waiter = next;
  }
}

/** Stores the request's key in the cache and returns the key. */
function storeKey(machine: Machine, frame: Frame, node: NodeState): number {
  const cache = node.cache!;
  const key = cache.keyOf(frame);
  if (!node.isDown && !cache.usesHitRatio) cache.store.store(key, machine.nowMs);
  if (isColdRemappedKey(machine, frame, node)) cache.remappedKeys!.add(key);
  return key;
}

/** Handles a failed fetch by letting one waiting request fetch the key. */
export function fetchFailed(machine: Machine, frame: Frame, node: NodeState): void {
  if (node.cache === null || node.cache!.fetches === null) return;
  const fetches = node.cache!.fetches!;
  const key = node.cache!.keyOf(frame);
  const waiter = fetches.firstWaiting(key);
  if (waiter === null) {
    fetches.end(key);
    return;
  }
  const next = waiter.next;
  if (next !== null) next.previous = null;
  fetches.wait(key, next);
  machine.push(waiter);
}

/** Removes a request from the wait list of an in-flight fetch. */
export function leaveFetch(frame: Frame): void {
  const cache = frame.fetchesFrom!;
  const previous = frame.previous;
  const next = frame.next;
  if (next !== null) next.previous = previous;
  if (previous !== null) previous.next = next;
  else cache.fetches!.wait(cache.keyOf(frame), next);
}

/** Updates or invalidates the request's key, according to the cache's write policy. */
export function writeToCache(machine: Machine, frame: Frame, node: NodeState): void {
  if (!isKeyed(node)) return;
  const cache = node.cache!;
  const key = cache.keyOf(frame);
  if (cache.updatesOnWrite) cache.store.store(key, machine.nowMs);
  else if (cache.invalidatesOnWrite) cache.store.remove(key);
}
