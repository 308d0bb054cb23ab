import { describe, expect, test } from "vitest";
import { catalog } from "#library/catalog.ts";
import { palettes } from "#src/analysis/appearance/palette.ts";
import { providerOf, providerStyleOf, providers } from "#src/analysis/appearance/provider-style.ts";
import type { Design, DesignNode } from "#src/core/design/document.ts";
import { emptyDesign } from "#src/core/design/empty-design.ts";
import { indexById } from "#src/core/util/collections.ts";
import { required } from "#src/core/util/required.ts";
import { drawDiagram } from "../svg/render-svg.ts";
import { allLogos } from "./all-logos.ts";
import { iconIdOf } from "./find-logo.ts";
import { abbreviations } from "./icon-vocabulary.ts";
import { importLogos } from "./import-logos.ts";
import { iconTitles } from "./logo-index.ts";
import { serviceIconOf } from "./provider-services.ts";
import { searchIcons } from "./search-icons.ts";

type Item = string | Partial<DesignNode>;

/** Nests each item in the one before it. A string is the name of a boundary, which is what the container tool draws. */
function nest(...items: readonly Item[]): { readonly design: Design; readonly node: DesignNode } {
  const nodes = items.map(
    (item, depth): DesignNode => ({
      id: `n${depth}`,
      kind: "boundary",
      position: { x: 24, y: 40 },
      size: { width: 900 - 100 * depth, height: 900 - 100 * depth },
      ...(depth > 0 && { parent: `n${depth - 1}` }),
      ...(typeof item === "string" ? { name: item } : item),
    }),
  );
  return { design: { ...emptyDesign(), nodes: indexById(nodes) }, node: required(nodes.at(-1), "innermost item") };
}

function iconOf(...items: readonly Item[]): string | null {
  const { design, node } = nest(...items);
  return iconIdOf(node, required(catalog.get(node.kind), "type"), design);
}

test.each<[readonly Item[], string | undefined]>([
  [["AWS Cloud", "VPC", "Team"], "aws"],
  [["AWS Cloud", "Backup (GCP)", "Team"], "gcp"],
  [[{ name: "Production", icon: "azure:subscriptions" }, "Team"], "azure"],
  [[{ name: "Head office", icon: "aws:Corporatedatacenter" }, "Team"], undefined],
  [["AWS Cloud", "On-premises", "Team"], undefined],
  [["AWS to Azure migration", "Team"], undefined],
  [["Google Workspace", "Team"], undefined],
  [["Laws", { kind: "serverless-function", name: "AWS Lambda" }], undefined],
])("the innermost of %j has the provider %s", (items, provider) => {
  const { design, node } = nest(...items);
  expect(providerOf(design, node)).toBe(provider);
});

describe("a container in a provider", () => {
  test.each<[readonly Item[], string | undefined, string | null]>([
    [["AWS Cloud"], "grey solid", "aws:AWSCloud"],
    [["AWS", "Prod account"], "red solid", "aws:AWSAccount"],
    [["AWS", "us-east-1"], "teal dashed", "aws:Region"],
    [["AWS", { kind: "region", name: "Ireland" }], "teal dashed", "aws:Region"],
    [["AWS", "us-east-1a"], "blue dashed", null],
    [["Prod VPC (AWS)"], "violet solid", "aws:VirtualprivatecloudVPC"],
    [["AWS", "Public subnet"], "green solid", "aws:Publicsubnet"],
    [
      ["AWS", { kind: "network", name: "Public subnet", settings: { access: "private" } }],
      "teal solid",
      "aws:Privatesubnet",
    ],
    [["AWS", "VPC", { kind: "network", name: "Data" }], "teal solid", "aws:Privatesubnet"],
    [["AWS", "Auto Scaling group"], "orange dashed", "aws:AutoScalinggroup"],
    [["AWS", "AWS Lambda"], undefined, "aws:AWSLambda"],
    [["AWS", "Account service"], undefined, null],
    [["Azure", "East US 2"], "grey solid", "azure:location"],
    [["Azure", "Hub VNet"], "blue dashed", "azure:virtual-networks"],
    [["Google Cloud Platform"], "blue solid", "logos:google-cloud"],
    [["Google Cloud", "us-central1-a"], "orange solid", null],
    [["VPC"], undefined, null],
  ])("%j is %s, with the icon %s", (items, line, icon) => {
    const { design, node } = nest(...items);
    const style = providerStyleOf(design, node);
    expect(style && `${style.color} ${style.dash}`).toBe(line);
    expect(iconOf(...items)).toBe(icon);
  });

  test.each(["AWS", "Azure", "GCP"])("in %s has only icons that exist", (cloud) => {
    const names = [cloud, "Project", "Resource group", "Region", "VPC", "Subnet", "DMZ", "Security group", "ASG"];
    expect(names.flatMap((name) => iconOf(cloud, name) ?? []).filter((id) => !iconTitles.has(id))).toEqual([]);
  });

  test("keeps the color, dash, and icon that the user chose", () => {
    const { tealInk, redInk } = palettes.light;
    const draw = (region: Partial<DesignNode>): string =>
      drawDiagram(nest("AWS", { name: "us-east-1", ...region }).design, catalog, null, {
        theme: "light",
        logos: allLogos,
      }).body;
    const dashedIn = (ink: string): RegExp => new RegExp(`stroke="${ink}"[^>]*stroke-dasharray`);
    expect(draw({})).toMatch(dashedIn(tealInk));
    expect(draw({})).toContain("#logo-aws-Region");
    expect(draw({ highlight: "red" })).toMatch(dashedIn(redInk));
    expect(draw({ dash: "solid" })).not.toMatch(dashedIn(tealInk));
    expect(draw({ icon: "none" })).not.toContain("#logo-aws-Region");
  });

  test("keeps its author's look if it's imported", () => {
    const items: readonly Item[] = ["AWS", { name: "VPC", outline: "rectangle" }];
    const { design, node } = nest(...items);
    expect([providerStyleOf(design, node), iconOf(...items)]).toEqual([undefined, null]);
  });
});

