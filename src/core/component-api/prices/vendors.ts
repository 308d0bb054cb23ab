import type { Vendor } from "#src/core/design/prices.ts";
import { choice, notSetChoice } from "#src/core/design/setting-builders.ts";
import type { Preset } from "../kind.ts";

export const vendor = choice({
  title: "Vendor",
  default: "not-stated",
  choices: [
    notSetChoice,
    { value: "aws", title: "AWS" },
    { value: "google-cloud", title: "Google Cloud" },
    { value: "azure", title: "Azure" },
    { value: "other", title: "Other" },
  ],
  help: "Selects the prices, unless the design has a price list. A machine or hosting implies its own vendor. Transfer between vendors is billed as internet egress.",
  group: "Cost",
  advanced: true,
});

/** Matches each vendor's name, and the products whose usual spelling omits it. */
const productNames: readonly (readonly [Vendor, RegExp])[] = [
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
export function vendorOfProduct(spelling: string): Vendor | undefined {
  return productNames.find(([, pattern]) => pattern.test(spelling))?.[0];
}

export function isVendor(value: unknown): value is Vendor {
  return productNames.some(([name]) => name === value);
}

/** Adds the vendor to a preset of a vendor's service, unless its settings already imply one. */
export function withVendor(preset: Preset): Preset {
  const name =
    "hosting" in preset.settings || "managedService" in preset.settings ? undefined : vendorOfProduct(preset.title);
  return name === undefined ? preset : { ...preset, settings: { ...preset.settings, vendor: name } };
}
