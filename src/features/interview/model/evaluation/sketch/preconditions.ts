import type { Design } from "#src/core/design/document.ts";
import { journeyPhrase, nodeName } from "#src/core/design/names.ts";
import { callsFrom } from "#src/core/design/queries.ts";
import { unique } from "#src/core/util/collections.ts";
import { joinWithAnd } from "#src/core/util/intl-text.ts";
import type { Test } from "../../questions/question.ts";
import type { AnalyzedDesign } from "../analyzed-design.ts";
import type { CheckResult } from "../evaluate-test.ts";
import { declaredRolesIn, formatPatterns, isRolePattern, matchNodes, pathOf } from "../match-nodes.ts";
import { isIn, quoteJourney } from "../node-queries.ts";
import { type Flaw, flawRules } from "./find-flaws.ts";

const journeyOf = (test: Test): string | undefined => ("journey" in test ? test.journey : undefined);
const selectorsOf = (test: Test): readonly string[] => ("parts" in test ? (test.parts ?? []) : []);

function dependsOnPaths(test: Test): boolean {
  if (test.type === "has") return test.reached !== undefined;
  if (test.type === "finding") return test.none.some((rule) => rule !== flawRules.unneeded);
  return test.type !== "setting";
}

/** Returns an undecided result if the test depends on a route that the candidate has yet to confirm. */
export function findUnconfirmedRoute(test: Test, { design, sketch }: AnalyzedDesign): CheckResult | null {
  if (sketch?.confirmations === undefined) return null;
  const journey = journeyOf(test);
  const writers = sketch.placements.find(({ entity }) => test.type === "data" && entity.id === test.entity.id)?.writers;
  const at = sketch.reading.paths
    .filter((path) => !path.isConfirmed && [journey ?? path.journey, ...(writers ?? [])].includes(path.journey))
    .map((path) => path.journey);
  if (at.length === 0 || !dependsOnPaths(test)) return null;
  const names = joinWithAnd(at.map((id) => quoteJourney(design, id)));
  return {
    holds: null,
    at,
    found: `This depends on the ${at.length === 1 ? "route" : "routes"} of ${names}, which you haven't confirmed`,
  };
}

/** Returns an undecided result if the test selects a role that another component could fill. */
export function findUnclearRole(test: Test, analyzed: AnalyzedDesign): CheckResult | null {
  const effectSelectors = test.type === "figure" ? (test.when ?? []).flatMap(({ parts = [] }) => parts) : [];
  const role = declaredRolesIn(analyzed, [...selectorsOf(test), ...effectSelectors]).find(({ isUnclear }) => isUnclear);
  if (role === undefined) return null;
  return {
    holds: null,
    at: role.candidates,
    found: `This depends on which component is the ${role.name}`,
    unclear: { role: role.id },
  };
}

/** Returns a failure if no component fills a role that the test selects. Otherwise, an upper limit would pass. */
export function findMissingRole(test: Test, analyzed: AnalyzedDesign): CheckResult | null {
  const [parts, journey] = [selectorsOf(test), journeyOf(test)];
  if (test.type === "has" && test.atMost === 0) return null;
  if (!parts.some(isRolePattern) || matchNodes(analyzed, parts).length > 0) return null;
  const path = pathOf(analyzed, journey)?.nodes ?? [];
  // A breaker belongs on the calls between services, and another role can be anywhere on the path.
  const callers = parts.includes("@circuit-breaker") ? findServiceCallEnds(analyzed.design, path) : [];
  const at = callers.length > 0 ? callers : path;
  const [idle] = declaredRolesIn(analyzed, parts).flatMap(({ offRoute = [] }) => offRoute);
  if (idle !== undefined) return offRouteFailure(analyzed, idle, journey);
  return {
    holds: false,
    at,
    found: `The design has no ${formatPatterns(analyzed, parts)}`,
    isMissing: true,
    cause: `missing ${parts.join()}`,
  };
}

function findServiceCallEnds(design: Design, path: readonly string[]): readonly string[] {
  const ends = path
    .filter((id) => isIn(design, id, "server"))
    .flatMap((id) => callsFrom(design, id))
    .filter(({ target }) => path.includes(target) && isIn(design, target, "server", "external"))
    .flatMap(({ source, target }) => [source, target]);
  return unique(ends);
}

export function offRouteFailure({ design }: AnalyzedDesign, id: string, journey: string | undefined): CheckResult {
  const name = nodeName(design, id);
  const route = journey === undefined ? "the route that needs it" : `the route of ${journeyPhrase(design, journey)}`;
  return {
    holds: false,
    at: journey === undefined ? [id] : [id, journey],
    found: `${name} is in the diagram, but it isn't on ${route}`,
    advice: `Put ${name} on ${route}.`,
    cause: `off-route ${id}`,
  };
}

export function flawFailure({ rule, nodes, journey, ...details }: Flaw): CheckResult {
  return { holds: false, at: journey === undefined ? nodes : [...nodes, journey], cause: rule, ...details };
}

/** Returns a failure if the test measures a journey that ends at a router, which the engine lets respond. */
export function findDeadEnd(test: Test, analyzed: AnalyzedDesign): CheckResult | null {
  const { design } = analyzed;
  const path = pathOf(analyzed, journeyOf(test));
  const onlyRoutes = (id: string): boolean => isIn(design, id, "source", "router");
  if (path === undefined || test.type === "has" || ![...path.nodes, ...path.laterNodes].every(onlyRoutes)) return null;
  const name = quoteJourney(design, path.journey);
  return {
    holds: false,
    at: [...path.nodes, path.journey],
    found: `${name} reaches no component that can handle it`,
    advice: `Continue the route of ${name} to a service. A load balancer or a gateway only forwards requests.`,
    cause: `path ${path.journey}`,
  };
}
