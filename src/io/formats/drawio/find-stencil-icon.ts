import awsResources from "../../logos/aws-resources.json" with { type: "json" };
import { findIconId, iconSetOf } from "../../logos/find-icon-id.ts";
import { everydayTitles } from "../../logos/icon-vocabulary.ts";
import { findGlyph } from "./glyphs.ts";
import { findIconName, libraryOf, sourceOf, stencilNameOf } from "./icon-words.ts";
import type { CellStyle } from "./style-table.ts";

/** Stencils whose names would find another icon or none. */
const stencilsByIcon: Readonly<Record<string, readonly string[]>> = {
  ...awsResources,
  "aws:AmazonEC2Instance": ["instance", "instance_with_cloudwatch", "optimized_instance"],
  "aws:AmazonManagedGrafana": ["managed_service_for_grafana"],
  "aws:AmazonOpenSearchService": ["elasticsearch_service"],
  "aws:AmazonSageMakerAI": ["sagemaker"],
  "aws:AmazonVPCEndpoints": ["endpoints"],
  "aws:AmazonVPCPeeringConnection": ["peering", "vpc_peering"],
  "aws:AmazonVPCRouter": ["router"],
  "aws:AWSAccount": ["group_account"],
  "aws:AWSCloudlogo": ["group_aws_cloud_alt"],
  "aws:AWSIAMIdentityCenter": ["single_sign_on"],
  "aws:AWSManagementConsole": ["management_console"],
  "aws:AWSPrivateLink": ["vpc_privatelink"],
  "aws:Client": ["illustration_desktop"],
  "aws:Database": ["generic_database"],
  "aws:Documents": ["documents"],
  "aws:ElasticLoadBalancingApplicationLoadBalancer": ["application_load_balancer"],
  "aws:ElasticLoadBalancingNetworkLoadBalancer": ["network_load_balancer"],
  "aws:Email": ["email_2"],
  "aws:Firewall": ["generic_firewall"],
  "aws:GenericApplication": ["generic_application", "application"],
  "aws:Server": ["traditional_server"],
  "aws:Servers": ["servers"],
  "aws:Users": ["users", "illustration_users"],
  "aws:VirtualprivatecloudVPC": ["group_vpc"],
  "azure:app-services": ["azure_website"],
  "azure:dns-zones": ["dns"],
  "azure:virtual-machine": ["virtual_machine", "virtual_machine_feature", "vm_linux"],
  "azure:web-application-firewall-policies-waf": ["web_app_firewall"],
};

/** By a key such as "aws:bucket". */
const iconsByStencil: ReadonlyMap<string, string> = new Map([
  ...Object.entries(stencilsByIcon).flatMap(([id, names]) =>
    names.map((name) => [`${iconSetOf(id)}:${name}`, id] as const),
  ),
  ["azure:cache_redis_product", "logos:redis"],
  ["gcp:google_cloud_platform", "logos:google-cloud"],
]);

export const isLinkedImage = (style: CellStyle): boolean => /^(?:https?:)?\/\//i.test(style.get("image") ?? "");

/** Words of file names that are also a logo's title. */
const genericTokens =
  /^(?:icons?|logos?|images?|img|png|svg|thumb|color|full|small|large|light|dark|original|plain|\d+)$/;

/** Returns the logo that the last two segments of a URL's path name. The host is usually only where the file is. */
function findLinkedLogo(url: string): string | undefined {
  const path = url
    .slice(0, 2000)
    .replace(/[?#].*/, "")
    .split("/")
    .slice(3);
  for (const segment of path.slice(-2).reverse()) {
    const tokens =
      segment
        .replace(/\.\w+$|%[\da-f]{2}/gi, " ")
        .toLowerCase()
        .match(/[a-z\d]+/g) ?? [];
    const words = tokens.filter((word) => word.length > 1 && !genericTokens.test(word));
    const distinct = words.filter((word) => !everydayTitles.has(word));
    const id = findIconId(words.join(" ")) ?? findIconId(distinct.join(" "), "tech");
    if (id !== null) return id;
  }
  return undefined;
}

/** AWS's two kinds of subnet have one stencil, in green or in blue. In red, it's a security group. */
function findSubnetIcon(color = ""): string | undefined {
  if (/^#(?:248814|7aa116)$/i.test(color)) return "aws:Publicsubnet";
  return /^#dd3522$/i.test(color) ? undefined : "aws:Privatesubnet";
}

function findListedIcon(library: string | undefined, name: string): string | undefined {
  const exact = `${library}:${name.toLowerCase()}`;
  // A variant has a suffix, and each EC2 instance type has its own stencil.
  const plain = exact.replace(/_?\d$|_alt$/, "").replace(/:(?:ec2_)?[a-z]+\d[a-z]*_instance$/, ":instance");
  return iconsByStencil.get(exact) ?? iconsByStencil.get(plain);
}

/** Returns the logo that a stencil's first word names, as in "github code". */
function findBrand(name: string): string | undefined {
  const id = findIconId(name.replace(/ .*/, ""));
  return id !== null && iconSetOf(id) === "tech" ? id : undefined;
}

/** Returns Plimsoll's icon for a stencil, or for an image that's named after a product. */
export function findStencilIcon(style: CellStyle): string | undefined {
  const source = sourceOf(style);
  if (source.endsWith(".group_security_group")) return findSubnetIcon(style.get("strokeColor"));
  if (isLinkedImage(style)) return findLinkedLogo(source);
  const name = stencilNameOf(style);
  if (name === "") return undefined;
  const fileName = source.replace(/\.(?:svg|png)$/, "").replace(/^.*[./]/, "");
  const library = libraryOf(style);
  const listed = findListedIcon(library, fileName);
  const words = findIconName(style);
  if (listed !== undefined || words === undefined) return listed;

  const set = (["aws", "azure", "gcp"] as const).find((each) => each === library);
  // Only these libraries have the same general symbols as Plimsoll's sets. Elsewhere, a product would pass for one.
  const isSameSet = set === "aws" || source.includes("/azure2/");
  if (!isSameSet && findGlyph(name, "whole") !== undefined) return undefined;
  if (words === "server" || words === "device") return undefined;
  const found = (set && findIconId(fileName, set)) ?? findIconId(words, set) ?? undefined;
  const isMiss = found === undefined || found === "azure:code";
  return (isMiss && set !== undefined ? findBrand(name) : undefined) ?? found;
}
