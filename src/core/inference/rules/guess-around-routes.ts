import { isPlainRecord } from "#src/core/design/json-value.ts";
import { retract, type SketchEdge } from "../sketch.ts";
import { carries, limitToJourneys, listedOn, type Visit } from "./node-traffic.ts";
import { routedCalls, serviceName } from "./target-groups.ts";
import { hasUserShare } from "./weighted-calls.ts";

const serviceOf = ({ target }: SketchEdge): string => serviceName(target.name);

/** If the user's per-journey `calls` name a router's target for a journey, its other services don't get that journey. */
export function guessAroundUserCalls({ node, flows, calls }: Visit): void {
  if (node.role !== "router" || calls.length < 2) return;
  const backends = routedCalls(node).filter(
    (edge) => calls.includes(edge) && edge.values.get("mode") !== "asynchronous",
  );
  const explicit = backends.filter(({ values, rules }) => isPlainRecord(values.get("calls")) && !rules.has("calls"));
  for (const edge of explicit.length === 0 ? [] : backends) {
    const carried = flows.filter((flow) => carries(edge, flow));
    const users = carried.filter((flow) => {
      const services = explicit.filter((other) => carries(other, flow)).map(serviceOf);
      return services.length === 0 || services.includes(serviceOf(edge));
    });
    if (users.length < carried.length && !hasUserShare(edge)) limitToJourneys(edge, users, "route");
  }
}

/** Removes the guesses that routes override, so that the user isn't asked about them. */
export function dropOverriddenGuesses({ node, flows, calls }: Visit): void {
  if (node.listed.size === 0) return;
  const open = flows.filter(({ journey }) => !node.listed.has(journey.id));
  for (const edge of calls) {
    if (open.length === 0) retract(edge, "calls", "condition", "of");
    if (!open.some((flow) => carries(edge, flow))) {
      retract(edge, "operation");
      if (edge.values.get("weight") === 1) retract(edge, "weight");
    }
    const counts = edge.values.get("calls");
    if (!edge.rules.has("calls") || !isPlainRecord(counts)) continue;
    // A chip names these journeys, so they must agree with the routes.
    const users = flows.filter((flow) => listedOn(edge, flow)?.length ?? Object.hasOwn(counts, flow.journey.id));
    edge.values.set("calls", Object.fromEntries(users.map(({ journey: { id } }) => [id, Number(counts[id] ?? 1)])));
  }
}
