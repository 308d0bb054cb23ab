/**
 * The kinds of evidence for an imported fact, strongest first. Weaker evidence only breaks ties.
 *
 * - `declared`: a resource type, route, trigger, traced call, or drawn arrow
 * - `address`: a host or URL in the component's own configuration
 * - `shape`: the rest of the graph, such as the start order
 * - `permission`: a role, a security group, or configuration that several components share
 * - `word`: a word in a name or label
 */
const evidenceKinds = ["declared", "address", "shape", "permission", "word"] as const;

export type EvidenceKind = (typeof evidenceKinds)[number];

/** Declared evidence has rank 0. */
export const rankOf = ({ evidenceKind = "declared" }: { readonly evidenceKind?: EvidenceKind }): number =>
  evidenceKinds.indexOf(evidenceKind);

/** Variables that give a site's own address. */
export const publicUrlNames = /FRONT|(?:EXTERNAL|PUBLIC|SITE|WEB|APP|CLIENT|ROOT)_?(?:BASE_)?UR[LI]|^BASE_URL/i;

/** The job of an item that serves no requests. `findSupportRoles` decides it. */
export type SupportRole =
  | "admin"
  | "agent"
  | "assets"
  | "attachedFirewall"
  | "code"
  | "control"
  | "dashboard"
  | "development"
  | "forwarder"
  | "host"
  | "maintenance"
  | "network"
  | "oneTime"
  | "operations"
  | "pipeline"
  | "redirect"
  | "registry"
  | "scheduler"
  | "schemas"
  | "stateLock"
  | "tests"
  | "toolData"
  | "unreferenced"
  | "volume";

/** Who can send requests to a component, according to its source. */
export interface Access {
  /**
   * `public`: the internet, or a published port. `private`: only its network. `none`: no caller, because it has no port,
   * address, or route.
   */
  readonly from: "public" | "private" | "none";
  /** The evidence, such as "proxy publishes port 443". */
  readonly reason: string;
  /** True if sources often leave such a listener open without meaning it for users: a host's port, or a default URL. */
  readonly isIncidental?: boolean;
}

export const isPublic = ({ access }: { readonly access?: Access | undefined }): boolean => access?.from === "public";

export const publicAccess = (reason: string, isIncidental = false): Access => ({
  from: "public",
  reason,
  isIncidental,
});

export const privateAccess: Access = {
  from: "private",
  reason: "The source declares no public listener",
  isIncidental: true,
};

export const noAccess: Access = { from: "none", reason: "It has no port or route" };
