import { anyTerm, controlTools, toTermText } from "#src/analysis/inference/names/control-tools.ts";
import { productsIn } from "#src/analysis/inference/names/parse-name.ts";
import { isBackingKind } from "#src/analysis/inference/sketch.ts";
import { hasTier, isBackingService } from "#src/analysis/inference/tiers.ts";
import { rankOf } from "../evidence.ts";
import type { FlowNode } from "./flow-graph.ts";

/** Something that builds, runs, or watches a system, and serves none of its users' requests. */
export interface PlatformTool {
  readonly reason: string;
  readonly names: RegExp;
}

const defineTool = (reason: string, terms: string): PlatformTool => ({ reason, names: anyTerm(terms) });

/** A name that matches several tools is the first of them. */
export const platformTools = {
  control: { reason: "Scales, secures, or configures the system", names: controlTools },
  volume: defineTool(
    "Volume of another component",
    "pvcs? ^pv pv$ persistent-volumes?(?:claim)? ^volume volumes?$ storage-class",
  ),
  agent: defineTool(
    "Telemetry agent",
    `(?:node|nginx|blackbox|statsd|jmx|dcgm|prometheus|metrics|mysqld)-exporter ^alloy$ cadvisor metrics-server
    (?:datadog|dd|newrelic|instana|grafana|cloudwatch|elastic)-agent`,
  ),
  admin: defineTool(
    "Admin tool",
    `grafana kibana adminer pgadmin pgweb pghero phpmyadmin cloudbeaver dbgate mongo-express mongoku redis-insight kafdrop
    kafka-ui kowl akhq ^(?:cp-enterprise-)?control-center flower$ bull-board cerebro dejavu elastichq attu portainer dozzle
    swagger-(?:ui|editor) admin-tools temporal-(?:ui|web) prisma-studio (?:kubernetes|k8s|traefik)-dashboard kiali
    redpanda(?:data)?-console vectorized-console uptime-kuma`,
  ),
  development: defineTool(
    "Development tool",
    `mailhog mailpit maildev mailcatcher smtp4dev inbucket storybook ngrok stripe-cli devcontainer playwright$ cypress sonarqube
    sonar-scanner qodana codeclimate semgrep eslint rubocop phpstan golangci-lint`,
  ),
  code: defineTool(
    "Code or packaging",
    `^(?:shared|common)-(?:packages?|lib(?:s|rary|raries)?|code|modules?|types|utils)$
    ^(?:docker-(?:compose(?:-ya?ml)?|file)|helm(?:-charts?)?|kubectl|systemd|supervisord|(?:mono|turbo)repo|webpack|maven|gradle)$
    ^(?:unit|e2e|integration)-tests$`,
  ),
  delivery: defineTool(
    "Builds or deploys the system",
    `ci-cd ^ci$ github-actions? gitlab-(?:ci|runner) jenkins circle-ci travis-ci argo-cd flux-cd spinnaker tekton
    code-(?:build|deploy|pipeline|commit) cloud-(?:build|deploy|formation) azure-(?:devops|pipelines)
    (?:build|deploy(?:ment)?|release|ci)-pipeline terraform-state (?:terraform|cdk|pulumi|ansible)(?:-(?:cloud|config\\w*|modules?|iac|apply))?$`,
  ),
  maintenance: defineTool(
    "Maintenance tool",
    `watchtower autoheal acme-companion docker-gen socket-proxy ofelia reloader velero bastion jump-(?:box|host|server)
    (?:load-balancer|alb-ingress|csi|snapshot|kustomize|helm)-controller csi-(?:node|driver) ^(?:aws|amazon|cloud)-iam ecr acr ghcr
    (?:container|artifact|docker|image)-registry docker-hub cloud-trail guard-duty security-hub systems-manager cost-explorer
    ^(?:aws|azure)-(?:backup|budgets|config|policy) ^health-checks?$`,
  ),
  schemas: defineTool("Clients cache its schemas", "schema-registry"),
  /** An application's own components can have these names too. */
  possible: defineTool(
    "Maintenance tool",
    `(?:backup|snapshot)s?(?:-(?:job|cron))*$ (?<=.)operator$ provisioner$ control-plane kube-api-server
    (?:k8s|kubernetes)-api core-dns`,
  ),
};

const toolingData = anyTerm("(?:tf|terraform)-state logs? artifacts? code-pipeline alarms? backups?");
const companion = /-(?:(exporter)|ui|gui|admin|console|commander|manager|browser|insight|dashboards?)$/;
const clusterFrames = anyTerm("^kube-system (?:flux|gatekeeper|longhorn|calico|metallb)-system ^cert-manager ^keda");
const pipelineFrames = anyTerm("ci cicd ^argo-cd$ (?:build|deploy\\w*|release)-pipeline");
/** Labels of the arrows to a tool. */
const supplyLabel = /^\W*(?:acme|(?:http|dns)-01|(?:request|renew)s? (?:\w+ )?cert|cert\w* renewal|envFrom)/i;
/** Labels of the arrows from a tool. */
const managementLabel =
  /^\W*(?:(?:auto.?)?scal(?:es?|ing)|deploys?|provisions?|reconciles|manages$|backs up|mounted|ssh)\b|\b(?:issue|renew|rotate|inject)s? (?:\w+ )?(?:cert|tls|secret)|\b(?:tls|ssl) cert/i;

export const namesBackingProduct = (text: string): boolean => productsIn(text).some(({ kind }) => isBackingKind(kind));

function findByName(text: string): PlatformTool | undefined {
  const [suffix, exporter] = companion.exec(text) ?? [];
  if (suffix && namesBackingProduct(text.split("-").at(-2) ?? "")) return platformTools[exporter ? "agent" : "admin"];
  return Object.values(platformTools).find(({ names }) => names.test(text));
}

/** Returns the tool that a component's software, name, group, or connection labels suggest. */
export function findPlatformTool(node: FlowNode, groupName = ""): PlatformTool | undefined {
  const { name, software = "", access, kind, kindGuess, schedule } = node.component;
  // An export states its types, and a schedule has its own traffic.
  if (schedule || (!access && kind && !kindGuess)) return undefined;
  // A deployed balancer or database is often named after the tool that it serves.
  const isResource = access && (node.tier === "router" || (isBackingService(node) && node.outgoing.length === 0));
  // Only a route or an address shows that requests use such a bucket or topic.
  const isUnused =
    isResource &&
    /object-storage|pub-sub/.test(node.kind) &&
    node.incoming.every(({ connection }) => rankOf(connection) > 1);
  if (isUnused && toolingData.test(toTermText(`${name} ${node.component.key}`)))
    return { reason: "Only used for deployment or monitoring", names: toolingData };
  const texts = [software, isResource ? "" : name].map(toTermText);
  const group = toTermText(groupName);
  if (pipelineFrames.test(group)) return platformTools.delivery;
  const named = texts.map(findByName).find(Boolean);
  if (named || hasTier(node, "router", "telemetry")) return named;
  const isLeaf = node.outgoing.length === 0;
  const [lines, label] = isLeaf ? [node.incoming, supplyLabel] : [node.outgoing, managementLabel];
  const isLabeled = lines.length > 0 && lines.every(({ connection }) => label.test(connection.label ?? ""));
  if (isLabeled) return isLeaf ? platformTools.control : platformTools.possible;
  if (/control-plane|master-node/.test(group)) return platformTools.possible;
  // A deployed "iam" is the team's own service.
  return clusterFrames.test(group) || (!access && texts.includes("iam")) ? platformTools.control : undefined;
}
