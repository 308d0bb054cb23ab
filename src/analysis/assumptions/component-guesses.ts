import { catalog, kindDirectory } from "#library/catalog.ts";
import { primaryKinds } from "#library/families.ts";
import { isAutoSized } from "#src/analysis/compile/auto-size.ts";
import { namedKind } from "#src/analysis/inference/rules/node-types.ts";
import { isBackingKind } from "#src/analysis/inference/sketch.ts";
import { formatSetting } from "#src/analysis/metrics/text/format-setting.ts";
import { findShardLabels, labelRule } from "#src/analysis/sets/shard-labels.ts";
import type { ComponentKind } from "#src/core/component-api/kind.ts";
import { presetOf } from "#src/core/component-api/matching-preset.ts";
import { findHostedModels } from "#src/core/component-api/models/find-hosted-model.ts";
import type { Design, DesignNode, JsonValue, Settings } from "#src/core/design/document.ts";
import { nodeName } from "#src/core/design/names.ts";
import { filterKeys, hasKeys, joinNonEmpty, unique } from "#src/core/util/collections.ts";
import { formatCount, formatPercent, inSentence } from "#src/core/util/format.ts";
import { formatQuantity } from "#src/core/util/plurals.ts";
import { callsAt } from "./component-connections.ts";
import type { Alternative, Guess } from "./guess.ts";

/** Lists the guesses about one component. A type inferred from the component's name needs no confirmation. */
export function componentGuesses(design: Design, node: DesignNode): readonly Guess[] {
  const kind = catalog.get(node.kind);
  if (node.guessed === undefined || kind === undefined) return [];
  const subject = nodeName(design, node.id);
  const guesses: Guess[] = [];
  if (node.guessed["kind"] === "position") guesses.push(typeGuess(design, node, kind));
  // Exclude an auto-sized instance count, so that confirming a preset doesn't make the count fixed.
  const isSized = (key: string): boolean => key === "instances" && isAutoSized(node, kind);
  // Programs know a CDN's hit ratio by the guess type "worker".
  const typeOf = (key: string): string | undefined => node.guessed?.[key]?.replace(/^origin$/, "worker");
  for (const type of ["product", "tokens", "replica", "failover", "worker"] as const) {
    const values = filterKeys(node.settings ?? {}, (key) => typeOf(key) === type && !isSized(key));
    if (Object.keys(values).length === 0) continue;
    if (
      type === "worker" &&
      kind.id !== "cdn" &&
      !values["authorizesRequests"] &&
      neighbors(design, node, "source").length === 0
    )
      continue;
    const text =
      type === "product"
        ? productText(node, kind, values)
        : (topologyText(subject, node, values) ?? behaviorText(subject, kind, values));
    guesses.push({ type, record: node.id, subject, rules: [type], values, ...text });
  }
  return withInheritedSettings(design, node, kind, guesses);
}

/** Adds the settings that a shard gets from the database above it to its "product" guess. */
function withInheritedSettings(
  design: Design,
  node: DesignNode,
  kind: ComponentKind,
  guesses: readonly Guess[],
): readonly Guess[] {
  const values = filterKeys(node.settings ?? {}, (key) => node.guessed?.[key] === labelRule);
  if (!hasKeys(values)) return guesses;
  const subject = nodeName(design, node.id);
  const database = databaseNameOf(design, node.id);
  const own = guesses.find(({ type }) => type === "product");
  const inherited: Guess = {
    type: "product",
    record: node.id,
    subject,
    question: `Which settings does ${subject} use?`,
    label: joinNonEmpty([own?.label, `settings of ${database}`], ", "),
    values: { ...own?.values, ...values },
    rules: [...(own?.rules ?? []), labelRule],
    reason: joinNonEmpty([own?.reason, `Guessed because ${subject} is a shard of ${database}.`], " "),
    effect: formatSettings(kind, { ...own?.values, ...values }),
    alternatives: [],
  };
  return [...guesses.filter((guess) => guess !== own), inherited];
}

/** Names the database that is a shard's label. */
export function databaseNameOf(design: Design, shardId: string): string {
  const [labelId = ""] = [...findShardLabels(design, catalog)].find(([, shards]) => shards.includes(shardId)) ?? [];
  return nodeName(design, labelId);
}

