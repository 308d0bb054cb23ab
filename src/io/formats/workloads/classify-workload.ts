import { parseName } from "#src/analysis/inference/names/parse-name.ts";
import { isConsumerKind } from "#src/analysis/inference/sketch.ts";
import { frontendNames, tierOfKind } from "#src/analysis/inference/tiers.ts";
import { splitWords } from "#src/core/component-api/names/name-table.ts";
import { definedFields } from "#src/core/util/collections.ts";
import { type ResolvedKind, resolveKind } from "#src/io/import/resolve-kind.ts";
import { matchRow, type PatternTable } from "../../import/collections.ts";
import { isPublic } from "../../import/evidence.ts";
import { workerNames } from "../../import/flow/infer-types.ts";
import { namesProduct } from "../../text-syntax/name-qualifiers.ts";
import { productOfProtocol } from "./address-products.ts";
import { findProgram, findTask, type Program } from "./find-program.ts";
import { parseImageName } from "./image-name.ts";
import { commandOf, type Workload } from "./workload.ts";

const loadGenerators =
  /\b(?:load ?(?:gen|generator|test|tester|testing)|traffic(?: gen| generator)?$|locust|k6|jmeter|gatling|vegeta|artillery|fortio|wrk|(?:virtual|synthetic|simulated|fake) (?:customer|user|worker|client)s?|(?:user|traffic|client) sim(?:ulator)?)\b|^load$/;
/** Words that name a data store or a broker even if the image is unknown. "ledger" and "store" don't. */
const storeNames = /(?:db|database|sql)\d*\b|(?:cache|queue|broker|mq|bus) ?\d*$/;
/** Names that have a fixed meaning in a deployment, but not in a sketch. */
const kindsByName: PatternTable = [
  [/^(?:discovery|naming)(?: server| service)?$/, "service-registry"],
  [/\b(?:beat|housekeeping|crond|cronjobs?)$/, "task-scheduler"],
  [/^(?:seq|log ?server)$/, "monitoring"],
  [/(?:event ?handler|worker)$/, "worker"],
];

const webPorts = [80, 443, 3000, 4000, 5000, 8000, 8080, 50051];
const consumerVariables = /CONSUMER_?GROUP|(?:KAFKA|STREAM)\w{0,40}GROUP/i;

/** Returns false for a language runtime or an operating system, which doesn't say what an image built on it does. */
export function isInfrastructureImage(reference: string): boolean {
  const { name, product = name, isProduct } = parseImageName(reference);
  return isProduct && /router|store|broker|telemetry/.test(tierOfKind(parseName(product).kind ?? "service"));
}

/** Removes a suffix that only names the type of resource. */
const plainName = (name: string): string =>
  name.slice(0, 200).replace(/(?<=.)[-_](?:dep|depl|deploy|deployment|sts|statefulset|rc|pod|container)$/i, "");

/** Returns the command's product, the image, and the build folder. The slash marks an image. */
function hintsOf({ name, image = "", buildName, product }: Workload, program: Program): string[] {
  const parsed = parseImageName(image);
  // An application's image, such as "etl-kafka", can be named after a product that it only uses.
  const isOwnCode = buildName !== undefined || parseName(plainName(name)).kind === "worker";
  const path = image && (!isOwnCode || parsed.isProduct || parsed.name === name) && parsed.path;
  return [program.product, product, parsed.product, path, buildName && `/${buildName}`].flatMap((hint) => hint || []);
}

