import { applicationServers } from "#src/core/component-api/rules/application-servers.ts";
import { callRateOf, groupOf } from "#src/core/component-api/rules/node-queries.ts";
import type { NodeFacts } from "#src/core/component-api/rules/rule-facts.ts";
import { formatNameList } from "#src/core/component-api/rules/rule-helpers.ts";
import { formatRateOf } from "#src/core/util/format.ts";
import { clientCallsOf } from "../evaluation/proxied-calls.ts";
import type { StructuralRule, StructureContext } from "../evaluation/structural-rule.ts";
import { nodeRule } from "../evaluation/structural-rule.ts";

const source = "NIST SP 800-41 rev. 1 (2009), Guidelines on Firewalls and Firewall Policy.";

const networkOf = (node: NodeFacts) => groupOf(node, "network");

/**
 * Returns the name of a server's innermost network if it's private. A network with no access setting, such as a box labeled
 * "VPC," counts as private only if another network is public.
 */
function privateNetworkOf(node: NodeFacts, { resolved }: StructureContext): string | undefined {
  const network = networkOf(node);
  if (network === undefined || node.role !== "server" || node.kind.endsWith("-gateway")) return undefined;
  const { nodes, nodeById } = resolved;
  const access = nodeById.get(network.id)?.node.settings?.["access"];
  const isPrivate =
    access === undefined ? nodes.some(({ settings }) => settings["access"] === "public") : access === "private";
  return isPrivate ? network.name : undefined;
}

/** A client outside all networks directly calls a service in a private network. */
export const privateIngress = nodeRule({
  id: "structure.private-entrance",
  category: "configuration",
  harm: "hygiene",
  source,
  check(node, context) {
    const network = privateNetworkOf(node, context);
    if (network === undefined) return null;
    return node.callers
      .filter(({ from }) => from.role === "source" && networkOf(from) === undefined)
      .map(({ id, from, callsPerSecond }) => ({
        nodes: [from],
        edges: [id],
        title: `${from.name} can't reach ${node.name} from the internet`,
        evidence: { callsPerSecond, network },
        impact: `${network} is private. Either these ${formatRateOf(callsPerSecond)} fail, or the network is actually public.`,
        detection: `${node.name} gets connections from public IP addresses.`,
        response: "Direct clients to the public endpoint.",
        prevention: "Add a load balancer or gateway in a public network, or a VPN for employees.",
      }));
  },
});

/** A service in a private network calls a third-party service without a NAT gateway or proxy. */
export const missingEgress = nodeRule({
  id: "structure.no-way-out",
  category: "configuration",
  harm: "hygiene",
  source: "Amazon VPC User Guide: NAT gateways.",
  check(node, context) {
    const network = privateNetworkOf(node, context);
    const calls = node.callees.filter(({ to }) => to.role === "external" && networkOf(to) === undefined);
    if (network === undefined || calls.length === 0) return null;
    const callsPerSecond = callRateOf(calls);
    return {
      edges: calls,
      title: `${node.name} has no route to ${formatNameList(calls.map(({ to }) => to.name))}`,
      evidence: { callsPerSecond, network },
      impact: `${network} is private, so these ${formatRateOf(callsPerSecond)} need a NAT gateway. The analysis doesn't include its cost, port limit, or failures.`,
      detection: "Outbound connection attempts time out.",
      response: "Add a route through a NAT gateway.",
      prevention: "Route the calls through a NAT gateway in each zone, or use a private link to the provider.",
    };
  },
});

/** Returns the component's callers, looking through load balancers. */
function upstreamTierOf({ callers }: NodeFacts): readonly NodeFacts[] {
  return callers.flatMap(({ from }) => (from.role === "router" ? from.callers.map((call) => call.from) : [from]));
}

/** A data store in a security group is called by both a service and that service's caller. */
export const skippedTier: StructuralRule = {
  id: "structure.skipped-tier",
  category: "security",
  harm: "hygiene",
  source,
  check: ({ design }) =>
    design.nodes.flatMap((node) => {
      const group = node.role === "store" ? groupOf(node, "security-group") : undefined;
      if (group === undefined) return [];
      const calls = clientCallsOf(node).filter(({ from }) => applicationServers.has(from.kind));
      return calls.flatMap(({ id, from, callsPerSecond }) => {
        const skipped = calls.find((other) => upstreamTierOf(other.from).includes(from))?.from;
        if (skipped === undefined || from.groups.some((container) => container.id === group.id)) return [];
        return {
          nodes: [from, node],
          edges: [id],
          title: `${from.name} bypasses ${skipped.name} to access ${node.name}`,
          evidence: { callsPerSecond },
          impact: `${group.name} must allow both. An attacker who compromises ${from.name} can read the data without the checks in ${skipped.name}.`,
          detection: `${node.name} gets connections from sources other than ${skipped.name}.`,
          response: `Give ${from.name} a least-privilege account.`,
          prevention: `Access the data through ${skipped.name}, and allow only that tier to connect.`,
        };
      });
    }),
};
