import { catalog } from "#library/catalog.ts";
import { findEntries, splitWords } from "#src/core/component-api/names/name-table.ts";
import { parseName } from "#src/core/inference/names/parse-name.ts";
import { type ResolvedKind, resolveKind } from "#src/io/import/resolve-kind.ts";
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
  consumerEvidence?: SourceText;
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

type BackgroundCommand = readonly [pattern: RegExp, kind: string, description: string, product?: string];

/** Commands that run a background process from the same image as the application. */
const backgroundCommands: readonly BackgroundCommand[] = [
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
  /^(?:ui|frontend) (?!.*(?:proxy|gateway|api|db|cache|redis))|(?:^| )(?:front ?(?:end)?|storefront|ui|webui|www|website|dashboard|client|spa|web ?app)(?: (?:app|web|v?\d+|service|server|dev|prod|react|vue|nginx))*$/;
/** Words that name a data store or a broker even if the image is unknown. "ledger" and "store" don't. */
const storeNames = /(?:db|database|sql)\d*\b|(?:cache|queue|broker|mq|bus) ?\d*$/;
/** Names that have a fixed meaning in a deployment, but not in a sketch. */
const kindsByName: readonly (readonly [RegExp, string])[] = [
  [/^(?:discovery|naming)(?: server| service)?$/, "service-registry"],
  [/\b(?:beat|housekeeping)$/, "task-scheduler"],
  [/event ?handler$/, "worker"],
];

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

/** Returns the image and the build folder as hints. The slash marks them as images, which count most if they're products. */
function hintsOf(workload: Workload): string[] {
  const { name, buildName, product } = workload;
  const image = parseImageName(workload.image ?? "");
  // An application's image, such as "etl-kafka", can be named after a product that it only uses.
  const isOwnCode = buildName !== undefined || tierOfKind(parseName(name).kind ?? "service") === "worker";
  const isUsable = !isOwnCode || findEntries(splitWords(image.name)).length > 0 || image.name === name;
  const hints = [product, productOfImage(image), isUsable && image.name && image.path, buildName && `/${buildName}`];
  return hints.filter((hint): hint is string => Boolean(hint));
}

function resolve({ key, name }: Workload, hints: readonly string[], kind?: string): ResolvedKind {
  return resolveKind({ key, name, hints, fallbackKind: "service", ...omitUndefined({ kind }) });
}

/** Chooses a workload's type. Its command and its role in a deployment can override its image and name. */
function chooseKind(
  workload: Workload,
  spacedName: string,
  background: BackgroundCommand | undefined,
): Pick<Classification, "kind" | "hints"> {
  const hints = hintsOf(workload);
  const { kind, product } = resolve(workload, hints, workload.kind);
  if (workload.kind === kind) return { kind, hints };
  const spacedImage = splitWords(parseImageName(workload.image ?? "").name).join(" ");
  if (loadGenerators.test(spacedName) || loadGenerators.test(spacedImage)) return { kind: "client", hints };
  if (/^(?:smtp(?: relay)?|exim\d?(?: relay)?|msmtpd)$/.test(spacedImage))
    return { kind: "notification-provider", hints };
  const tier = tierOfKind(kind);
  const isCode = product === undefined || tier === "app" || tier === "worker";
  if (background !== undefined && isCode && kind !== "stream-processor")
    return { kind: background[1], hints: [...hints, background[3] ?? []].flat() };
  if (kind === "service" && workload.consumerEvidence !== undefined && workload.ports.length === 0)
    return { kind: "worker", hints };
  const isPlainService = kind === "service" && product === undefined;
  if (frontends.test(spacedName) && (kind === "reverse-proxy" || isPlainService)) return { kind: "web-server", hints };
  if (kind === "service")
    return { kind: kindsByName.find(([pattern]) => pattern.test(spacedName))?.[1] ?? kind, hints };
  const namesProduct = parseName(workload.name).entries.some(
    (entry) => entry.nameClass === "product" && entry.kind === kind,
  );
  if (product !== undefined || namesProduct || (tier !== "store" && tier !== "broker")) return { kind, hints };
  const byPort = workload.ports.map(productOfPort).find(Boolean);
  if (byPort !== undefined) return { kind: resolve(workload, [byPort]).kind, hints: [byPort] };
  return { kind: storeNames.test(spacedName) ? kind : "service", hints };
}

export function classifyWorkload(workload: Workload): Classification {
  const { name, at, command, variables } = workload;
  const spacedName = splitWords(name.slice(0, 200)).join(" ");
  const commandLine = joinCommand(workload).slice(0, 1000);
  const background = backgroundCommands.find(([pattern]) => pattern.test(commandLine));
  const { kind, hints } = chooseKind(workload, spacedName, background);
  const tier = tierOfKind(kind);
  const findConsumerEvidence = (): SourceText | undefined => {
    if (kind === "task-scheduler" || /produc[ei]|publish|outbox|crawl|scrap/.test(spacedName)) return undefined;
    if (tier === "worker" && background !== undefined)
      return { text: `${name} runs ${background[2]}`, at: command[0]?.at ?? at };
    if (tier === "worker") return { text: `The name or image of ${name} suggests a background process`, at };
    const group = tier === "app" ? variables.find((variable) => consumerVariables.test(variable.name)) : undefined;
    return group && { text: `${name} has a variable named ${group.name}`, at: group.at };
  };
  return {
    kind,
    tier: tier === "app" && frontends.test(spacedName) ? "frontend" : tier,
    hints,
    ...omitUndefined({
      product: resolve(workload, hints, kind).product,
      consumerEvidence: workload.consumerEvidence ?? findConsumerEvidence(),
      skipped: findSkipReason(workload),
    }),
  };
}