/** Ranks the evidence for a container's type: its command, then a product's image, then its ports, and last a word. */
function chooseKind(
  workload: Workload,
  words: string,
  program: Program,
  { kind, product }: ResolvedKind,
): readonly [kind: string, isByWord?: boolean] {
  const { name, buildName, ports } = workload;
  const image = parseImageName(workload.image ?? (buildName || name));
  if ([words, splitWords(image.name).join(" ")].some((text) => loadGenerators.test(text)))
    return ["client", !image.isProduct];
  if (/^(?:smtp|exim\d?|msmtpd)(?:-relay)?$/.test(image.name)) return ["notification-provider"];
  const tier = tierOfKind(kind);
  const isKnown =
    product !== undefined &&
    parseName(product).kind !== "service" &&
    (image.isProduct || [workload.product, program.product, ...ports.map(productOfProtocol)].includes(product));
  const isCode = !isKnown || /app|worker|telemetry/.test(tier) || program.kind === "service";
  if (program.kind && isCode && kind !== "stream-processor") return [program.kind, program.isVague === true];
  // The files deploy it, so it's the self-hosted edition of a hosted product, or is named after its platform.
  if (/external-api|cdn|auto-scaling-group/.test(kind)) return ["service"];
  if (frontendNames.test(words) && (kind === "reverse-proxy" || (kind === "service" && !product)))
    return ["web-server", !isKnown];
  if (isKnown || (workload.consumerEvidence && tier === "worker")) return [kind];
  if (kind === "service") {
    const named = matchRow(kindsByName, words);
    return workload.consumerEvidence && ports.length === 0 ? ["worker"] : [named ?? kind, named !== undefined];
  }
  const hasWebPort = ports.some((port) => webPorts.includes(port));
  const namesStore = product || namesProduct(name) || storeNames.test(words) || ports.some(productOfProtocol);
  const isService =
    // That type has an identity provider's cost per request, but a team's own service mostly checks tokens.
    (kind === "authentication-service" && !product) ||
    (/store|broker/.test(tier) && (program.product || hasWebPort || !namesStore)) ||
    (tier === "telemetry" && (program.product || (product && hasWebPort))) ||
    // A package script can also start a frontend's development server.
    (kind === "web-server" && program.product && !/npm|yarn/.test(commandOf(workload).text)) ||
    (tier === "worker" && hasWebPort && isPublic(workload) && !workerNames.test(words));
  // A proxy on a database's port needs no confirmation.
  return isService ? ["service"] : [kind, !(tier === "router" && ports.some(productOfProtocol))];
}

export function classifyWorkload(workload: Workload): Workload {
  const { key, name, image, variables } = workload;
  const spacedName = splitWords(plainName(name)).join(" ");
  const program = findProgram(workload);
  const hints = hintsOf(workload, program);
  const resolve = (kind = ""): ResolvedKind =>
    resolveKind({ key, name: plainName(name), kind, hints, fallbackKind: "service" });
  const named = resolve(workload.kind);
  const [kind, isByWord] =
    named.kind === workload.kind ? [named.kind] : chooseKind(workload, spacedName, program, named);
  const tier = tierOfKind(kind, plainName(name));
  const findConsumerEvidence = (): string | undefined => {
    if (/produc[ei]|publish|outbox|crawl|scrap/.test(spacedName)) return undefined;
    if (isConsumerKind(kind))
      return program.kind
        ? `${name} runs a ${program.product ?? "job"} worker`
        : `The name or image of ${name} suggests a background process`;
    const group = tier === "app" ? variables.find((variable) => consumerVariables.test(variable.name)) : undefined;
    return group && `${name} has a variable named ${group.name}`;
  };
  return {
    ...workload,
    isContainer: !workload.kind,
    software: image && parseImageName(image).path.replace(/.*\/(?!console$)/, ""),
    kind,
    tier,
    hints,
    ...definedFields({
      kindGuess: isByWord
        ? { reason: `Only a word in the name, image, or command of ${name} suggests this type` }
        : undefined,
      product: resolve(kind).product,
      isHttpOnly:
        (kind === "reverse-proxy" && /(?:nginx|caddy)$/.test(spacedName)) ||
        (!isByWord &&
          (program.isStatic ??
            (/web-server|proxy|gateway/.test(kind) && /^(?:NGINX|Caddy)$/.test(named.product ?? "")))),
      consumerEvidence: workload.consumerEvidence ?? findConsumerEvidence(),
      supportRole: workload.supportRole ?? findTask(workload),
    }),
  };
}