/** Returns the names of the node's callees (for "source") or callers (for "target"). */
function neighbors(design: Design, { id }: DesignNode, end: "source" | "target"): readonly string[] {
  return callsAt(design, end, id).map((edge) => nodeName(design, end === "source" ? edge.target : edge.source));
}

function guessedBecause(clause: string, cause = clause): Pick<Guess, "reason" | "cause"> {
  return { reason: `Guessed because ${clause}.`, cause };
}

function typeGuess(design: Design, node: DesignNode, kind: ComponentKind): Guess {
  const subject = nodeName(design, node.id);
  const [caller] = neighbors(design, node, "target");
  const unmatched = `name ${subject} matches no component type`;
  const because =
    kind.role === "source"
      ? guessedBecause(`${subject} has a request rate`)
      : caller === undefined
        ? guessedBecause(`the ${unmatched}`, `The ${unmatched}`)
        : kind.id === "worker"
          ? guessedBecause(`${subject} gets its work from ${caller}`)
          : kind.role === "external"
            ? guessedBecause(`${caller} calls ${subject}, which is named as an API and calls nothing`)
            : guessedBecause(`${subject} serves requests from ${caller}`);
  return {
    type: "type",
    record: node.id,
    subject,
    question: `What type of component is ${subject}?`,
    label: inSentence(kind.title),
    values: { kind: kind.id },
    rules: ["position"],
    ...because,
    effect: `Uses the ${inSentence(kind.title)} defaults`,
    alternatives: typeAlternatives(kind.id, namedKind(node)),
  };
}

/** Lists the types that a component of a guessed type could have instead, starting with `likeliest`. */
export function typeAlternatives(kind: string, likeliest?: string | null): readonly Alternative[] {
  const usual = isBackingKind(kind)
    ? ["service", "relational-database", ...primaryKinds, "cache", "queue"]
    : ["service", ...(kind === "client" ? [] : ["worker", "external-api"])];
  return unique([likeliest === "client" || kind === "client" ? kind : (likeliest ?? kind), ...usual])
    .filter((id) => id !== kind)
    .map((id) => ({ label: inSentence(catalog.get(id)?.title ?? id), values: { kind: id } }));
}

type GuessText = Pick<Guess, "question" | "label" | "reason" | "cause" | "effect" | "alternatives">;

/** Cached because validating settings is slow and the guess list is rebuilt for every report. */
const productTexts = new WeakMap<DesignNode, GuessText>();

function productText(node: DesignNode, kind: ComponentKind, values: Settings): GuessText {
  return productTexts.getOrInsertComputed(node, () => describeProduct(node, kind, values));
}

function describeProduct(node: DesignNode, kind: ComponentKind, values: Settings): GuessText {
  const name = node.name ?? node.id;
  // After the user overrides one of a preset's values, the remaining guesses can still identify it.
  const sources = kind.presets.filter(({ settings }) =>
    Object.keys(values).every((key) => settings[key] === values[key]),
  );
  const preset = (presetOf(node, kind) ?? (sources.length === 1 ? sources[0] : undefined))?.title;
  const deployment = typeof values["model"] === "string" ? "" : formatDeployment(kind, values);
  const defaults = kind.form.flatMap(({ name: key, defaultValue }) =>
    key in values && defaultValue !== null ? [[key, defaultValue as JsonValue] as const] : [],
  );
  const generic: Alternative = { label: `generic ${inSentence(kind.title)}`, values: Object.fromEntries(defaults) };
  // Offer the component type's defaults only if none is null. A null can't be stored, so that setting would be guessed
  // again.
  const isStorable =
    defaults.length === Object.keys(values).length &&
    kindDirectory.checkSettings(kind.id, { ...node.settings, ...generic.values }).length === 0;
  const question = `Which settings does ${name} use?`;
  const alternatives = isStorable ? [generic] : [];
  const versions = kind.role === "external" ? findHostedModels(String(values["model"])) : [];
  if (versions.length > 1)
    return {
      question: `Which model does ${name} use?`,
      label: `version ${versions[0]?.title}`,
      reason: `Guessed because ${name} names no single version.`,
      effect: `The likely cost spans ${versions.length} versions`,
      alternatives: versions.slice(0, 5).map(({ title }) => ({ label: title, values: { ...values, model: title } })),
    };
  if (deployment !== "") {
    const { capacityPerSecond = 0 } = kind.serving(node.settings) ?? {};
    const { productId: _product, hosting: _hosting, ...others } = values;
    const { model, precision } = kind.resolve(node.settings);
    const speed = model ? { model: String(model), precision: String(precision) } : { capacityPerSecond };
    const effect = formatSettings(kind, { ...others, ...speed });
    return { question, label: deployment, reason: deploymentReason(node, kind, deployment), effect, alternatives };
  }
  return {
    question,
    label:
      typeof values["model"] === "string" ? values["model"] : `${preset?.split(/,(?![^(]*\))/)[0] ?? "product"} preset`,
    reason:
      node.from !== undefined && node.product !== undefined
        ? `Guessed because ${name} runs ${node.product}.`
        : `Guessed because the name ${name} matches ${preset === undefined ? "a product" : `the preset “${preset}”`}.`,
    effect: formatSettings(kind, values),
    alternatives,
  };
}