describe("a component in a provider", () => {
  test.each([
    ["AWS", "nat-gateway", "NAT gateway", "aws:AmazonVPCNATGateway"],
    ["AWS", "queue", "Order events", "aws:AmazonSimpleQueueService"],
    ["AWS", "relational-database", "Database", "aws:AmazonRDS"],
    ["AWS", "internet-gateway", "Transit gateway", "aws:AWSTransitGateway"],
    ["AWS", "pub-sub", "Pub/Sub", "aws:AmazonSimpleNotificationService"],
    ["AWS", "relational-database", "Postgres", "logos:postgresql"],
    ["AWS", "cache", "Dragonfly", null],
    ["AWS", "data-warehouse", "BigQuery", "gcp:big-query"],
    ["GCP", "load-balancer", "Application Load Balancer", "gcp:cloud-load-balancing"],
    ["GCP", "secrets-store", "KMS", "gcp:key-management-service"],
    ["GCP", "object-storage", "S3", "aws:AmazonSimpleStorageService"],
    ["GCP", "service", "Billing", null],
    ["GCP", "service", "API", null],
    ["Azure", "undecided", "Bastion", "azure:bastions"],
    ["Azure", "service", "Reservations", null],
  ])("in %s, a %s named %j has the icon %s", (cloud, kind, name, icon) => {
    expect(iconOf(cloud, "VPC", { kind, name })).toBe(icon);
  });

  test("has its icon downloaded with the design", async () => {
    const logos = await importLogos(nest("Azure", { kind: "queue", name: "Jobs" }).design);
    expect([...logos.keys()].sort()).toEqual(["azure:azure-a", "azure:azure-service-bus"]);
  });

  test("every service and abbreviation has an icon", () => {
    const services = [...catalog.keys()].flatMap((kind) =>
      providers.flatMap((provider) => serviceIconOf(kind, provider) ?? []),
    );
    expect([...services, ...Object.keys(abbreviations)].filter((id) => !iconTitles.has(id))).toEqual([]);
  });
});

describe("icon search", () => {
  test.each([
    ["k8s", undefined, "logos:kubernetes"],
    ["gcs", undefined, "gcp:cloud-storage"],
    ["acr", "aws", "azure:container-registries"],
    ["ecr", undefined, "aws:AmazonElasticContainerRegistry"],
    ["nsg", undefined, "azure:network-security-groups"],
    ["vpc nat", undefined, "aws:AmazonVPCNATGateway"],
    ["nat gateway", undefined, "aws:AmazonVPCNATGateway"],
    ["nat gateway", "gcp", "gcp:cloud-nat"],
    ["nats", "aws", "logos:nats-icon"],
    ["kms", "gcp", "gcp:key-management-service"],
    ["kms", "aws", "aws:AWSKeyManagementService"],
    ["aws lb", undefined, "aws:ElasticLoadBalancing"],
    ["cloud watch", undefined, "aws:AmazonCloudWatch"],
    ["dyn", undefined, "aws:AmazonDynamoDB"],
  ] as const)("%j in the provider %s starts with %s", (query, provider, id) => {
    expect(searchIcons(query, "all", provider)[0]?.id).toBe(id);
  });

  test("doesn't match inside a word", () => {
    expect(searchIcons("ubernetes", "all")).toEqual([]);
  });
});
