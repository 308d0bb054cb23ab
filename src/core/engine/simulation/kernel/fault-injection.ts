import { flushCache } from "./caches.ts";
import { resumeHungCalls } from "./call-hangs.ts";
import type { Effect } from "./effect.ts";
import { EffectList } from "./effect-list.ts";
import * as effectType from "./effect-types.ts";
import * as eventCode from "./event-codes.ts";
import { applyLoadFactor } from "./journeys.ts";
import * as logEventType from "./log-event-codes.ts";
import type { Machine } from "./machine.ts";
import { replayMissedApplies } from "./messages.ts";
import type { NodeState } from "./node-state.ts";
import { applyOutageEffects } from "./outages.ts";
import { drainInstances, setMinInstances } from "./scaling.ts";
import { applySlowFactor } from "./slowdowns.ts";
import { wholeOf } from "./typed-arrays.ts";

/** Starts an injected fault or load change. A fault that is active at time 0 is detected immediately. */
export function beginEffect(machine: Machine, effect: Effect): void {
  if (effect.type === effectType.cold) {
    flushCache(machine.nodes[effect.node]!);
    machine.logEvent(logEventType.cold, effect.node, -1, 0);
    return;
  }
  if (effect.endMs <= effect.startMs) return;
  machine.activeEffects.add(effect);
  if (effect.type === effectType.slow) machine.logEvent(logEventType.slow, effect.node, -1, effect.amount);
  else if (effect.type === effectType.errors) machine.logEvent(logEventType.errors, effect.node, -1, effect.amount);
  else if (effect.type === effectType.traffic) machine.logEvent(logEventType.traffic, -1, -1, effect.amount);
  applyEffects(machine, effect);
}

/** Ends an injected fault or load change, if it's active, and reapplies the remaining ones of its type. */
export function endEffect(machine: Machine, effect: Effect): void {
  if (!machine.activeEffects.remove(effect)) return;
  effect.isReplaced = false;
  applyEffects(machine, effect);
  if (effect.type === effectType.slow) {
    machine.logEvent(logEventType.ended, effect.node, -1, machine.nodes[effect.node]!.slowFactor);
  } else if (effect.type === effectType.errors) machine.logEvent(logEventType.ended, effect.node, -1, 0);
  else if (effect.type === effectType.traffic) {
    machine.logEvent(logEventType.ended, -1, -1, trafficFactorOf(machine, effect.journey < 0 ? 0 : effect.journey));
  }
}

/** Ends all active effects with the same type and target as `effect`. */
export function endMatchingEffects(machine: Machine, effect: Effect): void {
  const matching = new EffectList();
  for (let i = 0; i < machine.activeEffects.length; i++) {
    const other = machine.activeEffects.at(i);
    if (hasSameTarget(other, effect)) matching.add(other);
  }
  for (let i = 0; i < matching.length; i++) endEffect(machine, matching.at(i));
}

function hasSameTarget(effect: Effect, other: Effect): boolean {
  if (effect.type !== other.type) return false;
  if (effect.type === effectType.traffic) return effect.journey === other.journey;
  if (effect.type !== effectType.partition) return effect.node === other.node;
  for (let i = 0; i < effect.edges.length; i++) if (other.partitions(effect.edges[i]!)) return true;
  return false;
}

/** Updates the affected node, edges, or journeys to reflect all active faults or load changes of this type. */
function applyEffects(machine: Machine, effect: Effect): void {
  switch (effect.type) {
    case effectType.down:
      applyOutageEffects(machine, machine.nodes[effect.node]!);
      return;
    case effectType.slow:
      applySlowFactor(machine, machine.nodes[effect.node]!, slowFactorOf(machine, effect.node));
      return;
    case effectType.errors:
      applyErrorEffects(machine, machine.nodes[effect.node]!);
      return;
    case effectType.traffic:
      for (let journey = 0; journey < machine.journeyCount; journey++) {
        if (effect.journey >= 0 && effect.journey !== journey) continue;
        const state = machine.journeys[journey]!;
        state.factor = machine.load * trafficFactorOf(machine, journey);
        applyLoadFactor(machine, state);
      }
      return;
    case effectType.partition:
      for (let i = 0; i < effect.edges.length; i++) applyPartitionEffects(machine, effect.edges[i]!);
      return;
    default:
      applyInstanceEffects(machine, effect);
  }
}

/** Instances removed by concurrent deployments add up. For scheduled scaling, the highest minimum applies. */
function applyInstanceEffects(machine: Machine, effect: Effect): void {
  let sum: number = 0;
  let maxAmount: number = 0;
  for (let i = 0; i < machine.activeEffects.length; i++) {
    const other = machine.activeEffects.at(i);
    if (!hasSameTarget(other, effect)) continue;
    sum += other.amount;
    maxAmount = Math.max(maxAmount, other.amount);
  }
  const station = machine.nodes[effect.node]!.mainStation;
  if (effect.type === effectType.release) drainInstances(machine, station!, wholeOf(sum));
  else if (effect.type === effectType.scale) setMinInstances(machine, station!, maxAmount);
}

function slowFactorOf(machine: Machine, node: i32): number {
  let factor: number = 1;
  for (let i = 0; i < machine.activeEffects.length; i++) {
    const other = machine.activeEffects.at(i);
    if (other.type === effectType.slow && other.node === node) factor *= other.amount;
  }
  return factor;
}

/** Combines the node's injected error rates as independent failures. */
function applyErrorEffects(machine: Machine, node: NodeState): void {
  let successRate: number = 1;
  for (let i = 0; i < machine.activeEffects.length; i++) {
    const other = machine.activeEffects.at(i);
    if (other.type === effectType.errors && other.node === node.index) {
      successRate *= 1 - Math.min(1, Math.max(0, other.amount));
    }
  }
  node.errorRatio = 1 - successRate;
}

/** Returns the product of all active traffic factors for the journey. */
function trafficFactorOf(machine: Machine, journey: i32): number {
  let factor: number = 1;
  for (let i = 0; i < machine.activeEffects.length; i++) {
    const other = machine.activeEffects.at(i);
    if (other.type === effectType.traffic && (other.journey < 0 || other.journey === journey)) factor *= other.amount;
  }
  return factor;
}

function applyPartitionEffects(machine: Machine, index: i32): void {
  const edge = machine.edges[index]!;
  let isPartitioned = false;
  for (let i = 0; i < machine.activeEffects.length; i++) {
    const other = machine.activeEffects.at(i);
    if (other.type === effectType.partition && other.partitions(index)) isPartitioned = true;
  }
  if (isPartitioned === edge.isPartitioned) return;
  edge.isPartitioned = isPartitioned;
  edge.changedMs = machine.nowMs;
  machine.logEvent(isPartitioned ? logEventType.partition : logEventType.ended, -1, index, 0);
  const detectionMs = edge.target.detectionDelayMs(!isPartitioned);
  if (machine.nowMs <= 0 || detectionMs <= 0) edge.isPartitionDetected = isPartitioned;
  else machine.queue.schedule(machine.nowMs + detectionMs, eventCode.partitionDetected, index, 0);
  if (isPartitioned) return;
  resumeHungCalls(machine, edge);
  replayMissedApplies(machine, edge.target);
}

/** Lets health checks notice that a network partition started or healed, if it has stayed so for the detection time. */
export function onPartitionDetected(machine: Machine, index: i32): void {
  const edge = machine.edges[index]!;
  if (edge.changedMs + edge.target.detectionDelayMs(!edge.isPartitioned) <= machine.nowMs)
    edge.isPartitionDetected = edge.isPartitioned;
}