/** Returns text such as "MySQL on Amazon RDS", or an empty string if the values include no deployment. */
function formatDeployment({ form }: ComponentKind, values: Settings): string {
  const titleOf = (key: string): string | undefined =>
    form.find(({ name }) => name === key)?.choices?.find(({ value }) => value === values[key])?.title;
  const product = [titleOf("productId"), titleOf("hosting")].filter(Boolean);
  const title = values["hosting"] === "self-hosted" ? product.reverse().join(" ") : unique(product).join(" on ");
  return [title, values["machine"], titleOf("workload")?.toLowerCase()].filter(Boolean).join(", ");
}

function deploymentReason(node: DesignNode, kind: ComponentKind, deployment: string): string {
  const name = node.name ?? node.id;
  if (kind.role === "replica") return `Guessed from the name of ${name} and from its primary.`;
  if (node.guessed?.["workload"] !== undefined) return `Guessed from the name of ${name} and its connection labels.`;
  if (node.from !== undefined && node.product !== undefined) return `Guessed because ${name} runs ${node.product}.`;
  return `Guessed because the name ${name} matches ${deployment}.`;
}

function topologyText(name: string, { settings }: DesignNode, values: Settings): GuessText | null {
  if ("shards" in values) {
    const count = Number(settings?.["standbys"] ?? 0) + 1;
    return {
      question: `Are the ${count} instances of ${name} a replica set or shards?`,
      label: `replica set of ${count}`,
      ...guessedBecause(`${name} has an instance count and no shards`),
      effect: "One primary serves all requests, and the others can replace it",
      alternatives: [{ label: `${count} shards`, values: { shards: count, standbys: 0 } }],
    };
  }
  if ("manualPromotionMinutes" in values) {
    return {
      question: `Does ${name} fail over to its replica automatically?`,
      label: "automatic failover",
      ...guessedBecause(`${name} has a replica, which a failover manager can promote`),
      effect: "Writes recover without an operator",
      // The same delay that's assumed for an operator on Amazon RDS.
      alternatives: [{ label: "manual, after 15 min", values: { manualPromotionMinutes: 15 } }],
    };
  }
  if (!("authorizesRequests" in values)) return null;
  return {
    question: `Does ${name} check every request?`,
    label: "authorizer",
    reason: `Guessed because a gateway calls ${name}, which is named or labeled as an authorizer.`,
    effect: "The gateway calls it before it routes each request",
    alternatives: [{ label: "one of the gateway's targets", values: { authorizesRequests: false } }],
  };
}

