import type { Change } from "#src/core/design/change.ts";
import type { Seller, Vendor } from "#src/core/design/prices.ts";
import { choice, costGroup, notSetChoice } from "#src/core/design/setting-builders.ts";
import type { Preset } from "../kind.ts";

export const vendor = choice({
  title: "Vendor",
  default: "not-stated",
  choices: [
    notSetChoice,
    { value: "aws", title: "AWS" },
    { value: "google-cloud", title: "Google Cloud" },
    { value: "azure", title: "Azure" },
    { value: "cloudflare", title: "Cloudflare" },
    { value: "other", title: "Other" },
  ],
  help: "Selects the prices, unless the design has a price list. A machine, a hosting, or a provider group implies a vendor. Other uses the big clouds' prices as a substitute. Transfer between vendors is billed as internet egress.",
  group: costGroup,
  advanced: true,
});

/** Matches each vendor's name, and the products whose usual spelling omits it. */
const productNames: readonly (readonly [Seller, RegExp])[] = [
  ["cloudflare", /\b(?:cloudflare|workers kv|hyperdrive)\b/i],
  [
    "azure",
    /\b(?:azure|cosmos db|front door|service bus|event (?:hubs|grid)|key vault|adls|storage account|function app|durable functions|traffic manager|log analytics|app(?:lication)? (?:gateway|insights)|appgw)\b/i,
  ],
  [
    "google-cloud",
    /\b(?:google|gcp|gc[ef]|gclb|fire(?:base|store)|big(?:query|table)|(?:app|compute) engine|media cdn|cloud (?:run|tasks|nat|armor|logging|monitoring|datastore|filestore|pub\/sub))\b/i,
  ],
  [
    "aws",
    /\b(?:aws|amazon|s3|glacier|dynamodb|cloud(?:front|watch|trail)|lambda|[aen]lb|(?:application|network|elastic) load balanc\w+|route 53|sqs|sns|kinesis|firehose|eventbridge|secrets manager|ebs|efs)\b/i,
  ],
];

/** Returns the vendor of a product, as the name table or a preset's title spells it. */
export function vendorOfProduct(spelling: string): Seller | undefined {
  return productNames.find(([, pattern]) => pattern.test(spelling))?.[0];
}

export function isSeller(value: unknown): value is Seller {
  return productNames.some(([name]) => name === value);
}

export function isVendor(value: unknown): value is Vendor {
  return isSeller(value) && value !== "cloudflare";
}

/** Hosts that have no price list. The name of a group or a component can say that it runs on one. */
const otherHosts = namesOf(`Hetzner, OVH, OVHcloud, Scaleway, DigitalOcean, Linode, Vultr, Contabo, IONOS, Alibaba,
  Oracle Cloud, IBM Cloud, Heroku, Fly.io, Vercel, Netlify, Supabase, On-prem, On-premise, On-premises`);

/** Hosted products that have no price list, as the name table spells them. */
const otherProducts = namesOf(`Backblaze, Wasabi, Tigris, Neon, Turso, PlanetScale, Crunchy Bridge, Upstash, Render,
  Railway, Droplet, NodeBalancer, Fly Proxy, Deno Deploy, Deno KV, Durable Objects, Akamai, Fastly, QStash, CloudAMQP,
  Confluent, Astra DB, Databricks, MotherDuck, Datadog, New Relic, Splunk, Sumo Logic, Grafana Cloud, NS1, DNSimple`);

type NamePatterns = readonly (readonly [name: string, pattern: RegExp])[];

function namesOf(list: string): NamePatterns {
  return list.split(/,\s+/).map((name) => {
    const words = name.replace(/[ .-]|(?<=[a-z])(?=[A-Z])/g, "[ ._-]?");
    return [name, new RegExp(`(?<![a-z])${words}(?![a-z])`, "i")];
  });
}

function findName(names: NamePatterns, text: string): string | undefined {
  return names.find(([, pattern]) => pattern.test(text))?.[0];
}

/** Returns the host without a price list that a text names, such as "Hetzner". */
export function otherHostIn(text: string): string | undefined {
  return findName(otherHosts, text);
}

/** Returns the host or hosted product without a price list that a text names. */
export function otherVendorIn(text: string): string | undefined {
  return otherHostIn(text) ?? findName(otherProducts, text);
}

/** Returns true if a new name implies another vendor, which changes the prices of a group's components. */
export function changesVendor({ nodes }: Change): boolean {
  const vendorIn = (name = ""): string | undefined => otherHostIn(name) ?? vendorOfProduct(name);
  return (nodes?.records ?? []).some(
    ({ before, after }) => before?.name !== after?.name && vendorIn(before?.name) !== vendorIn(after?.name),
  );
}

/** Adds the vendor to a preset of a vendor's service, unless its settings already imply one. */
export function withVendor(preset: Preset): Preset {
  const name =
    "hosting" in preset.settings || "managedService" in preset.settings ? undefined : vendorOfProduct(preset.title);
  return name === undefined ? preset : { ...preset, settings: { ...preset.settings, vendor: name } };
}
