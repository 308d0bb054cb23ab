import type { CompiledDesign } from "#src/analysis/compile/compile-design.ts";
import { containersOf, type ResolvedNode } from "#src/analysis/compile/resolve/resolved-design.ts";
import { callsOf, forEachStep } from "#src/core/engine/flow/program-walk.ts";
import type { Program, RouteOption, Routine } from "#src/core/engine/model/analysis-model.ts";
import { seededRandom } from "#src/core/util/random.ts";

/** Rarer failures are drawn with this probability, and the result is corrected by the likelihood ratio. */
const biasedProbability = 0.04;

/**
 * Estimates the fraction of a journey's requests that outages fail. Each sample draws the state of every instance that
 * one request meets, and walks the request. It follows "Availability" in docs/reference/models.md, and uses none of the code
 * that computes availability.
 */
export function sampleUnavailability({ model, resolved }: CompiledDesign, journey: number, samples: number) {
  const random = seededRandom(journey + 1);
  const states = new Map<number, boolean>();
  let likelihood = 1;

  /** Draws an event once per sample. Unit −1 is a common-cause failure, and −2 is a failover in progress. */
  const happens = (node: ResolvedNode, partition: number, unit: number, probability: number) => {
    if (probability <= 0) return false;
    const id = (partition * 4096 + unit + 2) * 128 + node.index;
    const known = states.get(id);
    if (known !== undefined) return known;
    const biased = Math.max(probability, biasedProbability);
    const result = random.next() < biased;
    likelihood *= result ? probability / biased : (1 - probability) / (1 - biased);
    states.set(id, result);
    return result;
  };
  const siteOf = (call: number) => at(model.calls, call);
  const firstCallOf = (program: Program) => {
    const calls: number[] = [];
    forEachStep(program, (step) => void calls.push(...callsOf(step).flatMap((each) => (each.isSync ? each.call : []))));
    return calls[0];
  };
  const targetOf = ({ target, step }: RouteOption) =>
    resolved.nodes[target ?? -1] ?? resolved.edges[model.calls[firstCallOf(step) ?? -1]?.edge ?? -1]?.target;
  // None of the sampled designs has copies directly behind a gateway.
  const hasCopies = ({ node }: Routine, route: Program & { op: "route" }) =>
    route.isByKey !== true && at(resolved.nodes, node).kind.id !== "api-gateway";

  const facts = resolved.nodes.map((node) => {
    const spec = node.kind.reliability(node.rawSettings);
    const targets = at(resolved.outgoing, node.index).flatMap((edge) =>
      edge.mode === "replication" ? edge.target : [],
    );
    const times = node.kind.failover(node.rawSettings, targets.length);
    const containers = containersOf(resolved.design.nodes, node.node).flatMap(
      ({ id }) => resolved.nodeById.get(id) ?? [],
    );
    const repairHours = spec.mttrMinutes / 60;
    const downAt = (rate: number) => (rate * repairHours) / (spec.mtbfHours + rate * repairHours);
    const isSla = spec.basis === "service-level";
    return {
      ...spec,
      node,
      isSla,
      downAt,
      repairHours,
      containers,
      region: containers.find(({ kind }) => kind.id === "region"),
      replicas: times === null ? [] : targets,
      failoverHours: times === null ? 0 : (times.detectionMs + times.promotionMs) / 3_600_000,
      shardsPerRead: node.kind.scatteredReads(node.rawSettings)?.shardsAsked ?? 1,
      common: { node, probability: downAt(isSla ? 1 : (spec.commonCauseShare ?? 0)) },
    };
  });
  const factsOf = ({ index }: ResolvedNode) => at(facts, index);
  const shareCommonCause = (copies: readonly ResolvedNode[]) => {
    const members = copies.map(factsOf).filter(({ isSla, common }) => !isSla && common.probability > 0);
    const [best] = members.map(({ common }) => common).sort((one, other) => one.probability - other.probability);
    for (const member of members) member.common = best ?? member.common;
  };
  for (const routine of model.routines)
    forEachStep(routine.program, (step) => {
      if (step.op === "route" && hasCopies(routine, step))
        shareCommonCause(step.options.flatMap((each) => targetOf(each) ?? []));
    });
  for (const { node, replicas, isSla, common, region } of facts) {
    if (!isSla) shareCommonCause([node, ...replicas]);
    else for (const replica of replicas.map(factsOf)) if (replica.region === region) replica.common = common;
  }

  const partitionOf = (node: ResolvedNode, key: number) =>
    Math.floor(
      key * (node.kind.role === "replica" ? Number(node.settings["shards"] ?? 1) : (factsOf(node).partitions ?? 1)),
    );
  const hasInstances = (node: ResolvedNode, key: number): boolean => {
    const { units, unitsNeeded, isSla, downAt, common, commonCauseShare = 0, containers } = factsOf(node);
    const partition = partitionOf(node, key);
    if (!containers.every((container) => hasInstances(container, 0))) return false;
    if (happens(common.node, partition, -1, common.probability)) return false;
    if (isSla) return true;
    const alone = units === 1 ? downAt(1) - common.probability : downAt(1 - commonCauseShare);
    let up = 0;
    for (let unit = 0; unit < units && up < unitsNeeded; unit++) if (!happens(node, partition, unit, alone)) up++;
    return up >= unitsNeeded;
  };
  const isUp = (node: ResolvedNode, key: number) => {
    const own = factsOf(node);
    const { replicas, failoverHours, containers, units, unitsActive = units, unitsNeeded } = own;
    const isInSla = own.isSla && replicas.every((replica) => factsOf(replica).region === own.region);
    const failsOver = !isInSla && (replicas.length > 0 || unitsActive < units) && unitsActive <= unitsNeeded;
    // A failover lasts until the promotion or the repair, whichever is first.
    const failingOver = [...(failsOver ? [own] : []), ...(replicas.length > 0 ? containers.map(factsOf) : [])].reduce(
      (sum, { downAt, repairHours }) =>
        sum + (repairHours > 0 ? (downAt(1) * failoverHours) / (failoverHours + repairHours) : 0),
      0,
    );
    if (happens(node, partitionOf(node, key), -2, failingOver)) return false;
    return hasInstances(node, key) || replicas.some((replica) => hasInstances(replica, key));
  };

  const pick = <Option>(options: readonly Option[], weightOf: (option: Option) => number) => {
    let rest = random.next() * options.reduce((sum, option) => sum + weightOf(option), 0);
    for (const option of options) {
      rest -= weightOf(option);
      if (rest < 0) return option;
    }
    return at(options, 0);
  };
  const visit = (index: number, key: number): boolean => {
    const routine = at(model.routines, index);
    const { node, partitions = 1, shardsPerRead } = at(facts, routine.node);
    const shards = routine.operation === "read" ? Math.min(Math.ceil(partitions), shardsPerRead) : 1;
    for (let shard = 0; shard < shards; shard++) if (!isUp(node, (key + shard / partitions) % 1)) return false;
    return run(routine.program, routine, key);
  };
  const run = (program: Program, routine: Routine, key: number): boolean => {
    const next = (step: Program) => run(step, routine, key);
    switch (program.op) {
      case "call":
        return visit(siteOf(program.call).routine, key);
      case "sequence":
        return program.steps.every(next);
      case "hold":
        return next(program.body);
      case "parallel":
        return program.branches.filter(next).length >= (program.needed ?? program.branches.length);
      case "choice":
        return next(pick(program.options, ({ probability }) => probability).step);
      case "fallback":
        return next(program.attempt) || next(program.otherwise);
      case "repeat": {
        const count = Math.floor(program.meanCalls + random.next());
        for (let round = 0; round < count; round++)
          if (!run(program.step, routine, round === 0 ? key : random.next())) return false;
        return true;
      }
      case "lookup": {
        const isHit = random.next() < program.hitRatio;
        if (visit(siteOf(isHit ? program.callOnHit : program.callOnMiss).routine, key))
          return next(isHit ? program.hit : program.miss);
        return firstCallOf(program.miss) !== undefined && next(program.miss);
      }
      case "route": {
        const isHealthy = (option: RouteOption) => {
          const site = model.calls[firstCallOf(option.step) ?? -1];
          const checked = site?.proxy?.upstream.targets.find(({ edge }) => edge === site.edge)?.dependencies ?? [];
          return [targetOf(option), ...checked.map(({ node }) => resolved.nodes[node])].every(
            (node) => node === undefined || isUp(node, key),
          );
        };
        const healthy = hasCopies(routine, program) ? program.options.filter(isHealthy) : [];
        return next(pick(healthy.length > 0 ? healthy : program.options, ({ fraction }) => fraction).step);
      }
      default:
        return true;
    }
  };

  let [sum, sumOfSquares] = [0, 0];
  for (let sample = 0; sample < samples; sample++) {
    states.clear();
    likelihood = 1;
    if (visit(at(model.journeys, journey).routine, random.next())) continue;
    sum += likelihood;
    sumOfSquares += likelihood ** 2;
  }
  const mean = sum / samples;
  return { mean, standardError: Math.sqrt((sumOfSquares / samples - mean ** 2) / samples) };
}

function at<Item>(items: readonly Item[], index: number): Item {
  const item = items[index];
  if (item === undefined) throw new Error(`No item ${index}`);
  return item;
}
