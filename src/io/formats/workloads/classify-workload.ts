import { catalog } from "#library/catalog.ts";
import { splitWords } from "#src/core/component-api/names/name-table.ts";
import { parseName } from "#src/core/inference/names/parse-name.ts";
import { resolveKind } from "#src/io/import/resolve-kind.ts";
import { omitUndefined } from "./collections.ts";
import { parseImageName, productOfImage } from "./image-name.ts";
import { findSkipReason } from "./skip-reason.ts";
import { joinCommand, type SourceText, type Workload } from "./workload.ts";

/** The position of a workload on a request path, which decides the connections that make sense for it. */
export type Tier = "client" | "router" | "frontend" | "app" | "worker" | "broker" | "store" | "platform" | "telemetry";

export interface Classification {
  kind: string;
  tier: Tier;
  readonly product?: string;
  readonly hints: readonly string[];
  /** Set if the workload takes messages from a broker. */
  readonly consumerEvidence?: SourceText;
  readonly skipped?: string;
}

const kindsByTier: readonly (readonly [Tier, RegExp])[] = [
  ["client", /^client$/],
  ["telemetry", /^(?:monitoring|log-pipeline)$/],
  ["router", /^(?:reverse-proxy|load-balancer|api-gateway|cdn|firewall)$/],
  ["worker", /^(?:worker|stream-processor|task-scheduler)$/],
  ["app", /^(?:service|web-server|serverless-function|websocket-gateway|authentication-service|saga-orchestrator)$/],
];

export function tierOfKind(kind: string): Tier {
  const tier = kindsByTier.find(([, pattern]) => pattern.test(kind))?.[0];
  const { role, category } = catalog.get(kind) ?? {};
  if (tier !== undefined || role === "broker") return tier ?? "broker";
  return category === "data" || kind === "cache" ? "store" : "platform";
}

/** Commands that run a background process from the same image as the application. */
const backgroundCommands: readonly (readonly [pattern: RegExp, kind: string, process: string, product?: string])[] = [
  [/\bcelery\b.* worker\b|celery-?worker/, "worker", "a Celery worker", "Celery"],
  [/\bcelery\b.* beat\b|celery-?beat/, "task-scheduler", "Celery beat", "Celery beat"],
  [/\bsidekiq\b/, "worker", "Sidekiq", "Sidekiq"],
  [/\b(?:rq ?worker|dramatiq|huey|arq|taskiq|resque|good_job|solid_queue)\b/, "worker", "a job worker"],
  [/\b(?:queue:(?:work|listen)|horizon|messenger:consume|jobs:work)\b/, "worker", "a queue worker"],
  [
    /(?:^|[ /:])(?:schedule:(?:work|run)|scheduler|crond?|supercronic)(?:\.\w+)?(?: |$)/,
    "task-scheduler",
    "a scheduler",
  ],
  [/(?:^|[ /:._])(?:worker|consumer?)(?:\.\w+)?(?: |$)/, "worker", "a worker command"],
];

const loadGenerators =
  /\b(?:load ?(?:gen|generator|test|tester|testing)|traffic(?: gen| generator)?$|locust|k6|jmeter|gatling|vegeta|artillery|fortio|wrk|(?:virtual|synthetic|simulated|fake) (?:customer|user|worker|client)s?|(?:user|traffic|client) sim(?:ulator)?)\b|^load$/;
const frontends =
  /(?:^| )(?:front ?(?:end)?|storefront|ui|webui|www|website|dashboard|client|spa|web ?app)(?: (?:app|web|v?\d+|service|server|dev|prod|react|vue))*$/;
/** Words that name a data store or a broker even if the image is unknown. "ledger" and "store" don't. */
const storeWords = /(?:db|database|sql|cache|queue|broker|mq|bus)\d*\b/;

const consumerVariables = /CONSUMER_?GROUP|(?:KAFKA|STREAM)\w{0,40}GROUP/i;

const productsByPort: ReadonlyMap<number, string> = new Map([
  [1433, "SQL Server"],
  [3306, "MySQL"],
  [5432, "PostgreSQL"],
  [5672, "RabbitMQ"],
  [6379, "Redis"],
  [9042, "Cassandra"],
  [9092, "Kafka"],
  [9200, "Elasticsearch"],
  [11211, "Memcached"],
  [27017, "MongoDB"],
]);

export const productOfPort = (port: number | undefined): string | undefined => productsByPort.get(port ?? 0);

/** Chooses a workload's type. Its command and its role in a deployment can override its image and name. */
export function classifyWorkload(workload: Workload): Classification {
  const { key, name, at, command } = workload;
  const image = parseImageName(workload.image ?? "");
  const nameWords = splitWords(name.slice(0, 200)).join(" ");
  const commandLine = joinCommand(workload).slice(0, 1000);
  const background = backgroundCommands.find(([pattern]) => pattern.test(commandLine));
  // The slash marks a hint as an image, whose name counts only if it's a product.
  const hints = [
    workload.product,
    productOfImage(image),
    image.name && image.path,
    workload.buildName && `/${workload.buildName}`,
  ].filter((hint): hint is string => Boolean(hint));
  const resolve = (kind?: string) =>
    resolveKind({ key, name, hints, fallbackKind: "service", ...omitUndefined({ kind }) });
  const byName = resolve(workload.kind);
  const tierByName = tierOfKind(byName.kind);
  const isFrontend = frontends.test(nameWords);

  let kind = byName.kind;
  if (workload.kind === kind) {
    // The source states the type.
  } else if ([nameWords, splitWords(image.name).join(" ")].some((text) => loadGenerators.test(text))) kind = "client";
  else if (
    background !== undefined &&
    (byName.product === undefined || ["app", "worker"].includes(tierByName)) &&
    kind !== "stream-processor"
  ) {
    kind = background[1];
    if (background[3] !== undefined) hints.unshift(background[3]);
  } else if (isFrontend && (tierByName === "router" || (kind === "service" && byName.product === undefined)))
    kind = "web-server";
  else if (byName.product === undefined && ["store", "broker"].includes(tierByName)) {
    const product = workload.ports.map(productOfPort).find(Boolean);
    const isProduct = parseName(name).entries.some((entry) => entry.nameClass === "product" && entry.kind === kind);
    if (product !== undefined && !isProduct) {
      hints.unshift(product);
      kind = resolve().kind;
    } else if (!isProduct && !storeWords.test(nameWords)) kind = "service";
  }

  const tier = tierOfKind(kind);
  const group = workload.variables.find((variable) => consumerVariables.test(variable.name));
  const workerEvidence = background
    ? { text: `${name} runs ${background[2]}`, at: command[0]?.at ?? at }
    : { text: `${name} is named like a worker`, at };
  const groupEvidence = group && { text: `${name} has a variable named ${group.name}`, at: group.at };
  const isConsumer =
    tier === "worker" && kind !== "task-scheduler" && !/produc|publish|outbox|crawl|scrap/.test(nameWords);
  return {
    kind,
    tier: tier === "app" && isFrontend ? "frontend" : tier,
    hints,
    ...omitUndefined({
      product: resolve(kind).product,
      consumerEvidence:
        workload.consumerEvidence ?? (isConsumer ? workerEvidence : tier === "app" ? groupEvidence : undefined),
      skipped: findSkipReason(workload),
    }),
  };
}
