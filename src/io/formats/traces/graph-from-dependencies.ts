import type { ImportedGraph, SourceLocation } from "#src/io/import/imported-graph.ts";
import { roundMeasurement, sumOf } from "./measured-settings.ts";
import type { Dependency } from "./read-spans.ts";
import { describeService, serviceKey } from "./traced-components.ts";

interface Service {
  incomingCalls: number;
  isCalled: boolean;
  readonly callCounts: Map<string, number>;
}

/** A dependency list has call counts but no times, so it gives only the calls per request. */
export function graphFromDependencies(
  dependencies: readonly Dependency[],
  locate: (service: string) => SourceLocation | undefined,
): ImportedGraph {
  const services = new Map<string, Service>();
  const serviceOf = (name: string): Service => {
    const service = services.get(name) ?? { incomingCalls: 0, isCalled: false, callCounts: new Map() };
    services.set(name, service);
    return service;
  };
  for (const { parent, child, callCount } of dependencies) {
    const [caller, callee] = [serviceOf(parent), serviceOf(child)];
    // Jaeger counts the spans inside one service as calls from that service to itself.
    if (caller === callee) continue;
    caller.callCounts.set(child, (caller.callCounts.get(child) ?? 0) + callCount);
    callee.incomingCalls += callCount;
    callee.isCalled = true;
  }
  const components = [...services].map(([name, service]) => {
    const { isCalled, callCounts, incomingCalls } = service;
    const forwards = !isCalled || sumOf(callCounts.values(), (count) => count) <= incomingCalls;
    const at = locate(name);
    return {
      key: serviceKey(name),
      name,
      ...describeService(name, { entries: [], isCalled, makesCalls: callCounts.size > 0, forwards }),
      ...(!isCalled && { entryPoint: `No other service calls ${name}` }),
      ...(at !== undefined && { at }),
    };
  });
  const connections = [...services].flatMap(([name, { incomingCalls, callCounts }]) => {
    // The list doesn't count the requests to an entry point, so assume one call per request to its busiest target.
    const requests = incomingCalls || [...callCounts.values()].reduce((max, count) => Math.max(max, count), 0);
    return [...callCounts].map(([child, count]) => ({
      key: `${serviceKey(name)} -> ${serviceKey(child)}`,
      source: serviceKey(name),
      target: serviceKey(child),
      evidence: "call counts",
      ...(count > 0 && {
        isMeasured: true,
        settings: { calls: roundMeasurement(count / requests), condition: "always" },
      }),
    }));
  });
  const message =
    "A dependency list has no times, so it sets only the calls per request. Import traces to set latencies and rates.";
  return { components, connections, warnings: [{ message }] };
}