function behaviorText(name: string, kind: ComponentKind, values: Settings): GuessText {
  if ("inputTokens" in values || "outputTokens" in values) {
    const scaled = (factor: number): Alternative => {
      const counts = Object.entries(values).map(([key, count]) => [key, factor * Number(count)] as const);
      const sides = counts.map(([key, count]) => `${formatCount(count)} ${key.replace("Tokens", "")}`);
      return { label: `${sides.join(" and ")} tokens`, values: Object.fromEntries(counts) };
    };
    return {
      question: `How many tokens does a request to ${name} use?`,
      label: scaled(1).label,
      reason: `Guessed because ${name} is a model, and short requests are common.`,
      effect: "Cost and latency grow with the tokens",
      alternatives: [scaled(4), scaled(1 / 4)],
    };
  }
  if (kind.id === "web-server") {
    const defaults = Object.keys(values).map((key) => [key, kind.resolve({})[key] as JsonValue] as const);
    return {
      question: `Does ${name} run application code?`,
      label: "dynamic pages",
      reason: `Guessed because ${name} calls a database, cache, or broker.`,
      effect: formatSettings(kind, values),
      alternatives: [{ label: "static files", values: Object.fromEntries(defaults) }],
    };
  }
  if (kind.id === "cdn") {
    const { hitRatio } = values;
    const labelOf = (ratio: number): string => (ratio === 0 ? "no caching" : `${formatPercent(ratio)} hit ratio`);
    return {
      question: `What percentage of reads does ${name} serve from its cache?`,
      label: labelOf(Number(hitRatio)),
      reason:
        hitRatio === 0
          ? `Guessed because ${name} leads only to application code, and has no hit rate or TTL.`
          : `Guessed because ${name} has no hit rate, and this one is typical of cacheable content.`,
      effect: `${formatPercent(1 - Number(hitRatio))} of reads reach the origin`,
      alternatives: [0, 0.5, 0.9]
        .filter((ratio) => ratio !== hitRatio)
        .map((ratio) => ({ label: labelOf(ratio), values: { hitRatio: ratio } })),
    };
  }
  if ("strategy" in values) {
    return {
      question: `How do the misses of ${name} reach its origin?`,
      label: "read-through",
      reason: `Guessed because a caller of ${name} runs no application code, which cache-aside requires.`,
      effect: "Requests fail if the cache is down",
      alternatives: [],
    };
  }
  if ("readFrom" in values) {
    return {
      question: `Which instances serve the reads of ${name}?`,
      label: "reads from replicas",
      ...guessedBecause(`${name} has a read replica`),
      effect: "The primary serves only writes",
      alternatives: [{ label: "reads from primary", values: { readFrom: "primary" } }],
    };
  }
  if ("failoverOnly" in values) {
    return {
      question: `Does ${name} serve reads?`,
      label: "failover only",
      ...guessedBecause(`${name} is named as a standby`),
      effect: "Serves no reads until a failover",
      alternatives: [{ label: "serves reads", values: { failoverOnly: false } }],
    };
  }
  if ("productId" in values || "concurrency" in values) {
    return {
      question: `How does ${name} process its jobs?`,
      label: formatDeployment(kind, values) || formatQuantity(Number(values["concurrency"]), "concurrent job"),
      reason: `Guessed from the name, machine, and connections of ${name}.`,
      effect: kind.deployment(values)?.product?.source.text.replace(/\.$/, "") ?? formatSettings(kind, values),
      alternatives: [
        { label: "4 concurrent jobs", values: { ...values, concurrency: 4 } },
        { label: "non-blocking I/O", values: { ...values, holdsWorkerWhileWaiting: false } },
      ],
    };
  }
  const question = `Does ${name} block during its calls?`;
  if (values["holdsWorkerWhileWaiting"] === false) {
    return {
      question,
      label: "non-blocking I/O",
      reason: `Guessed because the capacity that you set for ${name} includes its calls.`,
      effect: "Slow calls don't lower its throughput",
      alternatives: [{ label: "blocking I/O", values: { holdsWorkerWhileWaiting: true } }],
    };
  }
  return {
    question,
    label: "blocking I/O",
    reason: `Guessed because each worker of ${name} usually waits for each call before it takes the next job.`,
    effect: "Slow calls lower its throughput",
    alternatives: [{ label: "non-blocking I/O", values: { holdsWorkerWhileWaiting: false } }],
  };
}

function formatSettings({ form }: ComponentKind, values: Settings): string {
  const settings = form
    .filter(({ name }) => name in values && typeof values[name] !== "object")
    .map(({ name, title, unit }) => `${inSentence(title)}: ${formatSetting(values[name], unit)}`);
  return settings.length === 0 ? "" : `Sets ${settings.join("; ")}`;
}
