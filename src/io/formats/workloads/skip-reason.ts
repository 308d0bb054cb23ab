import { parseImageName } from "./image-name.ts";
import { joinCommand, type Workload } from "./workload.ts";

/** Matches any of the terms between hyphens. */
const words = (alternatives: string): RegExp =>
  new RegExp(`(?:^|-)(?:${alternatives.replace(/\s+/g, "|")})\\d*(?:-|$)`);

/** Each pattern is matched against the workload's name and its image's name. */
const tools: readonly (readonly [reason: string, pattern: RegExp])[] = [
  [
    "Admin tool",
    words(`adminer pgadmin pgweb pghero phpmyadmin cloudbeaver dbgate mongo-express mongoku redis-commander
      redis-?insight kafdrop kafka-?ui kafka-manager kowl akhq control-center redpanda-console flower bull-board cerebro
      dejavu elastichq attu dynamodb-admin portainer dozzle swagger-(?:ui|editor) admin-tools temporal-(?:ui|web)
      prisma-studio kubernetes-dashboard`),
  ],
  [
    "Development tool",
    words(`mailhog mailpit maildev mailcatcher smtp4dev inbucket storybook ngrok stripe-cli devcontainer playwright
      cypress`),
  ],
  [
    "Maintenance tool",
    words(`watchtower autoheal certbot acme-companion letsencrypt docker-gen socket-proxy ofelia cert-manager
      external-dns`),
  ],
  [
    "Telemetry agent",
    words(`(?:node|postgres(?:ql)?|mysqld?|redis|mongodb|kafka|rabbitmq|nginx|blackbox|elasticsearch|memcached|statsd|jmx|dcgm|prometheus|metrics)-exporter
      cadvisor kube-state-metrics metrics-server (?:datadog|dd|newrelic|instana)-agent`),
  ],
];

const oneTimeNames =
  /(?:^|-)(?:migrat(?:e|ions?|or)|init|initdb|initializer|setup|seed(?:er|s)?|bootstrap|fixtures|flyway|liquibase|create-?(?:buckets?|topics?|db|tables?|users?))(?:-(?:db|data|database|job|runner|schema|topics?|kafka|minio|mongo|postgres))?$|^(?:init|setup|wait-for)-/;
const testNames = /^(?:(?:unit|integration|e2e)-)?tests?(?:-runner)?$|^(?:e2e|sut|lint)$|-tests$/;
const oneTimeCommands =
  /(?:\b(?:db:)?migrate(?: (?:deploy|up|--[\w-]+))*|upgrade head|\bdb (?:upgrade|init|seed)|db:(?:seed|prepare|setup))["' ]*$/;
const oneTimeImages = /^(?:flyway|liquibase|migrate|dbmate|mc|aws-cli)$/;

const toSlug = (text: string): string => text.slice(0, 200).toLowerCase().replace(/[_. ]/g, "-");

/** Returns the reason that a workload isn't on a request path, or undefined if it might be. */
export function findSkipReason(workload: Workload): string | undefined {
  if (workload.isExported === true || workload.skipped !== undefined) return workload.skipped;
  if (workload.kind !== undefined) return undefined;
  const name = toSlug(workload.name);
  const image = parseImageName(workload.image ?? "");
  const tool = tools.find(([, pattern]) => pattern.test(name) || pattern.test(toSlug(image.name)));
  if (tool !== undefined) return tool[0];
  if (/^(?:redpandadata|vectorized)\/console$/.test(image.path)) return "Admin tool";
  if (workload.ports.length > 0) return undefined;
  if (testNames.test(name)) return "Runs tests";
  const command = joinCommand(workload);
  const isOneTime =
    oneTimeNames.test(name) || oneTimeImages.test(image.name) || oneTimeCommands.test(command.slice(-100));
  return isOneTime ? "Runs once and exits" : undefined;
}
