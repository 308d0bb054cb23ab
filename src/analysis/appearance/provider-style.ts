import { kindDirectory } from "#library/catalog.ts";
import { parseName } from "#src/analysis/inference/names/parse-name.ts";
import { otherHostIn } from "#src/core/component-api/prices/vendors.ts";
import type { Design, DesignNode } from "#src/core/design/document.ts";
import { ancestorsOf } from "#src/core/design/queries.ts";
import type { Style } from "#src/core/design/style/style.ts";
import { lookUpAll } from "#src/core/util/collections.ts";
import { memoize } from "#src/core/util/memoize.ts";

export const providers = ["aws", "azure", "gcp"] as const;

/** A cloud that has its own icons and conventions for diagrams. */
export type Provider = (typeof providers)[number];

const providerNames: Readonly<Record<Provider, RegExp>> = {
  aws: /\b(?:aws|amazon (?:web services|cloud|vpc))\b/i,
  azure: /\bazure\b/i,
  gcp: /\b(?:gcp|google cloud)\b/i,
};

/** The AWS set also has general symbols, such as a data center, which don't stand for AWS. */
const providerIcons: Readonly<Record<Provider, RegExp>> = {
  aws: /^aws:(?:AWS|Amazon|Region|Virtual|\w+subnet)/,
  azure: /^azure:|^logos:microsoft-azure$/,
  gcp: /^gcp:|^logos:google-cloud$/,
};

/** Returns the only provider that a name mentions. */
export function providerNamedIn(name: string): Provider | undefined {
  const named = providers.filter((provider) => providerNames[provider].test(name.replaceAll("_", " ")));
  return named.length === 1 ? named[0] : undefined;
}

/** "other" is a host such as a data center, whose contents don't belong to a cloud around it. */
const ownProviderOf = memoize(({ name = "", icon = "" }: DesignNode): Provider | "other" | undefined => {
  const named = providerNamedIn(name) ?? (otherHostIn(name) === undefined ? undefined : "other");
  return named ?? providers.find((provider) => providerIcons[provider].test(icon));
});

const containersAround = (design: Design, { parent }: DesignNode): readonly DesignNode[] =>
  parent === undefined ? [] : lookUpAll(design.nodes, [parent, ...ancestorsOf(design, parent)]);

/** Returns the provider of the nearest container that names or shows one. A container is the nearest to itself. */
export function providerOf(design: Design, node: DesignNode): Provider | undefined {
  const own = kindDirectory.isContainer(node.kind) ? ownProviderOf(node) : undefined;
  const nearest = own ?? containersAround(design, node).map(ownProviderOf).find(Boolean);
  return nearest === "other" ? undefined : nearest;
}

type ContainerRole =
  | "cloud"
  | "account"
  | "resourceGroup"
  | "region"
  | "zone"
  | "network"
  | "subnet"
  | "publicSubnet"
  | "securityGroup"
  | "scalingGroup";

const rolesByKind: ReadonlyMap<string | null, ContainerRole> = new Map([
  ["provider", "cloud"],
  ["region", "region"],
  ["availability-zone", "zone"],
  ["network", "network"],
  ["security-group", "securityGroup"],
]);

/** Groups that vendors draw in their own way, but that have no component type. */
const rolesByName: readonly (readonly [ContainerRole, RegExp])[] = [
  ["account", /\b(?:account|subscription|project)\b(?! (?:service|team)s?\b)/i],
  ["resourceGroup", /\bresource group\b|^rg-/i],
  ["scalingGroup", /\b(?:auto ?scaling|asg|scale set|instance group)\b/i],
  ["securityGroup", /\bnsg\b/i],
  // Azure names its regions in words, as in "East US 2", "westeurope", and "UK South".
  ["region", /^(?:(?:north|south|east|west|central) ?)+(?:us|europe|asia|india) ?\d?\b/i],
  [
    "region",
    /^(?:uk|uae|japan|korea|australia|canada|brazil|france|germany|sweden) ?(?:north|south|east|west|central)/i,
  ],
];

/** A boundary is what the container tool draws, so its name says what it stands for. */
const ownRoleOf = memoize(({ kind, name = "", settings }: DesignNode): ContainerRole | undefined => {
  const { containerKind, decidedBy, words } = parseName(name);
  // "AWS Lambda" stands for the product.
  const namedKind = decidedBy?.nameClass === "product" ? null : containerKind;
  const role = rolesByKind.get(kind === "boundary" ? namedKind : kind);
  if (role === undefined || role === "cloud") return rolesByName.find(([, pattern]) => pattern.test(name))?.[0] ?? role;
  if (role !== "network") return role;
  const isSubnet = words.has("subnet") || words.has("subnets") || words.has("dmz");
  if (!isSubnet && (words.has("vpc") || words.has("vnet"))) return "network";
  const access = settings?.["access"] ?? (words.has("public") || words.has("dmz") ? "public" : "private");
  if (access === "public") return "publicSubnet";
  return isSubnet ? "subnet" : "network";
});

