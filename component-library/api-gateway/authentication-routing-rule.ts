import { minutesPerAverageYear } from "#src/core/component-api/rules/failure-impact.ts";
import type { FailureRule } from "#src/core/component-api/rules/failure-rule.ts";
import { formatPercent, formatRateOf } from "#src/core/util/format.ts";

/** Estimated time to verify a token signature locally. Calling an authentication service takes longer. */
const signatureCheckMs = 0.1;

export const authenticationRoutingRule: FailureRule<{ readonly passesTo: string }> = {
  id: "gateway.asks-authentication",
  title: "Requests are misrouted to the authentication service",
  waitsForReview: false,
  firesWhen: "An authentication service is a weighted target of a gateway, and no other target has a higher weight.",
  source: "Jones, Bradley, and Sakimura 2015, RFC 7519: tokens that can be verified locally.",
  check({ node, settings }) {
    if (settings.passesTo !== "one") return null;
    const authCall = node.callees.find(
      (call) =>
        call.to.kind === "authentication-service" &&
        call.callsPerSecond > 0 &&
        call.isSet("weight") &&
        !call.isSet("calls"),
    );
    if (authCall === undefined || node.callees.length < 2) return null;
    // If another target has a higher weight, assume that the authentication service gets only sign-in traffic.
    if (node.callees.some(({ weight }) => weight > authCall.weight)) return null;
    const misroutedFraction = authCall.callsPerSecond / node.metrics.completedPerSecond;
    return {
      title: `${node.name} misroutes requests to ${authCall.to.name}`,
      nodes: [authCall.to.id],
      edges: [authCall.id],
      budgetImpact: { lost: misroutedFraction, minutesPerYear: minutesPerAverageYear },
      evidence: { shareThatEndsThere: misroutedFraction, requestsPerSecond: authCall.callsPerSecond },
      impact: `A gateway routes each request to one target, so ${formatPercent(misroutedFraction)} of requests (${formatRateOf(authCall.callsPerSecond)}) end at ${authCall.to.name} and never reach their service.`,
      detection: `${authCall.to.name} receives requests other than sign-ins.`,
      response: `Clear the connection's weight so that ${node.name} authenticates each request and then forwards it.`,
      prevention: `Verify tokens in ${node.name} (set “Authentication time”), or call ${authCall.to.name} from a downstream service.`,
      fix: {
        title: `Verify tokens in ${node.name}`,
        edit: {
          nodeSettings: { [node.id]: { authenticationMs: signatureCheckMs } },
          edgeSettings: { [authCall.id]: { weight: 0 } },
        },
      },
    };
  },
};
