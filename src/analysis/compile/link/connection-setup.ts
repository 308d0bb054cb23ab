import type { Program } from "#src/core/engine/model/analysis-model.ts";
import type { ResolvedEdge } from "../resolve/resolved-design.ts";

const roundTrips = { tcp: 1, "tls-1.3": 2, "tls-1.2": 3, quic: 1 } as const;

function connectionSetupMs({ handshake, networkMs, connectMs }: ResolvedEdge): number {
  return (handshake === null ? 0 : roundTrips[handshake] * networkMs) + connectMs;
}

/** Fraction of an edge's calls that wait for a new connection. */
export function newConnectionFraction(edge: ResolvedEdge): number {
  if (connectionSetupMs(edge) === 0) return 0;
  return edge.newConnectionRatio ?? (edge.connectionPool === null ? 1 : 0);
}

/** Chooses between an existing connection and a new one. Connection setup counts as network time. */
export function withConnectionSetup(edge: ResolvedEdge, buildCall: (networkMs: number) => Program): Program {
  const fraction = newConnectionFraction(edge);
  if (fraction === 0) return buildCall(edge.networkMs);
  const callWithSetup = buildCall(edge.networkMs + connectionSetupMs(edge));
  if (fraction === 1) return callWithSetup;
  const options = [
    { probability: fraction, step: callWithSetup },
    { probability: 1 - fraction, step: buildCall(edge.networkMs) },
  ];
  return { op: "choice", options };
}