function roleOf(design: Design, container: DesignNode): ContainerRole | undefined {
  const role = ownRoleOf(container);
  const isInNetwork = containersAround(design, container).some((outer) => ownRoleOf(outer) === "network");
  return role === "network" && isInNetwork ? "subnet" : role;
}

/** The defaults for a container. Whatever the user chose outranks them. */
export interface ProviderStyle extends Required<Style<"color" | "dash">> {
  readonly icon?: string;
  /** If true, an icon that the name selects comes first, as in "AWS Organizations". */
  readonly isIconWeak?: boolean;
  readonly isFilled?: boolean;
}

const azureSubnet: ProviderStyle = { color: "grey", dash: "dotted", icon: "azure:subnet", isFilled: true };
const googleSubnet: ProviderStyle = { color: "violet", dash: "solid", isFilled: true };

/**
 * Each color is the style color nearest to the vendor's, so that it has enough contrast in both themes. AWS draws
 * outlines (the groups of its Architecture Icons), and Google fills areas (the zones of its diagram kit). Microsoft
 * publishes only icons, so Azure's lines are those that its reference architectures commonly use.
 */
const providerStyles: Readonly<Record<Provider, Partial<Record<ContainerRole, ProviderStyle>>>> = {
  aws: {
    cloud: { color: "grey", dash: "solid", icon: "aws:AWSCloud", isIconWeak: true },
    account: { color: "red", dash: "solid", icon: "aws:AWSAccount" },
    region: { color: "teal", dash: "dashed", icon: "aws:Region" },
    zone: { color: "blue", dash: "dashed" },
    network: { color: "violet", dash: "solid", icon: "aws:VirtualprivatecloudVPC" },
    subnet: { color: "teal", dash: "solid", icon: "aws:Privatesubnet", isFilled: true },
    publicSubnet: { color: "green", dash: "solid", icon: "aws:Publicsubnet", isFilled: true },
    securityGroup: { color: "red", dash: "solid" },
    scalingGroup: { color: "orange", dash: "dashed", icon: "aws:AutoScalinggroup" },
  },
  azure: {
    cloud: { color: "blue", dash: "solid", icon: "azure:azure-a", isIconWeak: true },
    account: { color: "yellow", dash: "solid", icon: "azure:subscriptions" },
    resourceGroup: { color: "grey", dash: "dashed", icon: "azure:resource-groups" },
    region: { color: "grey", dash: "solid", icon: "azure:location" },
    zone: { color: "grey", dash: "dashed" },
    network: { color: "blue", dash: "dashed", icon: "azure:virtual-networks" },
    subnet: azureSubnet,
    publicSubnet: azureSubnet,
    securityGroup: { color: "blue", dash: "dotted", icon: "azure:network-security-groups" },
    scalingGroup: { color: "grey", dash: "dashed", icon: "azure:vm-scale-sets" },
  },
  gcp: {
    cloud: { color: "blue", dash: "solid", icon: "logos:google-cloud", isIconWeak: true },
    account: { color: "grey", dash: "solid", icon: "gcp:project", isFilled: true },
    region: { color: "grey", dash: "solid", isFilled: true },
    zone: { color: "orange", dash: "solid", isFilled: true },
    network: { color: "blue", dash: "solid", icon: "gcp:virtual-private-cloud", isFilled: true },
    subnet: googleSubnet,
    publicSubnet: googleSubnet,
    securityGroup: { color: "red", dash: "solid", icon: "gcp:cloud-firewall-rules", isFilled: true },
    scalingGroup: { color: "green", dash: "solid", icon: "gcp:compute-engine", isFilled: true },
  },
};

/** Returns how its provider draws a container. An imported outline keeps its author's style. */
export function providerStyleOf(design: Design, node: DesignNode): ProviderStyle | undefined {
  if (!kindDirectory.isContainer(node.kind) || node.outline !== undefined) return undefined;
  const provider = providerOf(design, node);
  const role = provider && roleOf(design, node);
  // A provider such as "Cloudflare" isn't the cloud that it's drawn in.
  if (role === "cloud" && ownProviderOf(node) === undefined) return undefined;
  return provider && role && providerStyles[provider][role];
}
